package dev.assay.grader.questions;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the comments out of Java source. Beside a question they would often say the answer. */
final class Comments {
    /** A text block, a string or a character, all of which stay; or a comment. */
    private static final Pattern TOKEN = Pattern.compile(
            "(\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+')"
                    + "|//[^\\n\\r]*+|/\\*.*?\\*/",
            Pattern.DOTALL);

    private Comments() {}

    /** The source without them; every line keeps its number. */
    static String removedFrom(String source) {
        return TOKEN.matcher(source).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? found.group().replaceAll("[^\\n\\r]", "") : found.group()));
    }
}
