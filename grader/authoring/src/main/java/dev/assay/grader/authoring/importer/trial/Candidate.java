package dev.assay.grader.authoring.importer.trial;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.authoring.importer.assemble.LibraryAccess;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.cheats.FooledTests;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.stack.StackChoice;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.bytecode.admit.Admission;
import dev.assay.grader.bytecode.admit.AdmissionCheck;
import dev.assay.grader.bytecode.admit.JUnitLinker;
import dev.assay.grader.bytecode.admit.Refusal;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A project built as a lab for one runtime, in a scratch folder. */
public final class Candidate {
    /** What the test process accepts, less some room for a submission that is larger than the solution. */
    private static final int MAX_CLASSES_AND_TESTS = 4_000;

    public final JUnitSources sources;
    public final JUnitBuild build;
    public final TestList tests;
    public final LibraryAccess access;
    public final Lab lab;

    /** The places, with file and line, that a test cannot get past. */
    public final List<String> obstacles = new ArrayList<>();

    /** For each reason why a test cannot run, the first of those places. */
    final Map<String, String> unsupported = new HashMap<>();

    /** By method, why a test fails in the most permissive runtime that was tried. */
    public final Map<String, String> explanations = new HashMap<>();

    /** What was done about the data races and the stack overflows of the reference solution and its tests. */
    public final List<String> raceNotes = new ArrayList<>();

    /** One line for each of the course's files and classes with parts that cannot run. */
    public final List<String> unsupportedCourseCode = new ArrayList<>();

    /** The same for the library classes that students may use. */
    public final List<String> unsupportedLibraryCode = new ArrayList<>();

    /** Whether the check of its classes keeps the solution from running at all. */
    boolean isRefused;

    /** For each reason why a new process had to follow a test, the methods of those tests. */
    public final Map<String, Set<String>> restarts = new TreeMap<>();

    private final boolean isNewRuntime;

