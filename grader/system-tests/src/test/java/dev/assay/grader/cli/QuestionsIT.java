package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.format.QuestionFormat;
import dev.assay.grader.questions.marking.AnswerKey;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sheets of questions, made as an instructor makes them. */
@DisplayName("Questions about a student's own code")
class QuestionsIT {

    private static SubmittedSources submission;
    private static Questioner questioner;

    @TempDir
    private Path folder;

    @BeforeAll
    static void lab() throws Exception {
        Installation program = Installation.fromSystemProperties();
        Lab lab = program.labFolders().lab("raft-election");
        submission = new Intake().read(Checkout.root().resolve("solutions/raft-election/reference").toString());
        questioner = new Questioner(program, lab, PreparedCache.compiler(), Examiner.on(program, said -> {}));
    }

    @AfterAll
    static void end() {
        questioner.close();
    }

    @Test
    @DisplayName("are asked about a buggy service that prints a lot, and only from public tests")
    void buggyService() throws Exception {
        String noise = "System.out.println(\"@@\" + \"x\".repeat(70_000));";
        SubmittedSources code = SubmittedSources.of(
                flawed("hotel-booking", "AdjustChecksOnlyWhatIsOnSale").files().stream()
                        .map(file -> SourceFile.of(
                                file.path(), file.text().replace("this.ports = ports;", "this.ports = ports;" + noise)))
                        .toList(),
                List.of());
        Installation program = Installation.fromSystemProperties();
        Lab lab = program.labFolders().lab("hotel-booking");
        List<String> titles = lab.manifest().tests().stream()
                .filter(test -> !test.isHidden())
                .map(LabManifest.Test::title)
                .toList();
        // This starts one test process, which would not repay training the lab's start-up cache.
        String caches = System.getProperty("assay.aot", "on");
        System.setProperty("assay.aot", "off");
        try (Questioner hotel = new Questioner(program, lab, PreparedCache.compiler(), Examiner.on(program, said -> {}))) {
            List<Question> questions = hotel.ask(code, "", "", 8).questions();
            assertEquals(8, questions.size());
            questions.forEach(question -> assertTrue(titles.contains(question.test()), question.test()));
            assertTrue(questions.stream().map(Question::test).distinct().count() > 2, questions.toString());
        } finally {
            System.setProperty("assay.aot", caches);
        }
    }

    /** A lab's reference with the edits of a flawed solution. */
    private static SubmittedSources flawed(String labId, String name) throws Exception {
        Path solutions = Checkout.root().resolve("solutions").resolve(labId);
        List<SourceFile> files = new Intake().read(solutions.resolve("reference").toString()).files();
        String edits = Files.readString(solutions.resolve("flawed/" + name + ".edit"));
        for (MatchResult edit : StudentProject.EDIT.matcher(edits).results().toList()) {
            files = files.stream()
                    .map(file -> SourceFile.of(file.path(), file.text().replace(edit.group(1), edit.group(2))))
                    .toList();
        }
        return SubmittedSources.of(files, List.of());
    }

