package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.LabManifest.Feedback;
import dev.assay.grader.questions.Consequence.Form;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns failures into sentences for a sheet of questions. Public tests are quoted. Of hidden ones only the statement is
 * told, which has no values. Where there is none, or it is too long, the test's title stands for it.
 */
final class ConsequenceReader {
    private static final int MOST_CHARS = 180;
    private static final int MOST_CHARS_QUOTED = 280;
    private static final String NUMBER = "#";
    private static final String WRONG_RESULT = " with a wrong result: ";
    private static final Pattern EXCEPTION = Pattern.compile(" threw |\\.java:");
    private static final Pattern EXCEPTION_OF_JAVA =
            Pattern.compile(" threw (?:java\\.\\w+\\.)?(\\w{1,40}Exception)\\b");
    /** A dump of a value: nobody reads it. */
    private static final Pattern DUMP = Pattern.compile("\\S{40}|expected .*got|cannot continue with");
    /** A comparison of two values; what they are values of says something without them. */
    private static final Pattern COMPARISON =
            Pattern.compile("(.+?),? must (?:be .*, but is|(?:not )?hold) .*", Pattern.DOTALL);
    /** What follows a comparison of lists or texts, to help whoever has both before them. */
    private static final Pattern WHERE_THEY_DIFFER =
            Pattern.compile("(?:\\. They begin to differ at |\\. The expected size is ).*");
    /** How a test says that bad input was taken; the kinds of exceptions are no more than noise in a question. */
    private static final Pattern REFUSAL = Pattern.compile(" must be refused with \\S+, but .*");
    /** Perhaps sentences that set the scene, and then the name of a thing: {@code The reply to a stranger}. */
    private static final Pattern NOUN_PHRASE = Pattern.compile("(?:.*[.] )?(The|An?|What|Whether|How)( [^.]+)");
    private static final Pattern FAULT = Pattern.compile("(?<=\\.) \\([^()]+\\)$");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+(?=\\p{Lu})");
    private final LabManifest lab;

    ConsequenceReader(LabManifest lab) {
        this.lab = lab;
    }

    /** What a failure says; empty if the test has run out of fuel, or has not failed. */
    Optional<Consequence> read(Outcome failure) {
        Optional<LabManifest.Test> test = lab.test(failure.testId());
        // Who is out of fuel breaks no rule of the lab.
        if (failure.status() != Outcome.Status.FAILED || test.isEmpty()) {
            return Optional.empty();
        }
        boolean isHidden = test.get().isHidden();
        if (isHidden && test.get().feedback().compareTo(Feedback.RULE) < 0) {
            return Optional.of(title(failure));
        }
        if (EXCEPTION.matcher(failure.message()).find()) {
            // Its sentence names the line.
            Matcher type = EXCEPTION_OF_JAVA.matcher(failure.message());
            return Optional.of(title(failure, " with an exception" + (!isHidden && type.find()
                    ? " (%s)".formatted(type.group(1))
                    : "")));
        }
        Optional<String> statement = Optional.of(failure.statement()).filter(text -> !text.isEmpty());
        String shape = told(statement.orElse(failure.message()));
        // The fault that a test has tried does not make it another consequence.
        String id = FAULT.matcher(subject(shape).orElse(shape)).replaceFirst("").replaceAll("\\d+", NUMBER);
        Optional<String> words = (isHidden ? statement : Optional.of(failure.message()))
                .map(text -> told(FAULT.matcher(text).replaceFirst("")))
                .map(text -> WHERE_THEY_DIFFER.matcher(text).replaceFirst("."))
                .map(text -> isHidden ? REFUSAL.matcher(text).replaceFirst(" is not refused as it should be.") : text)
                .map(text -> text.replace("\n", "\\n"))
                .map(text -> PrintableText.line(text, text.length()));
        if (words.filter(ConsequenceReader::isTelling).isPresent()) {
            return Optional.of(new Consequence(id, failure.rule(), words.get(), failure.testId(), Form.BRIEF));
        }
        if (words.filter(text -> text.length() <= MOST_CHARS_QUOTED).isPresent()) {
            return Optional.of(new Consequence(id, failure.rule(), words.get(), failure.testId(), Form.LONG));
        }
        return Optional.of(title(failure, words.flatMap(ConsequenceReader::wrongResult).orElse("")));
    }

    /** Words of a test as one of four answers; those of a public one after its id, by which its source is found. */
    String answer(String testId, String words) {
        return isHidden(testId) ? words : testId + ": " + words;
    }

    /** That the test of an outcome fails. Everybody may read what a test is called. */
    Consequence title(Outcome outcome) {
        return title(outcome, "");
    }

    /** @param how what ends the sentence, {@code  with an exception} for example; may be empty */
    private Consequence title(Outcome outcome, String how) {
        String test = outcome.testId();
        return new Consequence(
                Consequence.titleId(test), outcome.rule(), "The test %s fails%s.".formatted(testName(test), how), test,
                isHidden(test) && !how.startsWith(WRONG_RESULT) ? Form.BARE_TITLE : Form.TITLE);
    }

    boolean isHidden(String testId) {
        return lab.test(testId).orElseThrow().isHidden();
    }

    String testTitle(String testId) {
        return lab.test(testId).orElseThrow().title();
    }

    /** The title in quotation marks; of a public test after its id, by which the student finds its source. */
    String testName(String testId) {
        LabManifest.Test test = lab.test(testId).orElseThrow();
        return "%s\u201c%s\u201d".formatted(test.isHidden() ? "" : testId + " ", test.title());
    }

    /** Of a sentence that compares two values, what they are values of. */
    private static Optional<String> subject(String sentence) {
        Matcher comparison = COMPARISON.matcher(sentence);
        return comparison.matches() ? Optional.of(comparison.group(1)) : Optional.empty();
    }

    /** How a test fails, by a comparison without its values; empty unless what they are values of can stand alone. */
    private static Optional<String> wrongResult(String sentence) {
        return subject(sentence)
                .filter(ConsequenceReader::isTelling)
                .map(NOUN_PHRASE::matcher)
                .filter(Matcher::matches)
                .map(subject -> WRONG_RESULT + subject.group(1).toLowerCase(Locale.ROOT) + subject.group(2));
    }

    /** Whether words can be read at a glance. */
    private static boolean isTelling(String words) {
        return words.length() <= MOST_CHARS && !DUMP.matcher(words).find();
    }

    /** Without the questions that tests ask to help; those give the answer away. */
    private static String told(String sentence) {
        String told = SENTENCE_END.splitAsStream(sentence.strip())
                .filter(part -> !part.endsWith("?"))
                .collect(Collectors.joining(" "));
        return told.isEmpty() ? sentence : told;
    }
}
