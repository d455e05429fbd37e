package dev.assay.simulator;

import java.util.List;
import java.util.regex.Pattern;

/** The ids that a failure message names: quoted text, and words with both a letter and a digit, such as {@code p3_1}. */
record Subjects(List<String> names) {
    private static final Pattern NAME =
            Pattern.compile("\"([^\"]{2,})\"|'([^']{2,})'|\\b(?=\\w*[A-Za-z])(?=\\w*\\d)\\w+");

    static Subjects of(Violation violation) {
        return new Subjects(NAME.matcher(violation.sentence())
                .results()
                .map(match -> match.group().replaceAll("[\"']", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList());
    }

    /** Whether a text has one of the names. */
    boolean occurIn(String text) {
        return names.stream().anyMatch(name -> occursIn(name, text));
    }

    /** Whether a text has a name, other than as the beginning of a longer number: {@code o1} is not in {@code o12}. */
    private static boolean occursIn(String name, String text) {
        for (int at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
            int end = at + name.length();
            if (end == text.length() || !Character.isDigit(text.charAt(end))) {
                return true;
            }
        }
        return false;
    }
}
