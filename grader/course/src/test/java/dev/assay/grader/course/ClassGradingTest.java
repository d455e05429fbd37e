package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The boundary between one submission and the rest of a class. */
@DisplayName("A failure in one submission")
class ClassGradingTest {
    private static final Handin ADA = new Handin(Student.of("ada"), "ada.zip", Optional.empty());

    @Test
    @DisplayName("becomes that submission's result, even if it is an Error")
    void error() {
        ClassGrading.Result result = ClassGrading.Result.orTrouble(ADA, () -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertEquals(
                new ClassGrading.Result(
                        ADA, ClassGrading.Status.TROUBLE, "java.lang.OutOfMemoryError: Java heap space"),
                result);
    }

    @Test
    @DisplayName("ends the run if it is the store that fails")
    void store() {
        assertThrows(
                StoreException.class,
                () -> ClassGrading.Result.orTrouble(ADA, () -> {
                    throw new StoreException("the disk is full", null);
                }));
    }
}
