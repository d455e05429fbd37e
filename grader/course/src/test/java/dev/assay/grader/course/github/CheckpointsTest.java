package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Mark;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two checkpoints, a week apart, in one repository. The last attempt counts, and the term has two free days. */
@Tag("slow")
class CheckpointsTest {
    private final SimulatedGitHub github = new SimulatedGitHub();
    private GitHubCourse term;
    private SimulatedGitHub.Repository ada;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        term = new GitHubCourse(folder, "file", github);
        ada = github.create("kv-ada", "template-0");
        term.course.write("class.csv", "student,github\nada,ada\n");
        term.course.write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "attempts": "last", "classList": "class.csv",
                 "late": {"percentPerDay": 25, "freeDays": 2}, "labs": {
                  "a": {"lab": "kv", "due": "2020-10-10 00:00", "github": {"organization": "uni"}},
                  "b": {"lab": "kv", "due": "2020-10-17 00:00", "release": "2020-10-10", "github": {"organization": "uni"}}}}
                """);
    }

    @AfterEach
    void close() {
        term.close();
    }

    private void push(int hours, String branch, String code) throws Exception {
        term.at(hours);
        ada.push("ada", branch, code);
        assertTrue(term.run("a"));
        assertTrue(term.run("b"));
    }

    private void expect(String grades, Integer... freeDays) {
        assertEquals(grades, term.grades(), term.course::warnings);
        assertEquals(
                List.of(freeDays),
                term.course.term().marks().stream().map(Mark::freeDays).toList());
    }

    @Test
    void aLatePushCountsAndSpendsDaysOnlyIfItRaisesTheGrade() throws Exception {
        push(-2, "main", "first-90");
        push(-1, "main", "last-60");
        push(1, "main", "same-60");
        push(2, "main", "broken-10");
        expect("ada=60 ada=10", 0, 0);
        push(3, "main", "better-70");
        push(30, "main", "same-70");
        expect("ada=70 ada=70", 1, 0);
        push(7 * 24 + 30, "main", "late-100");
        expect("ada=70 ada=75", 1, 1);
    }

    @Test
    void aSkippedCheckpointSpendsNoDaysOnAZero() throws Exception {
        push(7 * 24 + 1, "main", "all-100");
        expect("ada=0 ada=100", 0, 1);
    }

    @Test
    void aBranchForTheNextCheckpointLeavesTheFirstAlone() throws Exception {
        push(-2, "main", "first-80");
        push(-1, "next", "draft-80");
        push(5, "main", "merged-80");
        expect("ada=80 ada=80", 0, 0);
    }

    @Test
    void aLateBranchIsADoubtOnlyForTheLaterCheckpoint() throws Exception {
        push(5, "next", "draft-80");
        expect("ada=- ada=withheld", 0, 0);
    }

    @Test
    void anAcceptedLateMergeStaysAcceptedWhileWorkContinues() throws Exception {
        push(-1, "work", "done-80");
        push(80, "main", "done-80");
        assertEquals(List.of(DoubtReason.LATE_MERGE), term.problems());
        term.acceptAll();
        String accepted = term.grades();
        push(90, "main", "next-80");

        assertEquals(accepted, term.grades());
        assertEquals(List.of(), term.problems());
    }

    @Test
    void eachCheckpointHasItsOwnStatusOnceItIsReleased() throws Exception {
        push(-1, "main", "first-80");
        push(1, "main", "next-80");
        assertEquals(
                List.of("assay/a", "assay/a", "assay/b"),
                ada.statuses.stream()
                        .map(post -> post.fields().get("context").getAsString())
                        .sorted()
                        .toList());
    }
}