    @Test
    @DisplayName("are the same for the same student, and others for another one with the same code")
    @FreshProcesses
    void repeatable() throws Exception {
        byte[] first = QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6));
        assertArrayEquals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6)));
        assertFalse(java.util.Arrays.equals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "grace", 6))));
    }

    @Test
    @DisplayName("go to a class as feedback files, and the responses in one form become points")
    void wholeClass() throws Exception {
        StudentProject.in(Files.createDirectories(folder.resolve("in/Student One_1_assignsubmission_file")))
                .edited("votes.size() > ctx.clusterSize() / 2", "votes.size() == ctx.clusterSize()");
        StudentProject.in(Files.createDirectories(folder.resolve("in/Student One_2_assignsubmission_file")));
        Program assay = new Program(folder);
        // The questions come from the public tests. One hidden test in each part keeps all steps assigned.
        Stream<String> publicTests = Installation.fromSystemProperties().labFolders().lab(SmallLab.ID)
                .withPublicTests().manifest().tests().stream().map(LabManifest.Test::id);
        new SmallLab(Stream.concat(publicTests, Stream.of("A1", "B5", "C2", "D2", "E4")).toList())
                .writeOverrides(folder);
        Path course = Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1",
                 "labs": {"raft-election": {"overrides": "overrides.json", "submissions": "in"}}}""");
        assertEquals(0, assay.run("class", "update").exitCode());
        // Without a key, the questions would differ from run to run.
        Readers.STAFF.write(folder.resolve("quiz.key"), "k".repeat(32).getBytes(StandardCharsets.UTF_8));
        Program.Result asked = assay.run("class", "questions", "--lab", "raft-election", "--count", "4", "--formats",
                "html,moodle", "--submissions", "in", "--course-key", "quiz.key");
        assertEquals(0, asked.exitCode(), asked.err());
        Path page = folder.resolve("questions/students/1/questions.html");
        assertFalse(Files.readString(page).contains("Follow-up question"));
        assertTrue(Files.readString(folder.resolve("questions/keys/1.html")).contains("Follow-up question"));
        String quizzes = Files.readString(folder.resolve("questions/quizzes.moodle.xml"));
        assertTrue(quizzes.contains("/Student One (1)<") && quizzes.contains("/Student One (2)<"), quizzes);
        try (ZipFile zip = new ZipFile(folder.resolve("questions/moodle.zip").toFile())) {
            assertEquals(
                    List.of("Student One_1_assignsubmission_file/code-1.html",
                            "Student One_1_assignsubmission_file/questions-1.html",
                            "Student One_2_assignsubmission_file/code-2.html",
                            "Student One_2_assignsubmission_file/questions-2.html"),
                    zip.stream().map(ZipEntry::getName).toList());
        }

        String answers = AnswerKey.read(folder.resolve("questions/key.json")).sheets().getFirst().entries().stream()
                .limit(3)
                .map(entry -> '"' + entry.answer().accepted().getLast() + '"')
                .collect(Collectors.joining(";"));
        Files.writeString(folder.resolve("responses.csv"), "student;Q1;Q2;Q3;Q4\n1;%s;no idea\n".formatted(answers));
        Program.Result marked = assay.run("class", "answers", "responses.csv", "--points", "10");
        assertTrue(marked.out().startsWith("1 student: 3 of 4 answers correct"), marked.out() + marked.err());
        assertTrue(marked.out().contains("no response from 2 (Student One)"), marked.out());
        assertTrue(Files.readString(folder.resolve("answers.csv")).contains(",7.5,3 of 4 answers correct,"));
        Files.writeString(folder.resolve("makeup.csv"), "student;Q1;Q2;Q3;Q4\n2;a;b;c;d\n");
        assertEquals(2, assay.run("class", "answers", "makeup.csv", "--points", "10").exitCode(), "would lose student 1");
        assertEquals(2, assay.run("class", "answers", "responses.csv").exitCode(), "would change the scale");
        assertEquals(0, assay.run("class", "answers", "responses.csv", "--points", "10").exitCode());
        String declaration = marked.out().lines().filter(line -> line.contains("\"rubric\"")).findFirst().orElseThrow();
        Files.writeString(course, Files.readString(course).replace("\"in\"", "\"in\", \"testPoints\": 90," + declaration));
        Program.Result counted = assay.run("class", "explain", "1");
        assertTrue(counted.out().contains("3 of 4 answers correct"), counted.out() + counted.err());

        Optional<Path> browser = Browser.find();
        if (browser.isEmpty()) {
            System.err.println("QuestionsIT: there is no Chromium on the path, so nobody has looked at the page");
            return;
        }
        try (Browser look = new Browser(browser.get())) {
            for (Path file : List.of(page, page.resolveSibling("code.html"), folder.resolve("questions/keys/1.html"))) {
                for (int width : new int[] {390, 1280}) {
                    look.screen(width, 900, width < 1000 ? "light" : "dark", "screen");
                    look.open(file.toUri());
                    assertEquals(Integer.toString(width), look.value("document.documentElement.scrollWidth"));
                    assertEquals("[]", Axe.violations(look));
                }
            }
        }
    }
}
