package dev.assay.grader.bytecode.compile;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ModuleTree;
import com.sun.source.tree.PackageTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SourceFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The main class of the compiler process: reads orders from standard input and writes answers to standard output until
 * there are no more orders. It stays warm between orders, for a compiler that has just started is twenty times slower.
 */
final class CompilerMain {
    /** Enough for what {@link Nesting} admits, and for parsing whatever a source of the size limit can contain. */
    private static final long STACK_BYTES = 512L << 20;

    /** Far beyond what is admitted, and far below what a frame can hold: nested finally blocks double each time. */
    private static final int MOST_CLASS_BYTES = 4 << 20;

    /** A large JUnit lab admits up to 8 MB, besides the course's own 4 MB. */
    private static final int MAX_JUNIT_CLASS_BYTES = 12 << 20;

    private static final int MOST_DIAGNOSTICS = 100;

    private static final String BASE_MODULE_ONLY = "--limit-modules=java.base";

    /** Common imports with which an attempt with java.base alone would be wasted. The result does not depend on this list. */
    private static final Pattern IMPORT_BEYOND_BASE = Pattern.compile(
            "import (static )?(java\\.(awt|beans|net\\.http|rmi|sql|util\\.logging)|javax|javafx|junit|org\\.junit|com\\.sun|sun)\\.");

    private static final Pattern RESERVED_PACKAGE =
            Pattern.compile("(java|javax|jdk|sun|com\\.sun|dev\\.assay|org\\.junit)(\\..*)?");

    private static final List<String> OPTIONS = List.of(
            // No sources or classes but those that are handed over.
            "-implicit:none",
            // Line numbers and names of variables: the former for messages, the latter for debuggers.
            "-g",
            // Tests and libraries may read the names of parameters.
            "-parameters",
            // Concatenation as calls of StringBuilder, whose cost can be counted.
            "-XDstringConcat=inline",
            // Warnings that point to mistakes; matters of taste are left alone.
            "-Xlint:divzero,empty,fallthrough,finally,overrides,rawtypes,static,unchecked",
            "-Xmaxerrs", Integer.toString(MOST_DIAGNOSTICS), "-Xmaxwarns", Integer.toString(MOST_DIAGNOSTICS));

    private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();

    private CompilerMain() {}

    /**
     * Serves until standard input ends.
     *
     * @param arguments none
     * @throws Exception if the other side says nonsense, or is gone
     */
    public static void main(String[] arguments) throws Exception {
        InputStream in = new BufferedInputStream(System.in);
        OutputStream out = new BufferedOutputStream(System.out);
        // Whatever the compiler prints may not get between the answers.
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread thread = new Thread(null, () -> new CompilerMain().serve(in, out, failure), "javac", STACK_BYTES);
        thread.start();
        thread.join();
        if (failure.get() != null) {
            throw new IOException("the compiler process gives up", failure.get());
        }
    }

    private void serve(InputStream in, OutputStream out, AtomicReference<Throwable> failure) {
        try {
            for (Optional<CompilerProtocol.Order> order = CompilerProtocol.readOrder(in); order.isPresent(); order = CompilerProtocol.readOrder(in)) {
                CompilerProtocol.Answer answer;
                try {
                    answer = order.get().isLab() ? LabCompilation.run(javac, order.get()) : compile(order.get());
                } catch (OutOfMemoryError | StackOverflowError e) {
                    // What the compiler holds may be in any state now: answer, and end.
                    CompilerProtocol.write(out, new CompilerProtocol.Answer(CompilerProtocol.End.EXHAUSTED, List.of(), List.of()));
                    return;
                }
                CompilerProtocol.write(out, answer);
            }
        } catch (Throwable e) {
            failure.set(e);
        }
    }

