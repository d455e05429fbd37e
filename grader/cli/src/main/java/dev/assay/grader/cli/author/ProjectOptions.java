package dev.assay.grader.cli.author;

import dev.assay.grader.authoring.importer.description.CaseOptions;
import dev.assay.grader.authoring.importer.read.ImportOptions;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.ProjectSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options with which {@code assay new-lab} imports an existing project. */
final class ProjectOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--from",
            paramLabel = "PROJECT",
            description =
                    "Import this Maven, Gradle or plain project with a solution and JUnit 4, 5 or 6 tests, instead of"
                            + " starting from an example. The project is not changed. You can also name the description that an import has saved in PACK/imports. The options below need this one.")
    private Path project;

    @Option(
            names = "--solution",
            paramLabel = "DIR",
            description = "The folder of the solution, if the project's own sources are the starter code (default:"
                    + " `solution` or `.meta/src/reference/java`, if the project has it).")
    private Path solution;

    @Option(
            names = "--starter",
            paramLabel = "DIR",
            description = "The folder of the starter code (default: the project's sources if the solution is elsewhere,"
                    + " or else the solution without its method bodies).")
    private Path starter;

    @Option(
            names = "--hidden",
            paramLabel = "GLOB",
            description =
                    "Hide the test files and resources that match, such as \"*Grading*\" or \"secret/**\". You can"
                            + " repeat the option. Files with @GradedTest or the tag hidden, or with hidden, secret,"
                            + " grading or PrivateTest in their names, are hidden by default.")
    private List<String> hidden = List.of();

    @Option(
            names = "--tests",
            paramLabel = "GLOB",
            description = "Import only the test files that match, and the classes that they use. You can repeat the"
                    + " option.")
    private List<String> tests = List.of();

    @Option(
            names = "--lib",
            paramLabel = "JAR",
            description = "A library of your course, or a folder of jars. You can repeat the option."
                    + " JUnit, AssertJ, Hamcrest, Truth, Mockito and jqwik come with Assay.")
    private List<Path> libraries = List.of();

    @Option(
            names = "--dependency",
            paramLabel = "GROUP:ARTIFACT:VERSION",
            description =
                    "A library that Maven resolves once, besides those that the build file states. You can repeat the option.")
    private List<String> dependencies = List.of();

    @Option(
            names = "--shared",
            paramLabel = "DIR",
            description = "The sources of another module that the project uses. You can repeat the option.")
    private List<Path> shared = List.of();

    @Option(
            names = "--supplied",
            paramLabel = "GLOB",
            description =
                    "Sources that belong to the course. Students get them whole, and grading ignores their changes. You can repeat the option.")
    private List<String> supplied = List.of();

    @Option(
            names = "--public",
            paramLabel = "GLOB",
            description =
                    "Give students these test files, even if they are hidden by default, have code of the solution, or were hidden before --update. A lab with several public test files needs this option or --hidden before you publish it. You can repeat the option.")
    private List<String> published = List.of();

    @Option(
            names = "--data",
            paramLabel = "GLOB",
            description =
                    "Add the data files that match, although your solution does not open them. They are hidden unless a"
                            + " public test reads in their folder. Student code may also open a matching hidden file"
                            + " of the tests. You can repeat the option.")
    private List<String> data = List.of();

    @Option(
            names = "--handout",
            paramLabel = "FILE",
            description = "The handout, in Markdown or PDF (default: the project's README).")
    private Path handout;

    @Option(
            names = "--heap",
            paramLabel = "MB",
            description = "The memory for each test in the standard runtime, from 256 to 4096 MB (default: 512).")
    private Integer heapMegabytes;

    @Option(
            names = "--allow",
            paramLabel = "CLASS",
            split = ",",
            description =
                    "Further classes or packages of the JDK or of a library that student code may use, such as java.lang.reflect.Proxy or io.javalin.http.*. With --update, the word libraries allows all libraries of the main code. The word all relies on the sandbox alone. Needs the standard runtime, and may let students forge results.")
    private List<String> allowed = List.of();

    @Option(
            names = "--runtime",
            paramLabel = "NAME",
            description = "`deterministic`, `threads` or `standard` (default: the first in which the solution passes).")
    private String runtime;

    @Option(
            names = "--cases",
            paramLabel = "DIR",
            description =
                    "Make a test of each expected output in this folder: NAME.out, NAME.ans or NAME.expected, with"
                            + " the optional input NAME.in and arguments NAME.args. Cases are hidden if they match --hidden or"
                            + " are in a subfolder named `secret` or `hidden`. See docs/how-to/expected-output.md.")
    private Path cases;

    @Option(
            names = "--main",
            paramLabel = "CLASS",
            description = "The class that the cases run (default: the solution's only class with a main method).")
    private String mainClass;

    @Option(
            names = "--compare",
            paramLabel = "MODE",
            description = "How the cases compare output. `lines`, the default, ignores white space at the end of a line"
                    + " and blank lines at the end. `tokens` treats all runs of white space alike. `exact` ignores"
                    + " only the kind of line ending.")
    private String compare = CaseOptions.Mode.DEFAULT.word();

    @Option(names = "--ignore-case", description = "Let the cases treat upper and lower case alike.")
    private boolean ignoresCase;

    @Option(
            names = "--tolerance",
            paramLabel = "NUMBER",
            description = "Let numbers in the output have this absolute or relative error, such as 1e-6. Needs"
                    + " --compare tokens.")
    private Double tolerance;

    @Option(
            names = "--skip-failing",
            description = "Leave out the tests that the solution fails, or that do not compile.")
    private boolean skipsFailing;

    @Option(
            names = "--accept-weak-tests",
            description =
                    "Import the project although a submission that computes nothing would earn most of the points."
                            + " Later updates stop only for a new weakness.")
    private boolean acceptsWeakTests;

    @Option(
            names = "--update",
            description =
                    "Import the project again into its existing lab. This replaces the tests, the solution and the"
                            + " starter code, and keeps the handout and your edits of lab.json.")
    private boolean isUpdate;

    boolean isUpdate() {
        return isUpdate;
    }

    /**
     * The options; empty without {@code --from}.
     *
     * @throws ParameterException if a path does not exist, or an option lacks {@code --from}
     */
    Optional<ImportOptions> read() throws IOException {
        for (String name : List.of("--main", "--compare", "--ignore-case", "--tolerance")) {
            if (cases == null && spec.commandLine().getParseResult().hasMatchedOption(name)) {
                throw new ParameterException(spec.commandLine(), name + " needs --cases DIR");
            }
        }
        if (project == null && cases != null && solution != null) {
            // A solution and its cases are a whole project.
            if (!Files.isDirectory(solution)) {
                throw new ParameterException(spec.commandLine(), "--solution: %s is not a folder".formatted(solution));
            }
            project = solution;
        }
        if (project == null) {
            for (String name : List.of(
                    "--solution",
                    "--starter",
                    "--hidden",
                    "--tests",
                    "--lib",
                    "--skip-failing",
                    "--accept-weak-tests",
                    "--update",
                    "--dependency",
                    "--shared",
                    "--supplied",
                    "--public",
                    "--allow",
                    "--data",
                    "--handout",
                    "--heap",
                    "--runtime",
                    "--cases")) {
                if (spec.commandLine().getParseResult().hasMatchedOption(name)) {
                    throw new ParameterException(spec.commandLine(), name + " needs --from PROJECT");
                }
            }
            return Optional.empty();
        }
        if (!Files.isDirectory(project)
                && !(Files.isRegularFile(project) && project.toString().endsWith(".json"))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--from: %s is not a folder; give the project's folder, or the .json description that an import has saved"
                            .formatted(project));
        }
        List<Path> jars = new ArrayList<>();
        for (Path library : libraries) {
            jars.add(existing("--lib", library));
        }
        List<Path> modules = new ArrayList<>();
        for (Path module : shared) {
            modules.add(folder("--shared", module).orElseThrow());
        }
        for (String dependency : dependencies) {
            if (!dependency.matches("[\\w.-]+:[\\w.-]+:[\\w.+-]+")) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--dependency %s: write it as GROUP:ARTIFACT:VERSION".formatted(dependency));
            }
        }
        Optional<JUnitRuntime> chosen = Stream.of(JUnitRuntime.values())
                .filter(one -> one.word().equals(runtime))
                .findFirst();
        if (runtime != null && chosen.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--runtime %s: choose one of %s"
                            .formatted(
                                    runtime,
                                    Stream.of(JUnitRuntime.values())
                                            .map(JUnitRuntime::word)
                                            .toList()));
        }
        if (heapMegabytes != null
                && (heapMegabytes < ProjectSettings.MIN_HEAP_MEGABYTES
                        || heapMegabytes > ProjectSettings.MAX_HEAP_MEGABYTES)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--heap %d: give megabytes, from %d to %d"
                            .formatted(
                                    heapMegabytes,
                                    ProjectSettings.MIN_HEAP_MEGABYTES,
                                    ProjectSettings.MAX_HEAP_MEGABYTES));
        }
        return Optional.of(new ImportOptions(
                project,
                folder("--solution", solution),
                folder("--starter", starter),
                hidden,
                tests,
                jars,
                skipsFailing,
                dependencies,
                modules,
                supplied,
                published,
                allowed,
                chosen,
                cases == null ? Optional.empty() : Optional.of(caseOptions()),
                data,
                handout == null ? Optional.empty() : Optional.of(existing("--handout", handout)),
                Optional.ofNullable(heapMegabytes),
                acceptsWeakTests));
    }

    private CaseOptions caseOptions() throws IOException {
        CaseOptions.Mode mode = Stream.of(CaseOptions.Mode.values())
                .filter(one -> one.word().equals(compare))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(), "--compare %s: choose lines, tokens or exact".formatted(compare)));
        if (tolerance != null && mode != CaseOptions.Mode.TOKENS) {
            throw new ParameterException(spec.commandLine(), "--tolerance needs --compare tokens");
        }
        if (tolerance != null && !(Double.isFinite(tolerance) && tolerance >= 0)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--tolerance %s: give a number of at least 0, such as 1e-6".formatted(tolerance));
        }
        return new CaseOptions(
                folder("--cases", cases).orElseThrow(),
                Optional.ofNullable(mainClass),
                mode,
                ignoresCase,
                tolerance == null ? OptionalDouble.empty() : OptionalDouble.of(tolerance));
    }

    private Optional<Path> folder(String option, Path path) throws IOException {
        if (path != null && !Files.isDirectory(existing(option, path))) {
            throw new ParameterException(spec.commandLine(), "%s: %s is not a folder".formatted(option, path));
        }
        return path == null ? Optional.empty() : Optional.of(existing(option, path));
    }

    /** A relative path may start in the working folder or in the project. */
    private Path existing(String option, Path path) throws IOException {
        Path found = Files.exists(path) ? path : project.resolve(path);
        if (!Files.exists(found)) {
            throw new ParameterException(
                    spec.commandLine(), "%s: %s exists neither here nor in %s".formatted(option, path, project));
        }
        return found.toRealPath();
    }
}
