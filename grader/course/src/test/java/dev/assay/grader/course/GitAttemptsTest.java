package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.model.Policy;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A git repository")
@Tag("slow")
class GitAttemptsTest {
    private static final String CLONE = "kv-submissions/kv-ada";

    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void open() throws Exception {
        course = new FakeCourse(folder);
    }

    @AfterEach
    void close() {
        course.close();
    }

    @Test
    @DisplayName("is not late because of a commit that leaves the sources alone")
    void commitAfterDeadline() throws Exception {
        course.project(CLONE, 100);
        course.commit(CLONE, "2026-10-08T12:00:00+02:00");
        course.write(CLONE + "/README.md", "notes");
        course.commit(CLONE, "2026-10-12T12:00:00+02:00");
        course.policy = FakeCourse.policy(Policy.Attempts.LAST, FakeCourse.DUE);
        course.grade("kv-submissions");

        assertEquals("{ada=100}", course.grades());
        assertEquals(1, course.book.ledger().attempts(FakeCourse.LAB).size());
    }

    @Test
    @DisplayName("has an attempt for each commit that changes the sources, and the policy chooses")
    void earlierCommits() throws Exception {
        for (String[] commit : new String[][] {{"90", "08"}, {"100", "12"}, {"99", "25"}}) {
            course.project(CLONE, Integer.parseInt(commit[0]));
            course.commit(CLONE, "2026-10-%sT12:00:00+02:00".formatted(commit[1]));
        }
        course.grade("kv-submissions");

        assertEquals("{ada=90}", course.grades());
        course.policy = FakeCourse.policy(Policy.Attempts.LAST, FakeCourse.DUE);
        assertEquals("{ada=70}", course.grades());
    }

    @Test
    @DisplayName("may hold a folder for each lab, and a commit to another lab changes nothing")
    void oneRepositoryATerm() throws Exception {
        course.project("ada/kv", 100);
        course.commit("ada", "2026-10-08T12:00:00+02:00");
        course.write("ada/chat/src/main/java/chat/Solution.java", "package chat; class Solution {} // worth 5");
        course.commit("ada", "2026-10-20T12:00:00+02:00");
        course.write("roster.csv", "student,path,commit\nfolder,ada/kv,HEAD\ntop,ada,HEAD\n");
        course.grade("roster.csv");

        assertEquals("{folder=100, top=100}", course.grades());
    }

    @ParameterizedTest
    @CsvSource({"0, '; the default branch earns no points'", "40, ''"})
    @DisplayName("with work on an unmerged branch is reported until that branch is checked out")
    void unmergedBranch(int points, String remark) throws Exception {
        course.project(CLONE, points);
        course.commit(CLONE, "2026-10-07T12:00:00+02:00");
        git("checkout", "-qb", "work");
        course.project(CLONE, 100);
        course.commit(CLONE, "2026-10-08T12:00:00+02:00");
        git("checkout", "-q", "-");
        git("pack-refs", "--all");
        course.grade("kv-submissions");
        assertEquals(
                List.of("OTHER_BRANCH ada [branch work%s] (%d now, up to 100)".formatted(remark, points)),
                branchProblems());

        git("checkout", "-q", "work");
        course.grade("kv-submissions");

        assertEquals(List.of(), branchProblems());
        assertEquals("{ada=100}", course.grades());
    }

    @Test
    @DisplayName("is not reported for a branch that leaves the sources alone")
    void branchWithoutWork() throws Exception {
        course.project(CLONE, 0);
        course.commit(CLONE, "2026-10-07T12:00:00+02:00");
        git("checkout", "-qb", "feedback");
        course.write(CLONE + "/README.md", "notes");
        course.commit(CLONE, "2026-10-08T12:00:00+02:00");
        git("checkout", "-q", "-");
        course.grade("kv-submissions");

        assertEquals(List.of(), branchProblems());
    }

