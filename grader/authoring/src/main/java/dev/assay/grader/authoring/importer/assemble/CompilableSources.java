package dev.assay.grader.authoring.importer.assemble;

import com.sun.source.util.JavacTask;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic.Kind;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Leaves out the files of a project that do not compile and that the lab can do without, and picks the Java release. */
public record CompilableSources(Installation program, Compiler compiler, Notes notes) {
    /**
     * The sources without those files. Other errors are left for the build to report.
     *
     * @param release what the project's build states, or 0; the lab keeps it unless the sources need a later one
     * @param skipsTests whether test files that do not compile are left out too
     * @param mainClass the class that the cases run, which is needed even if no test uses it
     */
    public JUnitSources of(JUnitSources all, int release, boolean skipsTests, Optional<String> mainClass) {
        List<Source> tests = Stream.concat(all.publicTests().sources().stream(), all.hiddenTests().sources().stream())
                .toList();
        List<JavaFile> reference = JavaFile.of(all.reference());
        List<JavaFile> roots = new ArrayList<>(JavaFile.of(tests));
        reference.stream()
                .filter(file -> mainClass.stream().anyMatch(file.types()::contains))
                .forEach(roots::add);
        Set<String> needed = Stream.concat(roots.stream(), JavaFile.usedBy(roots, reference).stream())
                .map(file -> file.source().place())
                .collect(Collectors.toSet());
        List<Source> solution = new ArrayList<>(all.reference());
        Set<String> leftOut = leaveOut(
                solution,
                all.solutionClassPath(program),
                release,
                error -> !needed.contains(error.file()),
                "Left out, because they do not compile and no test needs them:");
        List<Path> classPath = new TestLibraries(program, all.libraries()).classPath();
        List<Source> together =
                new ArrayList<>(Stream.concat(solution.stream(), tests.stream()).toList());
        if (skipsTests) {
            leftOut.addAll(leaveOut(
                    together,
                    classPath,
                    release,
                    error -> tests.stream().anyMatch(test -> test.place().equals(error.file())),
                    "Skipped these test files, because they do not compile:"));
        }
        boolean keepsRelease = release != 0
                && (compilesAs(release, together, classPath)
                        || !errors(together, classPath, 0).isEmpty());
        UnaryOperator<List<Source>> kept = sources ->
                sources.stream().filter(one -> !leftOut.contains(one.path())).toList();
        return new JUnitSources(
                solution,
                kept.apply(all.starter()),
                new JUnitSources.Tests(
                        kept.apply(all.publicTests().sources()),
                        all.publicTests().resources()),
                new JUnitSources.Tests(
                        kept.apply(all.hiddenTests().sources()),
                        all.hiddenTests().resources()),
                all.libraries(),
                new JUnitSetup(
                                all.setup().runtime(),
                                keepsRelease ? release : 0,
                                all.setup().supplied(),
                                List.of())
                        .with(all.setup().project()));
    }

    /** The errors of the students' skeleton, each with its file and line. */
    public List<String> skeletonErrors(JUnitSources lab) {
        List<Source> skeleton = lab.skeleton();
        return (skeleton.isEmpty()
                        ? List.<Diagnostic>of()
                        : errors(
                                skeleton,
                                lab.solutionClassPath(program),
                                lab.setup().release()))
                .stream()
                        .map(error -> "%s:%d: %s".formatted(error.file(), error.line(), error.message()))
                        .toList();
    }

    /** Removes sources until no optional one has an error, and returns their paths. */
    private Set<String> leaveOut(
            List<Source> sources, List<Path> classPath, int release, Predicate<Diagnostic> isOptional, String note) {
        Set<String> paths = new HashSet<>();
        Map<String, String> reasons = new TreeMap<>();
        do {
            errors(sources, classPath, release).stream()
                    .filter(isOptional)
                    .forEach(error -> reasons.putIfAbsent(
                            error.file(),
                            "%s:%d: %s"
                                    .formatted(
                                            error.file(),
                                            error.line(),
                                            error.message().lines().findFirst().orElse(""))));
            sources.stream()
                    .filter(source -> reasons.containsKey(source.place()))
                    .forEach(source -> paths.add(source.path()));
        } while (sources.removeIf(source -> paths.contains(source.path())) && !sources.isEmpty());
        if (sources.isEmpty()) {
            throw new InvalidLab(List.copyOf(reasons.values()));
        }
        if (!paths.isEmpty()) {
            notes.addCause(note + "\n" + String.join("\n", reasons.values()));
        }
        return paths;
    }

    /** A build with only a source level may use newer parts of the JDK, which a pom with a release rejects. */
    public static boolean compilesAs(int release, List<Source> sources, List<Path> classPath) {
        String jars = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<JavaFileObject> files = sources.stream()
                .map(source ->
                        SimpleJavaFileObject.forSource(Path.of(source.path()).toUri(), source.text()))
                .toList();
        List<String> options = List.of("-proc:none", "--release", String.valueOf(release), "-cp", jars);
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        JavacTask task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(Writer.nullWriter(), null, messages, options, null, files);
        try {
            task.analyze();
        } catch (IOException e) {
            throw new UncheckedIOException("a library cannot be read", e);
        }
        return messages.getDiagnostics().stream().noneMatch(message -> message.getKind() == Kind.ERROR);
    }

    private List<Diagnostic> errors(List<Source> sources, List<Path> classPath, int release) {
        List<SourceFile> files = sources.stream()
                .map(source -> SourceFile.of(source.place(), source.text()))
                .toList();
        return compiler.compileLab(files, classPath, Map.of(), release)
                        instanceof Compiled.Diagnostics(List<Diagnostic> errors)
                ? errors
                : List.of();
    }
}
