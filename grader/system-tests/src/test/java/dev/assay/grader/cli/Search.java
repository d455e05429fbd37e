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

    private final Map<String, List<String>> byBeginning = new HashMap<>();
    private final boolean isOfWords;

    private Search(Collection<String> wanted, boolean isOfWords) {
        this.isOfWords = isOfWords;
        for (String one : wanted) {
            if (one.length() < BEGINNING) {
                throw new IllegalArgumentException("\"%s\" is too short to be looked for".formatted(one));
            }
            byBeginning.computeIfAbsent(one.substring(0, BEGINNING), unused -> new ArrayList<>()).add(one);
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
                for (String one : byBeginning.getOrDefault(text.substring(at, at + BEGINNING), List.of())) {
                    if (text.startsWith(one, at)) {
                        found.add(one);
                    }
                }
            }
        }
        return found;
    }
}
