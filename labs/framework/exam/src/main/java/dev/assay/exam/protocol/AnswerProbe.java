package dev.assay.exam.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Asks the test process to watch what a method of the submission answers to one test of a JUnit lab.
 *
 * <p>A probe without answers <em>records</em>. {@link Observations#probed} then lists the test's events in order: the name
 * of each method of the submission when the test first calls it, and each answer of the watched method.
 *
 * <p>A probe with answers <em>replays</em> them: the test gets these in place of the submission's. It fails with the rule
 * {@link #ACCEPTED} as soon as the submission accepts where a marked answer rejects.
 *
 * @param type the binary name of the solution's class that has the method
 * @param method the method's name; empty to record only the calls
 * @param answers each matches {@link #ANSWER}
 */
public record AnswerProbe(String type, String method, List<String> answers) {
    /** Records which methods a test calls. */
    public static final AnswerProbe CALLS = new AnswerProbe("", "", List.of());

    /** The rule of a test in which the submission has accepted what the solution rejects. */
    public static final String ACCEPTED = "ACCEPTED";

    /** Follows an answer that judges its arguments. An answer about null, or about an unrelated class, judges nothing. */
    public static final String MARK = "!";

    /** A boolean or an int, which may be marked. No method has such a name. */
    public static final Pattern ANSWER = Pattern.compile("(true|false|-?\\d{1,10})!?");

    /** How many events a recording has at most. */
    public static final int MAX_EVENTS = 64;

    private static final String KEY = "probe:";

    /** Copies the list. */
    public AnswerProbe {
        answers = List.copyOf(answers);
    }

    /** The probe for a test among an order's entries, if it has one. */
    public static Optional<AnswerProbe> in(Map<String, byte[]> entries, String testId) {
        return Optional.ofNullable(entries.get(KEY + testId))
                .map(bytes -> List.of(new String(bytes, StandardCharsets.UTF_8).split(" ", -1)))
                .map(words -> new AnswerProbe(words.get(0), words.get(1), words.subList(2, words.size())));
    }

    /** Adds this probe for a test to an order's entries. */
    public void addTo(Map<String, byte[]> entries, String testId) {
        StringBuilder words = new StringBuilder(type + " " + method);
        answers.forEach(answer -> words.append(' ').append(answer));
        entries.put(KEY + testId, words.toString().getBytes(StandardCharsets.UTF_8));
    }

    public boolean records() {
        return answers.isEmpty();
    }

    public boolean watchesEquals() {
        return method.equals("equals");
    }
}
