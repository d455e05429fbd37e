package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.SolutionExaminer;
import dev.assay.grader.SolutionResult;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.ReferenceSolution;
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
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Questioner;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tries out every answer of a sheet as an instructor could: makes each change as the page shows it, and runs the tests
 * with all their fuel and without selection. {@code -Dquestions.labs=chat,raft-log} names other labs.
 */
@DisplayName("The keys of questions")
class QuestionKeysIT {
    private static final Pattern PLACE = Pattern.compile("Lines? (\\d+)");
    private static final Pattern FILE = Pattern.compile("(?: of|made to|changes to) (\\w+\\.java)");
    private static final Pattern QUOTED = Pattern.compile("says: \u201c(.*)\u201d Which", Pattern.DOTALL);
    private static final Pattern TEST_ID = Pattern.compile("^\\p{Lu}\\d+: ");
    /** How a sheet tells of a hidden test that bad input was taken. */
    private static final String NOT_REFUSED = " is not refused as it should be.";

    private Lab lab;
    private SubmittedSources submission;
    private SortedMap<String, byte[]> reference;
    private SolutionExaminer solutions;

    @TestFactory
    @DisplayName("have the answers that the changed program gives, and those alone")
    Stream<DynamicTest> keys() {
        return Stream.of(System.getProperty("questions.labs", "raft-election,hotel-booking").split(","))
                .map(id -> DynamicTest.dynamicTest(id, () -> tryOut(id)));
    }

    private void tryOut(String labId) throws Exception {
        Installation program = Installation.fromSystemProperties();
        lab = program.labFolders().lab(labId);
        submission = new Intake().read(Checkout.root().resolve("solutions/" + labId + "/reference").toString());
        reference = ReferenceSolution.of(lab, new AdmissionCheck(
                List.of(lab.contractJar(), program.kitJar()), program.simulatorJar(), lab.manifest().entry()));
        Examiner examiner = Examiner.on(program, said -> {}).keepingChildren();
        try (Questioner questioner = new Questioner(program, lab, said -> {});
                Compiler compiler = new Compiler()) {
            solutions = new SolutionExaminer(
                    program, lab, compiler, request -> examiner.examine(request, ExaminationProgress.NONE));
            QuestionSheet sheet = questioner.ask(submission, "", "", 12);
            assertEquals(12, sheet.questions().size());
            for (Question question : sheet.questions()) {
                tryOut(question, test -> sheet.tests().contains(test.id()));
            }
        } finally {
            examiner.endIdleChildren();
        }
    }

    private void tryOut(Question question, Predicate<LabManifest.Test> isShort) {
        String text = question.text();
        switch (question.kind()) {
            case WHAT_BREAKS -> {
                List<Outcome> failures = failures(changed(question.code().orElseThrow()), isShort);
                assertOnlyTrue(
                        question, answer -> isSaid(TEST_ID.matcher(answer.words()).replaceFirst(""), failures));
            }
            case WHICH_TEST -> assertOnlyTrue(question, answer -> !failures(
                    changed(question.code().orElseThrow()),
                    test -> answer.words().equals((test.isHidden() ? "" : test.id() + ": ") + test.title())).isEmpty());
            case WHICH_LINE -> assertOnlyTrue(question, answer -> {
                List<Outcome> failures =
                        failures(changed(question, answer), test -> text.contains("\u201c" + test.title() + "\u201d"));
                Matcher quoted = QUOTED.matcher(text);
                boolean isExact = quoted.find() && quoted.group(1).contains(", but is ") && !text.contains("…");
                return isExact
                        ? failures.stream().anyMatch(one -> oneLine(one).startsWith(quoted.group(1)))
                        : quoted.find(0) ? isSaid(quoted.group(1), failures) : !failures.isEmpty();
            });
            case UNNOTICED -> {
                Predicate<LabManifest.Test> meant =
                        text.contains("short test")
                                ? isShort : isShort.or(test -> test.points() > 0 || !test.isHidden());
                assertOnlyTrue(question, answer -> failures(changed(question, answer), meant).isEmpty());
            }
            case NEXT_STEP, OWN_FAILURE -> {} // about the program as it is: there is no change to be made
        }
    }

    private static void assertOnlyTrue(Question question, Predicate<Answer> holds) {
        for (int i = 0; i < question.answers().size(); i++) {
            Answer answer = question.answers().get(i);
            assertEquals(i == question.right(), holds.test(answer), question.text() + "\n" + answer);
        }
    }

    /** The program as the question shows it. */
    private SubmittedSources changed(CodeExcerpt shown) {
        return edited(shown.path(), lines -> {
            List<Line> removed = shown.lines().stream().filter(line -> line.mark() == Mark.REMOVED).toList();
            int first = removed.getFirst().number() - 1;
            lines.subList(first, removed.getLast().number()).clear();
            lines.addAll(first,
                    shown.lines().stream().filter(line -> line.mark() == Mark.ADDED).map(Line::text).toList());
        });
    }

    /** The program as an answer shows it. */
    private SubmittedSources changed(Question question, Answer answer) {
        Matcher place = PLACE.matcher(answer.words());
        Matcher file = FILE.matcher(answer.words() + " " + question.text());
        assertTrue(place.lookingAt() && file.find(), answer.words());
        return edited("/" + file.group(1), lines -> {
            int at = Integer.parseInt(place.group(1)) - 1;
            for (String line : answer.code().lines().toList()) {
                if (line.startsWith("-")) {
                    assertTrue(lines.remove(at).strip().startsWith(line.substring(1).strip()), line);
                } else if (line.startsWith("+")) {
                    lines.add(at++, line.substring(1));
                }
            }
        });
    }

    private SubmittedSources edited(String endOfPath, Consumer<List<String>> edit) {
        List<SourceFile> files = new ArrayList<>();
        for (SourceFile file : submission.files()) {
            List<String> lines = new ArrayList<>(file.text().lines().toList());
            if (file.path().endsWith(endOfPath)) {
                edit.accept(lines);
            }
            files.add(SourceFile.of(file.path(), String.join("\n", lines) + "\n"));
        }
        return SubmittedSources.of(files, List.of());
    }

    private List<Outcome> failures(SubmittedSources code, Predicate<LabManifest.Test> tests) {
        SolutionResult result = solutions.examine(code, request -> request.withReference(reference)
                .withTests(request.tests().stream().filter(tests).map(LabManifest.Test::withoutNeeds).toList()));
        return ((SolutionResult.Examined) result).outcomes().stream().filter(one -> !one.hasPassed()).toList();
    }

    /** Whether one of the failures has this sentence or statement, whatever the values in it are. */
    private static boolean isSaid(String answer, List<Outcome> failures) {
        StringBuilder form = new StringBuilder();
        for (String part : answer.replace(NOT_REFUSED, " must be refused").split("(?<=[…\\d])|(?=[…\\d])")) {
            form.append(part.matches("[…\\d]") ? ".*" : Pattern.quote(part));
        }
        Pattern pattern = Pattern.compile(form.toString(), Pattern.DOTALL);
        return failures.stream()
                .flatMap(one -> Stream.of(oneLine(one), one.statement()))
                .anyMatch(said -> pattern.matcher(said).lookingAt());
    }

    private static String oneLine(Outcome failure) {
        return failure.message().replace("\n", "\\n");
    }
}