    /** Builds the lab. Throws {@link InvalidLab} if it does not compile or has no tests. */
    Candidate(
            JUnitSources found,
            LibraryAccess.Demand demand,
            LabManifest start,
            Path scratch,
            Installation program,
            Compiler compiler)
            throws IOException {
        JUnitRuntime runtime = demand.runtime();
        Optional<JUnitSetup> earlier = start.tests().isEmpty() ? Optional.empty() : Optional.of(start.setup());
        JUnitSources project = demand.withUndeclaredJars(found, earlier);
        build = JUnitBuild.of(project.in(runtime), program, compiler);
        access = new LibraryAccess(build, project.setup().project().mainLibraries(), earlier, demand);
        JUnitSetup setup = new JUnitSetup(
                runtime,
                project.setup().release(),
                project.setup().supplied(),
                access.allowed(),
                start.setup().threads(),
                project.setup().project().withStack(StackChoice.initial(runtime, earlier)));
        isNewRuntime = earlier.filter(old -> old.runtime() == runtime).isEmpty();
        sources = project.in(runtime).with(build.usedLibraries(), setup);
        tests = TestList.of(build);
        if (tests.methods().isEmpty()) {
            throw new InvalidLab(
                    List.of("JUnit would run none of the project's test methods; they must not be private or static,"
                            + " and their class must not be abstract"));
        }
        lab = new Lab(tests.updated(withSetup(start, setup), sources.testedClasses()), scratch.resolve(runtime.word()));
        // The test process may run as another user, and reads the libraries. No other user may read the tests.
        var jars = build.write(lab.folder(), lab.manifest().setup());
        if (scratch.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (String name : jars) {
                Files.setPosixFilePermissions(
                        lab.folder().resolve(name),
                        PosixFilePermissions.fromString(
                                name.equals(Lab.LIBRARIES) || name.startsWith(LabTools.FOLDER)
                                        ? "rw-r--r--"
                                        : "rw-------"));
            }
            for (Path folder : List.of(scratch, lab.folder())) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
            }
        }
    }

    private static LabManifest withSetup(LabManifest lab, JUnitSetup setup) {
        return lab.with(lab.junit().orElseThrow().with(setup));
    }

    /** This lab without the allow-list. */
    Lab allowingAll() {
        JUnitSetup old = sources.setup();
        List<String> all = List.of(JUnitSetup.ALL);
        var setup = new JUnitSetup(old.runtime(), old.release(), old.supplied(), all, old.threads(), old.project());
        return new Lab(withSetup(lab.manifest(), setup), lab.folder());
    }

    public JUnitRuntime runtime() {
        return sources.setup().runtime();
    }

    /**
     * Grades the solution. The result is empty if {@link #obstacles} keep it from running at all.
     *
     * @param suspects the tests to run first, because another runtime has failed them
     */
    public Optional<ReferenceRun> run(
            Installation program,
            Compiler compiler,
            Examiner examiner,
            PlainResults plain,
            boolean skipsFailing,
            Collection<LabManifest.Test> suspects,
            ExaminationProgress progress) {
        JUnitLinker linker = JUnitLinker.of(lab, program, compiler);
        Optional<Admission.Admitted> solution = admit(compile(program, compiler), linker);
        if (solution.isEmpty()) {
            return Optional.empty();
        }
        Admission.Admitted admitted = solution.get();
        SortedMap<String, byte[]> reference = asReference(admitted);
        Function<LabManifest, ReferenceRun> grade = manifest -> ReferenceRun.of(
                new Lab(manifest, lab.folder()),
                manifest.tests().stream()
                        .sorted(Comparator.comparing(test -> !suspects.contains(test)))
                        .toList(),
                plain::failsSlowly,
                reference,
                new Repeats(
                        request -> examiner.examine(request, progress),
                        plain,
                        test -> !skipsFailing && !plain.isOptional(test, tests)));
        StackChoice.Fit<ReferenceRun> fit = StackChoice.fit(
                lab.manifest(),
                isNewRuntime,
                manifest -> ReferenceRaces.tolerate(manifest, grade, raceNotes),
                tried -> tried.failures().values());
        if (!fit.megabytes().equals(sources.setup().project().stackMegabytes())) {
            int megabytes = fit.megabytes().orElseThrow();
            raceNotes.add(
                    ("The solution recurses deeply, so each thread gets a stack of %d MB (stackMegabytes in lab.json)."
                                    + " A test that is meant to reject recursion must now need at least %,d calls.")
                            .formatted(megabytes, megabytes * StackChoice.CALLS_THAT_FILL_A_MEGABYTE));
        }
        ReferenceRun run = fit.run().with(StackChoice.withStack(fit.run().manifest(), fit.megabytes()));
        // This takes seconds with large libraries, so it waits until the runtime can no longer be given up.
        linker.unsupportedCourseMethods(admitted).forEach((type, methods) -> {
            boolean isLibrary = build.libraries().containsKey(type.replace('.', '/') + ".class");
            (isLibrary ? unsupportedLibraryCode : unsupportedCourseCode).add(type + ": " + String.join(", ", methods));
        });
        return Optional.of(run);
    }

    /** Protects this lab, with its final manifest, from programs that compute nothing. */
    public FooledTests.Result secured(
            LabManifest manifest,
            Installation program,
            Compiler compiler,
            Function<ExaminationRequest, ExaminationResult> examine,
            Notes notes) {
        SolutionExaminer examiner = new SolutionExaminer(program, new Lab(manifest, lab.folder()), compiler, examine);
        TestJar all = build.publicTests().with(build.hiddenTests());
        return new FooledTests(manifest, sources, all, compile(program, compiler), examiner, notes).secure();
    }

    /** Checks the solution and the tests without running them. The result is empty if they cannot run at all. */
    Optional<Admission.Admitted> admit(Compiled.Classes classes, JUnitLinker linker) {
        // A trial that was given up may be taken up again.
        Stream.of(obstacles, raceNotes, unsupportedCourseCode, unsupportedLibraryCode)
                .forEach(List::clear);
        Admission admission = AdmissionCheck.of(linker).admit(classes);
        List<Refusal> refusals = admission instanceof Admission.Admitted admitted
                ? admitted.trapped()
                : ((Admission.Refused) admission).refusals();
        refusals.forEach(refusal -> obstacles.add("%s%s. Use instead: %s."
                .formatted(place(refusal.file(), refusal.line()), refusal.message(), refusal.instead())));
        linker.unsupportedPlaces(classes).forEach(found -> {
            obstacles.add(place(found.file(), found.line()) + found.message());
            unsupported.putIfAbsent(found.message(), obstacles.getLast());
        });
        if (!(admission instanceof Admission.Admitted admitted)) {
            isRefused = true;
            return Optional.empty();
        }
        // A forbidden type in a field's declaration has no line, and stops no test.
        admitted.excused().stream()
                .filter(refusal -> refusal.line() > 0)
                .collect(Collectors.groupingBy(Refusal::file, TreeMap::new, Collectors.toList()))
                .forEach((file, all) -> unsupportedCourseCode.add("%s:%d: %s%s"
                        .formatted(
                                file,
                                all.getFirst().line(),
                                all.getFirst().message(),
                                all.size() > 1 ? " (and %d more in this file)".formatted(all.size() - 1) : "")));
        if (Math.max(admitted.classes().size(), tests.methods().size()) > MAX_CLASSES_AND_TESTS) {
            obstacles.addFirst(
                    "The project has more than %d tests, or classes and lambdas. Import a part of it, for example with --tests \"sorting/**\""
                            .formatted(MAX_CLASSES_AND_TESTS));
            return Optional.empty();
        }
        return Optional.of(admitted);
    }

    /** The file and line of everything that the last check has found unsupported. */
    List<String> unsupportedPlaces() {
        return Stream.concat(obstacles.stream(), unsupportedCourseCode.stream())
                .map(text -> text.split(": ", 2)[0])
                .toList();
    }

    static SortedMap<String, byte[]> asReference(Admission.Admitted solution) {
        SortedMap<String, byte[]> reference = new TreeMap<>(solution.classes());
        reference.put(ExaminationOrder.IS_REFERENCE, new byte[0]);
        return reference;
    }

    Compiled.Classes compile(Installation program, Compiler compiler) {
        Compiled compiled = compiler.compile(
                SubmittedSources.of(
                        sources.reference().stream().map(Source::file).toList(), List.of()),
                Compiler.Contract.of(lab, program));
        if (compiled instanceof Compiled.Diagnostics errors) {
            throw new InvalidLab(errors.diagnostics().stream()
                    .map(error -> place(error.file(), error.line()) + error.message())
                    .toList());
        }
        return (Compiled.Classes) compiled;
    }

    private String place(String path, int line) {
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
}
