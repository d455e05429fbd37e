package dev.assay.grader.reports.html;

import dev.assay.grader.input.io.JavaLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** Divides Java code into the pieces that a page colours. Their texts add up to the code. */
public final class JavaStyles {
    private static final Pattern CONTEXTUAL = Pattern.compile("(record|var|yield|sealed|permits|when) \\w");

    private JavaStyles() {}

    /**
     * A piece of code.
     *
     * @param style "comment", "literal" or "keyword"; empty for plain text
     */
    public record Span(String style, String text) {}

    /** One span for each token. */
    public static Stream<Span> of(String code) {
        return JavaLexer.tokens(code).map(token -> new Span(styleOf(token, code), token.text()));
    }

    /** The spans of each of {@link String#lines}, without line ends. Neighbours with the same style are joined. */
    public static List<List<Span>> byLine(String code) {
        List<List<Span>> lines = new ArrayList<>(List.of(new ArrayList<>()));
        of(code.lines().collect(Collectors.joining("\n"))).forEach(span -> {
            String[] parts = span.text().split("\n", -1);
            for (int i = 0; i < parts.length; i++) {
                if (i > 0) {
                    lines.add(new ArrayList<>());
                }
                List<Span> line = lines.getLast();
                boolean continues = !line.isEmpty() && line.getLast().style().equals(span.style());
                line.add(new Span(span.style(), (continues ? line.removeLast().text() : "") + parts[i]));
            }
        });
        return lines;
    }

    private static String styleOf(JavaLexer.Token token, String text) {
        boolean isKeyword = SourceVersion.isKeyword(token.text())
                || CONTEXTUAL.matcher(text).region(token.start(), text.length()).lookingAt();
        return switch (token.kind()) {
            case COMMENT -> "comment";
            case LITERAL -> "literal";
            default -> isKeyword ? "keyword" : Character.isDigit(token.text().charAt(0)) ? "literal" : "";
        };
    }
}
