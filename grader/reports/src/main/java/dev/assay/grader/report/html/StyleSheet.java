package dev.assay.grader.report.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The styles of pages and drawings: a file for the colours, one for diagrams, one for the rest of a page. */
final class StyleSheet {
    static final String COLOURS = "colours.css";
    static final String DIAGRAM = "diagram.css";
    static final String REPORT = "report.css";

    private StyleSheet() {}

    /** The text of several files, one after another. */
    static String of(String... names) {
        String text = "";
        for (String name : names) {
            try (InputStream style = StyleSheet.class.getResourceAsStream(name)) {
                text += new String(style.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(name + " cannot be read; build again", e);
            }
        }
        return text;
    }
}
