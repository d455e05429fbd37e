package dev.assay.grader.questions;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the comments out of Java source. Beside a question they would often say the answer. */
final class Comments {
    private static final String TEXT_BLOCK = "\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"";
    private static final String STRING = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final String CHARACTER = "'(?:[^'\\\\\\n]++|\\\\.)*+'";
    private static final String COMMENT = "//[^\\n\\r]*+|/\\*.*?\\*/";
    /** A literal, which is the first group and stays; or a comment. */
    private static final Pattern TOKEN =
            Pattern.compile("(%s|%s|%s)|%s".formatted(TEXT_BLOCK, STRING, CHARACTER, COMMENT), Pattern.DOTALL);

    private Comments() {}

    /** The source without them; every line keeps its number. */
    static String removedFrom(String source) {
        return TOKEN.matcher(source).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? found.group().replaceAll("[^\\n\\r]", "") : found.group()));
    }
}
