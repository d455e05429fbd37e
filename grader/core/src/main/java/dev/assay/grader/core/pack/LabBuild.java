package dev.assay.grader.core.pack;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.studenttests.SolutionVersions;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.CodeRule;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds one lab of a pack. A jar is compiled again only if its sources or its class path have changed. */
final class LabBuild {
    /** The file beside the jars that records a checksum of the inputs of each step, one step per line. */
    private static final String STAMPS = ".inputs";

    private static final String WHOLE_LAB = "lab";
    private static final String MAVEN = "maven";
    private static final Pattern JUNIT_KIND = Pattern.compile("\"kind\"\\s*:\\s*\"" + JUnitSettings.KIND + "\"");

    private final Installation program;
    private final Path project;
    private final String id;
    private final Path sources;
    private final Path reference;
    private final Path output;
    private final PackPoms poms;
    private final Checksums checksums;

    /** The stamps of the steps that this build has completed or found up to date. */
    private final SortedMap<String, String> completed = new TreeMap<>();

    /** The stamps that the previous build left. */
    private Map<String, String> previous = Map.of();

    LabBuild(Installation program, Path project, String id, Path output, PackPoms poms, Checksums checksums) {
        this.program = program;
        this.project = project;
        this.id = id;
        this.sources = project.resolve("labs").resolve(id);
        this.reference = project.resolve("solutions").resolve(id).resolve("reference");
        this.output = output;
        this.poms = poms;
        this.checksums = checksums;
    }

    /** Whether a folder is the output of such a build. */
    static boolean hasWritten(Path folder) {
        return Files.exists(folder.resolve(STAMPS));
    }

    boolean isStale() throws IOException {
        Map<String, String> stamps = stamps();
        return !checksums.of(project, withCheckstyle(inputs())).equals(stamps.get(WHOLE_LAB))
                || stamps.keySet().stream().anyMatch(step -> isJar(step) && Files.notExists(output.resolve(step)));
    }

    /** Builds the lab. Compiler errors go to {@link Lab#BUILD_ERRORS} in the output folder. */
    void run(Compiler compiler, Consumer<String> announce) throws IOException {
        List<Path> files = inputs();
        // Reads the files before the build does, so that an edit during the build is noticed afterwards.
        checksums.of(project, files);
        boolean needsMaven = poms.needsMaven(id);
        // The compiler would only repeat its errors. Maven may succeed next time, for example with a network.
        boolean failureIsFinal = false;
        Path errors = output.resolve(Lab.BUILD_ERRORS);
        previous = stamps();
        // An interrupted build must not leave stamps that describe the old jars.
        PackFiles.write(output.resolve(STAMPS), new byte[0]);
        try {
            if (needsMaven) {
                runMaven(announce);
            } else {
                addCheckstyle(announce);
                failureIsFinal = true;
                compile(compiler);
                deleteOtherJars();
            }
            PackFiles.write(
                    output.resolve(SolutionDigests.FILE),
                    SolutionFiles.digests(project, id).json());
            Files.deleteIfExists(errors);
            completed.put(WHOLE_LAB, checksums.of(project, withCheckstyle(files)));
        } catch (InvalidLab e) {
            PackFiles.write(errors, e.getMessage().getBytes(StandardCharsets.UTF_8));
            if (failureIsFinal) {
                completed.put(WHOLE_LAB, checksums.of(project, withCheckstyle(files)));
            }
        }
        PackFiles.write(output.resolve(Lab.MANIFEST), Files.readAllBytes(sources.resolve(Lab.MANIFEST)));
        String lines = completed.entrySet().stream()
                .map(stamp -> stamp.getValue() + " " + stamp.getKey() + "\n")
                .collect(Collectors.joining());
        PackFiles.write(output.resolve(STAMPS), lines.getBytes(StandardCharsets.UTF_8));
    }

    private void addCheckstyle(Consumer<String> announce) throws IOException {
        Optional<LabManifest> manifest =
                isJUnit() ? Optional.of(LabManifest.readHead(sources.resolve(Lab.MANIFEST))) : Optional.empty();
        Optional<CodeRule.Checkstyle> rule = manifest.flatMap(LabManifest::checkstyle);
        if (rule.isPresent()) {
            new CheckstyleBuild(program, project, rule.get(), announce)
                    .addTo(new Lab(manifest.get(), output), previous.containsKey(Lab.CHECKSTYLE));
            Stream.of(Lab.CHECKSTYLE, Lab.CHECKSTYLE_CONFIG).forEach(jar -> completed.put(jar, JUnitSettings.KIND));
        }
    }

