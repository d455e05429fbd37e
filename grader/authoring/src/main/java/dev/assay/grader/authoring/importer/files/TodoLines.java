package dev.assay.grader.authoring.importer.files;

import java.util.regex.Pattern;

/**
 * Decides which lines after the first line of a TODO students may get. A line that may be code or the start of a hint
 * is left out, because the import lists each removal, whereas a published solution cannot be taken back.
 */
final class TodoLines {
    private static final Pattern SENTENCE_END = Pattern.compile("(?<!\\b(e\\.g|i\\.e|vs|cf))[.!?][)\"']*$");

    /** A capitalized word, unlike the name {@code IllegalArgumentException} or {@code MAX_FEE}. */
    private static final Pattern SENTENCE_START = Pattern.compile("\\p{Lu}\\p{Ll}*\\b");

    /** No sentence ends like this, so a capitalized word after it is a name. */
    private static final Pattern OPEN_END =
            Pattern.compile("(?i)([,:;(.-]|\\b(todo|an?|the|and|or|but|not|of|to|in|on|at"
                    + "|by|for|from|with|as|than|if|unless|until|when|that|is|are|throws?|returns?))$");

    /** Unlike a call, {@code size()} only names a method, and {@code O(n)} and {@code day(s)} are prose. */
    private static final Pattern CALL = Pattern.compile("\\w(?<!\\bO)\\((?!s?\\))|\\(\\)(\\.\\w|;)");

    private static final Pattern SYNTAX = Pattern.compile(
            "\\{(?!@)|^}|[\\w\\]]\\s*[-+*/%&|^]?=(?!=)|\\w(\\+\\+|--;)|^(else )?(if|for|while|switch|catch) ?\\(");

    /** Marks an expression or a short statement, on a line without {@link #PROSE}. */
    private static final Pattern OPERATOR = Pattern.compile("[*%?&|\\[]|(^|\\s)([-+/]|[<>=!]=?|->)\\s|;$");

    private static final Pattern PROSE = Pattern.compile("\\p{L}+,? \\p{L}+,? \\p{L}+|[\\p{L}\\d][.?]$");

    private TodoLines() {}

    /** Whether a line comment goes on with the sentence of the line comment before it. */
    static boolean continuesSentence(String previous, String next) {
        String before = words(previous);
        String line = words(next);
        boolean startsSentence = SENTENCE_START.matcher(line).lookingAt()
                && !OPEN_END.matcher(before).find();
        return !line.isEmpty() && !SENTENCE_END.matcher(before).find() && !startsSentence && !hasCode(next);
    }

    /** Whether one line of a comment has a statement, a part of one, or a formula. */
    static boolean hasCode(String commentLine) {
        String line = words(commentLine);
        boolean isExpression =
                OPERATOR.matcher(line).find() && !PROSE.matcher(line).find();
        return isExpression || CALL.matcher(line).find() || SYNTAX.matcher(line).find();
    }

    private static String words(String commentLine) {
        return commentLine.replaceAll("\\*+/\\s*$|^\\s*(//+|/?\\*+)", "").strip();
    }
}
