package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.model.StoredScore;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks a text that a user has typed into a page. */
final class TypedText {
    static final int MAX_CHARS = 5_000;

    private static final Pattern POINTS = Pattern.compile("-?(\\d{1,6}([.,]\\d{0,2})?|[.,]\\d{1,2})");

    private TypedText() {}

    /**
     * A number with a decimal point or comma, in hundredths.
     *
     * @throws Refusal unless it is allowed; the message names {@code min} and {@code max}
     */
    static int points(String typed, int min, int max, Predicate<Integer> isAllowed) {
        return Optional.of(typed.strip())
                .filter(POINTS.asMatchPredicate())
                .map(text ->
                        new BigDecimal(text.replace(',', '.')).movePointRight(2).intValueExact())
                .filter(isAllowed)
                .orElseThrow(() -> new Refusal(
                        Refusal.Topic.POINTS,
                        "enter a number from %s to %s, with at most two decimal places"
                                .formatted(StoredScore.points(min), StoredScore.points(max))));
    }

    /**
     * The text as it is stored: with line feeds, and without surrounding space or the character that PostgreSQL refuses.
     *
     * @throws Refusal if it is too long
     */
    static String stored(String text) {
        String clean = text.replace("\r\n", "\n").replace('\0', ' ').strip();
        if (clean.length() > MAX_CHARS) {
            throw new Refusal(
                    Refusal.Topic.REASON,
                    "the text has %d characters, and may have at most %d".formatted(clean.length(), MAX_CHARS));
        }
        return clean;
    }

    /** The same for a text that must not be blank. */
    static String required(String text) {
        String clean = stored(text);
        if (clean.isEmpty()) {
            throw new Refusal(Refusal.Topic.REASON, "the text is empty");
        }
        return clean;
    }
}