    /** Adds the pack's copies of Checkstyle to the inputs of a lab that has been built with one. */
    private List<Path> withCheckstyle(List<Path> inputs) throws IOException {
        return Files.exists(output.resolve(Lab.CHECKSTYLE))
                ? Stream.concat(inputs.stream(), PackFiles.below(project.resolve(CheckstyleBuild.FOLDER)).stream())
                        .toList()
                : inputs;
    }

    private void compileJUnit(Compiler compiler) throws IOException {
        JUnitSources all = JUnitSources.read(project, id);
        LabManifest lab = LabManifest.readHead(sources.resolve(Lab.MANIFEST));
        JUnitBuild build = JUnitBuild.of(all, program, compiler);
        if (!lab.has(Capability.METERING) && TestLibraries.assertsEfficiency(build.contract())) {
            throw new InvalidLab(
                    List.of(("labs/%s/lab.json: the tests assert efficiency, but the standard runtime counts no"
                                    + " instructions; set `runtime` to deterministic or threads, or remove those tests")
                            .formatted(id)));
        }
        CodeRuleBuild.addedTo(build, lab, all, program, compiler)
                .write(output, lab.setup())
                .forEach(jar -> completed.put(jar, JUnitSettings.KIND));
        listCourseClasses(all, build);
        if (!lab.bugs().isEmpty()) {
            SolutionVersions versions = new VersionsBuild(project, lab, all, program, compiler).run(build.reference());
            PackFiles.write(output.resolve(Lab.VERSIONS), PackFiles.jar(versions.entries()));
            completed.put(Lab.VERSIONS, JUnitSettings.KIND);
        }
    }

