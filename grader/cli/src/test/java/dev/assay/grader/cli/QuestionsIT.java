package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.SolutionExaminer;
import dev.assay.grader.SolutionResult;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.questions.CodeExcerpt;
import dev.assay.grader.questions.CodeExcerpt.Line;
import dev.assay.grader.questions.CodeExcerpt.Mark;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.format.QuestionFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions about the reference of raft-election, whose answers are tried out as an instructor could do it by hand. */
@DisplayName("Questions about a student's own code")
class QuestionsIT {
    private static final Pattern PLACE = Pattern.compile("Lines? (\\d+).*");

    private static Installation program;
    private static Lab lab;
    private static SubmittedSources submission;
    private static Questioner questioner;

    @TempDir
    private Path folder;

    @BeforeAll
    static void lab() throws Exception {
        program = Installation.fromSystemProperties();
        lab = program.labFolders().lab("raft-election");
        submission = new Intake().read(Checkout.root().resolve("solutions/raft-election/reference").toString());
        questioner = new Questioner(program, lab, said -> {});
    }

    @AfterAll
    static void end() {
        questioner.close();
    }

    @Test
    @DisplayName("have the answers that the changed program gives, and those alone")
    void keys() throws Exception {
        QuestionSheet sheet = questioner.ask(submission, "", "", 12);
        assertEquals(12, sheet.questions().size());
        try (Compiler compiler = new Compiler()) {
            Examiner examiner = Examiner.on(program, said -> {}).keepingChildren();
            SolutionExaminer solutions = new SolutionExaminer(
                    program, lab, compiler, paper -> examiner.examine(paper, ExaminationProgress.NONE));
            for (Question question : sheet.questions()) {
                switch (question.kind()) {
                    case WHAT_BREAKS -> {
                        Set<String> said = failures(solutions, changed(question.code().orElseThrow()), sheet.tests());
                        for (int i = 0; i < question.answers().size(); i++) {
                            assertEquals(i == question.right(), isSaid(question.answers().get(i).words(), said),
                                    "%s\n%s\n%s".formatted(question.text(), question.answers().get(i), said));
                        }
                    }
                    case WHICH_LINE -> {
                        String sentence = question.text().replaceFirst("(?s).*\u201c(.*)\u201d.*", "$1");
                        List<String> named = lab.manifest().tests().stream()
                                .filter(test -> question.text().contains("\u201c" + test.title() + "\u201d"))
                                .map(LabManifest.Test::id)
                                .toList();
                        for (int i = 0; i < question.answers().size(); i++) {
                            Set<String> said = failures(solutions, changed(question.answers().get(i)), named);
                            assertEquals(i == question.right(), isSaid(sentence, said),
                                    "%s\n%s\n%s".formatted(question.text(), question.answers().get(i), said));
                        }
                    }
                    case UNNOTICED -> {
                        List<String> all = lab.manifest().tests().stream()
                                .filter(test -> test.points() > 0 || sheet.tests().contains(test.id()))
                                .map(LabManifest.Test::id)
                                .toList();
                        for (int i = 0; i < question.answers().size(); i++) {
                            Set<String> said = failures(solutions, changed(question.answers().get(i)), all);
                            assertEquals(i == question.right(), said.isEmpty(), question.answers().get(i).line());
                        }
                    }
                    default -> {}
                }
            }
            examiner.endIdleChildren();
        }
    }

    /** The program as the question shows it. */
    private static SubmittedSources changed(CodeExcerpt shown) {
        return edited(shown.path(), lines -> {
            List<Line> marked = shown.lines().stream()
                    .filter(line -> line.mark() == Mark.REMOVED || line.mark() == Mark.ADDED)
                    .toList();
            int first = marked.getFirst().number() - 1;
            marked.stream().filter(line -> line.mark() == Mark.REMOVED).forEach(line -> lines.remove(first));
            lines.addAll(first, marked.stream().filter(line -> line.mark() == Mark.ADDED).map(Line::text).toList());
        });
    }

