package dev.assay.grader.intake;

import dev.assay.grader.io.JavaLexer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a Java source declares, found without compiling it. The source need not be valid.
 *
 * @param packageName empty if it has no package declaration
 * @param types the simple names of its top-level types
 * @param placeholders how many lines still look like a skeleton's unwritten code
 */
public record SourceOutline(String packageName, Set<String> types, int placeholders) {
    /** The outline of a file that was not read. */
    static final SourceOutline UNKNOWN = new SourceOutline("", Set.of(), 0);

    private static final int MAX_TYPES = 20;
    private static final Set<String> TYPE_KEYWORDS = Set.of("class", "interface", "enum", "record");
    private static final Pattern STUB =
            Pattern.compile("throw new UnsupportedOperationException\\(\"\\w+\\.\\w+\"\\);");

    /** Outlines a source whose file name does not matter. */
    public static SourceOutline of(String text) {
        return of("", text);
    }

    /** Outlines the source at a path with slashes. A compact source file declares one class, which has the file's name. */
    public static SourceOutline of(String path, String text) {
        Declarations found = new Declarations();
        JavaLexer.words(text).forEach(found::accept);
        long placeholders = text.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("//")
                        && (line.contains(" // TODO") || STUB.matcher(line).matches()))
                .count();
        Set<String> types = found.hasMain && found.packageName.isEmpty() && !path.isEmpty()
                ? Set.of(path.replaceAll(".*/|\\.java$", ""))
                : Set.copyOf(found.types);
        return new SourceOutline(found.packageName.toString(), types, (int) placeholders);
    }

    /** The fully qualified names of its top-level types, sorted. */
    public List<String> qualifiedTypes() {
        return types.stream()
                .map(type -> packageName.isEmpty() ? type : packageName + "." + type)
                .sorted()
                .toList();
    }

    private static final class Declarations {
        private final StringBuilder packageName = new StringBuilder();
        private final Set<String> types = new HashSet<>();
        private String previous = "";
        private boolean isInPackageName;
        private boolean hasMain;
        private int depth;

        void accept(String token) {
            if (isInPackageName) {
                // A name ends at its semicolon, or at the next word if the semicolon is missing.
                isInPackageName = token.equals(".") || previous.equals(".") || previous.equals("package");
                packageName.append(isInPackageName ? token : "");
            } else if (token.equals("{") || token.equals("}")) {
                depth += token.equals("{") ? 1 : -1;
            } else if (depth == 0 && token.equals("package")) {
                isInPackageName = packageName.isEmpty();
            } else if (depth == 0
                    && TYPE_KEYWORDS.contains(previous)
                    && Character.isJavaIdentifierStart(token.codePointAt(0))
                    && types.size() < MAX_TYPES) {
                types.add(token);
            }
            hasMain |= depth == 0 && previous.equals("void") && token.equals("main");
            previous = token;
        }
    }
}