    private void listCourseClasses(JUnitSources all, JUnitBuild build) throws IOException {
        Path file = output.resolve(Lab.COURSE_CLASSES);
        try (CourseLibraries libraries = new CourseLibraries(all.libraries())) {
            List<String> names = libraries.courseClasses(build.hiddenTests());
            if (names.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                PackFiles.write(file, String.join("\n", names).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Looks at the text, because a lab with mistakes in its manifest is built too. */
    private boolean isJUnit() throws IOException {
        return JUNIT_KIND
                .matcher(TextFile.read(sources.resolve(Lab.MANIFEST)).text())
                .find();
    }

    private void compile(Compiler compiler) throws IOException {
        if (isJUnit()) {
            compileJUnit(compiler);
            return;
        }
        List<Path> assayJars = program.childJars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("assay-"))
                .toList();
        Path contract = jar(compiler, "contract.jar", List.of(sources.resolve("src/main/java")), assayJars);
        List<Path> forTests = with(program.childJars(), contract);
        Path publicTests = jar(compiler, "public.jar", List.of(sources.resolve("src/test/java")), forTests);
        jar(compiler, "hidden.jar", List.of(sources.resolve("src/hidden/java")), with(forTests, publicTests));
        if (Files.isDirectory(sources.resolve("src/run/java"))) {
            List<Path> forRun = new ArrayList<>(with(forTests, publicTests));
            forRun.addAll(program.runnerJars());
            jar(compiler, Lab.RUN, List.of(sources.resolve("src/run/java")), forRun);
        }
        if (poms.packsReference(id)) {
            jar(compiler, "reference.jar", List.of(reference.resolve("src/main/java")), with(assayJars, contract));
        }
    }

    /**
     * Builds one jar, which is empty if there are no sources.
     *
     * @param roots folders of Java sources; the files in a folder {@code resources} beside a root are copied
     * @return the jar
     * @throws InvalidLab if the sources do not compile
     */
    private Path jar(Compiler compiler, String name, List<Path> roots, List<Path> classPath) throws IOException {
        List<Path> javaFiles = new ArrayList<>();
        SortedMap<String, Path> resources = new TreeMap<>();
        for (Path root : roots) {
            PackFiles.below(root).stream()
                    .filter(file -> file.toString().endsWith(".java"))
                    .forEach(javaFiles::add);
            Path folder = root.resolveSibling("resources");
            PackFiles.below(folder).forEach(file -> resources.put(PackFiles.relative(folder, file), file));
        }
        String inputs = checksums.of(
                project,
                Stream.of(javaFiles, resources.values(), classPath)
                        .flatMap(files -> files.stream())
                        .toList());
        Path jar = output.resolve(name);
        if (!inputs.equals(previous.get(name)) || Files.notExists(jar)) {
            SortedMap<String, byte[]> entries = classFiles(compiler, javaFiles, classPath);
            for (Map.Entry<String, Path> resource : resources.entrySet()) {
                entries.put(resource.getKey(), Files.readAllBytes(resource.getValue()));
            }
            PackFiles.write(jar, PackFiles.jar(entries));
            checksums.forget(jar);
        }
        completed.put(name, inputs);
        return jar;
    }

    private SortedMap<String, byte[]> classFiles(Compiler compiler, List<Path> javaFiles, List<Path> classPath)
            throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        if (javaFiles.isEmpty()) {
            return entries;
        }
        List<SourceFile> files = new ArrayList<>();
        for (Path file : javaFiles) {
            files.add(read(file));
        }
        switch (compiler.compileLab(files, classPath)) {
            case Compiled.Classes classes ->
                classes.bytes().forEach((type, bytes) -> entries.put(type.replace('.', '/') + ".class", bytes));
            case Compiled.Diagnostics errors ->
                throw new InvalidLab(
                        errors.diagnostics().stream().map(LabBuild::text).toList());
        }
        return entries;
    }

    private SourceFile read(Path file) throws IOException {
        String path = PackFiles.relative(project, file);
        return SourceFile.of(path, JUnitSources.text(file, path));
    }

    static String text(Diagnostic error) {
        return error.file().isEmpty()
                ? error.message()
                : "%s:%d: %s".formatted(error.file(), error.line(), error.message());
    }

    private void runMaven(Consumer<String> announce) throws IOException {
        Path manifest = sources.resolve(Lab.MANIFEST);
        String inputs = checksums.of(
                project,
                inputs().stream().filter(file -> !file.equals(manifest)).toList());
        if (!inputs.equals(previous.get(MAVEN))) {
            announce.accept("building %s with Maven, because the pack's poms are customized ...".formatted(id));
            MavenBuild.run(program, project, id);
        }
        completed.put(MAVEN, inputs);
    }

    /** Deletes, for example, a reference.jar that the lab no longer asks for. */
    private void deleteOtherJars() throws IOException {
        for (Path file : PackFiles.below(output)) {
            String name = PackFiles.relative(output, file);
            if (isJar(name) && !completed.containsKey(name)) {
                Files.delete(file);
            }
        }
    }

    /** Every file that the result depends on. */
    private List<Path> inputs() throws IOException {
        List<Path> files = new ArrayList<>(program.childJars());
        files.addAll(PackFiles.below(sources));
        files.addAll(PackFiles.below(reference.resolve("src")));
        Path manifest = sources.resolve(Lab.MANIFEST);
        if (Files.exists(manifest) && TextFile.read(manifest).text().contains("\"bugs\"")) {
            files.addAll(PackFiles.below(reference.resolveSibling("flawed")));
            files.addAll(PackFiles.below(reference.resolveSibling("unusual")));
        }
        files.addAll(poms.sharedInputs(id));
        return files;
    }

    private Map<String, String> stamps() throws IOException {
        Map<String, String> stamps = new TreeMap<>();
        if (hasWritten(output)) {
            for (String line : Files.readAllLines(output.resolve(STAMPS))) {
                String[] checksumAndStep = line.split(" ", 2);
                stamps.put(checksumAndStep[checksumAndStep.length - 1], checksumAndStep[0]);
            }
        }
        return stamps;
    }

    private static boolean isJar(String name) {
        return name.endsWith(".jar") || name.startsWith(LabTools.FOLDER + "/");
    }

    private static List<Path> with(List<Path> classPath, Path jar) {
        return Stream.concat(Stream.of(jar), classPath.stream()).toList();
    }
}
