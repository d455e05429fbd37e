package dev.assay.grader.publish.site;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import org.jsoup.nodes.Element;

/** Colours Java code while a page is built, because the offline handout may not run scripts. */
final class JavaHighlighter {
    private static final Pattern TOKEN = Pattern.compile("(?<comment>//.*|/\\*(?s:.*?)\\*/)"
            + "|(?<literal>\"{3}(?s:.*?)\"{3}|\"(?:[^\"\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\n]|\\\\.)++'|\\d[\\w.]*)"
            + "|(?<contextual>(?:record|var|yield|sealed|permits|when)(?= \\w))"
            + "|\\p{javaJavaIdentifierPart}+");

    private JavaHighlighter() {}

    /** Puts the element's comments, literals and keywords into spans. Its text stays the same. */
    static void applyTo(Element code) {
        String text = code.wholeText();
        code.empty();
        int end = 0;
        Matcher token = TOKEN.matcher(text);
        while (token.find()) {
            String style = styleOf(token);
            if (!style.isEmpty()) {
                code.appendText(text.substring(end, token.start()));
                code.appendElement("span").addClass(style).text(token.group());
                end = token.end();
            }
        }
        code.appendText(text.substring(end));
    }

    private static String styleOf(Matcher token) {
        if (token.group("comment") != null) {
            return "comment";
        }
        if (token.group("literal") != null) {
            return "literal";
        }
        return token.group("contextual") != null || SourceVersion.isKeyword(token.group()) ? "keyword" : "";
    }
}
