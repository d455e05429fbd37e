package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.LabManifest.Feedback;
import dev.assay.grader.questions.Consequence.Form;
import dev.assay.grader.score.RuleSentences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns failures into sentences for a sheet of questions. Public tests are quoted. Of hidden ones only the words of the
 * lab's author are told, without the values, which student code could have chosen to give hidden input away; servers are
 * numbered anew. Where little is left of a sentence, the test's title stands for it.
 */
final class ConsequenceReader {
    private static final int MOST_CHARS = 180;
    private static final int MOST_CHARS_QUOTED = 280;
    private static final int MOST_CHARS_OF_NAMES = 30;
    private static final int LEAST_LETTERS = 14;
    private static final int MOST_VALUES = 2;
    private static final String VALUE = "…";
    private static final String WRONG_RESULT = " with a wrong result: ";
    private static final Pattern EXCEPTION = Pattern.compile(" threw |\\.java:");
    private static final Pattern EXCEPTION_OF_JAVA =
            Pattern.compile(" threw (?:java\\.\\w+\\.)?(\\w{1,40}Exception)\\b");
    /** A dump of a value: nobody reads it. */
    private static final Pattern DUMP = Pattern.compile("\\S{40}|expected .*got|cannot go on with");
    /** A comparison of two values; what they are values of says something without them. */
    private static final Pattern COMPARISON =
            Pattern.compile("(.+?),? must (?:be .*, but is|(?:not )?hold) .*", Pattern.DOTALL);
    /** What follows a comparison of lists or texts, to help whoever has both before them. */
    private static final Pattern WHERE_THEY_DIFFER =
            Pattern.compile("(?:\\. They begin to differ at |; the sizes must be and are ).*");
    /** How a test says that bad input was taken; the kinds of exceptions are no more than noise in a question. */
    private static final Pattern REFUSAL = Pattern.compile(" must be refused with \\S+, but .*");
    /** Perhaps sentences that set the scene, and then the name of a thing: {@code The reply to a stranger}. */
    private static final Pattern NOUN_PHRASE =
            Pattern.compile("(?:.*[.] )?(The|An?|What|Whether|How)( [^.…]+(?:…[^.…]+)?)");
    /** A clause whose point is the value that was taken out: {@code the guest is told ….} */
    private static final Pattern POINTLESS = Pattern.compile(
            "(?:\\b(?:told|returned|returns|is|are|was|be|gave|gives|says|said|answers|answered|with|got|has|because"
                    + "|of|for|still|hold|to)|:|… and) …(?:[.,;]|$)|(?:\\banswer|, and) … ");
    private static final Pattern FAULT = Pattern.compile("(?<=\\.) \\([^()]+\\)$");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?])\\s+(?=\\p{Lu})");
    private static final Pattern SERVER = Pattern.compile("([A-Za-z]{1,2})(\\d{1,2})");
    /** A value that names nothing but servers: {@code itself and for S1}. */
    private static final Pattern SERVERS = Pattern.compile("(?:(?:[A-Za-z]{1,2}\\d{1,2}|itself|and|for|or),? ?)+");

    private final LabManifest lab;
    private final RuleSentences sentences;
    private final Map<String, Optional<String>> general = new HashMap<>();

    ConsequenceReader(LabManifest lab, RuleSentences sentences) {
        this.lab = lab;
        this.sentences = sentences;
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
        Optional<String> form = general.computeIfAbsent(failure.message(), sentences::general);
        String shape = told(form.filter(text -> !text.startsWith(VALUE)).orElse(failure.message()));
        // The fault that a test has tried does not make it another consequence.
        String id = FAULT.matcher(subject(shape).orElse(shape)).replaceFirst("").replaceAll("\\d+", VALUE);
        Optional<String> words =
                (isHidden ? form.map(text -> named(text, failure.message())) : Optional.of(failure.message()))
                .map(text -> told(FAULT.matcher(text).replaceFirst("")))
                .map(text -> WHERE_THEY_DIFFER.matcher(text).replaceFirst("."))
                .map(text -> isHidden ? REFUSAL.matcher(text).replaceFirst(" is not refused as it should be.") : text)
                .map(text -> text.replace("\n", "\\n"))
                .map(text -> PrintableText.line(text, text.length()));
        if (words.filter(ConsequenceReader::isTelling).isPresent()) {
            return Optional.of(new Consequence(id, failure.rule(), words.get(), failure.testId(), Form.BRIEF));
        }
        if (words.filter(text -> !isHidden && text.length() <= MOST_CHARS_QUOTED).isPresent()) {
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

    /** Whether words can be read at a glance, and say something without the values that they lack. */
    private static boolean isTelling(String words) {
        return words.length() <= MOST_CHARS
                && (!words.contains(VALUE) || words.chars().filter(Character::isLetter).count() >= LEAST_LETTERS)
                && words.chars().filter(c -> c == VALUE.charAt(0)).count() <= MOST_VALUES
                && !words.startsWith(VALUE)
                && !DUMP.matcher(words).find()
                && !POINTLESS.matcher(words).find();
    }

    /** Without the questions that tests ask to help; those give the answer away. */
    private static String told(String sentence) {
        String told = SENTENCE_END.splitAsStream(sentence.strip())
                .filter(part -> !part.endsWith("?"))
                .collect(Collectors.joining(" "));
        return told.isEmpty() ? sentence : told;
    }

    /** The general sentence with names of servers: the first that is named is S1, whatever it was called. */
    private static String named(String general, String sentence) {
        List<String> words = List.of(general.split(VALUE, -1));
        Matcher values = Pattern.compile(
                        words.stream().map(Pattern::quote).collect(Collectors.joining("(.*?)")), Pattern.DOTALL)
                .matcher(sentence);
        if (!values.matches()) {
            return general;
        }
        List<String> known = new ArrayList<>();
        String named = words.getFirst();
        for (int value = 1; value < words.size(); value++) {
            // The words before it can end with a server's letter.
            String letter = words.get(value - 1).endsWith("S") ? "S" : "";
            String whole = letter + values.group(value);
            String name = whole.length() <= MOST_CHARS_OF_NAMES && SERVERS.matcher(whole).matches()
                    ? SERVER.matcher(whole).replaceAll(server -> server.group(1) + number(server.group(), known))
                            .substring(letter.length())
                    : VALUE;
            named += name + words.get(value);
        }
        return named;
    }

    private static int number(String server, List<String> known) {
        if (!known.contains(server)) {
            known.add(server);
        }
        return known.indexOf(server) + 1;
    }
}
