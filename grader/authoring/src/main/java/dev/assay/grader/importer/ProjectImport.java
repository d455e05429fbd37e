package dev.assay.grader.importer;

import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.intake.IntakeLimits;
import dev.assay.grader.io.Folders;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.JUnitRuntime;
import dev.assay.grader.lab.JUnitSettings;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.LabManifest.Test;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.JUnitSources.Source;
import dev.assay.grader.pack.LabReplacement;
import dev.assay.grader.scaffold.NewPack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes a lab of a project with a solution and JUnit tests. Nothing is written unless the lab works. */
public final class ProjectImport {
    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final ImportOptions options;
    private final List<String> notes = new ArrayList<>();

    /** Notes that may also explain why an import fails. */
    private final List<String> causes = new ArrayList<>();

    /**
     * What has been imported.
     *
     * @param written for each place in the pack, a line that says what is in it
     * @param notes what the instructor should know or review
     */
    public record Result(List<String> written, List<String> notes) {}

    /** Prepares one import. */
    public ProjectImport(Installation program, Compiler compiler, Examiner examiner, ImportOptions options) {
        this.program = program;
        this.compiler = compiler;
        this.examiner = examiner;
        this.options = options;
    }

    /** The manifest of a lab that has no tests yet. */
    public static LabManifest blank(String id, String title) {
        return LabManifest.ofJUnit(
                id,
                title,
                "1",
                ReferenceRun.DEFAULT_FUEL,
                List.of(),
                List.of(),
                List.of(),
                new JUnitSettings(List.of(), Map.of(), Set.of(), List.of()));
    }

    /**
     * Imports the project.
     *
     * @param start a {@link #blank} manifest, or the lab's present one, whose edits are then kept
     * @throws InvalidLab with everything that cannot work, each with file and line where there is one
     */
    public Result into(Path pack, LabManifest start) throws IOException {
        Path scratch = Files.createTempDirectory("assay-import-");
        try {
            return into(pack, start, scratch);
        } catch (InvalidLab e) {
            throw new InvalidLab(
                    Stream.concat(e.problems().stream(), causes.stream().map("\n"::concat))
                            .toList());
        } finally {
            Folders.delete(scratch);
        }
    }

    private Result into(Path pack, LabManifest start, Path scratch) throws IOException {
        ProjectFiles project = new ProjectFiles(options.project());
        JUnitSources sources = withBuild(
                new SourceRoles(options, project, EarlierImport.in(pack, start), notes).sources(), project, scratch);
        requireSubmittable(sources.reference());
        // Neither option may take a lab's guarantees away unless the instructor asks for it.
        boolean keepsRuntime = options.skipsFailing() || !start.tests().isEmpty();
        List<JUnitRuntime> runtimes = options.runtime()
                .map(List::of)
                .orElse(keepsRuntime ? List.of(start.setup().runtime()) : RuntimeChoice.worthTrying(sources));
        RuntimeChoice.Tried tried =
                new RuntimeChoice(program, compiler, examiner, causes).choose(runtimes, sources, start, scratch);
        Candidate lab = tried.candidate();
        TestList.requireClosedTestsKept(start, lab.lab.manifest());
        ReferenceRun run = tried.run().orElseThrow(() -> new InvalidLab(lab.obstacles));
        JUnitSettings measured = run.manifest().junit().orElseThrow();
        LabManifest weighted = lab.tests.updated(start.with(measured), measured.classes(), run.cases());
        List<String> skipped = Stream.concat(measured.skipped().stream(), skipped(tried, run).stream())
                .toList();
        LabManifest manifest = lab.tests.updated(
                weighted.with(new JUnitSettings(
                        measured.classes(), measured.fuel(), measured.runWithClass(), skipped, measured.setup())),
                measured.classes());
        requireHiddenTestsKept(start, manifest);
        notes.addAll(causes);
        List<String> written = write(pack, manifest, lab.sources, lab.tests, project);
        String handout = "handouts/%s.md".formatted(manifest.id());
        new ImportReview(tried, notes).write(Map.of(handout, JUnitSources.text(pack.resolve(handout), handout)));
        return new Result(written, notes);
    }

