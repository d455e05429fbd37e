package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.pack.Fingerprint;
import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.ClassReport;
import dev.assay.grader.course.write.CodeMatches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an update and the class report say about submissions that match, although their names differ. */
@Tag("slow")
class MatchNotesTest {
    private static final SolutionDigests SOLUTIONS = new SolutionDigests(
            List.of(),
            false,
            List.of(),
            List.of(Fingerprint.of(List.of(program("+", "x")))),
            Fingerprint.of(List.of()),
            List.of());

    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void lab() throws IOException {
        course = CalcLab.course(folder);
        course.write("labs/kv/" + SolutionDigests.FILE, SOLUTIONS.json());
    }

    /** Programs with different operators have no passage in common. */
    private static String program(String operator, String name) {
        String methods = IntStream.range(8, 8 + Fingerprint.MIN_PASSAGES)
                .mapToObj(
                        i -> "int %s%d(int %s) { return 1%s; }\n".formatted(name, i, name, (operator + name).repeat(i)))
                .collect(Collectors.joining());
        return CalcLab.STATS.replace("}", methods + "}");
    }

    private List<String> update() throws Exception {
        course.update();
        return course.output.stream()
                .filter(line -> line.startsWith("note: kv: "))
                .map(line -> line.replaceFirst("note: kv: (.*)\\. This changes no grade.*", "$1"))
                .toList();
    }

    private String report(boolean isAnonymous) {
        List<Mark> marks = course.term().marks("kv");
        List<Attempt> counted =
                marks.stream().flatMap(mark -> mark.attempt().stream()).toList();
        try (Gradebook book = course.open()) {
            return new ClassReport("Calc", marks, _ -> false, Optional.empty(), isAnonymous)
                    .html(
                            counted,
                            Optional.of(CodeMatches.find(SOLUTIONS, "kv", counted, book.ledger(), book.store())));
        }
    }

    @Test
    void matchesAreForStaffAndChangeNoGrade() throws Exception {
        CalcLab.submit(course, "in/zada", program("+", "a"));
        CalcLab.submit(course, "in/zben", program("-", "b"));
        CalcLab.submit(course, "in/zcy", program("-", "c"));
        CalcLab.submit(course, "in/zdee", program("*", "d"));
        CalcLab.submit(course, "in/zeve", CalcLab.STATS);
        CalcLab.submit(course, "in/zfay", CalcLab.STATS);
        assertEquals(
                List.of(
                        "submissions match the lab's solutions: zada (100 %)",
                        "submissions match each other: zben, zcy (weakest link 100 %)"),
                update());
        assertEquals("100 100 100 100 100 100", course.exported());
        String page = report(false);
        assertTrue(page.contains("<p>zada: 100 %</p>"), page);
        assertTrue(page.contains("<p>zben, zcy (weakest link 100 %: zben, zcy)</p>"), page);
        assertTrue(page.contains("structure: 2 submissions."), page);
        assertFalse(report(true).matches("(?s).*(zada|zben|zcy).*"));
        try (Stream<Path> files = Files.walk(folder.resolve("feedback/kv/students"))) {
            List<Path> texts = files.filter(file -> file.toString().matches(".*\\.(txt|html|json)"))
                    .toList();
            assertFalse(texts.isEmpty());
            for (Path file : texts) {
                assertFalse(
                        Files.readString(file).matches("(?s).*(submissions match|weakest link|hashes).*"),
                        file::toString);
            }
        }
    }

    @Test
    void onlyMatchesWithANewAttemptAreNotedAndItsStudentComesFirst() throws Exception {
        CalcLab.submit(course, "in/ada", program("+", "a"));
        for (int i = 1; i <= 6; i++) {
            CalcLab.submit(course, "in/s" + i, program("-", "s" + i));
        }
        assertEquals(2, update().size());
        CalcLab.submit(course, "in/yan", program("*", "y"));
        assertEquals(List.of(), update());
        CalcLab.submit(course, "in/zoe", program("-", "s1"));
        assertEquals(
                List.of("submissions match each other: zoe, s1, s2, s3, s4, and 2 more (weakest link 100 %)"),
                update());
    }

    @Test
    void anUpdateWithoutANewAttemptDoesNotReadTheSolutions() throws Exception {
        CalcLab.submit(course, "in/ada", program("*", "a"));
        update();
        course.write("labs/kv/" + SolutionDigests.FILE, "{}");
        assertEquals(List.of(), update());
        CalcLab.submit(course, "in/ben", program("-", "b"));
        assertTrue(update().getFirst().contains("is damaged"));
    }

    @Test
    void studentsAreNotComparedWithoutTheStarterCodesFingerprint() throws Exception {
        course.write("labs/kv/" + SolutionDigests.FILE, "{\"digests\":[],\"isShort\":false,\"skipped\":[]}");
        CalcLab.submit(course, "in/ada", program("-", "a"));
        CalcLab.submit(course, "in/ben", program("-", "a"));
        assertEquals(List.of(), update());
    }

    @Test
    void partnersDoNotMatch() throws Exception {
        course.configure("'labs': {'kv': {'submissions': 'roster.csv', 'groups': 'groups.csv'}}");
        course.write("groups.csv", "student,group\nada,red\nben,red\n");
        course.write("roster.csv", "student,path\nada,a\nben,b\ncy,team\ndee,team\neve,e\nfay,f\n");
        CalcLab.submit(course, "a", program("-", "a"));
        CalcLab.submit(course, "b", program("-", "b"));
        CalcLab.submit(course, "team", program("*", "c"));
        CalcLab.submit(course, "e", program("&", "e"));
        CalcLab.submit(course, "f", program("&", "e"));
        assertEquals(List.of("submissions match each other: eve, fay (weakest link 100 %)"), update());
    }
}
