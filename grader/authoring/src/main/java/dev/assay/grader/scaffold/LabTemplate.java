package dev.assay.grader.scaffold;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Texts with names in them, {@code @lab.id@}, that stand for values.
 *
 * @param values the values by name; they are safe in Java, XML, JSON and Markdown as they are
 */
record LabTemplate(Map<String, String> values) {
    private static final Pattern NAME = Pattern.compile("@([a-z]+\\.[a-z]+)@");

    /** A text of this package, filled. */
    String file(String resource) {
        try (InputStream in = LabTemplate.class.getResourceAsStream(resource + ".template")) {
            return filled(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("a template cannot be read: " + resource, e);
        }
    }

    /** A text with values in place of names. */
    String filled(String text) {
        return NAME.matcher(text).replaceAll(name -> Matcher.quoteReplacement(values.get(name.group(1))));
    }
}
