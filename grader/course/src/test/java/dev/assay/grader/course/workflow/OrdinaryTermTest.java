package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.ClassUpdate.Outcome;
import dev.assay.grader.input.intake.LabClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three weeks of a course with 60 students, in twelve updates. "pagecache" comes from Canvas, and has 40 points for
 * tests and 10 for design. "server" comes from clones, of which four are enough. A deadline passes when the test moves
 * it to the present. Each update states exactly whom staff are asked about, and whose grades are withheld.
 */
@Tag("slow")
class OrdinaryTermTest {
    private static final int STUDENTS = 60;
    private static final Set<Integer> UNFINISHED = Set.of(1, 2, 3);
    private static final int RESUBMITTER = 5;
    private static final Set<Integer> LOWERED = Set.of(10, 11, 12, 13);
    private static final Set<Integer> LATE = Set.of(20, 21, 22, 23);
    private static final int LEAVER = 30;
    private static final Set<Integer> BROKEN = Set.of(40, 41);
    private static final int WRONG_ZIP = 42;
    private static final int JOINER = 57;
    private static final int PARTNER = 59;
    private static final IntPredicate NOBODY = Set.<Integer>of()::contains;

    private final Instant start = Instant.now();
    private final Map<String, Instant> due = new TreeMap<>(
            Map.of("pagecache", start.plus(Duration.ofDays(2)), "server", start.plus(Duration.ofDays(16))));
    private int percentPerDay = 10;
    private CourseFixture course;

    @Test
    void staffAreAskedOnlyAboutWhatTheyMustDecide(@TempDir Path folder) throws Exception {
        course = new CourseFixture(folder, Scripts::score);
        course.assignments = List.copyOf(due.keySet());
        TreeSet<String> assigned = new TreeSet<>(Set.of("kv.Solution"));
        course.intake = course.intake.expecting(new LabClasses(assigned, assigned, new TreeMap<>()));
        course.write("groups.csv", "student,group\ns1058,pair\ns1059,pair\n");

        beforeTheDeadline();
        afterTheDeadline();
        marking();
        secondThoughts();

        Term term = course.term();
        assertEquals(
                IntStream.range(0, STUDENTS)
                        .mapToObj(OrdinaryTermTest::finalGrade)
                        .toList(),
                term.releasedMarks("pagecache").stream()
                        .map(mark -> mark.points().orElseThrow())
                        .toList());
        assertEquals(
                List.of(100_00, 100_00, 100_00, 100_00),
                term.releasedMarks("server").stream()
                        .flatMap(mark -> mark.points().stream())
                        .toList());
    }

    private void beforeTheDeadline() throws Exception {
        writeClassLists(i -> i != JOINER);
        for (int i = 0; i < 17; i++) {
            upload(i, 1, script(i));
        }
        for (int i = 0; i < 4; i++) {
            push(i, "50");
        }
        update(NOBODY, i -> i < 17, NOBODY);

        for (int i : UNFINISHED) {
            push(i, "50", "broken");
        }
        update(NOBODY, i -> i < 17, UNFINISHED::contains);
        assertFalse(Files.exists(course.folder.resolve("repairs")));
    }

    private void afterTheDeadline() throws Exception {
        due.put("pagecache", Instant.now());
        writeClassLists(_ -> true);
        for (int i = 17; i < PARTNER; i++) {
            upload(i, 1, script(i));
        }
        Files.delete(course.folder.resolve(uploadName(RESUBMITTER, 1)));
        upload(RESUBMITTER, 2, "25");
        update(i -> BROKEN.contains(i) || LATE.contains(i) || i == WRONG_ZIP, _ -> true, UNFINISHED::contains);

        for (int i : BROKEN) {
            try (Stream<Path> files = Files.walk(course.folder.resolve("repairs/pagecache/" + id(i) + "/code"))) {
                Path copy = files.filter(file -> file.endsWith("Solution.java"))
                        .findFirst()
                        .orElseThrow();
                course.write(copy.toString(), Files.readString(copy).replace("broken", "75"));
            }
        }
        for (int i : LATE) {
            Attempt late = counted(i);
            course.decide(new Decision.Retime(
                    late.reference("pagecache", late.stored().account()),
                    due.get("pagecache").plusSeconds(60)));
        }
        update(i -> i == WRONG_ZIP, _ -> true, UNFINISHED::contains);

        course.term().problems().stream().filter(Problem::needsStaff).forEach(one -> course.decide(one.acceptance()));
        writeClassLists(i -> i != LEAVER);
        update(NOBODY, _ -> true, UNFINISHED::contains);
    }

    private void marking() throws Exception {
        String review =
                "Line 8: a Boolean as a dirty flag is obscure; an enum would say what each state means.\n".repeat(12);
        IntFunction<String> row = i -> "%s,design,%d,\"%s\"".formatted(id(i), design(i), i == 0 ? review : "");
        course.write("ta1.csv", table("student,item,points,reason", i -> i < 30, row));
        course.write("ta2.csv", "student,item,points,reason\n");
        update(NOBODY, i -> i >= 30, UNFINISHED::contains);
        assertTrue(course.output.contains("pagecache: design: 30 of 60 to mark"), course.output::toString);

        course.write("ta2.csv", table("student,item,points,reason", i -> i >= 30, row));
        update(NOBODY, NOBODY, UNFINISHED::contains);

        push(0, "50", "100");
        for (int i : UNFINISHED) {
            push(i, "50", "broken", "100");
        }
        update(NOBODY, NOBODY, NOBODY);
    }

