package dev.assay.grader.importer.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a Gradle script, in Groovy or Kotlin, into statements, and evaluates the strings and variables in them. */
final class GradleScript {
    private static final String STRING = "'[^'\\n]*+'|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final Pattern TOKEN =
            Pattern.compile("(?s)\"\"\".*?\"\"\"|'''.*?'''|" + STRING + "|//[^\\n]*+|/\\*.*?\\*/|.");
    private static final Pattern TERM = Pattern.compile(STRING + "|\\+|([\\w.]++)(\\s*+[(:=])?");
    private static final Pattern TEMPLATE = Pattern.compile("\\$\\{([^}]*)}|\\$(\\w+(?:\\.\\w+)*)");

    /** The ways to read or set a property by its name. */
    private static final Pattern PROPERTY = Pattern.compile(
            "(?:\\b[\\w.]*(?:(?:\\bp|findP|gradleP)roperty\\(|(?:properties|extra|ext)\\[)|\\bset\\()['\"]([\\w.-]+)['\"]([)\\],])");

    /**
     * A statement, or the head of a block.
     *
     * @param blocks the heads of the blocks around it, outermost first
     */
    record Statement(List<String> blocks, String text) {
        boolean isIn(String headPattern) {
            return blocks.stream().anyMatch(head -> head.matches(headPattern));
        }
    }

    private GradleScript() {}

    static List<Statement> statements(String script) {
        String plain = PROPERTY.matcher(script)
                .replaceAll(found -> key(found.group(1)) + (found.group(2).equals(",") ? " = (" : ""))
                .replaceAll("\\.(get|toString|asProvider)\\(\\)| as String|!!", "")
                .replace(" by extra", " = ");
        List<Statement> statements = new ArrayList<>();
        List<String> blocks = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        String previous = "";
        int depth = 0;
        for (Matcher tokens = TOKEN.matcher(plain + "\n"); tokens.find(); ) {
            String token = tokens.group();
            String sofar = text.toString().strip();
            boolean continues =
                    token.equals("\n") && (sofar.endsWith(",") || sofar.endsWith("+") || sofar.endsWith("="));
            if (depth > 0 || continues || !List.of("\n", ";", "{", "}").contains(token)) {
                depth += token.equals("(") || token.equals("[") ? 1 : token.equals(")") || token.equals("]") ? -1 : 0;
                text.append(token.equals("\n") || token.startsWith("//") || token.startsWith("/*") ? " " : token);
                continue;
            }
            text.setLength(0);
            depth = 0;
            if (!sofar.isEmpty()) {
                statements.add(new Statement(List.copyOf(blocks), sofar));
                previous = sofar;
            }
            if (token.equals("{")) {
                blocks.add(previous);
            } else if (token.equals("}") && !blocks.isEmpty()) {
                blocks.removeLast();
            }
        }
        return statements;
    }

    /** The strings in an expression, without the names of functions and arguments. An unknown variable gives "$name". */
    static List<String> values(String expression, Map<String, List<String>> variables) {
        List<String> values = new ArrayList<>();
        boolean joins = false;
        for (Matcher term = TERM.matcher(expression); term.find(); ) {
            String text = term.group();
            if (text.equals("+")) {
                joins = !values.isEmpty();
            } else if (term.group(2) == null) {
                List<String> next = term.group(1) != null
                        ? lookUp(text, variables)
                        : List.of(TEMPLATE.matcher(text.substring(1, text.length() - 1))
                                .replaceAll(use -> Matcher.quoteReplacement(String.join(
                                        ",", lookUp(use.group(use.group(1) == null ? 2 : 1), variables)))));
                values.addAll(joins ? List.of(values.removeLast() + String.join(",", next)) : next);
                joins = false;
            }
        }
        return values;
    }

    private static List<String> lookUp(String name, Map<String, List<String>> variables) {
        return name.matches("\\d[\\d.]*") ? List.of(name) : variables.getOrDefault(key(name), List.of("$" + name));
    }

    /** One spelling for the names of a variable. Catalogs treat dashes and underscores as dots. */
    static String key(String name) {
        return name.strip()
                .replaceFirst("^(rootProject|project)\\.(?!projectDir)", "")
                .replaceFirst("^(ext|extra)\\.", "")
                .replaceAll("[-_]", ".");
    }
}
