package dev.assay.grader.authoring.importer.assemble;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import dev.assay.grader.authoring.importer.libraries.LombokProject;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.io.JavaLexer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Makes starter code of a solution. Methods and constructors throw, private members are removed, and fields keep their
 * values only if these are constants. Exception classes stay as they are, and so do the constants of enums and
 * what constructs them, except for lambdas. A private member stays, as a stub, if the remaining code names it.
 */
final class Stubs {
    private static final Pattern EXCEPTION = Pattern.compile(".*(Exception|Error|Throwable)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?[\\w.]+\\.(\\w+);\\n");
    private static final Pattern CALL = Pattern.compile("\\w\\(|\\[");
    private static final String INDENT = "    ";

    private final String text;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final String file;
    private final Set<String> kept;
    private final Set<String> removed = new HashSet<>();
    private final StringBuilder stub = new StringBuilder();

    /** How much of the text has been copied or replaced. */
    private int done;

    private Stubs(Source source, ParsedSource parsed, Set<String> kept) {
        this.text = source.text();
        this.file = source.path().replaceAll(".*/|\\.java$", "");
        this.unit = parsed.unit();
        this.positions = parsed.positions();
        this.kept = kept;
    }

    /** The starter code for each source. One with syntax errors is returned as it is; the build reports it or leaves it out. */
    static List<Source> of(List<Source> solution) {
        return solution.stream()
                .map(source -> ParsedSource.of(source.text())
                        .map(parsed -> new Source(source.path(), source.place(), of(source, parsed)))
                        .orElse(source))
                .toList();
    }

    private static String of(Source source, ParsedSource parsed) {
        Set<String> kept = new HashSet<>();
        while (true) {
            Stubs stubs = new Stubs(source, parsed, kept);
            String stub = stubs.write();
            stubs.removed.retainAll(
                    ParsedSource.of(stub).map(rest -> names(rest.unit())).orElse(Set.of()));
            if (!kept.addAll(stubs.removed)) {
                return stub;
            }
        }
    }

