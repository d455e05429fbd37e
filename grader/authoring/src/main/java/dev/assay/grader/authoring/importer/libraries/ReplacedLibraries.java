package dev.assay.grader.authoring.importer.libraries;

import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a project's compile errors by the test libraries that Assay replaces with its own versions. */
public record ReplacedLibraries(
        Installation program, Compiler compiler, ProjectDescription description, JUnitSources sources) {
    /**
     * A library that comes with Assay.
     *
     * @param artifact that of Assay's jar
     * @param artifacts a pattern for those that a project may declare
     * @param packages a pattern for its packages
     */
    private record Library(String name, String artifact, String artifacts, String packages) {}

    private static final List<Library> BUNDLED = List.of(
            new Library("JUnit", "junit-jupiter-api", "junit-(bom|jupiter.*)", "org.junit.(jupiter|platform)"),
            new Library("JUnit", "junit", "junit", "junit.framework|org.junit(?!.jupiter|.platform)"),
            new Library("Hamcrest", "hamcrest", "hamcrest.*", "org.hamcrest"),
            new Library("AssertJ", "assertj-core", "assertj-core", "org.assertj"),
            new Library("Mockito", "mockito-core", "mockito-(core|inline|all|junit-jupiter)", "org.mockito"),
            new Library("Truth", "truth", "truth", "com.google.common.truth"),
            new Library("jqwik", "jqwik-api", "jqwik.*", "net.jqwik"));

    /** The errors of the solution and the tests, with Assay's libraries and these jars. */
    public List<Diagnostic> errors(List<Path> jars) {
        List<SourceFile> files = all().map(source -> SourceFile.of(source.place(), source.text()))
                .toList();
        return compiler.compileLab(files, new TestLibraries(program, jars).classPath())
                        instanceof Compiled.Diagnostics(List<Diagnostic> errors)
                ? errors
                : List.of();
    }

    /** Names both versions of each replaced library that these errors, or the files that have them, mention. */
    public Optional<String> involvedIn(List<Diagnostic> errors, List<Path> tools) {
        Set<String> places = errors.stream().map(Diagnostic::file).collect(Collectors.toSet());
        String text = Stream.concat(
                        errors.stream().map(Diagnostic::message),
                        all().filter(source -> places.contains(source.place())).map(Source::text))
                .collect(Collectors.joining("\n"));
        List<Path> ours = new TestLibraries(program, tools).classPath();
        List<String> lines = new ArrayList<>();
        for (Library library : BUNDLED) {
            String own = version(ours, library.artifact());
            statedVersion(library)
                    .filter(stated -> !stated.equals(own)
                            && Pattern.compile(library.packages()).matcher(text).find())
                    .ifPresent(stated -> lines.add("The project uses %1$s %2$s, but Assay compiles it with %1$s %3$s."
                            .formatted(library.name(), stated, own)));
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        String.join("\n", lines)
                                + "\nIf an error is about such a library, change the code so that it works with Assay's version.");
    }

    /** The version in the file name of an artifact's jar; empty if none of these jars is of that artifact. */
    public static String version(List<Path> jars, String artifact) {
        return jars.stream()
                .map(jar -> jar.getFileName().toString())
                .filter(name -> name.matches(Pattern.quote(artifact) + "-\\d.*"))
                .map(name -> name.substring(artifact.length() + 1).replace(".jar", ""))
                .collect(Collectors.joining());
    }

    private Optional<String> statedVersion(Library library) {
        Stream<String> declared = Stream.of(Field.DEPENDENCIES, Field.MANAGED, Field.PLATFORMS)
                .flatMap(field -> description.all(field).stream())
                .map(one -> one.artifact() + "-" + one.version());
        Stream<String> jars = sources.libraries().stream()
                .map(jar -> jar.getFileName().toString().replace(".jar", ""));
        List<String> names = new ArrayList<>(Stream.concat(declared, jars).toList());
        // JUnit 4 depends on Hamcrest.
        names.stream()
                .filter(name -> name.startsWith("junit-4."))
                .findFirst()
                .ifPresent(junit -> names.add(junit.matches("junit-4\\.1[1-3].*") ? "hamcrest-1.3" : "hamcrest-1.1"));
        return names.stream()
                .filter(name -> name.matches("(%s)-\\d.*".formatted(library.artifacts())))
                .map(name -> name.replaceFirst(".*?-(?=\\d)", ""))
                .findFirst();
    }

    private Stream<Source> all() {
        return Stream.of(
                        sources.reference(),
                        sources.publicTests().sources(),
                        sources.hiddenTests().sources())
                .flatMap(List::stream);
    }
}
