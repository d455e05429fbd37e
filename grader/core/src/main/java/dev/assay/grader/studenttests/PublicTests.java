package dev.assay.grader.studenttests;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.junit.TestMethod;
import dev.assay.grader.junit.TestMethods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the lab's public tests among a student's, whatever their comments and white space. */
final class PublicTests {
    /** Comments, literals, words and single characters. Possessive, so that a long literal needs no deep stack. */
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\\n]*+|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'"
                    + "|\\p{javaJavaIdentifierPart}++|\\S",
            Pattern.DOTALL);

    private final TestJar jar;
    private final Map<List<String>, String> pathsByTokens = new HashMap<>();
    private final Map<String, Set<List<String>>> methods = new HashMap<>();

    PublicTests(TestJar jar) {
        this.jar = jar;
        jar.sources().forEach((path, text) -> {
            List<String> tokens = tokens(text);
            pathsByTokens.put(tokens, path);
            methods(tokens)
                    .forEach((name, texts) ->
                            methods.computeIfAbsent(name, _ -> new HashSet<>()).addAll(texts));
        });
    }

    /** Whether a source is an unchanged copy of a public one. */
    boolean isCopy(SourceFile source) {
        return pathsByTokens.containsKey(tokens(source.text()));
    }

    /** The tests in such a copy. */
    List<TestMethod> in(SourceFile copy) {
        String path = pathsByTokens.get(tokens(copy.text()));
        return TestMethods.in(
                jar.classes().keySet().stream()
                        .filter(name -> jar.sourceOf(name).equals(path))
                        .toList(),
                jar.classes());
    }

    /** Whether a test is a public one that its source, given by {@link #methods(SourceFile)}, repeats or inherits. */
    boolean contains(TestMethod test, Map<String, Set<List<String>>> declared) {
        return methods.containsKey(test.name())
                && methods.get(test.name()).containsAll(declared.getOrDefault(test.name(), Set.of()));
    }

    /** The tokens of each method that has a body, from its name to its closing brace, by that name. */
    static Map<String, Set<List<String>>> methods(SourceFile source) {
        return methods(tokens(source.text()));
    }

    private static Map<String, Set<List<String>>> methods(List<String> tokens) {
        Map<String, Set<List<String>>> found = new HashMap<>();
        for (int name = 1; name + 1 < tokens.size(); name++) {
            // A test returns nothing, or the stream or collection of a test factory.
            if (Set.of("void", ">").contains(tokens.get(name - 1))
                    && tokens.get(name + 1).equals("(")) {
                int open = end(tokens, name + 1, "(", ")");
                while (open < tokens.size() && !Set.of("{", ";", ")").contains(tokens.get(open))) {
                    open++;
                }
                if (open < tokens.size() && tokens.get(open).equals("{")) {
                    int end = end(tokens, open, "{", "}");
                    found.computeIfAbsent(tokens.get(name), _ -> new HashSet<>())
                            .add(tokens.subList(start(tokens, name), end));
                }
            }
        }
        return found;
    }

    /** A parameterized test starts with its cases, which are part of what it tests. */
    private static int start(List<String> tokens, int name) {
        if (name + 2 < tokens.size() && tokens.get(name + 2).equals(")")) {
            return name;
        }
        int start = name;
        for (int depth = 0; start > 0; start--) {
            String before = tokens.get(start - 1);
            if (depth == 0 && Set.of("{", "}", ";").contains(before)) {
                break;
            }
            depth += before.equals(")") ? 1 : before.equals("(") ? -1 : 0;
        }
        return start;
    }

    /** The index after the bracket that closes the one at {@code open}. */
    private static int end(List<String> tokens, int open, String left, String right) {
        int at = open;
        int depth = 0;
        do {
            depth += tokens.get(at).equals(left) ? 1 : tokens.get(at).equals(right) ? -1 : 0;
            at++;
        } while (depth > 0 && at < tokens.size());
        return at;
    }

    private static List<String> tokens(String text) {
        List<String> tokens = new ArrayList<>();
        for (Matcher found = TOKEN.matcher(text); found.find(); ) {
            if (!found.group().startsWith("//") && !found.group().startsWith("/*")) {
                tokens.add(found.group());
            }
        }
        return tokens;
    }
}
