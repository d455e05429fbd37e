package dev.assay.grader.importer;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import dev.assay.grader.compile.ParsedSource;
import dev.assay.grader.intake.SourceOutline;
import dev.assay.grader.pack.JUnitSources.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;

/**
 * Makes starter code of a solution. Methods and constructors throw, private members are removed, and fields keep their
 * values only if these are literals. Exception classes stay as they are, and so do the constants of enums and
 * what constructs them, except for code in their arguments. A private class stays, as a stub, if a remaining declaration names it.
 */
final class Stubs {
    private static final Pattern EXCEPTION = Pattern.compile(".*(Exception|Error|Throwable)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?[\\w.]+\\.(\\w+);\\n");
    private static final String INDENT = "    ";

    private final String text;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final Set<String> keptTypes;
    private final Set<String> removedTypes = new HashSet<>();
    private final StringBuilder stub = new StringBuilder();

    /** How much of the text has been copied or replaced. */
    private int done;

    private Stubs(String text, CompilationUnitTree unit, SourcePositions positions, Set<String> keptTypes) {
        this.text = text;
        this.unit = unit;
        this.positions = positions;
        this.keptTypes = keptTypes;
    }

    /** The starter code for each source. One with syntax errors is returned as it is; the build reports it or leaves it out. */
    static List<Source> of(List<Source> solution) {
        return solution.stream()
                .map(source -> ParsedSource.of(source.text())
                        .map(parsed -> new Stubs(source.text(), parsed.unit(), parsed.positions(), new HashSet<>()))
                        .map(stubs -> new Source(source.path(), source.place(), stubs.write()))
                        .orElse(source))
                .toList();
    }

    private String write() {
        for (Tree declaration : unit.getTypeDecls()) {
            if (declaration instanceof ClassTree type) {
                type(type, type.getSimpleName().toString());
            }
        }
        String whole = stub.append(text, done, text.length()).toString();
        if (whole.equals(text)) {
            return text;
        }
        removedTypes.retainAll(words(whole));
        if (keptTypes.addAll(removedTypes)) {
            return new Stubs(text, unit, positions, keptTypes).write();
        }
        // Imports that only the solution needed would tell how it works.
        Set<String> words = words(IMPORT.matcher(whole).replaceAll(""));
        return IMPORT.matcher(whole)
                .replaceAll(line -> words.contains(line.group(1)) ? "$0" : "")
                .replaceAll("\\n{3,}", "\n\n")
                .replaceAll("\\{\\n\\n", "{\n")
                .replaceFirst("^\\n+", "");
    }