    /** Adds the libraries and the Java release that the project's build states. */
    private JUnitSources withBuild(JUnitSources sources, ProjectFiles project, Path scratch) throws IOException {
        BuildFiles build = new BuildFiles(project.root());
        if (build.usesJUnit6()) {
            causes.add(
                    "The project uses JUnit 6, but Assay runs JUnit 5. Nested classes do not inherit @TestMethodOrder, CSV is parsed differently, and newer annotations are missing.");
        }
        options.dependencies().stream()
                .map(text -> text.split(":", 3))
                .forEach(parts -> build.dependencies.add(new BuildFiles.Coordinates(parts[0], parts[1], parts[2])));
        List<Path> jars = Stream.of(
                        sources.libraries(),
                        build.jars,
                        new MavenDependencies(program, scratch, causes).resolve(build.dependencies, build.platforms))
                .flatMap(List::stream)
                .distinct()
                .toList();
        return new CompilableSources(program, compiler, causes)
                .of(
                        sources.with(jars, sources.setup().in(JUnitRuntime.STANDARD)),
                        build.release(),
                        options.skipsFailing());
    }

    /** A renamed hidden test class would return as a new, public one. */
    private void requireHiddenTestsKept(LabManifest old, LabManifest updated) {

        List<String> exposed = updated.tests().stream()
                .filter(test -> !test.isHidden()
                        && old.tests().stream()
                                .noneMatch(earlier -> earlier.type().equals(test.type())))
                .map(Test::type)
                .distinct()
                .toList();
        if (exposed.isEmpty()
                || old.tests().stream().noneMatch(Test::isHidden)
                || !options.hidden().isEmpty()
                || !options.published().isEmpty()) {
            return;
        }
        throw new InvalidLab(List.of(
                "The lab has hidden tests, and these new ones would become public: %s. Repeat the --hidden option, or add --public."
                        .formatted(Notes.list(exposed))));
    }

    private void requireSubmittable(List<Source> solution) {
        IntakeLimits limits = IntakeLimits.STANDARD;
        long bytes = solution.stream()
                .mapToLong(source -> source.text().getBytes(StandardCharsets.UTF_8).length)
                .sum();
        if (solution.size() > limits.sources() || bytes > limits.totalBytes()) {
            throw tooLarge("a solution of %d files and %d KB, but a submission may have %d files and %d KB"
                    .formatted(solution.size(), bytes >> 10, limits.sources(), limits.totalBytes() >> 10));
        }
    }

    private InvalidLab tooLarge(String what) {
        return new InvalidLab(List.of("%s has %s. Import a part of it, for example with --tests 'sorting/**'"
                .formatted(options.project(), what)));
    }

