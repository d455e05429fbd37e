package dev.assay.grader.cli.author;

import dev.assay.grader.authoring.importer.ProjectImport;
import dev.assay.grader.authoring.importer.assemble.MavenDependencies;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.read.DescriptionFile;
import dev.assay.grader.authoring.importer.read.ImportOptions;
import dev.assay.grader.authoring.importer.read.ProjectReader;
import dev.assay.grader.authoring.importer.trial.ReferenceRun;
import dev.assay.grader.authoring.importer.trial.TestProgress;
import dev.assay.grader.authoring.skeleton.Skeleton;
import dev.assay.grader.authoring.verify.Verifier;
import dev.assay.grader.authoring.verify.VerifyOptions;
import dev.assay.grader.authoring.verify.VerifyReport;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.cli.startup.OwnStart;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.pack.PackBuild;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** {@code assay new-lab --from}: imports a project, then builds and verifies the lab. */
record ImportRun(Installation program, Terminal terminal, Processes processes, Path pack) {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);

    /**
     * Returns the exit code.
     *
     * @param start the lab's manifest so far
     */
    int run(ImportOptions options, LabManifest start) throws IOException {
        ProgressLine line = new ProgressLine(terminal, false);
        AotCaches caches = AotCaches.in(program.cache(), line::announce);
        Examiner examiner = processes.examiner(Examiner.forEditedLabs(program, caches, line::announce));
        try (Compiler compiler = processes.compiler(caches)) {
            Consumer<String> progress = progress(line);
            Consumer<String> failures = text -> {
                line.clear();
                terminal.err().println(text);
                terminal.err().flush();
            };
            progress.accept("reading the project");
            ProjectImport.Result result;
            Optional<Path> saved = Optional.empty();
            try {
                Function<ProjectDescription, ProjectImport> importer = one -> new ProjectImport(
                        program, compiler, examiner, one, options.acceptsWeakTests(), progress, failures);
                ProjectDescription description = ProjectReader.read(
                        options,
                        MavenDependencies.poms(program),
                        local -> importer.apply(local).checkScope(pack, start));
                saved = Optional.of(save(description, options.project(), start.id()));
                result = importer.apply(description).into(pack, start);
            } catch (InvalidLab e) {
                line.clear();
                terminal.err().println(e.getMessage());
                saved.ifPresent(file -> terminal.err().println(advice(file, pack, start.id())));
                terminal.say("%s was not imported, and nothing was written to the lab".formatted(options.project()));
                return ExitCode.DOES_NOT_HOLD;
            }
            line.clear();
            result.written().forEach(terminal.out()::println);
            result.notes().forEach(note -> terminal.out().println("\n" + note.replace("\n", "\n  ")));
            saved.ifPresent(file -> terminal.out().println(advice(file, pack, start.id())));
            terminal.out().println();
            terminal.out().flush();
            progress.accept("verifying " + start.id());
            int exitCode = verify(result.run(), compiler, examiner, caches, line);
            line.clear();
            result.warnings().forEach(warning -> terminal.out().println("\n" + warning.replace("\n", "\n  ")));
            return exitCode;
        } finally {
            line.clear();
            examiner.endIdleChildren();
        }
    }

    /** Saves the description, unless it was read from its own file, and returns that file. */
    private Path save(ProjectDescription description, Path source, String id) throws IOException {
        Path file = DescriptionFile.in(pack, id);
        if (!Files.exists(file) || !Files.isSameFile(source, file)) {
            DescriptionFile.write(description, file)
                    .ifPresent(edited -> terminal.say(
                            "warning: this import does not use your edits of %s. They are now in %s; to use them, name that file with --from"
                                    .formatted(file, edited)));
        }
        return file;
    }

    /** How to import a saved description, which needs {@code --update} once the pack has the lab. */
    static String advice(Path file, Path pack, String id) {
        boolean exists = Files.exists(pack.resolve("labs").resolve(id).resolve(Lab.MANIFEST));
        return "\nThe project description is in %1$s. To correct it, edit that file and import with --from %1$s%2$s"
                .formatted(file, exists ? " --update" : "");
    }

    /** Where no terminal shows the current step, a long import prints it now and then. */
    private Consumer<String> progress(ProgressLine line) {
        AtomicLong printedNanos = new AtomicLong(System.nanoTime());
        return step -> {
            line.show(step);
            if (!terminal.live() && System.nanoTime() - printedNanos.get() > PROGRESS_INTERVAL.toNanos()) {
                printedNanos.set(System.nanoTime());
                line.announce(PrintableText.line(step, 200));
            }
        };
    }

    private int verify(ReferenceRun known, Compiler compiler, Examiner used, AotCaches caches, ProgressLine line)
            throws IOException {
        String id = known.manifest().id();
        LabPack labs = LabPack.in(pack).orElseThrow();
        new PackBuild(program, compiler, line::announce).update(labs);
        Installation withPack = program.with(List.of(labs));
        new Skeleton(withPack, id).write();
        // One solution at a time, so that all use the test process that is running already.
        VerifyOptions options =
                new VerifyOptions(false, false, List.of(), VerifyOptions.QUICK.rootSeeds(), 1, 1, List.of());
        Lab lab = withPack.labFolders().lab(id);
        // The sandbox was chosen before the pack existed, and its separate user may be unable to read the libraries
        // there.
        boolean readsPack = Files.exists(lab.checkstyleJar())
                || (lab.manifest().has(Capability.UNMODIFIED_LIBRARIES) && Files.exists(lab.librariesJar()));
        Examiner examiner = readsPack ? processes.examiner(Examiner.on(withPack, caches, line::announce)) : used;
        TestProgress watcher = new TestProgress("verifying " + id, progress(line));
        Function<ExaminationRequest, ExaminationResult> examine =
                request -> known.resultOf(request).orElseGet(() -> examiner.examine(request, watcher));
        VerifyReport report = new Verifier(withPack, compiler, examiner, examine).verify(lab, options, (_, _, _) -> {});
        line.clear();
        terminal.out().print(report.text());
        terminal.out().flush();
        if (!report.holds()) {
            return report.problems().isEmpty() ? ExitCode.TROUBLE : ExitCode.DOES_NOT_HOLD;
        }
        // An imported lab is graded far more often than it is verified, so a grading is the first choice for training.
        Path reference = pack.resolve("solutions").resolve(id).resolve("reference");
        OwnStart.prepare(withPack, lab, reference.toString(), line::announce);
        // The reference of a large project takes minutes, and its skeleton only seconds.
        OwnStart.prepareAfterVerify(withPack, id, VerifyReport.Role.SKELETON.word(), line::announce);
        return ExitCode.HOLDS;
    }
}
