package dev.assay.grader.intake;

import dev.assay.grader.intake.Project.Source;
import dev.assay.grader.io.JavaLexer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Examines and renames a class without compiling it. */
final class ClassText {
    private static final Set<String> COMMON = Set.of("main", "toString", "equals", "hashCode");

    private ClassText() {}

    /** The names of the methods that are not private. Fields and methods such as main count only if there are no others. */
    static Set<String> members(String text) {
        Set<String> methods = new HashSet<>();
        Set<String> rest = new HashSet<>();
        int depth = 0;
        boolean isSkipped = false;
        String previous = ";";
        for (String word : JavaLexer.words(text).toList()) {
            boolean isMethod = word.equals("(") && Character.isLowerCase(previous.charAt(0));
            if (depth == 1 && !isSkipped && (isMethod || word.equals("="))) {
                (isMethod && !COMMON.contains(previous) ? methods : rest).add(previous);
            }
            depth += "{(".contains(word) ? 1 : "})".contains(word) ? -1 : 0;
            isSkipped = !";}".contains(word) && (isSkipped || word.equals("private") || word.equals("="));
            previous = word;
        }
        return methods.isEmpty() ? rest : methods;
    }

    /** A source's text in the package of {@code type}, with each class of a copy renamed to the one that it replaces. */
    static String renamed(Source source, String type, Map<String, Source> copy) {
        Map<String, String> names = new HashMap<>();
        copy.forEach((target, one) -> names.put(one.className(), one.classNameAs(target)));
        names.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
        String text = names.isEmpty()
                ? source.text()
                : JavaLexer.tokens(source.text())
                        .map(token -> names.getOrDefault(token.text(), token.text()))
                        .collect(Collectors.joining());
        String target = type.substring(0, Math.max(0, type.lastIndexOf('.')));
        if (source.outline().packageName().equals(target)) {
            return text;
        }
        String line = target.isEmpty() ? "" : "package " + target + "; ";
        return line + text.replaceFirst("\\bpackage\\s++[\\p{javaJavaIdentifierPart}.]++\\s*+;", "");
    }
}
