package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.Folders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads that have only a part of the work, and readings whose context changes while their files do not. */
@Tag("slow")
class PartialFactsTest {
    private static final String WRONG_STATS = CalcLab.STATS.replace("1", "2");
    private static final String LONE_CALC = CalcLab.CALC.replace("Util.ONE", "1");
    private static final String ADA = "Lovelace_Ada_ada_4711";

    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void prepare() throws Exception {
        course = CalcLab.course(folder);
    }

    /** Replaces the download with one that has these files of Ada's, as names and texts, and updates. */
    private void upload(String... files) throws Exception {
        Folders.delete(folder.resolve("in"));
        for (int i = 0; i < files.length; i += 2) {
            course.write("in/ada/" + files[i], files[i + 1]);
        }
        course.write("in/ben/Stats.java", CalcLab.STUB);
        course.update();
    }

    private void expect(String grade) {
        assertEquals(grade, course.exportedByStudent().get("ada"), course.output::toString);
    }

    @Test
    void correctionsThatCameOneByOneAreTriedTogether() throws Exception {
        upload("Calc.java", LONE_CALC.replace("1", "2"), "Stats.java", WRONG_STATS);
        upload("calc/Stats.java", CalcLab.STATS);
        expect("50");

        upload("Calc.java", LONE_CALC);
        expect("withheld");
        assertTrue(course.output.toString().contains("would score 100 instead of 50"), course.output::toString);

        Path repair = folder.resolve("repairs/kv/ada");
        Files.writeString(repair.resolve("code/src/main/java/Stats.java"), CalcLab.STATS);
        course.update();
        expect("100");
    }

    @Test
    void aCorrectedFileDoesNotSupersedeAnotherFileThatDoesNotCompile() throws Exception {
        upload("Calc.java", LONE_CALC.replace("1;", "1"), "Stats.java", WRONG_STATS);
        upload("Stats.java", CalcLab.STATS);
        expect("withheld");
        String feedback = Files.readString(course.folder.resolve("feedback/kv/students/ada/feedback.txt"));
        assertTrue(feedback.contains("it lacks calc.Calc, which another of your uploads has"), feedback);
    }

    @Test
    void aWrongUploadSupersedesNothingAndStarterCodeRaisesNoDoubt() throws Exception {
        LabClasses lab = course.intake.expected();
        NavigableMap<String, SourceFile> skeleton = new TreeMap<>(lab.skeleton());
        skeleton.put("calc.Calc", SourceFile.of("calc/Calc.java", LONE_CALC.replace("1", "0")));
        course.intake = course.intake.expecting(new LabClasses(lab.all(), lab.assigned(), skeleton));
        upload("Extra.java", CalcLab.EXTRA);
        expect("0");
        assertEquals("0", course.exportedByStudent().get("ben"));

        upload("Calc.java", LONE_CALC.replace("1;", "1"));
        upload("Query.java", "package sql; public class Query {}");
        assertEquals(2, course.term().doubts("kv").untested().size(), course.output::toString);
        assertTrue(course.output.toString().contains("none of the assigned classes"), course.output::toString);
    }

    @Test
    void aDesignAnswerAloneRaisesNoDoubt() throws Exception {
        upload("Calc.java", LONE_CALC, "Stats.java", WRONG_STATS);
        upload("src/design/answer.md", "One server is enough.");
        expect("50");
    }

    @Test
    void aResourceIsNotEditedIfAnyVersionOfTheLabHadIt() throws Exception {
        publish("first");
        upload("src/main/java/Calc.java", LONE_CALC, "src/main/resources/words.txt", "second");
        expect("withheld");

        publish("second");
        course.update();
        course.acceptFalls();
        expect("49");

        publish("third");
        course.update();
        course.acceptFalls();
        expect("48");
    }

    private void publish(String words) {
        course.labVersion = List.of("first", "second", "third").indexOf(words) + 1;
        course.intake =
                course.intake.comparingResources(() -> Map.of("words.txt", words.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aNewClassListKeepsTheOrderOfAttemptsAndTheDecisionsAboutThem() throws Exception {
        course.write("class.csv", "student,name\nben,Ben\ncy,Cy\ndi,Di\n");
        course.configure(
                "'attempts': 'last', 'classList': 'class.csv', 'labs': {'kv': {'submissions': ['in', 'later']}}");
        for (String student : List.of(ADA, "ben", "cy", "di")) {
            CalcLab.submit(course, "in/" + student, CalcLab.STATS);
        }
        for (String student : List.of("ben", "cy")) {
            CalcLab.submit(course, "later/" + student, WRONG_STATS);
        }
        course.update();
        course.decide(new Decision.Withdraw(latest("cy").reference("kv", "cy")));
        course.decide(new Decision.Retime(latest("di").reference("kv", "di"), CourseFixture.DUE));
        Folders.delete(folder.resolve("later"));

        course.write("class.csv", "student,name\nada,Ada Lovelace\nben,Ben\ncy,Cy\ndi,Di\n");
        course.update();

        assertEquals(Map.of("ada", "100", "ben", "50", "cy", "100", "di", "100"), course.exportedByStudent());
        assertEquals(CourseFixture.DUE, latest("di").submittedAt().orElseThrow());

        int runs = countRuns();
        course.write("class.csv", "student,name\nada,Ada Lovelace\nben,Ben\ncy,Cy\ndi,Di\ned,Ed\n");
        course.update();
        assertEquals(runs, countRuns(), "a reading that finds nothing new is not stored");
    }

    private Attempt latest(String student) {
        try (Gradebook book = course.open()) {
            return book.ledger().counted("kv", student).getLast();
        }
    }

    private int countRuns() {
        try (Gradebook book = course.open()) {
            return book.ledger().deliveringRuns("kv").size();
        }
    }
}
