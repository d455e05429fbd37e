package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.GradingSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with scores that name no skeleton, as in a database that has just been upgraded. */
class SkeletonChangeTest {
    private FakeCourse course;

    @BeforeEach
    void upgrade(@TempDir Path folder) throws Exception {
        course = new FakeCourse(folder);
        course.project("in/ada", 70);
        course.project("in/bo", 60);
        course.write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "labs": {"kv": {"submissions": "in"}}}""");
        course.update();
        new GradingSettings("", "").record(course.book, "kv", "lab");
        GradingSettings.recordSkeleton(course.book, "kv", "first");
    }

    @AfterEach
    void close() {
        course.close();
    }

    @Test
    void oldAndNewScoresOfAnUnchangedSkeletonAreOneVersion() {
        assertBlocking();
        regrade("ada", "first");
        assertBlocking();
    }

    @Test
    void aChangedSkeletonBlocksUntilEveryAttemptIsRegraded() {
        GradingSettings.recordSkeleton(course.book, "kv", "second");
        assertBlocking(ProblemType.CHANGED_LAB);
        regrade("ada", "second");
        assertBlocking(ProblemType.CHANGED_LAB);
        regrade("bo", "second");
        assertBlocking();
    }

    @Test
    void aScoreIsReusedOnlyWithItsSkeleton() {
        regrade("ada", "first");
        assertTrue(course.store.reusableScore(key("ada", "first")).isPresent());
        assertTrue(course.store.reusableScore(key("ada", "second")).isEmpty());
    }

    private void regrade(String student, String skeleton) {
        byte[] json = FakeCourse.score(80);
        course.store.keep(key(student, skeleton), json, new StoredGrade.Cost(1, 1), Map.of());
        course.store.note("kv", submission(student), key(student, skeleton), json);
    }

    private GradeKey key(String student, String skeleton) {
        return new GradeKey(submission(student).digest(), GradeInputs.ofKey("lab/" + skeleton, "newer", "25"));
    }

    private Submission submission(String student) {
        return course.book.ledger().counted("kv", student).getLast().stored();
    }

    private void assertBlocking(ProblemReason... types) {
        assertEquals(
                List.of(types),
                course.term().problems().stream()
                        .filter(Problem::isBlocking)
                        .map(Problem::type)
                        .toList());
    }
}
