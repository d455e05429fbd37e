package dev.assay.grader.bytecode.admit;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.intake.Diagnostic;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts traps into the source of a test where it does not compile against a submission, so that the rest does.
 *
 * <p>Suppose that a student's {@code add} returns a boolean instead of nothing, and that {@code first} is missing. The
 * tests that call {@code add} must be compiled again, but the one that calls {@code first} is in the same file.
 *
 * <ol>
 *   <li>The compiler reports the statement that calls {@code first}.
 *   <li>That statement and the rest of its block become a trap, which states the obstacle that the compiled test has there.
 *   <li>If that causes another error, as in a {@code catch} whose exception nothing throws any more, the statement around
 *       it follows in the next round.
 * </ol>
 *
 * <p>A trap only replaces code that has an obstacle anyway. Every line keeps its number.
 */
final class SourceTraps {
    /** The classes that a trap needs to compile, by binary name. */
    static final Map<String, byte[]> CLASSES = Map.of(
            name(TestTraps.RUNNING_TEST),
            ClassFile.of()
                    .build(
                            TestTraps.RUNNING_TEST,
                            type -> type.withMethod(
                                    "stop",
                                    TestTraps.STOP,
                                    ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_NATIVE,
                                    _ -> {})),
            name(TestTraps.STOP.returnType()),
            ClassFile.of()
                    .build(TestTraps.STOP.returnType(), type -> type.withSuperclass(ClassDesc.of("java.lang.Error"))));

    private static final String TRAP = "throw " + name(TestTraps.RUNNING_TEST) + ".stop(";

    private static final int TAB_COLUMNS = 8;

    private final String source;
    private final ParsedSource parsed;
    private final List<TestLinkage.Place> obstacles;

    /** The text that replaces the characters from {@code start} to just before {@code end}. */
    private record Edit(int start, int end, String text) {}

    private SourceTraps(String source, ParsedSource parsed, List<TestLinkage.Place> obstacles) {
        this.source = source;
        this.parsed = parsed;
        this.obstacles = obstacles;
    }

    /**
     * The source without the code that has these errors; empty if that cannot be done for one of them.
     *
     * @param obstacles those of the source's classes, as they were compiled against the reference solution
     */
    static Optional<String> replacing(String source, List<Diagnostic> errors, List<TestLinkage.Place> obstacles) {
        return ParsedSource.of(source).flatMap(parsed -> new SourceTraps(source, parsed, obstacles).without(errors));
    }

    private Optional<String> without(List<Diagnostic> errors) {
        List<Edit> edits = new ArrayList<>();
        for (Diagnostic error : errors) {
            Optional<Edit> edit = error.line() == 0 ? Optional.empty() : editFor(error);
            if (edit.isEmpty()) {
                return Optional.empty();
            }
            edits.add(edit.get());
        }
        edits.sort(Comparator.comparingInt(Edit::start));
        StringBuilder text = new StringBuilder();
        int done = 0;
        for (Edit edit : edits) {
            if (edit.start() >= done) {
                text.append(source, done, edit.start())
                        .append(edit.text())
                        .append(source.substring(edit.start(), edit.end()).replaceAll("[^\\n]", ""));
                done = edit.end();
            }
        }
        return Optional.of(text.append(source, done, source.length()).toString());
    }

    /** Replaces the innermost code around an error that can be replaced, and is no trap yet. */
    private Optional<Edit> editFor(Diagnostic error) {
        int position = positionOf(error);
        for (TreePath path = pathTo(position); path.getParentPath() != null; path = path.getParentPath()) {
            Tree tree = path.getLeaf();
            if (source.startsWith(TRAP, start(tree)) || source.startsWith("{" + TRAP, start(tree))) {
                continue;
            }
            switch (path.getParentPath().getLeaf()) {
                case BlockTree block -> {
                    return trap(tree, error)
                            .map(trap -> new Edit(
                                    start(tree), end(block.getStatements().getLast()), trap));
                }
                case LambdaExpressionTree lambda
                when lambda.getBody().equals(tree) -> {
                    return trap(tree, error).map(trap -> new Edit(start(tree), end(tree), "{" + trap + "}"));
                }
                case MethodTree method
                when method.getThrows().contains(tree) -> {
                    return Optional.of(new Edit(start(tree), end(tree), "java.lang.RuntimeException"));
                }
                default -> {
                    if (isRemovable(path, position)) {
                        return Optional.of(new Edit(start(tree), end(tree), ""));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The compiler's columns have tab stops, and those of the parser do not. */
    private int positionOf(Diagnostic error) {
        int position = (int) parsed.unit().getLineMap().getStartPosition(error.line());
        for (int column = 0; column + 1 < error.column(); position++) {
            column += source.charAt(position) == '\t' ? TAB_COLUMNS - column % TAB_COLUMNS : 1;
        }
        return position;
    }

    /** Whether it is a declaration that names a missing class, and that does nothing unless other code uses it. */
    private boolean isRemovable(TreePath path, int error) {
        return switch (path.getLeaf()) {
            case ImportTree _ -> true;
            case VariableTree field
            when path.getParentPath().getLeaf() instanceof ClassTree ->
                field.getInitializer() == null
                        && field.getModifiers().getAnnotations().isEmpty();
            case MethodTree method ->
                method.getModifiers().getAnnotations().isEmpty()
                        && method.getReturnType() != null
                        && method.getBody() != null
                        && error < start(method.getBody());
            default -> false;
        };
    }

    /** A statement that fails with an obstacle of this code. That of the error's line is the likeliest cause. */
    private Optional<String> trap(Tree code, Diagnostic error) {
        long first = parsed.unit().getLineMap().getLineNumber(start(code));
        long last = parsed.unit().getLineMap().getLineNumber(end(code) - 1L);
        return obstacles.stream()
                .filter(place -> first <= place.line() && place.line() <= last)
                .min(Comparator.comparing(
                                (TestLinkage.Place place) -> place.obstacle().isRepairable())
                        .thenComparingInt(place -> Math.abs(place.line() - error.line())))
                .map(place -> TRAP + '"' + place.obstacle().reason().replaceAll("[\\\\\"]", "\\\\$0") + "\");");
    }

    private TreePath pathTo(int position) {
        List<TreePath> around = new ArrayList<>(List.of(new TreePath(parsed.unit())));
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                if (tree == null || position < start(tree) || end(tree) <= position) {
                    return null;
                }
                around.add(new TreePath(getCurrentPath(), tree));
                return super.scan(tree, null);
            }
        }.scan(around.getFirst(), null);
        return around.getLast();
    }

    private int start(Tree tree) {
        return (int) parsed.positions().getStartPosition(parsed.unit(), tree);
    }

    private int end(Tree tree) {
        return (int) parsed.positions().getEndPosition(parsed.unit(), tree);
    }

    private static String name(ClassDesc type) {
        return type.packageName() + "." + type.displayName();
    }
}