    /** The names that some code uses, except for parameters. A declaration is no use. */
    private static Set<String> names(Tree code) {
        Set<String> names = new HashSet<>();
        new TreeScanner<Void, List<String>>() {
            @Override
            public Void visitMethod(MethodTree method, List<String> outer) {
                return super.visitMethod(
                        method,
                        method.getParameters().stream()
                                .map(one -> one.getName().toString())
                                .toList());
            }

            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, List<String> parameters) {
                names.add(call.getMethodSelect().toString());
                return super.visitMethodInvocation(call, parameters);
            }

            @Override
            public Void visitIdentifier(IdentifierTree name, List<String> parameters) {
                Stream.of(name.toString())
                        .filter(one -> !parameters.contains(one))
                        .forEach(names::add);
                return null;
            }

            @Override
            public Void visitMemberSelect(MemberSelectTree member, List<String> parameters) {
                names.add(member.getIdentifier().toString());
                return super.visitMemberSelect(member, parameters);
            }

            @Override
            public Void visitMemberReference(MemberReferenceTree member, List<String> parameters) {
                names.add(member.getName().toString());
                return super.visitMemberReference(member, parameters);
            }
        }.scan(code, List.of());
        return names;
    }

    private String write() {
        for (Tree declaration : unit.getTypeDecls()) {
            if (declaration instanceof ClassTree type) {
                // The class of a compact source file is not in the text.
                type(
                        type,
                        words(text).contains(type.getSimpleName().toString())
                                ? type.getSimpleName().toString()
                                : file);
            }
        }
        String whole = stub.append(text, done, text.length()).toString();
        if (whole.equals(text)) {
            return text;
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
        boolean losesInitializer = !isEnum
                && type.getMembers().stream()
                        .anyMatch(member -> member instanceof BlockTree block && !block.isStatic());
        int previousEnd = -1;
        for (Tree member : type.getMembers()) {
            boolean isComponent = type.getKind() == Tree.Kind.RECORD
                    && member instanceof VariableTree field
                    && !field.getModifiers().getFlags().contains(Modifier.STATIC);
            if (isComponent || end(member) < 0) {
                continue;
            }
            // The fields of one declaration start at the same place, and stay or go together.
            boolean goes = type.getMembers().stream()
                    .filter(other -> start(other) == start(member))
                    .allMatch(
                            other -> isEnum ? other instanceof BlockTree block && block.isStatic() : isRemoved(other));
            if (goes) {
                removed.add(nameOf(member));
                // In an enum, the previous member may be a constant, which a semicolon follows.
                replace(previousEnd >= 0 && !isEnum ? previousEnd : startWithComment(member), end(member), "");
            } else if (member instanceof ClassTree nested) {
                type(nested, nested.getSimpleName().toString());
            } else if (member instanceof MethodTree method && !(isEnum && isConstructor(method))) {
                method(method, name, type.getKind() == Tree.Kind.RECORD);
            } else if (member instanceof VariableTree field
                    && (!isEnum || field.getModifiers().getFlags().contains(Modifier.STATIC))) {
                field(field, name, type.getKind(), losesInitializer);
            } else {
                emptyNestedCode(member, name);
            }
            previousEnd = end(member);
        }
    }

    /** Keeps some code, but makes stubs of its lambdas and anonymous classes. */
    private void emptyNestedCode(Tree code, String typeName) {
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitLambdaExpression(LambdaExpressionTree lambda, Void unused) {
                replace(
                        start(lambda.getBody()),
                        end(lambda.getBody()),
                        "{ throw new UnsupportedOperationException(\"%s.new\"); }".formatted(typeName));
                return null;
            }

            @Override
            public Void visitClass(ClassTree anonymous, Void unused) {
                type(anonymous, typeName);
                return null;
            }
        }.scan(code, null);
    }

    /** Where a member begins, with the comment before it. */
    private int startWithComment(Tree member) {
        // A comment that ends the previous line stays, unless it would swallow the code after the member.
        boolean endsLine = text.substring(end(member)).lines().limit(1).allMatch(String::isBlank);
        return JavaLexer.tokens(text.substring(0, start(member)))
                .filter(token -> token.isCode() || (endsLine && token.text().startsWith("//")))
                .reduce((last, next) -> next.isCode() || next.line() == last.line() ? next : last)
                .map(JavaLexer.Token::end)
                .orElse(0);
    }

    private boolean isRemoved(Tree member) {
        boolean isPrivate = switch (member) {
            // A sealed type needs its subclasses, even if it does not list them.
            case ClassTree type ->
                type.getModifiers().getFlags().contains(Modifier.PRIVATE)
                        && !(words(text).contains("sealed")
                                && (type.getExtendsClause() != null
                                        || !type.getImplementsClause().isEmpty()));
            // Lombok makes constructors and accessors of the fields.
            case VariableTree field ->
                field.getModifiers().getFlags().contains(Modifier.PRIVATE) && !LombokProject.isUsedIn(text);
            case MethodTree method ->
                !isConstructor(method) && method.getModifiers().getFlags().contains(Modifier.PRIVATE);
            default -> member instanceof BlockTree;
        };
        return isPrivate && !kept.contains(nameOf(member));
    }

    private static String nameOf(Tree member) {
        return switch (member) {
            case ClassTree type -> type.getSimpleName().toString();
            case VariableTree field -> field.getName().toString();
            case MethodTree method -> method.getName().toString();
            default -> "";
        };
    }

    private void method(MethodTree method, String typeName, boolean isOfRecord) {
        BlockTree body = method.getBody();
        Optional<? extends StatementTree> call = delegation(method);
        if (body == null || body.getStatements().size() == (call.isPresent() ? 1 : 0)) {
            call.ifPresent(only -> emptyNestedCode(only, typeName));
            return;
        }
        String line = text.substring(text.lastIndexOf('\n', start(method)) + 1, start(method));
        String indent = line.substring(0, line.length() - line.stripLeading().length());
        String name = isConstructor(method) ? "new" : method.getName().toString();
        List<String> lines = new ArrayList<>();
        lines.add("// TODO Implement this %s.".formatted(isConstructor(method) ? "constructor" : "method"));
        if (!(isOfRecord && text.substring(start(method), start(body)).indexOf('(') < 0)) {
            lines.add("throw new UnsupportedOperationException(\"%s.%s\");".formatted(typeName, name));
        }
        String inside = "\n" + indent + INDENT;
        replace(start(body), start(body) + 1, "{");
        if (call.isPresent()) {
            // The call's arguments may be local variables that are declared before it.
            for (StatementTree statement : body.getStatements()) {
                if (statement instanceof VariableTree local && start(local) < start(call.get())) {
                    replace(
                            done,
                            done,
                            inside
                                    + (local.getType() == null
                                            ? text.substring(start(local), end(local))
                                            : "%s %s = %s;"
                                                    .formatted(local.getType(), local.getName(), defaultValue(local))));
                }
            }
            replace(done, start(call.get()), inside);
            emptyNestedCode(call.get(), typeName);
            replace(end(call.get()), end(call.get()), "");
        }
        replace(done, end(body), inside + String.join(inside, lines) + "\n" + indent + "}");
    }

    private void field(VariableTree field, String typeName, Tree.Kind owner, boolean losesInitializer) {
        Set<Modifier> flags = field.getModifiers().getFlags();
        boolean isStatic = flags.contains(Modifier.STATIC);
        if (owner == Tree.Kind.ENUM
                && field.getInitializer() instanceof NewClassTree constant
                && constant.getIdentifier().toString().equals(typeName)) {
            for (Tree argument : constant.getArguments()) {
                if (argument instanceof LambdaExpressionTree || argument instanceof MemberReferenceTree) {
                    replace(start(argument), end(argument), "null /* TODO */");
                } else {
                    emptyNestedCode(argument, typeName);
                }
            }
            if (constant.getClassBody() != null) {
                type(constant.getClassBody(), typeName);
            }
        } else if (field.getInitializer() == null) {
            if (flags.contains(Modifier.FINAL) && (isStatic || losesInitializer)) {
                replace(end(field) - 1, end(field) - 1, " = " + defaultValue(field));
            }
        } else if (!(field.getInitializer() instanceof LiteralTree)
                && !(isConstant(field)
                        && ((isStatic && flags.contains(Modifier.FINAL)) || owner == Tree.Kind.INTERFACE))) {
            replace(start(field.getInitializer()), end(field.getInitializer()), defaultValue(field) + " /* TODO */");
        }
    }

    /** Annotations and the labels of a switch need the values of constants, such as {@code 2 * SIZE}. */
    private static boolean isConstant(VariableTree field) {
        String tokens = JavaLexer.words(field.getInitializer().toString()).collect(Collectors.joining());
        return (field.getType() instanceof PrimitiveTypeTree
                        || field.getType().toString().equals("String"))
                && !CALL.matcher(tokens).find();
    }

    private static String defaultValue(VariableTree field) {
        if (!(field.getType() instanceof PrimitiveTypeTree)) {
            return "null";
        }
        return field.getType().toString().equals("boolean") ? "false" : "0";
    }

    /** The statement with which a constructor calls {@code this} or {@code super}. It cannot be left out. */
    private static Optional<? extends StatementTree> delegation(MethodTree method) {
        List<? extends StatementTree> statements =
                method.getBody() == null ? List.of() : method.getBody().getStatements();
        return statements.stream()
                .filter(statement -> statement instanceof ExpressionStatementTree expression
                        && expression.getExpression() instanceof MethodInvocationTree call
                        && call.getMethodSelect().toString().matches("(?s)this|(.*\\.)?super"))
                .findFirst();
    }

    private static boolean isConstructor(MethodTree method) {
        return method.getReturnType() == null;
    }

    private static Set<String> words(String code) {
        return JavaLexer.words(code).collect(Collectors.toSet());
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
