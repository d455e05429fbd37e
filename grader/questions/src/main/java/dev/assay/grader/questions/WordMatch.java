package dev.assay.grader.questions;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Guesses like somebody who has not read the program: takes the answer that shares most words with the question. */
final class WordMatch {
    /** A word of a sentence, or a part of a name: {@code isFrozenWith} has three. */
    private static final Pattern WORD = Pattern.compile("\\p{Lu}{3,}(?!\\p{Ll})|\\p{Lu}?\\p{Ll}{2,}");
    /** So many letters are compared, so that {@code vote}, {@code votes} and {@code voted} are one word. */
    private static final int STEM = 4;
    private static final Set<String> EMPTY_WORDS = Set.of(
            "the", "and", "but", "for", "not", "its", "has", "was", "are", "one", "this", "that", "with", "must",
            "test", "fail", "line", "left", "out", "java", "retu", "new", "null", "true", "fals", "priv", "publ",
            "void");

    private final Set<String> asked;
    private final Map<String, Integer> shared = new HashMap<>();

    WordMatch(String question) {
        this.asked = stems(question);
    }

    private static Set<String> stems(String text) {
        return WORD.matcher(text).results()
                .map(MatchResult::group)
                .filter(word -> word.length() >= STEM - 1)
                .map(word -> word.substring(0, Math.min(STEM, word.length())).toLowerCase(Locale.ROOT))
                .filter(stem -> !EMPTY_WORDS.contains(stem))
                .collect(Collectors.toSet());
    }

    /** How many words an answer shares with the question. */
    int shared(String answer) {
        return shared.computeIfAbsent(answer, _ -> (int) stems(answer).stream().filter(asked::contains).count());
    }

    /** Whether the true answer shares more than each wrong one. */
    boolean finds(String truth, List<String> wrong) {
        return wrong.stream().allMatch(other -> shared(other) < shared(truth));
    }
}
