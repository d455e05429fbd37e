package dev.assay.grader.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Looks for many thousand texts at once: at each place of a long text, for those that begin as it does there. */
final class Search {
    private static final int BEGINNING = 4;

    /** Thousands of lines of code share a short beginning, so long texts are listed under a longer one. */
    private static final int LONG_BEGINNING = 20;

    private final Map<String, List<String>> byBeginning = new HashMap<>();
    private final boolean isOfWords;

    private Search(Collection<String> wanted, boolean isOfWords) {
        this.isOfWords = isOfWords;
        for (String one : wanted) {
            if (one.length() < BEGINNING) {
                throw new IllegalArgumentException("\"%s\" is too short to be looked for".formatted(one));
            }
            byBeginning.computeIfAbsent(one.substring(0, BEGINNING), unused -> new ArrayList<>());
            int length = one.length() < LONG_BEGINNING ? BEGINNING : LONG_BEGINNING;
            byBeginning.computeIfAbsent(one.substring(0, length), unused -> new ArrayList<>()).add(one);
        }
    }

    /** Finds texts wherever they stand. */
    static Search of(Collection<String> wanted) {
        return new Search(wanted, false);
    }

    /** Does not take the end of a longer name for a name. */
    static Search ofWords(Collection<String> wanted) {
        return new Search(wanted, true);
    }

    /** Those that stand in a text. */
    Set<String> in(String text) {
        Set<String> found = new LinkedHashSet<>();
        for (int at = 0; at + BEGINNING <= text.length(); at++) {
            boolean isInWord = isOfWords && at > 0 && Character.isLetterOrDigit(text.charAt(at - 1))
                    && Character.isLetter(text.charAt(at));
            if (!isInWord) {
                List<String> shortOnes = byBeginning.get(text.substring(at, at + BEGINNING));
                if (shortOnes != null) {
                    addMatches(shortOnes, text, at, found);
                    String beginning = text.substring(at, Math.min(at + LONG_BEGINNING, text.length()));
                    addMatches(byBeginning.getOrDefault(beginning, List.of()), text, at, found);
                }
            }
        }
        return found;
    }

    private static void addMatches(List<String> candidates, String text, int at, Set<String> found) {
        for (String one : candidates) {
            if (text.startsWith(one, at)) {
                found.add(one);
            }
        }
    }
}
