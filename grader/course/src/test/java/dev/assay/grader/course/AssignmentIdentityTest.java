package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.model.Decision;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An assignment keeps its records under a new name, and does not take another one's. */
class AssignmentIdentityTest {
    private static final String FIRST = "'lab': 'kv', 'due': '2020-10-09 12:00', 'submissions': 'first'";
    private static final String SECOND = "'next': {'lab': 'kv', 'due': '2020-10-19 12:00', 'submissions': 'second'}";

    @TempDir
    Path folder;

    private FakeCourse course;

    private void start(String place) throws Exception {
        course = FakeCourse.in(folder, place);
        upload("first/ada_1_71", 90);
        upload("first/bo_2_72", 60);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void upload(String name, int points) throws Exception {
        course.write(name + "_Solution.java", "package kv; class Solution {} // worth " + points);
    }

    private List<String> update(String... labs) throws Exception {
        String json = "{'schema': 'assay/course/v1', 'timeZone': 'UTC', 'labs': {" + String.join(", ", labs) + "}}";
        course.write("course.json", json.replace('\'', '"'));
        return course.update();
    }

    private static String first(String name, String fields) {
        return "'%s': {%s%s}".formatted(name, FIRST, fields);
    }

    private List<Problem> blocking() {
        return course.term().problems().stream().filter(Problem::isBlocking).toList();
    }

    private void expect(String... problems) {
        assertEquals(List.of(problems), blocking().stream().map(one -> one.labId() + " " + one.type()).toList());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void formerlyKeepsAttemptsCorrectionsAndAcceptancesEvenIfItIsAddedLater(String place) throws Exception {
        start(place);
        course.write("rubric.csv", "student,Report\ncanvas:1,15\ncanvas:2,5\n");
        String rubric = ", 'rubric': 'rubric.csv'";
        update(first("a", rubric));
        expect("a ABOVE_MAXIMUM");
        course.decide(blocking().getFirst().acceptance());
        course.book.correct("a", course.book.ledger().attempts("a").getLast(), Optional.empty(), Optional.of(70_00), "Appeal.");
        upload("first/ada_1_71", 10);
        course.update();
        String grades = course.grades("a");

        assertEquals(List.of(), update(first("b", rubric + ", 'formerly': 'a'")));
        assertEquals(grades, course.grades("b"));
        expect();

        update(first("c", rubric));
        expect("c RENAMED_ASSIGNMENT");
        assertNotEquals(grades, course.grades("c"));
        update(first("c", rubric + ", 'formerly': 'b'"));
        assertEquals(grades, course.grades("c"));
        expect();

        assertEquals(List.of(), update(first("a", rubric + ", 'formerly': 'c'")));
        assertEquals(List.of(), update(first("a", rubric)));
        expect();
    }

    @Test
    void aRemovedAssignmentIsOneProblemThatSparesItsCheckpoints() throws Exception {
        start("file");
        upload("second/ada_1_81", 90);
        update(first("a", ""), SECOND);
        assertThrows(UnusableDataException.class, () -> update(SECOND.replace("}", ", 'formerly': 'a'}")));
        assertThrows(UnusableDataException.class, () -> update("'b': {'lab': 'chat', 'formerly': 'a'}"));
        assertThrows(UnusableDataException.class, () -> update(first("a", ""), first("b", ", 'formerly': 'a'")));
        update(SECOND);
        expect("a RENAMED_ASSIGNMENT");
        course.decide(blocking().getFirst().acceptance());
        update(SECOND, first("third", ""));
        assertEquals(List.of(), course.term().problems());
    }

    @Test
    void aLaterDownloadOfTheOtherCheckpointIsWithheldButResubmittedCodeIsNot() throws Exception {
        start("file");
        upload("second/ada_1_71", 90);
        upload("second/bo_2_72", 60);
        upload("second/cy_3_73", 50);
        update(SECOND, first("a", ""));
        expect("next REUSED_DOWNLOAD");
        assertTrue(course.term().marks("next").stream().allMatch(course.term()::isWithheld));

        course.decide(new Decision.WithdrawRun(course.book.ledger().runs("next").getLast().number()));
        Files.move(folder.resolve("second"), folder.resolve("wrong"));
        upload("second/ada_1_81", 90);
        upload("second/bo_2_82", 60);
        course.update();
        expect();
    }
}