    /** The program as an answer shows it. */
    private static SubmittedSources changed(Question.Answer answer) {
        Matcher place = PLACE.matcher(answer.words());
        assertTrue(place.matches(), answer.words());
        return edited("raft/RaftServer.java", lines -> {
            int at = Integer.parseInt(place.group(1)) - 1;
            for (String line : answer.code().lines().toList()) {
                if (line.startsWith("-")) {
                    assertEquals(line.substring(1).strip(), lines.remove(at).strip());
                } else {
                    lines.add(at++, line.substring(1));
                }
            }
        });
    }

    private static SubmittedSources edited(String path, java.util.function.Consumer<List<String>> edit) {
        return SubmittedSources.of(
                submission.files().stream()
                        .map(file -> {
                            if (!file.path().equals(path)) {
                                return file;
                            }
                            List<String> lines = new ArrayList<>(file.text().lines().toList());
                            edit.accept(lines);
                            return SourceFile.of(path, String.join("\n", lines) + "\n");
                        })
                        .toList(),
                List.of());
    }

    private static Set<String> failures(SolutionExaminer solutions, SubmittedSources code, List<String> tests) {
        SolutionResult result = solutions.examine(
                code, paper -> paper.withTests(paper.tests().stream()
                        .filter(test -> tests.contains(test.id()))
                        .map(LabManifest.Test::withoutNeeds)
                        .toList()));
        Set<String> said = new HashSet<>();
        for (Outcome outcome : ((SolutionResult.Examined) result).outcomes()) {
            if (!outcome.hasPassed()) {
                said.add(outcome.message());
                said.add(lab.manifest().test(outcome.testId()).orElseThrow().title());
            }
        }
        return said;
    }

    /** Whether one of the sentences is this one, whatever the values in it are. */
    private static boolean isSaid(String answer, Set<String> said) {
        StringBuilder form = new StringBuilder();
        for (String part : answer.split("(?<=[…\\d])|(?=[…\\d])")) {
            form.append(part.matches("[…\\d]") ? ".*" : Pattern.quote(part));
        }
        Pattern pattern = Pattern.compile(form.toString(), Pattern.DOTALL);
        return said.stream().anyMatch(sentence -> pattern.matcher(sentence).lookingAt());
    }

    @Test
    @DisplayName("are the same for the same student, and others for another one with the same code")
    void repeatable() throws Exception {
        byte[] first = QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6));
        assertArrayEquals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6)));
        assertFalse(java.util.Arrays.equals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "grace", 6))));
    }

    @Test
    @DisplayName("come as a page for the student, which a phone can show, and a key apart from it; for a class too")
    void pages() throws Exception {
        StudentProject.in(Files.createDirectories(folder.resolve("in/ada")))
                .edited("votes.size() > ctx.clusterSize() / 2", "votes.size() == ctx.clusterSize()");
        StudentProject.in(Files.createDirectories(folder.resolve("in/grace")));
        Program assay = new Program(folder);
        assertEquals(0, assay.run("class", "grade", "--lab", "raft-election", "--submissions", "in").exitCode());
        Program.Result asked = assay.run(
                "class", "questions", "--lab", "raft-election", "--count", "4", "--format", "html,moodle");
        assertEquals(0, asked.exitCode(), asked.err());
        Path page = folder.resolve("questions/students/ada/questions.html");
        assertFalse(Files.readString(page).contains("Ask aloud"));
        assertTrue(Files.readString(folder.resolve("questions/keys/ada.html")).contains("Ask aloud"));
        assertTrue(Files.exists(folder.resolve("questions/quizzes.moodle.xml")));
        // Alone, a student has all processors; beside another one, fewer.
        assertEquals(0, assay.run("class", "questions", "--lab", "raft-election", "--count", "4", "--student", "grace",
                "--out", "alone").exitCode());
        assertEquals(-1, Files.mismatch(folder.resolve("questions/keys/grace.html"), folder.resolve("alone/keys/grace.html")));
        Optional<Path> browser = Browser.find();
        if (browser.isEmpty()) {
            System.err.println("QuestionsIT: there is no Chromium on the path, so nobody has looked at the page");
            return;
        }
        try (Browser look = new Browser(browser.get())) {
            for (Path file : List.of(page, folder.resolve("questions/keys/ada.html"))) {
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
