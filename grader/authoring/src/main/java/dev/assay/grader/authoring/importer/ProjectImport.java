package dev.assay.grader.authoring.importer;

import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.grader.authoring.importer.assemble.AssertingClasses;
import dev.assay.grader.authoring.importer.assemble.CompilableSources;
import dev.assay.grader.authoring.importer.assemble.ImportedHandout;
import dev.assay.grader.authoring.importer.assemble.LabWriter;
import dev.assay.grader.authoring.importer.assemble.NamedFiles;
import dev.assay.grader.authoring.importer.assemble.PointEdits;
import dev.assay.grader.authoring.importer.assemble.PointUpdate;
import dev.assay.grader.authoring.importer.assemble.ProjectLibraries;
import dev.assay.grader.authoring.importer.assemble.SourceRoles;
import dev.assay.grader.authoring.importer.assemble.TestList;
import dev.assay.grader.authoring.importer.assemble.UsedFiles;
import dev.assay.grader.authoring.importer.cases.CaseFiles;
import dev.assay.grader.authoring.importer.cases.CaseTests;
import dev.assay.grader.authoring.importer.cheats.FooledTests;
import dev.assay.grader.authoring.importer.cheats.Weakness;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.HandoutChoice;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.importer.files.UnusedTestCode;
import dev.assay.grader.authoring.importer.libraries.DatabaseDrivers;
import dev.assay.grader.authoring.importer.review.BareAssertions;
import dev.assay.grader.authoring.importer.review.FailedTests;
import dev.assay.grader.authoring.importer.review.ImportReview;
import dev.assay.grader.authoring.importer.review.JUnitConfiguration;
import dev.assay.grader.authoring.importer.review.KnownLimits;
import dev.assay.grader.authoring.importer.review.MarkedTests;
import dev.assay.grader.authoring.importer.review.MissingLibraries;
import dev.assay.grader.authoring.importer.review.OutOfScope;
import dev.assay.grader.authoring.importer.review.SolutionLeaks;
import dev.assay.grader.authoring.importer.review.SuiteSetups;
import dev.assay.grader.authoring.importer.review.TestSelection;
import dev.assay.grader.authoring.importer.review.UndeclaredTests;
import dev.assay.grader.authoring.importer.trial.Candidate;
import dev.assay.grader.authoring.importer.trial.Comparison;
import dev.assay.grader.authoring.importer.trial.EarlierTests;
import dev.assay.grader.authoring.importer.trial.JdkAccess;
import dev.assay.grader.authoring.importer.trial.ModelTests;
import dev.assay.grader.authoring.importer.trial.PlainResults;
import dev.assay.grader.authoring.importer.trial.ProjectCopy;
import dev.assay.grader.authoring.importer.trial.ReferenceRun;
import dev.assay.grader.authoring.importer.trial.RuntimeChoice;
import dev.assay.grader.authoring.importer.trial.TestProgress;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Goal;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.ProjectSettings;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes a lab of a project with a solution and JUnit tests. The lab is written only if it works. */
public final class ProjectImport {
    private final Installation program;
    private final Compiler compiler;
    private final Examiner examiner;
    private final ProjectDescription description;
    private final boolean acceptsWeakTests;
    private final Consumer<String> progress;
    private final Consumer<String> failures;

    /** The places of the sources that have turned out to have tests only when they were compiled. */
    private final Set<String> furtherTests = new HashSet<>();

    /** The same for the public sources in which a test has turned out to be marked as hidden. */
    private final Set<String> markedTests = new HashSet<>();

    private Notes notes = new Notes();

    /** The project's own sources in their roles, the selection of its tests, and its cases. */
    private record Found(JUnitSources sources, Surefire surefire, Optional<CaseTests> cases, UnusedTestCode unused) {}

    private record Built(JUnitSources sources, JUnitBuild build, ProjectLibraries libraries) {}

