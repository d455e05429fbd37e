package dev.assay.grader.importer;

import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.JUnitLinker;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.IntakeLimits;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.junit.TestMethod;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.JUnitSettings;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.LabManifest.Test;
import dev.assay.grader.pack.JUnitBuild;
import dev.assay.grader.pack.JUnitSources;
import dev.assay.grader.pack.JUnitSources.Source;
import dev.assay.grader.scaffold.NewPack;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Makes a lab of a project with a solution and JUnit tests. Nothing is written unless the lab works. */
public final class ProjectImport {
    /** What the test process accepts, less some room for a submission that is larger than the solution. */
    private static final int MAX_CLASSES_AND_TESTS = 4_000;

    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final ImportOptions options;
    private final List<String> notes = new ArrayList<>();

    /** The places, with file and line, that a test cannot get past. */
    private final List<String> obstacles = new ArrayList<>();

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
        ProjectFiles project = new ProjectFiles(options.project());
        JUnitSources sources = new SourceRoles(options, project, notes).sources();
        requireSubmittable(sources.reference());
        JUnitBuild build = JUnitBuild.of(sources, program, compiler);
        SortedMap<String, byte[]> reference = admit(sources, build);
        TestList tests = new TestList(build.publicTests(), build.hiddenTests());
        if (tests.methods().isEmpty()) {
            throw new InvalidLab(
                    List.of(options.project() + ": JUnit would run none of its test methods; they must not be"
                            + " private or static, and their class must not be abstract"));
        }
        if (Math.max(reference.size(), tests.methods().size()) > MAX_CLASSES_AND_TESTS) {
            throw tooLarge("more than %d tests, or classes and lambdas".formatted(MAX_CLASSES_AND_TESTS));
        }
        LabManifest listed = tests.updated(start, sources.testedClasses());
        requireHiddenTestsKept(start, listed);
        TestList.requireClosedTestsKept(start, listed);
        LabManifest manifest = measure(tests, listed, reference);
        if (!obstacles.isEmpty()) {
            notes.add("These places cannot run in Assay. No test of the lab reaches them with your solution:\n"
                    + String.join("\n", obstacles));
        }
        long disabled = tests.methods().stream().filter(TestMethod::isDisabled).count();
        if (disabled > 0) {
            notes.add("@Disabled and @Ignore have no effect in a lab, so %s with them now count%s."
                    .formatted(Notes.count(disabled, "test"), disabled == 1 ? "s" : ""));
        }
        JUnitSources used = new JUnitSources(
                sources.reference(),
                sources.starter(),
                sources.publicTests(),
                sources.hiddenTests(),
                build.usedLibraries());
        return new Result(write(pack, manifest, used, tests, project), notes);
    }

    private static void requireHiddenTestsKept(LabManifest old, LabManifest updated) {
        List<String> exposed = updated.tests().stream()
                .filter(test -> !test.isHidden()
                        && old.test(test.id()).filter(Test::isHidden).isPresent())
                .map(Test::method)
                .toList();
        if (!exposed.isEmpty()) {
            throw new InvalidLab(List.of(("These hidden tests would become public: %s. Repeat the --hidden option, or"
                            + " change their `visibility` in lab.json first.")
                    .formatted(Notes.list(exposed))));
        }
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

    /** Treats the solution as a submission, and collects what cannot run in it and in the tests. */
    private SortedMap<String, byte[]> admit(JUnitSources sources, JUnitBuild build) {
        Compiled compiled = compiler.compile(
                SubmittedSources.of(
                        sources.reference().stream().map(Source::file).toList(), List.of()),
                Compiler.Contract.ofJUnit(sources.testedClasses(), List.of()));
        if (compiled instanceof Compiled.Diagnostics errors) {
            throw new InvalidLab(errors.diagnostics().stream()
                    .map(error -> place(sources, error.file(), error.line()) + error.message())
                    .toList());
        }
        Compiled.Classes classes = (Compiled.Classes) compiled;
        JUnitLinker linker = new JUnitLinker(build.publicTests().with(build.hiddenTests()), program, compiler);
        Admission admission = AdmissionCheck.of(linker).admit(classes);
        List<Refusal> refusals = admission instanceof Admission.Admitted admitted
                ? admitted.trapped()
                : ((Admission.Refused) admission).refusals();
        refusals.forEach(refusal -> obstacles.add("%s%s. Use instead: %s."
                .formatted(place(sources, refusal.file(), refusal.line()), refusal.message(), refusal.instead())));
        linker.unsupportedPlaces(classes)
                .forEach(found -> obstacles.add(place(sources, found.file(), found.line()) + found.message()));
        if (admission instanceof Admission.Admitted admitted) {
            return admitted.classes();
        }
        throw new InvalidLab(obstacles);
    }

    private static String place(JUnitSources sources, String path, int line) {
        return Stream.of(
                        sources.reference(),
                        sources.publicTests().sources(),
                        sources.hiddenTests().sources())
                .flatMap(List::stream)
                .filter(source -> source.path().equals(path))
                .findFirst()
                .map(source -> source.place() + (line > 0 ? ":" + line : "") + ": ")
                .orElse("");
    }

    /** The manifest with budgets, and without the tests that the solution fails if these may be skipped. */
    private LabManifest measure(TestList tests, LabManifest listed, SortedMap<String, byte[]> reference) {
        ReferenceRun run = ReferenceRun.of(
                listed, listed.tests(), reference, request -> examiner.examine(request, ExaminationProgress.NONE));
        JUnitSettings settings = run.manifest().junit().orElseThrow();
        if (!run.expensive().isEmpty()) {
            notes.add(("These tests are expensive even for your solution. They make grading slow, and a slower solution"
                            + " may exceed their `fuel` in lab.json: %s")
                    .formatted(Notes.list(run.expensive())));
        }
        if (!settings.runWithClass().isEmpty()) {
            notes.add("These tests fail on their own, so each runs after the earlier tests of its class: "
                    + Notes.list(settings.runWithClass().stream().sorted().toList()));
        }
        if (run.failures().isEmpty()) {
            return run.manifest();
        }
        Map<String, List<String>> byMessage = new LinkedHashMap<>();
        run.failures()
                .forEach((test, outcome) -> byMessage
                        .computeIfAbsent(explanation(outcome), _ -> new ArrayList<>())
                        .add(test.method()));
        List<String> failures = new ArrayList<>();
        byMessage.forEach((message, methods) -> failures.add(Notes.list(methods) + "\n    " + message));
        int failed = run.failures().size();
        int passed = listed.tests().size() - failed;
        boolean hasPointsLeft = listed.tests().stream()
                .anyMatch(test -> test.points() > 0 && !run.failures().containsKey(test));
        if (!options.skipsFailing() || !hasPointsLeft) {
            List<String> problems = new ArrayList<>(obstacles);
            problems.add("%sThe solution fails %d of %s:"
                    .formatted(obstacles.isEmpty() ? "" : "\n", failed, Notes.count(failed + passed, "test")));
            problems.addAll(failures);
            if (hasPointsLeft) {
                problems.add("\nFix this, or add --skip-failing to import the other %s."
                        .formatted(Notes.count(passed, "test")));
            }
            throw new InvalidLab(problems);
        }
        notes.add("Skipped %s that the solution fails. See `skipped` in lab.json:\n%s"
                .formatted(Notes.count(failed, "test"), String.join("\n", failures)));
        List<String> skipped = Stream.concat(
                        settings.skipped().stream(),
                        run.failures().keySet().stream().map(Test::method))
                .toList();
        return tests.updated(
                run.manifest()
                        .with(new JUnitSettings(settings.classes(), settings.fuel(), settings.runWithClass(), skipped)),
                settings.classes());
    }

    private static String explanation(Outcome failure) {
        return failure.rule().equals("FUEL")
                ? "The solution needs more than %d billion instructions for it, which is too slow to grade."
                        .formatted(ReferenceRun.MAX_FUEL / 1_000_000_000)
                : failure.message().replace("Your code", "The solution").replace("\n", "\n    ");
    }

    private List<String> write(
            Path pack, LabManifest manifest, JUnitSources sources, TestList tests, ProjectFiles project)
            throws IOException {
        String id = manifest.id();
        List<String> written = new ArrayList<>();
        NewPack.create(pack);
        sources.write(pack, id);
        Files.writeString(pack.resolve("labs").resolve(id).resolve(Lab.MANIFEST), manifest.json());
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
        Path handout = pack.resolve("handouts").resolve(id + ".md");
        if (Files.notExists(handout)) {
            Optional<ProjectFiles.Description> description = project.description();
            String text = description
                    .map(ProjectFiles.Description::text)
                    .orElse("Implement " + Notes.list(sources.testedClasses()) + " so that the tests pass.");
            Files.createDirectories(handout.getParent());
            Files.writeString(handout, "# %s\n\n%s\n".formatted(manifest.title(), text));
            written.add("handouts/%s.md: the handout for students, %s"
                    .formatted(
                            id,
                            description
                                    .map(found -> "from " + found.origin() + "; review it")
                                    .orElse("for you to write")));
        }
        List<String> pointless = manifest.tests().stream()
                .filter(test -> test.points() == 0)
                .map(Test::id)
                .toList();
        if (tests.hasGradedTests() && !pointless.isEmpty()) {
            notes.add("Points follow @GradedTest, so these tests have none: " + Notes.list(pointless));
        }
        if (!sources.libraries().isEmpty()) {
            notes.add("The tests use these libraries. Students get those that public tests use: "
                    + Notes.list(sources.libraries().stream()
                            .map(jar -> jar.getFileName().toString())
                            .toList()));
        }
        return written;
    }
}
