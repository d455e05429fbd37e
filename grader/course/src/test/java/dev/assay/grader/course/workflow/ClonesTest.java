package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.input.io.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a clone holds besides its commits, and what it lacks. */
@Tag("slow")
class ClonesTest {
    private static final String CLONE = "clones/kv-ada";

    private CourseFixture course;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        course = new CourseFixture(folder, Scripts::score);
        course.configure("", ", 'submissions': 'clones', 'repositoryPrefix': 'kv-'");
    }

    private static Scripts.Version version(String script, int minutesLate, boolean isOnBranch) {
        return new Scripts.Version(script, CourseFixture.DUE.plusSeconds(60L * minutesLate), isOnBranch);
    }

    private void expect(String grade, ProblemReason... reasons) throws Exception {
        course.update();
        assertEquals(
                List.of(reasons),
                course.term().problems().stream()
                        .filter(Problem::isBlocking)
                        .map(Problem::type)
                        .toList(),
                course.output::toString);
        assertEquals(grade, course.exportedByStudent().get("ada"));
    }

    @Test
    void aFetchedCloneWaitsForThePull() throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("50", -20, false), version("100", -10, false)));
        Scripts.git(course, ".", "", "clone", "-q", "origin", CLONE);
        Scripts.git(course, CLONE, "", "reset", "-q", "--hard", "HEAD~");
        expect("withheld", DoubtReason.BEHIND_UPSTREAM);

        Scripts.git(course, CLONE, "", "pull", "-q");
        expect("100");
    }

    @Test
    void aShallowCloneWaitsForItsHistory() throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("100", -20, false), version("100", 10, false)));
        Scripts.git(
                course,
                ".",
                "",
                "clone",
                "-q",
                "--depth=1",
                course.folder.resolve("origin").toUri().toString(),
                CLONE);
        expect("withheld", DoubtReason.UNREAD_HISTORY);

        Scripts.git(course, CLONE, "", "fetch", "-q", "--unshallow");
        expect("100");
    }

    private void clonePartially(String filter) throws Exception {
        Scripts.git(course, "origin", "", "config", "uploadpack.allowFilter", "true");
        String origin = course.folder.resolve("origin").toUri().toString();
        Scripts.git(course, ".", "", "clone", "-q", "--filter=" + filter, origin, CLONE);
    }

    @ParameterizedTest
    @CsvSource({"blob:none", "tree:0"})
    void aPartialCloneWaitsForItsObjects(String filter) throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("100", -20, false), version("100", 10, false)));
        clonePartially(filter);
        expect("withheld", DoubtReason.UNREAD_HISTORY);

        // This fetches the missing objects, and changes no ref.
        Scripts.git(course, CLONE, "", "log", "-p");
        expect("100");
    }

    @Test
    void aPartialCloneThatLacksOnlyOtherFilesIsWhole() throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("50", -20, false)));
        for (String text : List.of("first", "second")) {
            course.write("origin/README.md", text);
            course.write("origin/src/main/java/other/Lab.java", "package other; class Lab {} // " + text);
            Scripts.git(course, "origin", "", "add", "-A");
            Scripts.git(course, "origin", "", "-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qmx");
        }
        clonePartially("blob:none");
        expect("50");
    }

    @Test
    void aWorktreeIsNamedAsTheReasonWhyItHasNoTime() throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("50", -20, false)));
        Scripts.git(course, "origin", "", "worktree", "add", "-q", "../" + CLONE);
        expect("withheld", DoubtReason.NO_TIME);
        assertTrue(course.output.toString().contains("as in a worktree"), course.output::toString);
    }

    @Test
    void aCommitThatIsFetchedByItsIdIsNoticed() throws Exception {
        Scripts.repository(course, "origin", "ada", List.of(version("100", -10, false)));
        Scripts.repository(course, CLONE, "ada", List.of(version("50", -20, false)));
        String id = Files.readString(course.folder.resolve("origin/.git/refs/heads/main"))
                .strip();
        course.write("list.csv", "student,path,submitted_at,commit\nada,%s,2020-10-09 12:00,%s\n".formatted(CLONE, id));
        course.configure("", ", 'submissions': 'list.csv'");
        expect("withheld", ProblemType.UPLOAD_MISSING);

        Scripts.git(course, CLONE, "", "fetch", "-q", "../../origin", id);
        expect("100");
    }

    @ParameterizedTest
    @CsvSource({"true, withheld", "false, 50"})
    void deletingACloneKeepsItsGradeButSettlesNoLostTag(boolean isTagLost, String grade) throws Exception {
        Scripts.git(course, ".", "", "init", "-q", "--template=");
        Scripts.repository(course, CLONE, "ada", List.of(version("50", -20, false)));
        Scripts.git(course, CLONE, "", "tag", "final");
        course.write("list.csv", "student,path,submitted_at\nada,git:%s@final,2020-10-09 12:00\n".formatted(CLONE));
        course.configure("", ", 'submissions': 'list.csv'");
        expect("50");
        if (isTagLost) {
            Scripts.git(course, CLONE, "", "tag", "-d", "final");
            expect("withheld", DoubtReason.UNREAD_HISTORY);
        }

        Folders.delete(course.folder.resolve(CLONE));
        course.update();
        assertEquals(grade, course.exportedByStudent().get("ada"), course.output::toString);
        course.term().problems().stream().filter(Problem::isBlocking).forEach(one -> course.decide(one.acceptance()));
        expect("50");
    }

    @Test
    void uncommittedEditsAreNoAttempt() throws Exception {
        Scripts.repository(course, CLONE, "ada", List.of(version("50", -20, false)));
        course.write(CLONE + "/" + Scripts.SOURCE, version("100", 0, false).text("staff"));
        expect("withheld", DoubtReason.UNCOMMITTED_EDITS);

        Scripts.git(course, CLONE, "", "checkout", "-q", ".");
        expect("50");
    }

    @Test
    void theLastPunctualCommitSurvivesTheLimitOnAttempts() throws Exception {
        Scripts.repository(
                course,
                CLONE,
                "ada",
                IntStream.rangeClosed(0, 105)
                        .mapToObj(i -> version(i == 0 ? "100" : "50", i, false))
                        .toList());

        expect("100");
    }

    @Test
    void omittedAttemptsAreInDoubtUnlessAnEarlierUpdateHasReadThem() throws Exception {
        List<Scripts.Version> all = IntStream.rangeClosed(0, 102)
                .mapToObj(i -> version("75", i - 200, false))
                .toList();
        Scripts.repository(course, "clones/kv-bo", "bo", all);
        Scripts.git(course, "clones/kv-bo", "", "checkout", "-q", "-b", "old", "HEAD~98");
        Scripts.repository(course, CLONE, "ada", all);
        course.update();
        Scripts.git(course, "clones/kv-bo", "", "checkout", "-q", "main");

        expect("withheld", DoubtReason.TOO_MANY_COMMITS);
        assertEquals("75", course.exportedByStudent().get("bo"), course.output::toString);
    }

    @ParameterizedTest
    @CsvSource({"100, 50, withheld", "50, 100, withheld", "75, 75, 75"})
    void anEditedCloneInAListIsInDoubtIfItsCommitScoresOtherwise(String commit, String edit, String grade)
            throws Exception {
        Scripts.repository(course, CLONE, "ada", List.of(version(commit, -20, false)));
        course.write(CLONE + "/" + Scripts.SOURCE, version(edit, 0, false).text("staff"));
        course.write("list.csv", "student,path,submitted_at\nada,%s,2020-10-09 12:00\n".formatted(CLONE));
        course.configure("", ", 'submissions': 'list.csv'");
        course.update();

        assertEquals(grade, course.exportedByStudent().get("ada"), course.output::toString);
    }

    @Test
    void aBranchIsGradedOnlyIfItCouldRaiseTheGradeAfterTheDeadline() throws Exception {
        Scripts.repository(course, CLONE, "ada", List.of(version("75", -20, false), version("50", -10, true)));
        Scripts.repository(course, "clones/kv-bo", "bo", List.of(version("100", -20, false), version("25", -10, true)));
        String file = Files.readString(course.folder.resolve(CourseFile.NAME));
        course.write(CourseFile.NAME, file.replace("2020-10-09", "2999-10-09"));
        expect("75");
        assertEquals(Set.of("75", "100"), Set.copyOf(Scripts.graded(course)));

        course.write(CourseFile.NAME, file);
        expect("75");
        assertEquals(Set.of("75", "100", "50"), Set.copyOf(Scripts.graded(course)));
    }
}
