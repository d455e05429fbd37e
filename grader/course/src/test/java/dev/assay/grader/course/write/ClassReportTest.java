package dev.assay.grader.course.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Fixtures;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page about a class")
class ClassReportTest {
    private static final Student HOSTILE = new Student("h", "<script>alert(1)</script>", "");

    private static Attempt attempt(Student student, String... failed) {
        List<String> ids = List.of(failed);
        List<StoredScore.Test> tests = List.of("A1", "A2", "B1").stream()
                .map(id -> new StoredScore.Test(
                        id,
                        "Title of " + id,
                        ids.contains(id) ? "failed" : "passed",
                        ids.contains(id) ? 0 : 3_000,
                        3_000,
                        ids.contains(id) ? Optional.of("M" + id) : Optional.empty(),
                        ids.contains(id) ? Optional.of("Two leaders in term 4.") : Optional.empty(),
                        ids.contains(id + " unwritten")))
                .toList();
        int score = tests.stream().mapToInt(StoredScore.Test::score).sum();
        return Fixtures.attempt(
                student, Optional.empty(), "0", new StoredScore("Raft", true, score, 9_000, tests, Optional.empty(), true),
                new StoredGrade.Cost(900, 5_000_000),
                ids.contains("A1") ? Map.of("A1", "boot → RequestVote", "B1", "a longer way → RequestVote") : Map.of());
    }

    /** The final grades of students for whom these attempts count. */
    private static List<Mark> counting(List<Attempt> attempts) {
        return attempts.stream()
                .map(one -> new Mark(
                        one.student(), "raft", Optional.of(one.points()), one.points(), Optional.empty(), 0, 0, false,
                        Optional.of(one), Fixtures.NO_BASIS))
                .toList();
    }

    @Test
    @DisplayName("describes the attempts that count, and neither a later, worse one nor one that came too late")
    void countedAttempts() {
        Attempt best = attempt(Student.of("ann"));
        Attempt tooLate = attempt(Student.of("bob"), "A1");
        Mark bob = new Mark(
                tooLate.student(), "raft", Optional.empty(), 0, Optional.empty(), 9, 0, false, Optional.empty(), Fixtures.NO_BASIS);
        List<Mark> marks = List.of(counting(List.of(best)).getFirst(), bob);

        String page = new ClassReport("Raft", marks, _ -> false, Optional.empty(), false).html(List.of(best, tooLate), Optional.empty());

        assertTrue(page.contains("No graded submission violated a rule."), page);
        assertTrue(page.contains("No two students submitted identical sources"), page);
        assertTrue(page.contains("<li>bob (too late to count)</li>"), page);
    }

    private static String page(boolean isAnonymous) {
        List<Attempt> attempts = List.of(
                attempt(Student.of("ann"), "A1", "B1"), attempt(Student.of("bob"), "A1", "B1"), attempt(HOSTILE));
        List<Mark> marks = List.of(Student.of("ann"), Student.of("bob"), HOSTILE, Student.of("zoe")).stream()
                .map(student -> new Mark(
                        student, "raft",
                        attempts.stream().filter(one -> one.student().equals(student))
                                .map(one -> one.score().score()).findFirst(),
                        0, Optional.empty(), 0, 0, false,
                        attempts.stream().filter(one -> one.student().equals(student)).findFirst(), Fixtures.NO_BASIS))
                .toList();
        Similarity similarity = new Similarity(
                List.of(new Similarity.Pair("ann", "bob", 87)), List.of(List.of("ann", "bob")), List.of("h"),
                new Similarity.Known(0, 1, List.of(new Similarity.Match("bob", "2025/yuri", false, 93))));
        return new ClassReport("Raft", marks, _ -> false, Optional.of(similarity), isAnonymous)
                .html(attempts, Optional.empty());
    }