    private CompilerProtocol.Answer compile(CompilerProtocol.Order order) throws IOException {
        List<Diagnostic> found = new ArrayList<>();
        for (SourceFile file : order.files()) {
            OptionalInt line = Nesting.lineOfTooManyBrackets(file.text());
            if (line.isPresent()) {
                found.add(Diagnostic.error(file.path(), line.getAsInt(),
                        "brackets are nested more than %d deep; split this code into smaller pieces"
                                .formatted(Nesting.MOST_BRACKETS)));
            }
        }
        if (!found.isEmpty()) {
            return errors(found);
        }
        Attempt all = attempt(order);
        if (order.isOfJUnitLab()) {
            return withoutBrokenSpares(order, all);
        }
        Set<String> leftOut = new TreeSet<>(order.studentPackage().isEmpty() ? Set.of() : all.spare());
        boolean areToBlame = all.answer().diagnostics().stream()
                .anyMatch(one -> one.severity() == Diagnostic.Severity.ERROR && leftOut.contains(one.file()));
        return areToBlame
                ? attempt(order.without(leftOut)).answer().with(leftOut(all.answer(), leftOut,
                        "it looks like scratch code for trying out the other files, which are graded without it"))
                : all.answer();
    }

    /**
     * The tests of a JUnit lab may use classes that no tested class uses, such as a driver from the starter code. So a
     * spare source is left out only if it has errors, which can in turn break other spare sources.
     */
    private CompilerProtocol.Answer withoutBrokenSpares(CompilerProtocol.Order order, Attempt first) throws IOException {
        if (first.spare().size() == order.files().size()) {
            return first.answer();
        }
        List<Diagnostic> notes = new ArrayList<>();
        Set<String> leftOut = new TreeSet<>();
        Attempt latest = first;
        while (true) {
            Set<String> broken = new TreeSet<>();
            latest.answer().diagnostics().stream()
                    .filter(one -> one.severity() == Diagnostic.Severity.ERROR)
                    .forEach(one -> broken.add(one.file()));
            broken.retainAll(latest.spare());
            if (broken.isEmpty()) {
                return latest.answer().with(notes);
            }
            Set<String> reported = new TreeSet<>(broken);
            order.files().stream().filter(SpareSources::isOwnTest).forEach(file -> reported.remove(file.path()));
            notes.addAll(leftOut(latest.answer(), reported, "it does not compile, and no test needs it"));
            leftOut.addAll(broken);
            latest = attempt(order.without(leftOut));
        }
    }

    /** What is said of sources without which the others are compiled, with the first reason that there is. */
    private static List<Diagnostic> leftOut(CompilerProtocol.Answer answer, Set<String> files, String why) {
        List<Diagnostic> notes = new ArrayList<>();
        for (String file : files) {
            String reason = answer.diagnostics().stream()
                    .filter(one -> one.file().equals(file) && one.severity() == Diagnostic.Severity.ERROR)
                    .map(one -> " (line %d: %s)".formatted(one.line(), one.message().lines().findFirst().orElse("")))
                    .findFirst().orElse("");
            notes.add(new Diagnostic(file, 0, 0, Diagnostic.Severity.WARNING,
                    "was ignored%s: %s".formatted(reason, why)));
        }
        return notes;
    }

    /**
     * What has come of sources.
     *
     * @param spare paths of those that no other one needs
     */
    private record Attempt(CompilerProtocol.Answer answer, Set<String> spare, boolean hasSyntaxErrors) {
        Attempt(CompilerProtocol.Answer answer, Set<String> spare) {
            this(answer, spare, false);
        }
    }

    private Attempt attempt(CompilerProtocol.Order order) throws IOException {
        Attempt current = attemptCurrentRelease(order);
        if (current.answer().errors() == 0 || order.release() == 0) {
            return current;
        }
        List<String> options = options(order);
        options.addAll(List.of("--release=" + order.release(), "-Xlint:-options"));
        Attempt older = attempt(order, options);
        return older.answer().errors() < current.answer().errors() && !older.hasSyntaxErrors() ? older : current;
    }

    /** Most submissions need only java.base. All modules are read only if they could change the result. */
    private Attempt attemptCurrentRelease(CompilerProtocol.Order order) throws IOException {
        boolean hasLibraries = order.isOfJUnitLab() && !order.classPath().isEmpty();
        boolean importsMore = order.files().stream().anyMatch(file -> IMPORT_BEYOND_BASE.matcher(file.text()).find());
        if (order.compiled().isEmpty() && !hasLibraries && !importsMore) {
            List<String> options = options(order);
            options.add(BASE_MODULE_ONLY);
            Attempt limited = attempt(order, options);
            boolean mayLackModule = limited.answer().end() == CompilerProtocol.End.ERRORS && !limited.hasSyntaxErrors();
            if (!mayLackModule && limited.answer().classes().stream().noneMatch(CompilerMain::isInJdkPackage)) {
                return limited;
            }
        }
        return attempt(order, options(order));
    }