    @ParameterizedTest
    @CsvSource({
        "08, 09, ''",
        "08, 11, '(80 now, up to 100)'",
        "08, 25, '(0 now, up to 100)'",
        "10, 11, '(80 now, up to 90)'",
        "11, 11, ''"
    })
    @DisplayName("is reported after a squash merge only if that has cost points")
    void squashMerge(String branchDay, String mergeDay, String range) throws Exception {
        course.write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "late": {"percentPerDay": 10, "mostDays": 5},
                 "labs": {"kv": {"due": "2026-10-09 23:59", "submissions": "kv-submissions"}}}""");
        course.project(CLONE, 0);
        course.commit(CLONE, "2026-10-07T12:00:00Z");
        git("checkout", "-qb", "work");
        course.project(CLONE, 100);
        course.commit(CLONE, "2026-10-%sT12:00:00Z".formatted(branchDay));
        git("checkout", "-q", "-");
        course.project(CLONE, 100);
        course.commit(CLONE, "2026-10-%sT12:00:00Z".formatted(mergeDay));
        course.update();

        assertEquals(
                range,
                String.join("", branchProblems()).replaceFirst("LATE_MERGE ada \\[branch work was committed .*] ", ""));
    }

    @ParameterizedTest
    @CsvSource({"20, false", "21, true"})
    @DisplayName("is in doubt if it has too many unmerged branches to check")
    void manyBranches(int count, boolean isWarned) throws Exception {
        course.project(CLONE, 0);
        course.commit(CLONE, "2026-10-07T12:00:00Z");
        git("checkout", "-qb", "work-1");
        course.project(CLONE, 100);
        course.commit(CLONE, "2026-10-08T12:00:00Z");
        for (int number = 2; number <= count; number++) {
            git("branch", "work-" + number);
        }
        git("symbolic-ref", "refs/remotes/origin/HEAD", "refs/heads/work-1");
        git("checkout", "-q", "-");
        course.grade("kv-submissions");

        assertEquals(isWarned, course.warnings().contains("it has more than 20 unmerged branches"), course::warnings);
    }

    @Test
    @DisplayName("without points is in doubt if an unmerged branch cannot be read")
    void unreadableBranch() throws Exception {
        course.project(CLONE, 0);
        course.commit(CLONE, "2026-10-07T12:00:00Z");
        git("checkout", "-qb", "work");
        course.write(CLONE + "/src/main/java/kv/Solution.java", "package kv; class Solution {}" + " ".repeat(9 << 20));
        course.commit(CLONE, "2026-10-08T12:00:00Z");
        git("checkout", "-q", "-");
        course.grade("kv-submissions");

        assertEquals(
                List.of("OTHER_BRANCH ada [branch work; the default branch earns no points] (0 now, up to 100)"),
                branchProblems());
    }

    private List<String> branchProblems() {
        return course.term().problems().stream()
                .filter(problem ->
                        Set.of(DoubtReason.OTHER_BRANCH, DoubtReason.LATE_MERGE).contains(problem.type()))
                .map(problem ->
                        problem.type() + " " + problem.cases().getFirst().description())
                .toList();
    }

    private void git(String... arguments) throws Exception {
        ProcessBuilder git =
                new ProcessBuilder("git", "-C", folder.resolve(CLONE).toString());
        git.command().addAll(List.of(arguments));
        Commands.run(git);
    }

    @Test
    @DisplayName("with uncommitted changes is in doubt, and only its commits count")
    void uncommitted() throws Exception {
        course.project(CLONE, 62);
        course.commit(CLONE, "2026-10-08T12:00:00+02:00");
        course.project(CLONE, 100);
        course.grade("kv-submissions");

        assertEquals("{ada=62}", course.grades());
        assertEquals(
                List.of(DoubtReason.UNCOMMITTED_EDITS),
                course.term().problems().stream().map(Problem::type).toList());
    }
}