    @Test
    @DisplayName("groups equal failures")
    void clusters() {
        String page = page(false);
        assertTrue(page.contains("A1 (MA1), B1 (MB1)"), page);
        assertTrue(page.contains("ann, bob"), page);
        assertFalse(page.contains("known bug"), page);
        assertTrue(page.contains("<li>zoe</li>"), "who has handed in nothing");
        assertEquals(page, page(false));
    }

    @Test
    @DisplayName("does not say that somebody has handed in nothing who waits for a grade")
    void waiting() {
        List<Mark> marks = List.of(new Mark(
                Student.of("zoe"), "raft", Optional.empty(), 0, Optional.empty(), 0, 0, false, Optional.empty(), 
                new Mark.Basis(new Standing(Optional.empty(), false, CourseFile.LabSettings.DEFAULT, List.of(),
                        Optional.empty(), List.of(), List.of(), true, Optional.empty(), Optional.empty(), Set.of(), Set.of(), Map.of()),
                        List.of(), Optional.empty(), false, Optional.empty(), List.of(), List.of())));
        String page =
                new ClassReport("Raft", marks, _ -> false, Optional.empty(), false).html(List.of(), Optional.empty());
        assertTrue(page.contains("<h2>Not graded yet</h2>\n<p>zoe</p>"), page);
        assertTrue(page.contains("No submission is missing."), page);
        assertTrue(!page(false).contains("Not graded yet"));
    }

    @Test
    @DisplayName("says what each rule has cost, and in which ways it was broken")
    void rules() {
        String page = page(false);
        assertTrue(page.contains("averaged over all graded submissions"), page);
        // 30 points lost by two of three.
        assertTrue(page.contains("<strong>MA1</strong><div class=\"quiet\">For example: Two leaders in term 4.</div></td>"
                + "<td class=\"number\" data-label=\"students\">2</td>"
                + "<td class=\"number\" data-label=\"mean points lost\">20.0</td>"
                + "<td><div>boot → RequestVote: <span class=\"quiet\">ann, bob</span></div></td>"), page);
    }

    @Test
    @DisplayName("shows which submissions look alike")
    void similarity() {
        assertTrue(page(false).contains("<td class=\"number\" data-label=\"similarity\">87 %</td><td>ann, bob</td>"));
        assertTrue(page(false).contains("<p>Group linked by pairs of at least 70 %: ann, bob (weakest link 87 %: ann, bob)</p>"));
    }

    @Test
    @DisplayName("says who has handed in the same sources, and what was corrected; an id stands beside its name")
    void copies() {
        Student lee = new Student("4711", "Ann Lee", "");
        Attempt one = attempt(lee, "A1");
        Correction generous = new Correction(
                "0", Optional.of("A1"), Optional.of(1_000), "Bob's idea", Optional.empty(), Optional.empty(), Optional.empty(), false, 0);
        Attempt corrected = Fixtures.attempt(
                lee, Optional.empty(), "0", one.score(), one.grade().cost(), Map.of(), generous);
        Attempt unread = attempt(Student.of("eve"));
        List<Attempt> attempts = List.of(
                corrected,
                attempt(Student.of("bob"), "A1"),
                Fixtures.attempt(
                        unread.student(),
                        Optional.empty(),
                        Submission.UNREAD,
                        unread.score(),
                        unread.grade().cost(),
                        Map.of()));
        List<Mark> marks = attempts.stream()
                .map(attempt -> new Mark(
                        attempt.student(), "raft", Optional.of(attempt.points()), attempt.points(), Optional.empty(), 0,
                        0, false, Optional.of(attempt), Fixtures.NO_BASIS))
                .toList();
        String page = new ClassReport("Raft", marks, _ -> false, Optional.empty(), false).html(attempts, Optional.empty());
        assertTrue(page.contains("<li>2 students, test score 60: Ann Lee (4711), bob</li>"), page);
        assertTrue(page.contains("<li>Ann Lee (4711): A1 corrected from 0 to 10 points: Bob&#39;s idea</li>"), page);
        String anonymous = new ClassReport("Raft", marks, _ -> false, Optional.empty(), true).html(attempts, Optional.empty());
        assertFalse(anonymous.contains("4711") || anonymous.contains("Bob"), anonymous);
    }