    private void type(ClassTree type, String name) {
        if (type.getExtendsClause() != null
                && EXCEPTION.matcher(type.getExtendsClause().toString()).matches()) {
            return;
        }
        boolean isEnum = type.getKind() == Tree.Kind.ENUM;
        Set<String> stillUsed = new HashSet<>(keptTypes);
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method) {
                delegation(method).ifPresent(call -> stillUsed.addAll(words(call)));
            }
        }
        int previousEnd = -1;
        for (Tree member : type.getMembers()) {
            boolean isComponent = type.getKind() == Tree.Kind.RECORD
                    && member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC);
            if (isComponent || end(member) < 0) {
                continue;
            }
            if (isEnum ? member instanceof BlockTree block && block.isStatic() : isRemoved(member, stillUsed)) {
                if (member instanceof ClassTree nested) {
                    removedTypes.add(nested.getSimpleName().toString());
                }
                // In an enum, the previous member may be a constant, which a semicolon follows.
                replace(previousEnd >= 0 && !isEnum ? previousEnd : startWithComment(member), end(member), "");
            } else if (member instanceof ClassTree nested) {
                type(nested, nested.getSimpleName().toString());
            } else if (member instanceof MethodTree method && !(isEnum && isConstructor(method))) {
                method(method, name, type.getKind() == Tree.Kind.RECORD);
            } else if (member instanceof VariableTree field
                    && (!isEnum || field.getModifiers().getFlags().contains(Modifier.STATIC))) {
                field(field, name, isEnum);
            }
            previousEnd = end(member);
        }
    }

    /** Where a member begins, with the comment before it. */
    private int startWithComment(Tree member) {
        String before = text.substring(0, start(member)).stripTrailing();
        while (before.endsWith("*/")
                || before.substring(before.lastIndexOf('\n') + 1).strip().startsWith("//")) {
            before = before.substring(0, before.endsWith("*/") ? before.lastIndexOf("/*") : before.lastIndexOf('\n'))
                    .stripTrailing();
        }
        return before.length();
    }

    private static boolean isRemoved(Tree member, Set<String> stillUsed) {
        return switch (member) {
            case BlockTree _ -> true;
            case ClassTree type -> isUnneeded(type.getModifiers().getFlags(), type.getSimpleName(), stillUsed);
            case VariableTree field -> isUnneeded(field.getModifiers().getFlags(), field.getName(), stillUsed);
            case MethodTree method ->
                !isConstructor(method) && isUnneeded(method.getModifiers().getFlags(), method.getName(), stillUsed);
            default -> false;
        };
    }

    private static boolean isUnneeded(Set<Modifier> flags, CharSequence name, Set<String> stillUsed) {
        return flags.contains(Modifier.PRIVATE) && !stillUsed.contains(name.toString());
    }

    private void method(MethodTree method, String typeName, boolean isOfRecord) {
        BlockTree body = method.getBody();
        if (body == null || body.getStatements().size() == (delegation(method).isPresent() ? 1 : 0)) {
            return;
        }
        String line = text.substring(text.lastIndexOf('\n', start(method)) + 1, start(method));
        String indent = line.substring(0, line.length() - line.stripLeading().length());
        String name = isConstructor(method) ? "new" : method.getName().toString();
        List<String> lines = new ArrayList<>();
        delegation(method).ifPresent(lines::add);
        lines.add("// TODO Implement this %s.".formatted(isConstructor(method) ? "constructor" : "method"));
        if (!(isOfRecord && text.substring(start(method), start(body)).indexOf('(') < 0)) {
            lines.add("throw new UnsupportedOperationException(\"%s.%s\");".formatted(typeName, name));
        }
        String inside = "\n" + indent + INDENT;
        replace(start(body), end(body), "{" + inside + String.join(inside, lines) + "\n" + indent + "}");
    }

    private void field(VariableTree field, String typeName, boolean isOfEnum) {
        Set<Modifier> flags = field.getModifiers().getFlags();
        if (isOfEnum
                && field.getInitializer() instanceof NewClassTree constant
                && constant.getIdentifier().toString().equals(typeName)) {
            for (Tree argument : constant.getArguments()) {
                if (argument instanceof LambdaExpressionTree
                        || argument instanceof MemberReferenceTree
                        || argument.toString().matches("(?s)[^\"']*(->|::|\\) ?\\{).*")) {
                    replace(start(argument), end(argument), "null /* TODO */");
                }
            }
            if (constant.getClassBody() != null) {
                type(constant.getClassBody(), typeName);
            }
        } else if (field.getInitializer() == null) {
            if (flags.containsAll(Set.of(Modifier.STATIC, Modifier.FINAL))) {
                replace(end(field) - 1, end(field) - 1, " = " + defaultValue(field));
            }
        } else if (!(field.getInitializer() instanceof LiteralTree)) {
            replace(start(field.getInitializer()), end(field.getInitializer()), defaultValue(field) + " /* TODO */");
        }
    }

    private static String defaultValue(VariableTree field) {
        if (!(field.getType() instanceof PrimitiveTypeTree)) {
            return "null";
        }
        return field.getType().toString().equals("boolean") ? "false" : "0";
    }

    /** The statement with which a constructor calls {@code this} or {@code super}. It cannot be left out. */
    private Optional<String> delegation(MethodTree method) {
        List<? extends StatementTree> statements =
                method.getBody() == null ? List.of() : method.getBody().getStatements();
        return statements.stream()
                .filter(statement -> statement instanceof ExpressionStatementTree expression
                        && expression.getExpression() instanceof MethodInvocationTree call
                        && Set.of("this", "super")
                                .contains(call.getMethodSelect().toString()))
                .findFirst()
                .map(statement -> text.substring(start(statement), end(statement)));
    }

    private static boolean isConstructor(MethodTree method) {
        return method.getReturnType() == null;
    }

    private static Set<String> words(String code) {
        Set<String> words = new HashSet<>();
        SourceOutline.tokens(code, words::add);
        return words;
    }

    private void replace(int start, int end, String replacement) {
        stub.append(text, done, Math.max(done, start)).append(replacement);
        done = Math.max(done, end);
    }

    private int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    private int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }
}
