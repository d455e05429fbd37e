package dev.assay.grader.course.grading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.StoreException;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The boundary between one submission and the rest of a class. */
@DisplayName("A failure in one submission")
class ClassGradingTest {
    private static final ClassGrading.Result ADA =
            ClassGrading.Result.stored(Fixtures.submission(Student.of("ada"), "f00d", Optional.empty()));

    @Test
    @DisplayName("becomes that submission's result, even if it is an Error")
    void error() {
        ClassGrading.Result result = ADA.orTrouble(() -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertEquals(
                new ClassGrading.Result(
                        ADA.student(),
                        ADA.submission(),
                        ClassGrading.Status.TROUBLE,
                        "java.lang.OutOfMemoryError: Java heap space"),
                result);
    }

    @Test
    @DisplayName("ends the run if it is the store that fails")
    void store() {
        assertThrows(
                StoreException.class,
                () -> ADA.orTrouble(() -> {
                    throw new StoreException("the disk is full", null);
                }));
    }
}
