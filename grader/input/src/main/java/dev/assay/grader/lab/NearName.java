package dev.assay.grader.lab;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds what somebody may have meant who has typed a name that nobody knows. */
public final class NearName {
    private NearName() {}

    /**
     * The known name that is nearest.
     *
     * @param typed what is not among them
     * @param known in the order in which equally near ones are preferred
     * @return empty if none is near: neither the beginning of the other, nor the same but for a third of its characters
     */
    public static Optional<String> of(String typed, Collection<String> known) {
        String wanted = plain(typed);
        return known.stream()
                .filter(name -> distance(wanted, plain(name)) <= Math.max(wanted.length(), name.length()) / 3
                        || isBeginning(wanted, plain(name)))
                .min(Comparator.comparingInt(name -> distance(wanted, plain(name))));
    }

    /** The question to add to a message, with a blank in front; empty if no known name is near. */
    public static String question(String typed, Collection<String> known) {
        return of(typed, known).map(" (did you mean \"%s\"?)"::formatted).orElse("");
    }

    private static boolean isBeginning(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && (one.startsWith(other) || other.startsWith(one));
    }

    private static String plain(String name) {
        return name.strip().toLowerCase(Locale.ROOT);
    }

    /** How many characters have to be put in, taken out or replaced to make one text of the other (Levenshtein). */
    private static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
