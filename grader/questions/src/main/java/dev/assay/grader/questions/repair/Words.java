package dev.assay.grader.questions.repair;

import dev.assay.grader.input.io.JavaLexer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words and symbols of Java sources. */
final class Words {
    private Words() {}

    /** All of them in order, with the literals. Two texts have the same if they differ only in comments and layout. */
    static List<String> tokens(String source) {
        return JavaLexer.tokens(source)
                .filter(JavaLexer.Token::isCode)
                .map(JavaLexer.Token::decoded)
                .toList();
    }

    /** How often each occurs, outside comments and literals. */
    static Map<String, Long> counted(Stream<String> sources) {
        return sources.flatMap(JavaLexer::words)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}
