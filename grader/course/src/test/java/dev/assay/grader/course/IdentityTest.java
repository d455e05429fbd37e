package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.ComparedAttempts;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.read.PolicyJson;
import dev.assay.grader.course.write.CanvasColumn;
import dev.assay.grader.course.write.ClassReport;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A student")
class IdentityTest {
    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void open() throws Exception {
        course = new FakeCourse(folder);
        course.project("full", 100);
        course.project("partial", 62);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private CanvasColumn canvas(String rows) throws Exception {
        Path export = course.write(
                "canvas.csv",
                "Student,ID,SIS User ID,SIS Login ID,Section,Lab (501)\n    Points Possible,,,,,100.00\n" + rows);
        return CanvasColumn.in(
                export,
                Map.of("Lab", course.term().marks(FakeCourse.LAB)),
                student -> course.person(student.id()).identifiers(),
                List.of(),
                Fixtures.noExports(),
                Policy.LENIENT);
    }

    private static String text(CanvasColumn filled) {
        return new String(filled.file(), StandardCharsets.UTF_8);
    }

    @Test
    @DisplayName("never gets the grade of a namesake in Canvas, unless the instructor links them")
    void canvasNamesake() throws Exception {
        course.write("roster.csv", "student,name,path\n9001,Kim Lee,full\n9005,Ola Berg,full\n");
        course.grade("roster.csv");
        String rows = "\"Lee, Kim\",9002,,klee2,S,\n\"Berg, Ola\",9005,,oberg,S,\n";

        CanvasColumn filled = canvas(rows);
        assertTrue(text(filled).endsWith("klee2,S,\n\"Berg, Ola\",9005,,oberg,S,100\n"), text(filled));
        assertTrue(filled.notes().toString().contains("not in the export: 9001 (Kim Lee) [same name as canvas:9002"));

        course.importList("list.csv", "student,canvas\n9001,9002\n");
        assertTrue(text(canvas(rows)).contains("klee2,S,100"));
    }

    @Test
    @DisplayName("is not confused with another whose Canvas number equals their university id")
    void numbersOfTwoKinds() throws Exception {
        String rows = "\"Lee, Ann\",1001,1002,ann,S,\n\"Roe, Max\",500,1001,max,S,\n";
        course.importList("list.csv", "Student,ID,SIS User ID,SIS Login ID,Section,Lab (501)\n" + rows);
        course.project("in/leeann_1001_77_kv", 100);
        course.project("in/roemax_500_78_kv", 62);
        course.grade("in");

        assertEquals("{1001=62, 1002=100}", course.grades());
        assertTrue(text(canvas(rows)).endsWith("ann,S,100\n\"Roe, Max\",500,1001,max,S,62\n"));
    }

    @Test
    @DisplayName("has one grade under two spellings of an id with one address")
    void twoSpellings() throws Exception {
        course.write("roster.csv", """
                student,email,path,submitted_at
                ada,ada@example.org,partial,2026-10-08T10:00:00Z
                Ada,ada@example.org,full,2026-10-09T10:00:00Z
                00417,eli@example.org,partial,2026-10-08T10:00:00Z
                417,eli@example.org,full,2026-10-09T10:00:00Z
                """);
        course.grade("roster.csv");

        assertEquals("{00417=100, ada=100}", course.grades());
        assertTrue(course.warnings().contains("00417 and 417 (by the address eli@example.org)"), course.warnings());
    }

    @Test
    @DisplayName("stays apart from another person who gave the same address, or was given the same id")
    void contradictions() throws Exception {
        course.write(
                "one.csv",
                "student,name,email,path\n1,Ann Lee,team@example.org,full\n2,Bo" + " Lind,team@example.org,partial\n");
        course.write("two.csv", "student,name,email,path\n2,Cy Moss,cy@example.org,full\n");
        course.grade("one.csv");
        course.grade("two.csv");

        assertEquals("{1=100, 2=62, cy@example.org=100}", course.grades());
        assertTrue(course.warnings().contains("who share the address team@example.org"), course.warnings());
        assertTrue(course.remarks.toString().contains("the id 2 belongs to Bo Lind"), course.remarks.toString());
    }

    @Test
    @DisplayName("keeps their grade when Moodle gives their number to another student in the next lab")
    void moodleNumbers() throws Exception {
        course.project("first/Bo Lind_12_assignsubmission_file", 62);
        course.project("second/Ada Quill_12_assignsubmission_file", 100);
        course.project("second/Bo Lind_31_assignsubmission_file", 70);
        course.grade("first");
        course.grade("next", "second", Optional.empty());

        assertEquals(
                List.of("Ada Quill 100", "Bo Lind 132"),
                course.term().rows().stream()
                        .map(row -> row.student().name() + " " + StoredScore.points(row.total()))
                        .toList());
        assertTrue(course.warnings().contains("(by the name Bo Lind)"), course.warnings());
    }

    @Test
    @DisplayName("with a namesake on the class list is reported, not guessed, until one command links them")
    void ambiguousName() throws Exception {
        course.importList("list.csv", "student,name\nab1,Anna Berg\nab2,\"Berg, Anna\"\nbo,Bo Lind\n");
        course.project("in/Anna Berg", 100);
        course.project("in/Bo Lind", 62);
        course.grade("in");
        assertEquals("{Anna Berg=100, ab1=-, ab2=-, bo=62}", course.grades());
        assertTrue(course.warnings().contains("not on the class list"), course.warnings());

        course.decide(new Decision.Link("Anna Berg", "ab2"));
        course.store.history().add(new Decision.Separate("Bo Lind", "bo"), "Another Bo.");
        assertEquals("{Bo Lind=62, ab1=-, ab2=100, bo=-}", course.grades());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DisplayName("is the same whether their clone is graded alone or beside others")
    void cloneAlone(boolean isAloneFirst) throws Exception {
        for (String clone : List.of("clones/lab1-ada", "clones/lab1-bo", "later/lab1-ada")) {
            course.project(clone, clone.startsWith("later") ? 100 : 62);
            course.commit(clone, "2026-10-08T12:00:00+02:00");
        }
        course.grade(isAloneFirst ? "later" : "clones");
        course.grade(isAloneFirst ? "clones" : "later");

        assertEquals("{ada=100, bo=62}", course.grades());
    }

    @Test
    @DisplayName("gets the team's grade, with their own extension, whoever submitted and under whatever name")
    void teams() throws Exception {
        course.write("roster.csv", "student,path,submitted_at\nann,full,2026-10-11T12:00:00Z\nBlue Team,partial,\n");
        course.grade("roster.csv");
        course.importGroups(
                course.write("groups.csv", "student,group\nann,Red\nbo,Red\ncy,blue-team\ndi,blue-team\n"),
                FakeCourse.LAB);
        course.policy = PolicyJson.policy(course.write("policy.json", """
                {"schema": "assay/policy/v1", "late": {"percentPerDay": 10}, "due": {"kv": "%s"},
                 "students": {"BO": {"extraDays": {"kv": 2}}}}""".formatted(FakeCourse.DUE)), Optional.empty());

        assertEquals("{ann=80, bo=100, cy=62, di=62}", course.grades());
    }

    @Test
    @DisplayName("is compared with other teams for copying, but not with teammates")
    void teammatesAreNoCopies() throws Exception {
        course.project("copy", 100);
        course.write("roster.csv", "student,path,group\nann,full,Red\nbo,,Red\ncy,partial,Blue\ndi,,Blue\neve,copy,\n");
        course.grade("roster.csv");
        Ledger ledger = course.book.ledger();
        List<Attempt> compared =
                ComparedAttempts.of(ledger, FakeCourse.LAB, course.term().marks());
        ClassReport report = new ClassReport("KV", course.term().marks(), _ -> false, Optional.empty(), false);

        assertEquals(
                List.of("ann", "cy", "eve"),
                compared.stream().map(attempt -> attempt.student().id()).toList());
        String page = report.html(compared, Optional.empty());
        assertTrue(page.contains("<ul><li>2 students, test score 100: ann, eve</li></ul>"), page);
    }

    @Test
    @DisplayName("is compared for copying by the attempt that counts, even after a weaker one")
    void countingAttemptIsCompared() throws Exception {
        course.project("copy", 100);
        course.write("roster.csv", """
                student,path,submitted_at
                ann,full,2026-10-01T12:00:00Z
                ann,partial,2026-10-02T12:00:00Z
                eve,copy,2026-10-01T12:00:00Z
                """);
        course.grade("roster.csv");
        Ledger ledger = course.book.ledger();

        String page = new ClassReport("KV", course.term().marks(), _ -> false, Optional.empty(), false)
                .html(ComparedAttempts.of(ledger, FakeCourse.LAB, course.term().marks()), Optional.empty());
        assertTrue(page.contains("2 students, test score 100: ann, eve"), page);
    }

    @Test
    @DisplayName("is read from Canvas and Google Forms names with underscores and dots")
    void fileNames() throws Exception {
        for (String name : List.of("team_4_9002_552_ch", "raft_team_9004_554_ch", "berg_9001_551_2026_10_ch")) {
            course.project("canvas/" + name, 100);
        }
        course.grade("canvas");
        assertEquals("{9001=100, 9002=100, 9004=100}", course.grades());

        for (String name : List.of("John A. Smith", "A.Kumar", "A.Patel")) {
            course.write("forms/Solution - " + name + ".java", "class Solution {} // worth 62");
        }
        course.grade("forms", "forms", Optional.empty());
        assertTrue(
                course.grades("forms").endsWith("A.Kumar=62, A.Patel=62, John A. Smith=62}"), course.grades("forms"));
    }

    @Test
    @DisplayName("is read from Gradescope's metadata after an end-of-document marker")
    void gradescopeMarker() throws Exception {
        course.project("in/submission_1", 100);
        course.project("in/submission_2", 62);
        String entry = "submission_%d:\n  :submitters:\n  - :sid: %s\n  :created_at: 2026-10-08 20:00:00.000000000 Z\n";
        course.write(
                "in/submission_metadata.yml", "---\n" + entry.formatted(1, "ann") + "...\n" + entry.formatted(2, "bo"));
        course.grade("in");

        assertEquals("{ann=100, bo=62}", course.grades());
    }
}