    private static boolean isInJdkPackage(CompilerProtocol.ClassFile file) {
        String packageName = file.name().substring(0, Math.max(0, file.name().lastIndexOf('.')));
        return ModuleLayer.boot().modules().stream().anyMatch(module -> module.getPackages().contains(packageName));
    }

    private Attempt attempt(CompilerProtocol.Order order, List<String> options) throws IOException {
        List<Diagnostic> found = new ArrayList<>();
        List<CompilationUnitTree> units = new ArrayList<>();
        JavacMessages messages = new JavacMessages(order);
        DiagnosticCollector<JavaFileObject> said = new DiagnosticCollector<>();
        try (StandardJavaFileManager standard = javac.getStandardFileManager(said, Locale.ENGLISH, null);
                MemoryFiles files = new MemoryFiles(standard, order.classPath(), order.compiled())) {
            List<MemoryFiles.Source> sources =
                    order.files().stream().map(MemoryFiles.Source::new).toList();
            JavacTask task = (JavacTask) javac.getTask(
                    // Null would be standard error.
                    new PrintWriter(Writer.nullWriter()), files, said, options, null, sources);
            task.setLocale(Locale.ENGLISH);
            LombokProcessor.addTo(task, order);
            List<CompilerProtocol.ClassFile> classes = List.of();
            Predicate<String> isClass = name -> task.getElements().getTypeElement(name) != null;
            try {
                task.parse().forEach(units::add);
                if (!hasNoErrors(said)) {
                    // What the compiler makes of a source after such an error says nothing about packages and classes.
                    return new Attempt(errors(messages.ofSyntax(said.getDiagnostics())),
                            order.isOfJUnitLab() ? SpareSources.in(units, order) : Set.of(), true);
                }
                SourcePositions positions = Trees.instance(task).getSourcePositions();
                for (CompilationUnitTree unit : units) {
                    found.addAll(flaws(unit, positions, order));
                }
                if (!found.isEmpty()) {
                    boolean isTooDeep = units.stream()
                            .anyMatch(unit -> Nesting.lineOfTooManyTrees(unit, positions).isPresent());
                    return new Attempt(
                            errors(EntryRule.ofOtherLab(units, order).map(List::of).orElse(found)),
                            isTooDeep ? Set.of() : SpareSources.in(units, order));
                }
                if (order.isOfJUnitLab()) {
                    // The other sources have to be compiled again without these, so analyzing them now would be wasted.
                    List<Diagnostic> tests = SpareSources.missingJUnit(units, positions, files);
                    Set<String> spare = tests.isEmpty() ? Set.of() : SpareSources.in(units, order);
                    if (spare.size() < units.size() && tests.stream().anyMatch(one -> spare.contains(one.file()))) {
                        return new Attempt(errors(tests.stream().filter(one -> spare.contains(one.file())).toList()), spare);
                    }
                }
                task.analyze();
                if (hasNoErrors(said) && order.compiled().isEmpty() && !order.isOfJUnitLab()) {
                    found.addAll(EntryRule.flaws(task, units, order));
                }
                if (found.isEmpty() && hasNoErrors(said)) {
                    task.generate();
                    classes = files.classes();
                    int maxBytes = order.isOfJUnitLab() ? MAX_JUNIT_CLASS_BYTES : MOST_CLASS_BYTES;
                    if (classes.stream().mapToLong(one -> one.bytes().length).sum() > maxBytes) {
                        found.add(Diagnostic.error("", "these sources compile to more than %d MB of classes "
                                        .formatted(maxBytes >> 20)
                                + "(COMPILE_RESOURCE); simplify nested try and finally blocks"));
                    }
                }
            } catch (RuntimeException | AssertionError e) {
                // A defect of the compiler. Memory and stack come wrapped now and then.
                for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                    if (cause instanceof OutOfMemoryError || cause instanceof StackOverflowError) {
                        return new Attempt(new CompilerProtocol.Answer(CompilerProtocol.End.EXHAUSTED, List.of(), List.of()), Set.of());
                    }
                }
                found.add(Diagnostic.error("",
                        "the Java compiler crashed on these sources (%s); simplify any unusual code"
                        .formatted(e.getClass().getName())));
                isClass = name -> false; // It is not to be asked any more.
            }
            found.addAll(messages.ofMeaning(said.getDiagnostics(), isClass));
            if (found.stream().anyMatch(one -> one.severity() == Diagnostic.Severity.ERROR)) {
                return new Attempt(errors(found), SpareSources.in(units, order));
            }
            return new Attempt(new CompilerProtocol.Answer(CompilerProtocol.End.CLASSES, sorted(found), classes), Set.of());
        }
    }

    /** Reading all modules of the JDK costs as much as compiling a file. Parts that fail are compiled again, whole. */
    private static List<String> options(CompilerProtocol.Order order) {
        List<String> options = new ArrayList<>(OPTIONS);
        options.add(LombokProcessor.option(order));
        if (!order.compiled().isEmpty()) {
            options.add(BASE_MODULE_ONLY);
        }
        return options;
    }

    private static boolean hasNoErrors(DiagnosticCollector<JavaFileObject> said) {
        return said.getDiagnostics().stream().noneMatch(JavacMessages::isError);
    }

    /** What may not be in a source, seen before the compiler gets confused by it. */
    private static List<Diagnostic> flaws(
            CompilationUnitTree unit, SourcePositions positions, CompilerProtocol.Order order) {
        String studentPackage = order.studentPackage();
        String path = unit.getSourceFile().getName();
        List<Diagnostic> flaws = new ArrayList<>();
        OptionalInt tooDeep = Nesting.lineOfTooManyTrees(unit, positions);
        if (tooDeep.isPresent()) {
            return List.of(Diagnostic.error(path, tooDeep.getAsInt(),
                    "an expression or statement is nested more than %d deep; split it into smaller pieces"
                            .formatted(Nesting.MOST_TREES)));
        }
        if (studentPackage.isEmpty() && !order.isOfJUnitLab()) {
            return flaws; // a student's own tests may be in any package
        }
        ModuleTree module = unit.getModule();
        if (module != null) {
            flaws.add(Diagnostic.error(path, line(unit, positions, module),
                    "a submission must not declare a module; delete this declaration"));
        }
        PackageTree declared = unit.getPackage();
        String name = declared == null ? "" : declared.getPackageName().toString();
        if (order.isOfJUnitLab()) {
            if (RESERVED_PACKAGE.matcher(name).matches()) {
                flaws.add(Diagnostic.error(path, line(unit, positions, declared),
                        "the package %s is reserved; move this file to another package"
                                .formatted(PrintableText.line(name, 100))));
            }
            return flaws;
        }
        boolean isAtHome = name.equals(studentPackage) || name.startsWith(studentPackage + ".");
        if (declared != null && !isAtHome) {
            flaws.add(Diagnostic.error(path, line(unit, positions, declared),
                    "this file is in package %s; all files must be in package %s or its subpackages"
                            .formatted(PrintableText.line(name, 100), studentPackage)));
        } else if (declared == null && module == null && !unit.getTypeDecls().isEmpty()) {
            flaws.add(Diagnostic.error(path, 1,
                    "this file has no package declaration; start it with `package %s;`".formatted(studentPackage)));
        }
        return flaws;
    }

    static int line(CompilationUnitTree unit, SourcePositions positions, Tree tree) {
        long position = positions.getStartPosition(unit, tree);
        return position < 0 ? 0 : (int) unit.getLineMap().getLineNumber(position);
    }

    private static CompilerProtocol.Answer errors(List<Diagnostic> found) {
        return new CompilerProtocol.Answer(CompilerProtocol.End.ERRORS, sorted(found), List.of());
    }

    /** By place, whatever order the compiler found them in. */
    private static List<Diagnostic> sorted(List<Diagnostic> found) {
        return found.stream()
                .distinct()
                .sorted(Comparator.comparing(Diagnostic::severity)
                        .thenComparing(Diagnostic::file)
                        .thenComparing(Diagnostic::line)
                        .thenComparing(Diagnostic::column)
                        .thenComparing(Diagnostic::message))
                .limit(MOST_DIAGNOSTICS)
                .toList();
    }
}
