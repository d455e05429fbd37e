package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.LabManifest.Feedback;
import dev.assay.grader.score.RuleSentences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns failures into sentences for a sheet of questions. Public tests are quoted. Of hidden ones only the words of the
 * lab's author are told, without the values, which student code could have chosen to give hidden input away; servers are
 * numbered anew. Of a comparison of values there remains what they are values of. Where little is left of a sentence,
 * the test's title stands for it.
 */
final class ConsequenceReader {
    private static final int MOST_CHARS = 180;
    private static final int MOST_CHARS_OF_NAMES = 30;
    private static final int LEAST_LETTERS = 14;
    private static final int MOST_VALUES = 2;
    private static final String VALUE = "…";
    private static final Pattern EXCEPTION = Pattern.compile(" threw |\\.java:|cannot go on with");
    /** A dump of a value: nobody reads it. */
    private static final Pattern DUMP = Pattern.compile("\\S{40}|expected .*got");
    /** A comparison of two values; what they are values of says something without them. */
    private static final Pattern COMPARISON =
            Pattern.compile("(.+?),? must (?:be .*, but is|(?:not )?hold) .*", Pattern.DOTALL);
    /** A clause whose point is the value that was taken out: {@code the guest is told ….} */
    private static final Pattern POINTLESS = Pattern.compile(
            "(?:\\b(?:told|returned|returns|is|are|was|be|gave|gives|says|said|answers|answered|with|got|has|because)"
                    + "|:|… and) …(?:[.,;]|$)");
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

    /** What a failure says; empty if it says nothing that can be asked for, or nothing that students may read. */
    Optional<Consequence> read(Outcome failure) {
        Optional<LabManifest.Test> test = lab.test(failure.testId());
        // Who is out of fuel breaks no rule of the lab.
        if (failure.status() != Outcome.Status.FAILED || test.isEmpty()) {
            return Optional.empty();
        }
        if (EXCEPTION.matcher(failure.message()).find()) {
            return Optional.empty(); // it tells of the code, not of what the code is for
        }
        Optional<String> form = general.computeIfAbsent(failure.message(), sentences::general);
        Optional<String> words = test.get().isHidden()
                ? form.filter(text -> test.get().feedback().compareTo(Feedback.RULE) >= 0)
                        .map(text -> named(text, failure.message()))
                : Optional.of(failure.message());
        String shape = told(form.filter(text -> !text.startsWith(VALUE)).orElse(failure.message()));
        // The fault that a test has tried does not make it another consequence.
        String id = FAULT.matcher(subject(shape).orElse(shape)).replaceFirst("").replaceAll("\\d+", VALUE);
        return words.map(ConsequenceReader::told)
                .flatMap(text -> isTelling(text)
                        ? Optional.of(text)
                        : subject(text).filter(ConsequenceReader::isTelling).map(what -> what + " came out wrong."))
                .map(text -> PrintableText.line(text, text.length()))
                .map(text -> new Consequence(id, failure.rule(), text, failure.testId()))
                .or(() -> Optional.of(title(failure)));
    }

    /** That the test of an outcome fails. Everybody may read what a test is called. */
    Consequence title(Outcome outcome) {
        return Consequence.ofTitle(outcome.testId(), testTitle(outcome.testId()), outcome.rule());
    }

    String testTitle(String testId) {
        return lab.test(testId).orElseThrow().title();
    }

    /** Of a sentence that compares two values, what they are values of. */
    private static Optional<String> subject(String sentence) {
        Matcher comparison = COMPARISON.matcher(sentence);
        return comparison.matches() ? Optional.of(comparison.group(1)) : Optional.empty();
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
