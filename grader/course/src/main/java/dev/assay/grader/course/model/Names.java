package dev.assay.grader.course.model;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Compares the names of people across platforms, which reorder them and drop spaces, accents and punctuation. */
public final class Names {
    private static final Pattern NOT_A_LETTER = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s,_-]+");

    private Names() {}

    /** The letters and digits of a name, in lower case and without accents. */
    public static String letters(String name) {
        return NOT_A_LETTER
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT))
                .replaceAll("");
    }

    /** A key that "Kim Lee", "Lee, Kim" and "leekim" share: the smallest rotation of the letters. */
    public static String key(String name) {
        String letters = letters(name);
        String twice = letters + letters;
        String smallest = letters;
        for (int i = 1; i < letters.length(); i++) {
            String rotation = twice.substring(i, i + letters.length());
            smallest = rotation.compareTo(smallest) < 0 ? rotation : smallest;
        }
        return smallest;
    }

    /** Whether two names are equal, or one only adds words to the other. An empty name agrees with every name. */
    public static boolean agree(String one, String other) {
        List<String> first = words(one);
        List<String> second = words(other);
        return first.containsAll(second) || second.containsAll(first) || key(one).equals(key(other));
    }

    /** Whether two names have no word in common. An empty name is unrelated to no name. */
    public static boolean areUnrelated(String one, String other) {
        return !agree(one, other) && !sharesWord(one, other) && !sharesWord(other, one);
    }

    private static boolean sharesWord(String one, String other) {
        List<String> others = words(other);
        // Canvas writes a whole name as one word.
        return words(one).stream()
                .filter(word -> word.length() > 1)
                .anyMatch(word -> others.contains(word)
                        || (others.size() == 1
                                && (others.getFirst().startsWith(word)
                                        || others.getFirst().endsWith(word))));
    }

    private static List<String> words(String name) {
        return BETWEEN_WORDS
                .splitAsStream(name)
                .map(Names::letters)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