    private void secondThoughts() throws Exception {
        percentPerDay = 5;
        update(NOBODY, NOBODY, NOBODY);

        course.labVersion++;
        update(LOWERED::contains, LOWERED::contains, NOBODY);

        for (int i : LOWERED) {
            try (Gradebook book = course.open()) {
                book.keep("pagecache", counted(i), 100_00, "The tests changed after the deadline.");
            }
        }
        update(NOBODY, NOBODY, NOBODY);

        due.put("server", Instant.now());
        update(NOBODY, NOBODY, NOBODY);
    }

    private static String script(int i) {
        if (BROKEN.contains(i)) {
            return "broken";
        }
        if (LOWERED.contains(i)) {
            return "regraded";
        }
        return i == WRONG_ZIP ? "0" : "75";
    }

    private static int design(int i) {
        return 8 + i % 3;
    }

    /** In hundredths of a point. */
    private static int finalGrade(int i) {
        int tests = LOWERED.contains(i) ? 40_00 : 30_00;
        int percent = LATE.contains(i) ? 95 : 100;
        return (i == WRONG_ZIP ? 0 : tests * percent / 100) + 100 * design(i);
    }

    private void update(IntPredicate isAsked, IntPredicate waitsInPagecache, IntPredicate waitsInServer)
            throws Exception {
        course.configure("""
                'classList': ['canvas.csv', 'classroom.csv'], 'late': {'percentPerDay': %d},
                'students': {'s1050': {'extraDays': {'pagecache': 2}}},
                'labs': {'pagecache': {'lab': 'kv', 'due': '%s', 'submissions': 'download', 'groups': 'groups.csv',
                                       'maxPoints': 50, 'testPoints': 40, 'rubric': ['ta1.csv', 'ta2.csv'],
                                       'items': {'design': {'max': 10}}},
                         'server': {'lab': 'kv', 'due': '%s', 'submissions': 'clones', 'repositoryPrefix': 'kv-'}}
                """.formatted(percentPerDay, due.get("pagecache"), due.get("server")));
        Outcome outcome = course.update();
        String output = String.join("\n", course.output);
        Term term = course.term();
        Set<String> asked = term.problems().stream()
                .filter(Problem::needsStaff)
                .flatMap(problem -> problem.students().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(ids(isAsked), asked, output);
        assertEquals(asked.isEmpty() ? Outcome.UP_TO_DATE : Outcome.BLOCKED, outcome, output);
        assertTrue(!asked.isEmpty() || !output.contains("accept"), output);
        assertEquals(ids(waitsInPagecache), withheld(term, "pagecache"), output);
        assertEquals(ids(waitsInServer), withheld(term, "server"), output);
    }

    private static Set<String> withheld(Term term, String lab) {
        return term.marks(lab).stream()
                .filter(term::isWithheld)
                .map(mark -> mark.student().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Attempt counted(int i) {
        Mark mark = course.term().marks("pagecache").get(i);
        return mark.attempt().orElseThrow();
    }

    /** A new list from Canvas has only the present students, whereas GitHub Classroom's keeps everyone. */
    private void writeClassLists(IntPredicate isEnrolled) throws IOException {
        course.write(
                "canvas.csv",
                table(
                        "Student,ID,SIS User ID,Section",
                        isEnrolled,
                        i -> "Student %d,%d,%s,A".formatted(i, 5000 + i, id(i))));
        course.write(
                "classroom.csv",
                table(
                        "identifier,github_username,github_id,name",
                        isEnrolled.or(i -> i == LEAVER),
                        i -> "%s,gh%d,%<d,".formatted(id(i), i)));
    }

    private static String uploadName(int i, int attempt) {
        return "download/student%s_%d_%d_%s.java"
                .formatted(LATE.contains(i) ? "_LATE" : "", 5000 + i, 1000 * attempt + i, className(i));
    }

    private static String className(int i) {
        return i == WRONG_ZIP ? "Main" : "Solution";
    }

    private void upload(int i, int attempt, String script) throws IOException {
        String text = new Scripts.Version(script, start, false).text(id(i));
        course.write(uploadName(i, attempt), text.replace("Solution", className(i)));
    }

    /** Brings a clone to the last of these commits. */
    private void push(int i, String... scripts) throws Exception {
        List<Scripts.Version> commits = new ArrayList<>();
        for (String script : scripts) {
            commits.add(new Scripts.Version(script, start.minus(Duration.ofHours(9 - commits.size())), false));
        }
        Scripts.repository(course, "clones/kv-gh" + i, id(i), commits);
    }

    private static String table(String header, IntPredicate isListed, IntFunction<String> row) {
        return IntStream.range(0, STUDENTS)
                .filter(isListed)
                .mapToObj(row)
                .collect(Collectors.joining("\n", header + "\n", "\n"));
    }

    private static Set<String> ids(IntPredicate isWanted) {
        return IntStream.range(0, STUDENTS)
                .filter(isWanted)
                .mapToObj(OrdinaryTermTest::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String id(int i) {
        return "s" + (1000 + i);
    }
}