    @Test
    @DisplayName("lets no name become markup, and does without names if asked to")
    void names() {
        assertTrue(page(false).contains("&lt;script&gt;alert(1)&lt;/script&gt;"));
        assertFalse(page(false).contains("<script"));
        String anonymous = page(true);
        for (String name : List.of("ann", "bob", "zoe", "script")) {
            assertFalse(
                    anonymous.contains(">" + name) || anonymous.contains(name + ",") || anonymous.contains("&lt;"),
                    name);
        }
        assertTrue(anonymous.contains("student 1, student 2"));
    }

    @Test
    @DisplayName("gives numbers in an order that nobody knows, and says nothing where there is nothing to say")
    void numbers() {
        Attempt ann = attempt(Student.of("ann"), "A1");
        Attempt bob = attempt(Student.of("bob"));
        List<Attempt> attempts = List.of(
                Fixtures.attempt(ann.student(), Optional.empty(), "f00d", ann.score(), ann.grade().cost(), Map.of()),
                Fixtures.attempt(bob.student(), Optional.empty(), "beef", bob.score(), bob.grade().cost(), Map.of()));
        List<Mark> marks = counting(attempts);
        Similarity similarity = new Similarity(List.of(), List.of(), List.of());
        String page = new ClassReport("Raft", marks, _ -> false, Optional.of(similarity), true).html(attempts, Optional.empty());
        assertTrue(page.contains("<td class=\"number\" data-label=\"students\">1</td><td data-label=\"names\">student 2</td>"), page);
        assertFalse(page.contains("Not compared (too small"), page);
    }

    @Test
    @DisplayName("says why something cannot be graded, but not without names, for files have some")
    void ungradable() {
        StoredScore none = new StoredScore(
                "Raft", false, 0, 9_000, List.of(), Optional.of("ann-lee/A.java:3: cannot find symbol"), true);
        List<Attempt> attempts = List.of(Fixtures.attempt(
                Student.of("ann"), Optional.empty(), "0", none, new StoredGrade.Cost(1, 0), Map.of()));
        List<Mark> marks = counting(attempts);
        assertTrue(new ClassReport("Raft", marks, _ -> false, Optional.empty(), false)
                .html(attempts, Optional.empty()).contains("<li>ann: ann-lee/A.java:3: cannot find symbol</li>"));
        assertFalse(new ClassReport("Raft", marks, _ -> false, Optional.empty(), true)
                .html(attempts, Optional.empty()).contains("ann-lee"));
    }

    @Test
    @DisplayName("shows no instructions for a lab that does not count them")
    void unmetered() {
        StoredScore score = new StoredScore("Raft", true, 0, 9_000, List.of(), Optional.empty(), false);
        List<Attempt> attempts = List.of(Fixtures.attempt(
                Student.of("ann"), Optional.empty(), "0", score, new StoredGrade.Cost(2_000, 2_000_000_000), Map.of()));
        assertFalse(new ClassReport("Raft", counting(attempts), _ -> false, Optional.empty(), false)
                .html(attempts, Optional.empty()).contains("million instructions"));
        assertTrue(page(false).contains("million instructions"));
    }

    @Test
    @DisplayName("lists unwritten code apart from failures")
    void unwrittenCode() {
        List<Attempt> attempts = List.of(attempt(Student.of("ann"), "B1", "B1 unwritten"));
        String page = new ClassReport("Raft", counting(attempts), _ -> false, Optional.empty(), false).html(attempts, Optional.empty());
        assertTrue(page.contains("<h2>Not started</h2>"), page);
        assertFalse(page.contains("MB1"), page);
    }

    @Test
    @DisplayName("lists matches with earlier work apart, and hides its author in an anonymous report")
    void earlierWork() {
        assertTrue(page(false).contains("93 %: bob and 2025/yuri"));
        assertFalse(page(true).contains("yuri"));
    }
}