    /** The selected tests with their files, and their run in plain JUnit. */
    private record Observed(JUnitSources sources, Optional<PlainResults> plain, TestSelection selection) {}

    /**
     * What has been imported.
     *
     * @param written for each place in the pack, a line that says what is in it
     * @param notes what the instructor should know or review
     * @param warnings what the instructor must not overlook, to be printed last
     * @param run what the reference solution did
     */
    public record Result(List<String> written, List<String> notes, List<String> warnings, ReferenceRun run) {}

    /**
     * Prepares one import, which tells {@code progress} what it is doing, and {@code failures} which tests stop it.
     *
     * @param acceptsWeakTests whether it goes on although a program that computes nothing earns too much
     */
    public ProjectImport(
            Installation program,
            Compiler compiler,
            Examiner examiner,
            ProjectDescription description,
            boolean acceptsWeakTests,
            Consumer<String> progress,
            Consumer<String> failures) {
        this.failures = failures;
        this.progress = progress;
        this.program = program;
        this.compiler = compiler;
        this.examiner = examiner;
        this.description = description;
        this.acceptsWeakTests = acceptsWeakTests;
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
                List.of(),
                new JUnitSettings(List.of(), Map.of(), Set.of(), List.of()).seedingEachTest());
    }

    /**
     * Imports the project.
     *
     * @param start a {@link #blank} manifest, or the lab's present one, whose edits are then kept
     * @throws InvalidLab with the main cause first, and its file and line where there is one
     */
    public Result into(Path pack, LabManifest start) throws IOException {
        Path scratch = Files.createTempDirectory("assay-import-");
        try {
            return into(pack, start, scratch);
        } catch (InvalidLab e) {
            throw new InvalidLab(notes.ofFailure(e.problems()));
        } finally {
            Folders.delete(scratch);
        }
    }

    private Result into(Path pack, LabManifest start, Path scratch) throws IOException {
        KnownLimits.unread(description).ifPresent(notes::addCause);
        JdkAccess.check(description, start);
        ProjectFiles project = new ProjectFiles(description);
        EarlierImport earlier = EarlierImport.in(pack, start);
        ImportRecord record = ImportRecord.in(pack, start.id());
        Optional<String> chosenHandout = HandoutChoice.of(description, record);
        Found found = find(project, start, earlier);
        checkScope(found, project, start);
        ProjectLibraries libraries = new ProjectLibraries(program, description);
        progress.accept("resolving the project's libraries");
        JUnitSources all = libraries.addTo(found.sources(), compiler, scratch, notes);
        if (furtherTests.addAll(found.unused().withTests(all, program, compiler))) {
            return again(pack, start, scratch);
        }
        JUnitConfiguration.check(description, project, all.libraries(), notes);
        Built built = compile(found, all, libraries, project, start);
        Globs published = new Globs("--public", description.all(Field.PUBLIC));
        if (markedTests.addAll(MarkedTests.in(built.sources(), built.build(), found.surefire(), start, published))) {
            return again(pack, start, scratch);
        }
        if (chosenHandout.isEmpty()) {
            checkHandout(built.sources(), project, ImportedHandout.replaceable(pack, start.id()));
        }
        ImportRecord.AddedData data = record.data().and(description.all(Field.DATA), description.all(Field.HIDDEN));
        Observed observed = observe(found, built, project, earlier, data);
        Optional<JUnitSources> before =
                start.tests().isEmpty() ? Optional.empty() : Optional.of(JUnitSources.read(pack, start.id()));
        SolutionLeaks.requireNoneInTests(observed.sources(), before, published);
        RuntimeChoice.Choice choice = tryRuntimes(found.cases(), built, observed, start, scratch);
        RuntimeChoice.Tried tried = choice.best();
        Candidate lab = tried.candidate();
        if (!description.is(Field.SKIP_FAILING)) {
            observed.selection()
                    .requireAllIn(
                            lab.tests,
                            observed.plain().orElseGet(PlainResults::new),
                            lab.build.reference().keySet());
        }
        LabManifest listed = listed(choice, project, start);
        Map<String, Integer> cases = tried.run().orElseThrow().cases();
        PointUpdate points = PointUpdate.of(edits(pack, start, record, cases, scratch), listed, lab.tests, cases);
        if (!start.tests().isEmpty()) {
            points.report().ifPresent(notes::add);
        } else if (chosenHandout.isEmpty() && description.one(Field.STATEMENT).isEmpty()) {
            HandoutChoice.advice(project).ifPresent(notes::add);
        }
        LabManifest manifest = secured(completed(points.manifest(), lab, found.cases()), lab, pack, start, scratch);
        List<String> mainResources = lab.sources.publicTests().resources().keySet().stream()
                .filter(path -> project.contents().containsKey("src/main/resources/" + path)
                        && !project.contents().containsKey("src/test/resources/" + path))
                .toList();
        Optional<Map<String, String>> undeclared =
                start.tests().isEmpty() ? Optional.of(Map.of()) : record.undeclaredTests();
        if (undeclared.isPresent()) {
            undeclared = Optional.of(UndeclaredTests.in(lab.sources, description, project, earlier, undeclared.get()));
        }
        record = new ImportRecord(points.unit(), points.declared(), data, chosenHandout, mainResources, undeclared);
        UndeclaredTests.question(pack, manifest, lab.build.publicTests(), record)
                .ifPresent(question -> notes.addWarning("You can grade this lab, but not publish it yet. " + question));
        progress.accept("writing the lab");
        List<String> written = new LabWriter(pack, notes).write(manifest, lab.sources, lab.tests, project, record);
        String handout = "handouts/%s.md".formatted(manifest.id());
        new ImportReview(tried, notes).write(Map.of(handout, JUnitSources.text(pack.resolve(handout), handout)));
        BareAssertions.note(manifest, lab.build).ifPresent(notes::add);
        return new Result(
                written, notes.ofSuccess(), notes.warnings(), tried.run().orElseThrow());
    }

    /** Starts over with what compiling has shown about the files. */
    private Result again(Path pack, LabManifest start, Path scratch) throws IOException {
        notes = new Notes();
        Folders.delete(scratch);
        return into(pack, start);
    }

    /** Checks the handout that Assay finds in the project, unless the pack keeps an edited one. */
    private static void checkHandout(JUnitSources lab, ProjectFiles project, Optional<String> replaced)
            throws IOException {
        if (replaced.isPresent()) {
            project.instructions().ifPresent(found -> SolutionLeaks.requireNoneInHandout(lab, found, replaced.get()));
        }
    }

    /**
     * Throws {@link InvalidLab} if the sources alone rule out an import. The description need not be complete, so this
     * can precede the download of parent poms.
     */
    public void checkScope(Path pack, LabManifest start) throws IOException {
        ProjectFiles project = new ProjectFiles(description);
        Found found;
        try {
            found = find(project, start, EarlierImport.in(pack, start));
        } catch (InvalidLab undecided) {
            // A parent pom may name the missing folders. If it does not, the import reports the same problem.
            return;
        }
        checkScope(found, project, start);
    }

    private void checkScope(Found found, ProjectFiles project, LabManifest start) throws IOException {
        if (start.tests().isEmpty()) {
            OutOfScope.check(found.sources(), project, description.is(Field.SKIP_FAILING));
        }
    }

    private Found find(ProjectFiles project, LabManifest start, EarlierImport earlier) throws IOException {
        Optional<CaseFiles> caseFiles = caseFiles(project, start);
        Surefire declared = description.one(Field.SELECTION).orElse(Surefire.ALL);
        Surefire surefire = description.all(Field.TESTS).isEmpty() ? declared : declared.inAllClasses();
        SourceRoles roles = new SourceRoles(description, project, surefire, earlier, furtherTests, markedTests, notes);
        JUnitSources found;
        try {
            found = roles.sources();
        } catch (SourceRoles.NoneSelected e) {
            // Such a course runs its tests in another way, such as from an IDE.
            notes.add("The project description selects none of the tests, so its selection was not applied.");
            surefire = surefire.inAllClasses();
            roles = new SourceRoles(description, project, surefire, earlier, furtherTests, markedTests, notes);
            found = roles.sources();
        }
        if (description.is(Field.CHECKSTYLE) && start.checkstyle().isEmpty()) {
            notes.add(
                    "The build runs Checkstyle, but this lab does not. To add it, copy the configuration to labs/%s and add a code rule of the kind \"checkstyle\" to lab.json (docs/reference/checkstyle.md)."
                            .formatted(start.id()));
        }
        if (caseFiles.isEmpty()) {
            return new Found(found, surefire, Optional.empty(), roles.unusedTestCode());
        }
        CaseTests cases = new CaseTests(caseFiles.get(), description, earlier, found.reference());
        cases.report(notes);
        // A project that was published as a lab contains the tests of an earlier import.
        return new Found(cases.removeFrom(found), surefire, Optional.of(cases), roles.unusedTestCode());
    }

    private Built compile(
            Found found, JUnitSources all, ProjectLibraries libraries, ProjectFiles project, LabManifest start)
            throws IOException {
        int release = description
                .one(Field.RELEASE)
                .filter(stated -> stated < JUnitSetup.MAX_RELEASE)
                .map(stated -> Math.max(stated, JUnitSetup.MIN_RELEASE))
                .orElse(0);
        boolean skipsFailing = description.is(Field.SKIP_FAILING);
        List<String> ofCompiler = KnownLimits.ofCompiler(description, project);
        List<String> ofProcessors = KnownLimits.annotationProcessors(all, description);
        Stream.concat(ofProcessors.stream(), ofCompiler.stream()).forEach(notes::addLimit);
        MissingLibraries.javaFx(all).ifPresent(notes::addLimit);
        MissingLibraries.inProject(all, description, project).forEach(notes::addLimit);
        progress.accept("compiling the project");
        JUnitSources sources = new CompilableSources(program, compiler, notes)
                .of(all, release, skipsFailing, found.cases().map(CaseTests::program));
        notes.keepOnly(
                sources.reference().stream().map(JUnitSources.Source::place).toList());
        JUnitBuild build = build(sources, release);
        ofCompiler.forEach(notes::addCause);
        if (skipsFailing && !ofProcessors.isEmpty()) {
            notes.add("Assay runs no annotation processors other than Lombok, so any test that needs one is skipped.");
        }
        JUnitSources lab = usable(
                libraries.withMainLibraries(sources, build),
                build,
                !start.tests().isEmpty());
        // A lab that moves to another runtime loses its heap.
        boolean staysStandard = !Capability.METERING.isOf(
                Optional.of(description.one(Field.RUNTIME).orElse(start.setup().runtime())));
        int heap = description
                .one(Field.HEAP)
                .orElse(
                        staysStandard
                                ? start.setup().project().heapMegabytes()
                                : ProjectSettings.DEFAULT_HEAP_MEGABYTES);
        return new Built(
                lab.with(lab.libraries(), lab.setup().with(lab.setup().project().withHeap(heap))), build, libraries);
    }

    private Observed observe(
            Found found, Built built, ProjectFiles project, EarlierImport earlier, ImportRecord.AddedData data)
            throws IOException {
        JUnitSources sources = built.sources();
        Surefire surefire = found.surefire();
        Optional<PlainResults> plain = Optional.empty();
        UsedFiles files;
        boolean hasOnlyCases = found.cases().isPresent()
                && sources.publicTests().sources().isEmpty()
                && sources.hiddenTests().sources().isEmpty();
        if (hasOnlyCases) {
            files = new UsedFiles(Map.of(), List.of());
        } else if (examiner.confinesStandardRuntime()) {
            Comparison comparison = new Comparison(
                    examiner,
                    new ProjectCopy(project, sources, built.build()),
                    surefire,
                    description.is(Field.SKIP_FAILING),
                    progress,
                    notes);
            plain = Optional.of(comparison.run());
            files = comparison.files(plain.get());
            if (!DatabaseDrivers.needed(sources.libraries(), plain.get()::mayNeed, true)
                    .isEmpty()) {
                files = files.withBothNamesOfScripts(project);
            }
        } else {
            notes.addCause(
                    "Warning: this machine has no sandbox, so the lab was not compared with JUnit's run of the unchanged project."
                            + " Its data files were guessed from the strings in the code, so delete the solution's old output first.");
            files = NamedFiles.in(sources, project);
        }
        TestSelection selection =
                TestSelection.of(TestList.of(built.build()), surefire, plain.orElseGet(PlainResults::new), notes);
        sources = files.addTo(selection.applyTo(sources), project, description, earlier, data, notes);
        return new Observed(sources, plain, selection);
    }

    private RuntimeChoice.Choice tryRuntimes(
            Optional<CaseTests> cases, Built built, Observed observed, LabManifest start, Path scratch)
            throws IOException {
        JUnitSources sources = observed.sources();
        List<String> database = databaseAccess(observed, start);
        var withDatabase = new ProjectDescription.Builder(description.root(), "the database's driver");
        withDatabase.addAll(Field.ALLOW, database);
        sources = sources.with(sources.libraries(), sources.setup().allowing(database));
        RuntimeChoice choice = new RuntimeChoice(
                program, compiler, examiner, description.plus(withDatabase.build()), progress, failures, notes);
        // Neither option may take a lab's guarantees away unless the instructor asks for it.
        boolean keepsRuntime = (description.is(Field.SKIP_FAILING)
                        && description.all(Field.ALLOW).isEmpty())
                || !start.tests().isEmpty();
        List<JUnitRuntime> runtimes = description.one(Field.RUNTIME).isPresent() || keepsRuntime
                ? List.of(description.one(Field.RUNTIME).orElse(start.setup().runtime()))
                : choice.worthTrying(sources, built.build(), observed.plain());
        runtimes = choice.withHeap(runtimes, sources.setup().project().heapMegabytes(), start);
        if (cases.isPresent()) {
            sources = cases.get().addTo(sources);
        } else if (start.has(Capability.CONSOLE_PROGRAM)) {
            sources = sources.with(
                    sources.libraries(),
                    sources.setup().with(sources.setup().project().allowingExit()));
        }
        // An update keeps the compiler, because the choice affects how much fits into a test's CPU time.
        if (start.tests().isEmpty()
                ? observed.plain().filter(PlainResults::computesLong).isPresent()
                : start.setup().project().computesLong()) {
            sources = sources.with(
                    sources.libraries(),
                    sources.setup().with(sources.setup().project().computingLong()));
        }
        runtimes = sources.setup().has(Capability.CONSOLE_PROGRAM) ? metered(runtimes) : runtimes;
        JUnitSettings old = start.junit().orElseThrow();
        List<String> skipped = Stream.concat(observed.selection().leftOut().stream(), old.skipped().stream())
                .distinct()
                .toList();
        var main = built.libraries().mainClassPath(observed.plain().orElseGet(PlainResults::new)::mayNeed);
        return choice.choose(runtimes, sources, main, observed.plain(), start.with(old.skipping(skipped)), scratch);
    }

    /** The entry of {@code libraryClasses} for an embedded database, if the lab is to have one. Refuses a server. */
    private List<String> databaseAccess(Observed observed, LabManifest start) {
        PlainResults plain = observed.plain().orElseGet(PlainResults::new);
        List<String> asked =
                start.setup().allowing(description.all(Field.ALLOW)).libraryClasses();
        boolean allowsRoutines = asked.contains(JUnitSetup.JDBC_ROUTINES) || asked.contains(JUnitSetup.ALL);
        List<EmbeddedDatabase> databases =
                DatabaseDrivers.needed(observed.sources().libraries(), plain::mayNeed, allowsRoutines);
        Optional<String> server = DatabaseDrivers.server(observed.sources());
        if (server.isPresent() && plain.failsWithJdbc()) {
            if (databases.isEmpty() && !plain.passesAny()) {
                throw new InvalidLab(List.of(server.get()));
            }
            notes.addCause(server.get());
        } else if (databases.isEmpty() && observed.plain().isEmpty()) {
            server.ifPresent(notes::addCause);
        }
        if (databases.isEmpty()) {
            return List.of();
        }
        String titles =
                Notes.list(databases.stream().map(EmbeddedDatabase::title).toList());
        boolean widensUnasked = !start.tests().isEmpty()
                && !asked.contains(JUnitSetup.JDBC)
                && !asked.contains(JUnitSetup.JDBC_ROUTINES);
        if (widensUnasked || !RuntimeChoice.mayBeStandard(description, start)) {
            notes.addCause("The tests use %s. To give students JDBC, add --runtime standard --allow %s"
                    .formatted(titles, JUnitSetup.JDBC));
            return List.of();
        }
        notes.add(
                "The tests use %s, so the lab needs the standard runtime. Student code may use JDBC, and those of the driver's classes that your solution uses."
                        .formatted(titles));
        return List.of(JUnitSetup.JDBC);
    }

    /** The manifest with the tests that the solution passes. */
    private LabManifest listed(RuntimeChoice.Choice choice, ProjectFiles project, LabManifest start)
            throws IOException {
        RuntimeChoice.Tried tried = choice.best();
        Candidate lab = tried.candidate();
        lab.access.report(notes);
        TestList.requireClosedTestsKept(start, lab.lab.manifest());
        // A renamed hidden test fails without its hidden files, which must not be blamed on the solution.
        requireHiddenTestsKept(start, lab.lab.manifest());
        if (tried.run().isEmpty()) {
            allowing(tried).ifPresent(notes::addCause);
            throw new InvalidLab(List.of(Notes.lines(lab.obstacles)));
        }
        ReferenceRun run = tried.run().get();
        JUnitSettings measured = run.manifest().junit().orElseThrow();
        LabManifest all = lab.tests.updated(start.with(measured), measured.classes());
        SuiteSetups suites = new SuiteSetups(run.failures().isEmpty() ? List.of() : project.sources(List.of()));
        List<String> failing = new FailedTests(tried, run, suites)
                .skipped(description.is(Field.SKIP_FAILING), notes, failures, () -> allowing(choice.last()));
        List<String> skipped =
                Stream.concat(measured.skipped().stream(), failing.stream()).toList();
        return lab.tests.updated(all.with(measured.skipping(skipped)), measured.classes());
    }

    /** A lab without recorded tests is compared with the annotations of the tests in the pack. */
    private PointEdits edits(
            Path pack, LabManifest start, ImportRecord record, Map<String, Integer> cases, Path scratch)
            throws IOException {
        if (start.tests().isEmpty() || !record.tests().isEmpty()) {
            return PointEdits.in(pack, start, record);
        }
        try {
            EarlierTests earlier = new EarlierTests(program, compiler, examiner, progress);
            return PointEdits.in(pack, start, record.with(0, earlier.declared(pack, start, cases, scratch)));
        } catch (InvalidLab e) {
            notes.add(
                    "Warning: the earlier tests in the pack do not compile, so all their points and titles count as your edits.");
            return PointEdits.in(pack, start, record);
        }
    }

    /** Adds a goal if students write only tests. */
    private LabManifest completed(LabManifest weighted, Candidate lab, Optional<CaseTests> cases) throws IOException {
        LabManifest manifest = weighted;
        if (lab.sources.isAllSupplied() && manifest.goals().isEmpty()) {
            manifest = lab.tests.updated(
                    forTestingCourse(manifest), manifest.junit().orElseThrow().classes());
        }
        if (lab.sources.isAllSupplied()) {
            new ModelTests(program, compiler, examiner)
                    .requireAccepted(
                            new Lab(manifest, lab.lab.folder()),
                            cases.map(tests -> tests.removeFrom(lab.sources)).orElse(lab.sources));
        }
        return manifest;
    }

    /** Refuses a lab in which a program that computes nothing earns too much, unless the instructor has accepted that. */
    private LabManifest secured(LabManifest manifest, Candidate lab, Path pack, LabManifest start, Path scratch)
            throws IOException {
        TestProgress watcher = new TestProgress("trying a submission that computes nothing", progress);
        FooledTests.Result result =
                lab.secured(manifest, program, compiler, request -> examiner.examine(request, watcher), notes);
        if (result.weakness().isPresent()) {
            Weakness weakness = result.weakness().get();
            EarlierTests earlier = new EarlierTests(program, compiler, examiner, progress);
            if (!acceptsWeakTests
                    && (start.tests().isEmpty() || weakness.isNewSince(earlier.weakness(pack, start, scratch)))) {
                throw new InvalidLab(
                        List.of(weakness.message(), "To import the tests as they are, add --accept-weak-tests."));
            }
            notes.addWarning("Warning: " + weakness.message());
        }
        return result.lab();
    }

    private Optional<String> allowing(RuntimeChoice.Tried tried) {
        if (tried.stoppedByAllowList().isEmpty()) {
            return Optional.empty();
        }
        progress.accept("looking for the JDK classes that the solution needs");
        TestProgress watcher = new TestProgress("without the allow-list", progress);
        return new JdkAccess(tried, program, compiler).advice(request -> examiner.examine(request, watcher), notes);
    }

    /** Every submission passes the instructor's tests if the whole program is supplied, so a goal gets their points. */
    private LabManifest forTestingCourse(LabManifest lab) {
        String id = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> "T" + number)
                .filter(free -> lab.test(free).isEmpty() && lab.rule(free).isEmpty())
                .findFirst()
                .orElseThrow();
        // The implicit constructor of a class with only static methods is a line that no sensible test covers.
        Goal.Coverage branches = new Goal.Coverage(true, List.of());
        int points = lab.tests().stream().mapToInt(Test::points).sum();
        notes.add(
                ("The whole solution is supplied, so students write only tests. Your tests have no points, and the goal %s"
                                + " has them for branch coverage. Edit studentTests in lab.json (docs/how-to/student-tests.md).")
                        .formatted(id));
        return lab.withTests(
                        lab.tests().stream().map(test -> test.withPoints(0)).toList())
                .withGoals(List.of(new Goal(
                        id, branches, branches.maximum(), true, false, "", "", Goal.DEFAULT_PART.id(), points)));
    }

    private Optional<CaseFiles> caseFiles(ProjectFiles project, LabManifest start) throws IOException {
        if (description.one(Field.CASES).isPresent()) {
            CaseFiles files = new CaseFiles(description);
            files.removeFrom(project);
            return Optional.of(files);
        }
        if (start.has(Capability.CONSOLE_PROGRAM)
                && start.tests().stream().map(Test::type).anyMatch(CaseTests::isTestClass)) {
            throw new InvalidLab(
                    List.of(
                            "The lab has cases, which this update would remove. Repeat --cases DIR and its options. To remove the cases, first delete allowsExit from lab.json."));
        }
        return Optional.empty();
    }

    private static List<JUnitRuntime> metered(List<JUnitRuntime> runtimes) {
        List<JUnitRuntime> metered = runtimes.stream()
                .filter(runtime -> Capability.CONSOLE_PROGRAM.isOf(Optional.of(runtime)))
                .toList();
        if (metered.isEmpty()) {
            throw new InvalidLab(
                    List.of(
                            "Cases and allowsExit cannot be used in the standard runtime, where student code could read the expected output.\n"
                                    + "Use --runtime deterministic, and import any tests that need files or Mockito as another lab."));
        }
        return metered;
    }

    /** Builds the lab. If only some tests do not compile, the refusal names the option that leaves them out. */
    private JUnitBuild build(JUnitSources sources, int release) throws IOException {
        try {
            return JUnitBuild.of(sources, program, compiler);
        } catch (InvalidLab refusal) {
            try {
                JUnitBuild rest = JUnitBuild.of(
                        new CompilableSources(program, compiler, new Notes())
                                .of(sources, release, true, Optional.empty()),
                        program,
                        compiler);
                int count = TestList.of(rest).methods().size();
                if (count > 0) {
                    notes.addCause("With --skip-failing, the import goes on with the %s in the other files."
                            .formatted(Wording.count(count, "test")));
                }
            } catch (InvalidLab again) {
                refusal.addSuppressed(again);
            }
            throw refusal;
        }
    }

    /**
     * Refuses a new lab that students could not start, or could pass by emptying a helper of the tests. An existing lab
     * gets warnings from the verification that follows.
     */
    private JUnitSources usable(JUnitSources lab, JUnitBuild build, boolean exists) {
        Set<String> asserting =
                AssertingClasses.in(build.reference(), build.publicTests().with(build.hiddenTests()));
        List<JavaFile> helpers = JavaFile.of(lab.reference()).stream()
                .filter(file -> file.types().stream().anyMatch(asserting::contains))
                .filter(file -> !lab.setup().supplied().contains(file.source().path()))
                .toList();
        List<JavaFile> written = helpers.stream()
                .filter(file -> !lab.given().contains(file.source()))
                .toList();
        if (!exists && !written.isEmpty()) {
            throw new InvalidLab(List.of(
                    "The tests make their assertions through %s, which students would write, so an empty method there would pass them.\nIf the course provides this code, add %s. Otherwise move the assertions into the tests. If a test only expects that this code does not throw, say so with assertDoesNotThrow."
                            .formatted(
                                    Notes.places(written),
                                    written.stream()
                                            .map(file -> "--supplied "
                                                    + file.source().path())
                                            .collect(Collectors.joining(" ")))));
        }
        List<String> errors = exists ? List.of() : new CompilableSources(program, compiler, notes).skeletonErrors(lab);
        if (!errors.isEmpty()) {
            throw new InvalidLab(
                    List.of(
                            "The students' skeleton does not compile. The lines are those of the skeleton:",
                            Notes.lines(errors),
                            lab.starter().isEmpty()
                                    ? "Move the // BEGIN SOLUTION and // END SOLUTION marks, or add what is missing between them in lines that start with // STUB:"
                                    : "Put starter code that compiles into a folder, and name it with --starter. If that folder is the solution's, Assay removes the method bodies."));
        }
        List<JavaFile> given = JavaFile.without(helpers, written);
        if (!given.isEmpty()) {
            notes.add("The tests make their assertions through these files, so grading uses the course's copy: "
                    + Notes.places(given));
        }
        JUnitSetup setup = lab.setup();
        List<String> supplied = Stream.concat(
                        setup.supplied().stream(),
                        given.stream().map(file -> file.source().path()))
                .toList();
        return lab.with(
                lab.libraries(),
                new JUnitSetup(setup.runtime(), setup.release(), supplied, List.of()).with(setup.project()));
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
                || !description.all(Field.HIDDEN).isEmpty()
                || !description.all(Field.PUBLIC).isEmpty()) {
            return;
        }
        throw new InvalidLab(List.of(
                "The lab has hidden tests, and these new ones would become public: %s. Repeat the --hidden option, or add --public."
                        .formatted(Notes.list(exposed))));
    }
}
