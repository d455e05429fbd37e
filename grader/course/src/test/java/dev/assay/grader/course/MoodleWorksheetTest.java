package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.read.MoodleWorksheet;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.write.CellChoices;
import dev.assay.grader.course.write.ExportedCells;
import dev.assay.grader.course.write.FilledWorksheet;
import dev.assay.grader.course.write.feedback.ClassFeedback;
import dev.assay.grader.course.write.feedback.UploadPackages;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.LabManifest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The downloads and worksheets were written by Moodle 5.0.6 for a course of test accounts. */
@DisplayName("Moodle's download with its worksheet")
class MoodleWorksheetTest {
    private static final Map<String, Integer> SCORES = Map.of(
            "_2_", 100, "_10_", 94, "_8_", 74, "_1_", 96, "_7_", 94, "_9_", 100, "_4_", 100, "_23_", 94, "_28_", 100);
    private static final String RIGHT = "[100, 75.2, 74, 96, 0, , 94, , 100, ]";

    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void open() throws Exception {
        course = new FakeCourse(folder);
        course.policy = FakeCourse.policy(Policy.Attempts.BEST, "2026-12-20T23:59:00+01:00");
        course.otherwise = delivery -> SCORES.entrySet().stream()
                .filter(one -> delivery.origin().contains(one.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    @AfterEach
    void close() {
        course.close();
    }

    private String copy(String name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream("moodle/" + name)) {
            Files.write(folder.resolve(name), in.readAllBytes());
        }
        return name;
    }

    private void grade(String lab, String download, String worksheet) throws Exception {
        course.grade(lab, copy(download), Optional.of(copy(worksheet)));
    }

    private FilledWorksheet fill(String lab, String worksheet) throws Exception {
        return FilledWorksheet.of(
                MoodleWorksheet.read(folder.resolve(worksheet)),
                course.term().marks(lab),
                course.book.ledger().classList(),
                new ExportedCells(
                        _ -> Map.of(),
                        course.book.ledger().classList(),
                        new CellChoices(Map.of(), Optional.of(CellChoices.Choice.REPLACE))));
    }

    private List<String> column(byte[] file, String... titles) throws Exception {
        DelimitedTable table = DelimitedTable.read(Files.write(folder.resolve("filled.csv"), file));
        return table.rows().stream()
                .skip(1)
                .map(row -> DelimitedTable.cell(row, table.column(titles)))
                .toList();
    }

    private String grades(String lab, String worksheet) throws Exception {
        return column(fill(lab, worksheet).file(), "Grade", "Bewertung").toString();
    }

    @ParameterizedTest
    @CsvSource({
        "single.zip, worksheet-single-en.csv, Europe/Berlin",
        "single.zip, worksheet-single-de.csv, Europe/Berlin",
        "single-flat.zip, worksheet-single-en.csv,"
    })
    @DisplayName("charges lateness but not an extension, and names the draft and the reopened submission")
    void single(String download, String worksheet, String zone) throws Exception {
        course.zone = Optional.ofNullable(zone).map(ZoneId::of);
        grade(FakeCourse.LAB, download, worksheet);

        assertEquals(RIGHT, grades(FakeCourse.LAB, worksheet));
        assertTrue(
                course.remarks.toString().contains("Dana Draft (dana@example.edu): a draft"),
                course.remarks.toString());
        assertTrue(course.remarks.toString().contains("Rita Reopen (rita@example.edu): the submission was reopened"));
    }

    @Test
    @DisplayName("corrects a run without the worksheet, and keeps the attempts of an earlier download")
    void earlierDownloads() throws Exception {
        course.project("earlier/José Núñez_7_assignsubmission_file", 100);
        course.project("earlier/Rita Reopen_3_assignsubmission_file", 74);
        course.grade("earlier");
        course.grade(copy("single.zip"));
        grade(FakeCourse.LAB, "single.zip", "worksheet-single-en.csv");

        assertEquals("[100, 75.2, 74, 96, 0, , 100, , 100, 74]", grades(FakeCourse.LAB, "worksheet-single-en.csv"));
        assertEquals(10, course.book.ledger().students().size());
    }

    @Test
    @DisplayName("applies an overridden due date, keeps a teacher's comment, and removes a remark that is out of date")
    void override() throws Exception {
        grade(FakeCourse.LAB, "single.zip", "worksheet-override-en.csv");
        byte[] filled = fill(FakeCourse.LAB, "worksheet-override-en.csv").file();

        assertEquals(List.of("100", "94"), column(filled, "Grade").subList(0, 2));
        assertEquals(
                List.of("Nice work, see me about the lock.", "2 days late, 0 of them free."),
                column(filled, "Feedback comments").subList(0, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"teams-en.zip", "teams-flat.zip"})
    @DisplayName("gives each member the group's grade, and never takes a group for a student")
    void teams(String download) throws Exception {
        course.importList("list.csv", Files.readString(folder.resolve(copy("gradebook-de.csv"))));
        grade(FakeCourse.LAB, "single.zip", "worksheet-single-en.csv");
        course.otherwise = delivery ->
                delivery.origin().startsWith("Team") ? 100 : delivery.origin().startsWith("Default") ? 94 : 74;
        course.grade("teams", copy(download), Optional.empty());
        grade("teams", download, "worksheet-teams-en.csv");

        assertEquals("[100, 100, 74, 74, 74, 94, 94, 94, 94, 94]", grades("teams", "worksheet-teams-en.csv"));
        assertEquals(RIGHT, grades(FakeCourse.LAB, "worksheet-single-en.csv"));
        assertEquals(10, course.book.ledger().students().size());
        assertEquals(
                List.of("teams"),
                FilledWorksheet.labsOf(
                        MoodleWorksheet.read(folder.resolve("worksheet-teams-en.csv")), course.book.ledger()));
    }

    @ParameterizedTest
    @CsvSource({"moodle:former-name:1:formergroup, 2, UNPUBLISHED", "moodle:kv:77:gone, 0, UNKNOWN_RECIPIENT"})
    @DisplayName("keeps a group's marks when its key changes, and withholds the grade if the group is gone")
    void marksOfAGroup(String account, int marked, ProblemType problem) throws Exception {
        grade(FakeCourse.LAB, "teams-en.zip", "worksheet-teams-en.csv");
        Mark ofTeam = course.term().marks().stream()
                .filter(mark -> mark.attempt()
                        .filter(one -> one.origin().startsWith("Team"))
                        .isPresent())
                .findFirst()
                .orElseThrow();
        MarkedWork work = course.term().marking(FakeCourse.LAB).work(ofTeam);
        course.decide(new Decision.ItemPoints(FakeCourse.LAB, account, work, "style", Optional.of(-3_00)));

        Term term = course.term();
        assertEquals(
                marked,
                term.marks().stream()
                        .filter(mark -> !mark.basis().standing().manualPoints().isEmpty())
                        .count());
        assertTrue(term.problems().stream()
                .anyMatch(one -> one.type() == problem
                        && one.students().contains(ofTeam.student().id())));
    }

    @Test
    @DisplayName("returns one feedback folder for each group, without one member's correction")
    void groupFeedback() throws Exception {
        grade(FakeCourse.LAB, "teams-en.zip", "worksheet-teams-en.csv");
        String zoe = "zoe@example.edu";
        course.book.correct(
                FakeCourse.LAB,
                course.book.ledger().counted(FakeCourse.LAB, zoe).getLast(),
                Optional.empty(),
                Optional.of(50_00),
                Optional.empty(),
                "Missed the oral exam.");
        LabManifest lab = new LabManifest(
                FakeCourse.LAB,
                "Key/value server",
                "1",
                "dev.assay.labs.kv",
                "kv",
                "kv.Solution",
                "dev.assay.labs.kv.KvSolution",
                0,
                1,
                List.of(),
                List.of(),
                List.of(),
                Guidance.NONE);

        ClassFeedback feedback = ClassFeedback.of(
                course.store,
                lab,
                course.term().marks(FakeCourse.LAB),
                Optional.of(new UploadPackages(folder.resolve("teams-en.zip"), course.book.ledger())),
                Audience.STUDENT);

        assertEquals(10, feedback.moodle());
        Set<String> folders = new TreeSet<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(
                feedback.files().items().get(ClassFeedback.MOODLE).bytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                folders.add(entry.getName().substring(0, entry.getName().indexOf("_assign")));
                assertFalse(
                        new String(zip.readAllBytes(), StandardCharsets.UTF_8).contains("oral exam"), entry.getName());
            }
        }
        assertEquals(Set.of("Default group", "Team Rot_1", "Équipe 2 (AB)_2"), folders);
        assertTrue(new String(
                        feedback.files()
                                .items()
                                .get("students/" + zoe + "/feedback.txt")
                                .bytes(),
                        StandardCharsets.UTF_8)
                .contains("oral exam"));
    }

    @Test
    @DisplayName("under anonymous marking is filled like the file that Moodle accepted, in any language")
    void anonymous() throws Exception {
        grade(FakeCourse.LAB, "anonymous-en.zip", "worksheet-anonymous-en.csv");
        byte[] accepted = Files.readAllBytes(folder.resolve(copy("worksheet-filled-anonymous-en.csv")));
        String blank = Files.readString(folder.resolve("worksheet-anonymous-en.csv"));
        course.write(
                "french.csv",
                blank.replace("Maximum grade", "Note maximale").replace("Submitted for grading", "Remis"));

        assertEquals(column(accepted, "Grade").toString(), grades(FakeCourse.LAB, "worksheet-anonymous-en.csv"));
        assertEquals(column(accepted, "Grade").toString(), grades(FakeCourse.LAB, "french.csv"));
        assertEquals(
                blank.replaceAll("\"(Participant \\d+)\"(,\"Submitted)", "$1$2"),
                new String(fill(FakeCourse.LAB, "worksheet-anonymous-en.csv").file(), StandardCharsets.UTF_8)
                        .replaceAll(",\\d+,100.00", ",,100.00"));
        assertTrue(assertThrows(
                        UnusableDataException.class,
                        () -> course.grade(FakeCourse.LAB, "anonymous-en.zip", Optional.of("french.csv")))
                .getMessage()
                .contains("&lang=en"));
    }

    @Test
    @DisplayName("in another language has its feedback comments after the time of the grade, before markers' comments")
    void commentsOfMarkers() throws Exception {
        String start = "Identifiant,Nom,Statut,Note,Maximum,Modifiable,Remis,Texte,Noté";
        String row = "Participant 1,Ada,Remis,,\"100,00\",Oui,-,Mon texte de 2026,\"vendredi 9 octobre 2026, 17:00\"";
        Path markers = course.write("markers.csv", start + ",Feedback,Évaluateur 1,Évaluateur 2\n" + row + ",,,\n");
        assertEquals(9, MoodleWorksheet.read(markers).commentsColumn());
        assertEquals(
                -1,
                MoodleWorksheet.read(course.write("none.csv", start + "\n" + row))
                        .commentsColumn());
    }

    @Test
    @DisplayName("has a long comment once, with its line breaks")
    void longComment() throws Exception {
        grade(FakeCourse.LAB, "single.zip", "worksheet-single-en.csv");
        course.award(
                "points.csv",
                "li@example.edu",
                "report",
                2_50,
                "One.\nTwo.\n".repeat(5_000).strip());
        byte[] first = fill(FakeCourse.LAB, "worksheet-single-en.csv").file();
        Files.write(folder.resolve("again.csv"), first);
        assertTrue(column(first, "Feedback comments").get(2).contains("One.<br>Two.<br>".repeat(4_999)));
        assertArrayEquals(first, fill(FakeCourse.LAB, "again.csv").file());
    }

    @Test
    @DisplayName("escapes manual points' reasons, which Moodle reads as HTML, and repeats none on a second export")
    void manualPoints() throws Exception {
        grade(FakeCourse.LAB, "single.zip", "worksheet-single-en.csv");
        course.award("points.csv", "li@example.edu", "report", 2_50, "Used List<String>, \"well\".");
        byte[] first = fill(FakeCourse.LAB, "worksheet-single-en.csv").file();
        Files.write(folder.resolve("again.csv"), first);

        assertEquals("76.5", column(first, "Grade").get(2));
        assertEquals(
                "[Assay] Points for report: 2.5 (Used List&lt;String&gt;, \"well\"). [/Assay]",
                column(first, "Feedback comments").get(2));
        assertArrayEquals(first, fill(FakeCourse.LAB, "again.csv").file());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("is graded under the right name after unzip has garbled the names of its folders")
    void garbledNames() throws Exception {
        course.project("jose", 94);
        String rename = "mkdir in && mv jose \"in/$(printf 'Jos+\\251 N+\\246ez_7_assignsubmission_file')\"";
        Commands.run(new ProcessBuilder("sh", "-c", rename).directory(folder.toFile()));
        course.grade(FakeCourse.LAB, "in", Optional.of(copy("worksheet-single-en.csv")));

        assertTrue(course.grades().contains("jose@example.edu=94"), course.grades());
        assertEquals("José Núñez", course.person("jose@example.edu").student().name());
    }

    @Test
    @DisplayName("of another assignment is refused")
    void otherAssignment() {
        assertTrue(assertThrows(
                        UnusableDataException.class,
                        () -> grade(FakeCourse.LAB, "single.zip", "worksheet-teams-en.csv"))
                .getMessage()
                .contains("from the same Moodle assignment"));
    }

    @Test
    @DisplayName("can be replaced by a roster whose paths lead into the packed download")
    void rosterIntoZip() throws Exception {
        copy("single-flat.zip");
        course.write("roster.csv", "student,path\nli,single-flat.zip/明 李_8_assignsubmission_file\n");
        course.grade("roster.csv");

        assertEquals("{li=74}", course.grades());
    }

    @Test
    void aCommentThatItemsShareIsGivenOnce() throws Exception {
        grade(FakeCourse.LAB, "single.zip", "worksheet-single-en.csv");
        course.award("points.csv", "li@example.edu", "design", 2_00, "Clear");
        course.award("points.csv", "li@example.edu", "style", 1_00, "Clear");
        assertEquals(
                "[Assay] Points for design: 2. Points for style: 1 (on design, style: Clear). [/Assay]",
                column(fill(FakeCourse.LAB, "worksheet-single-en.csv").file(), "Feedback comments")
                        .get(2));
    }
}
