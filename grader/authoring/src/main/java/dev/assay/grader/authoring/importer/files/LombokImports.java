package dev.assay.grader.authoring.importer.files;

import dev.assay.grader.input.io.JavaLexer;
import java.util.List;
import java.util.regex.Pattern;

/** Removes delombok's marks, and the imports of Lombok that a source does not use. Neither needs Lombok. */
final class LombokImports {
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^\\h*import\\h+(?:static\\h+)?lombok(?:\\.\\w+)*\\.(\\w+|\\*)\\h*;");
    private static final Pattern ANNOTATION = Pattern.compile(
            "@\\s*(?!(?:Override|Deprecated|SuppressWarnings|SafeVarargs|FunctionalInterface|interface)\\b|\\p{Ll}\\w*\\s*\\.)(\\w+)");
    private static final Pattern MARK = Pattern.compile("(?m)^\\h*@lombok\\.Generated\\h*$");

    private LombokImports() {}

    /** The source with the same line numbers. Its imports stay unless all of them are unused. */
    static String withoutUnused(String marked) {
        String source = MARK.matcher(marked).replaceAll("");
        List<String> names =
                IMPORT.matcher(source).results().map(found -> found.group(1)).toList();
        if (names.isEmpty()) {
            return source;
        }
        String rest = IMPORT.matcher(source).replaceAll("");
        String code = JavaLexer.replace(rest, _ -> " ", _ -> " ");
        return names.stream().anyMatch(name -> isUsed(name, code)) ? source : rest;
    }

    /** A wildcard may supply any annotation that is not imported by its name, and the type {@code val}. */
    private static boolean isUsed(String name, String code) {
        if (!name.equals("*")) {
            return JavaLexer.words(code).anyMatch(name::equals);
        }
        return Pattern.compile("\\bval\\s+\\w+\\s*[=:]").matcher(code).find()
                || ANNOTATION.matcher(code).results().anyMatch(found -> !code.contains("." + found.group(1) + ";"));
    }
}