    /** The methods that the solution fails. Throws {@link InvalidLab} unless they may be skipped. */
    private List<String> skipped(RuntimeChoice.Tried tried, ReferenceRun run) {
        if (run.failures().isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> byMessage = new LinkedHashMap<>();
        run.failures()
                .forEach((test, outcome) -> byMessage
                        .computeIfAbsent(
                                tried.explanation(outcome)
                                        + (tried.failsPlainly(test) ? "\n    This fails in plain JUnit too." : ""),
                                _ -> new ArrayList<>())
                        .add(test.method()));
        List<String> failures = new ArrayList<>();
        byMessage.forEach((message, methods) -> failures.add(Notes.list(methods) + "\n    " + message));
        int failed = run.failures().size();
        int all = run.manifest().tests().size();
        boolean hasPointsLeft = run.manifest().tests().stream()
                .anyMatch(test -> test.points() > 0 && !run.failures().containsKey(test));
        if (options.skipsFailing() && hasPointsLeft) {
            notes.add("Skipped %s that the solution fails. See `skipped` in lab.json:\n%s"
                    .formatted(Notes.count(failed, "test"), String.join("\n", failures)));
            return run.failures().keySet().stream().map(Test::method).toList();
        }
        failures.addFirst("The solution fails %d of %s:".formatted(failed, Notes.count(all, "test")));
        if (tried.mismatches() > 0 && !tried.candidate().obstacles.isEmpty()) {
            failures.addFirst(Notes.lines(tried.candidate().obstacles) + "\n");
        }
        if (run.failures().values().stream().anyMatch(outcome -> outcome.rule().equals("FORBIDDEN"))) {
            failures.add(
                    "\nIf the course wrote the forbidden code, mark its file with --supplied. The standard runtime then allows it.");
        }
        JUnitRuntime runtime = tried.candidate().runtime();
        if (hasPointsLeft) {
            failures.add("\nFix this, or add %s--skip-failing to import the other %s."
                    .formatted(
                            runtime == JUnitRuntime.DETERMINISTIC ? "" : "--runtime " + runtime.word() + " ",
                            Notes.count(all - failed, "test")));
        }
        throw new InvalidLab(failures);
    }

    /** Copies the files that were edited in the pack to a place where the import does not overwrite them. */
    private void saveEdits(Path pack, String id, List<Path> edits) throws IOException {
        if (edits.isEmpty()) {
            return;
        }
        Path saved = Stream.iterate(1, number -> number + 1)
                .map(number -> pack.resolve("replaced").resolve(id + "-" + number))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
        for (Path edit : edits) {
            Files.createDirectories(saved.resolve(edit).getParent());
            Files.copy(pack.resolve(edit), saved.resolve(edit));
        }
        notes.add("Warning: the update overwrote these edits in the pack. Their copies are in %s:\n%s"
                .formatted(saved, edits.stream().map(Path::toString).collect(Collectors.joining("\n"))));
    }

    private List<String> write(
            Path pack, LabManifest manifest, JUnitSources sources, TestList tests, ProjectFiles project)
            throws IOException {
        String id = manifest.id();
        List<String> written = new ArrayList<>();
        NewPack.create(pack);
        SortedMap<Path, byte[]> files = sources.files(id);
        saveEdits(pack, id, LabReplacement.edits(pack, id, files));
        LabReplacement.write(pack, manifest, files);
        long hidden = manifest.tests().stream().filter(Test::isHidden).count();
        written.add("labs/%s: %s and %s in %s; edit their points in lab.json"
                .formatted(
                        id,
                        Notes.count(manifest.tests().size() - hidden, "public test"),
                        Notes.count(hidden, "hidden test"),
                        Notes.count(manifest.parts().size(), "part")));
        written.add("solutions/%s: the reference solution, from %s"
                .formatted(
                        id,
                        Notes.list(
                                sources.reference().stream().map(Source::place).toList())));
        written.add("skeletons/%s: the starter project for students, generated from %s"
                .formatted(
                        id,
                        sources.starter().isEmpty()
                                ? "the marks in the solution"
                                : "labs/%s/src/starter".formatted(id)));
        new ImportedHandout(project.root(), pack, id, manifest.title(), notes)
                .write(
                        project.description(),
                        "Implement " + Notes.list(sources.testedClasses()) + " so that the tests pass.")
                .ifPresent(written::add);
        List<String> pointless = manifest.tests().stream()
                .filter(test -> test.points() == 0)
                .map(Test::id)
                .toList();
        if (tests.hasGradedTests() && !pointless.isEmpty()) {
            notes.add("Points follow @GradedTest, so these tests have none: " + Notes.list(pointless));
        }
        if (!sources.libraries().isEmpty()) {
            notes.add(
                    "The lab stores these libraries. Students get all but the course jars that only hidden tests use: "
                            + Notes.list(sources.libraries().stream()
                                    .map(jar -> jar.getFileName().toString())
                                    .toList()));
        }
        return written;
    }
}
