package dev.assay.grader.rules.design;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.lab.CodeName;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What class files do not say about a source: the lines of declarations, and which names its author has written. */
final class SourceText {
    private final ParsedSource parsed;
    /** By name, the innermost statements or declarations that have it. The name of a method ends with a parenthesis. */
    private final Map<String, List<Tree>> mentions = new HashMap<>();

    private final List<ClassTree> classes = new ArrayList<>();

    /** Each name as it is written, such as {@code Math.PI}, with its innermost statement or declaration. */
    private final List<Map.Entry<Tree, Tree>> names = new ArrayList<>();

    private final Set<String> declared = new HashSet<>();

    /** Parses a source that is known to compile. */
    SourceText(String text) {
        parsed = ParsedSource.of(text)
                .orElseThrow(() -> new IllegalStateException("a source that compiles cannot be parsed"));
        new TreeScanner<Void, Tree>() {
            @Override
            public Void scan(Tree tree, Tree statement) {
                switch (tree) {
                    case MethodInvocationTree call -> add(name(call.getMethodSelect()) + "(", statement);
                    case MemberReferenceTree reference -> add(reference.getName() + "(", statement);
                    case IdentifierTree _, MemberSelectTree _ -> {
                        add(name(tree), statement);
                        names.add(Map.entry(tree, statement));
                    }
                    case VariableTree variable ->
                        declared.add(variable.getName().toString());
                    case ClassTree type -> classes.add(type);
                    case null, default -> {}
                }
                return super.scan(tree, tree instanceof StatementTree || tree instanceof MethodTree ? tree : statement);
            }
        }.scan(parsed.unit().getTypeDecls(), parsed.unit());
    }

    private void add(String word, Tree statement) {
        mentions.computeIfAbsent(word, _ -> new ArrayList<>()).add(statement);
    }

    private static String name(Tree tree) {
        return (tree instanceof MemberSelectTree select ? select.getIdentifier() : ((IdentifierTree) tree).getName())
                .toString();
    }

    /** Whether the author has written a use. The compiler adds others, such as the calls of a for-each loop. */
    boolean mentions(Use use, int line) {
        // Lombok writes the calls of a delegate at its annotation.
        return Stream.of(use.word(), "Delegate")
                .flatMap(word -> mentions.getOrDefault(word, List.of()).stream())
                .anyMatch(tree -> spans(tree, line));
    }

    /** Where a method uses a constant. Its class file has only the value. */
    Stream<Use> uses(FieldModel constant, MethodModel method) {
        return uses(constant, statement -> lines(method).anyMatch(line -> spans(statement, line)));
    }

    /** Where the initializer of a field uses a constant. */
    Stream<Use> uses(FieldModel constant, FieldModel field) {
        return uses(
                constant,
                statement -> statement instanceof VariableTree variable
                        && field.fieldName().equalsString(variable.getName().toString())
                        && members(field.parent().orElseThrow()).anyMatch(statement::equals));
    }

    private Stream<Use> uses(FieldModel constant, Predicate<Tree> isWantedStatement) {
        String owner = ClassIndex.name(constant.parent().orElseThrow());
        String name = constant.fieldName().stringValue();
        String prefix = CodeName.dotted(owner) + ".";
        boolean isImported = !declared.contains(name)
                && parsed.unit().getImports().stream()
                        .anyMatch(one -> List.of(prefix + name, prefix + "*")
                                .contains(one.getQualifiedIdentifier().toString()));
        Optional<Use.Member> member =
                Optional.of(new Use.Member(name, constant.fieldType().stringValue(), false));
        return names.stream()
                .filter(one -> name(one.getKey()).equals(name) && isWantedStatement.test(one.getValue()))
                .map(Map.Entry::getKey)
                .filter(tree ->
                        tree instanceof IdentifierTree ? isImported : ("." + prefix + name).endsWith("." + tree))
                .map(tree -> new Use(owner, member, lineAt(parsed.positions().getEndPosition(parsed.unit(), tree))));
    }

    private boolean spans(Tree tree, int line) {
        return lineAt(parsed.positions().getStartPosition(parsed.unit(), tree)) <= line
                && lineAt(parsed.positions().getEndPosition(parsed.unit(), tree)) >= line;
    }

    private int lineAt(long position) {
        return (int) parsed.unit().getLineMap().getLineNumber(Math.max(0, position));
    }

    /** The line of a class's declaration. */
    int line(ClassModel type) {
        return declaration(type).map(tree -> line(tree, tree.getModifiers())).orElseGet(() -> firstLine(type));
    }

    /** The line of a field's declaration. */
    int line(ClassModel type, String field) {
        return members(type)
                .flatMap(tree -> tree instanceof VariableTree variable
                                && variable.getName().contentEquals(field)
                        ? Stream.of(line(variable, variable.getModifiers()))
                        : Stream.empty())
                .findFirst()
                .orElseGet(() -> line(type));
    }

    /** The line of a method's declaration, or of its class if it is implicit. */
    int line(MethodModel method) {
        ClassModel type = method.parent().orElseThrow();
        int firstLine = firstLine(method).orElse(Integer.MAX_VALUE);
        return members(type)
                .flatMap(tree -> tree instanceof MethodTree declared
                                && declared.getName()
                                        .contentEquals(method.methodName().stringValue())
                        ? Stream.of(line(declared, declared.getModifiers()))
                        : Stream.empty())
                .filter(line -> line <= firstLine)
                .max(Comparator.naturalOrder())
                .orElseGet(() -> line(type));
    }

    private Stream<? extends Tree> members(ClassModel type) {
        return declaration(type).stream().flatMap(tree -> tree.getMembers().stream());
    }

    /** Of several classes with one simple name, it is the last that begins before the class's first line of code. */
    private Optional<ClassTree> declaration(ClassModel type) {
        String simpleName = ClassIndex.name(type).replaceFirst(".*/", "").replaceFirst(".*\\$\\d*", "");
        return classes.stream()
                .filter(tree -> tree.getSimpleName().contentEquals(simpleName))
                .reduce((first, later) -> line(later, later.getModifiers()) <= firstLine(type) ? later : first);
    }

    /** Annotations are often on lines of their own, so the line is that of the first token after them. */
    private int line(Tree declaration, ModifiersTree modifiers) {
        long start = parsed.positions().getStartPosition(parsed.unit(), declaration);
        long end = parsed.positions().getEndPosition(parsed.unit(), modifiers);
        Tree next = switch (declaration) {
            case MethodTree method -> method.getReturnType();
            case VariableTree variable -> variable.getType();
            default -> null;
        };
        return lineAt(Math.max(Math.max(start, end), parsed.positions().getStartPosition(parsed.unit(), next)));
    }

    private static int firstLine(ClassModel type) {
        return type.methods().stream()
                .flatMap(method -> firstLine(method).stream())
                .min(Comparator.naturalOrder())
                .orElse(0);
    }

    private static Optional<Integer> firstLine(MethodModel method) {
        return lines(method).findFirst();
    }

    private static Stream<Integer> lines(MethodModel method) {
        return method.code().stream()
                .flatMap(code -> code.elementStream())
                .flatMap(element -> element instanceof LineNumber number ? Stream.of(number.line()) : Stream.empty());
    }
}
