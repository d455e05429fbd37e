package dev.assay.grader.cli.author;

import dev.assay.grader.StressSearch;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.DiscoveryFailed;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.verify.KillMatrix;
import dev.assay.grader.verify.ManifestCheck;
import dev.assay.grader.verify.Verifier;
import dev.assay.grader.verify.VerifyOptions;
import dev.assay.grader.verify.VerifyReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay verify}: a lab's own examination. */
@Command(
        name = "verify",
        description = {
            "Validate a lab's tests against known correct and buggy solutions.",
            "The reference solution and every alternative solution must get full points. The skeleton must get the"
                    + " score that the lab declares for it. Every buggy solution must fail the test that is named in"
                    + " its file. The tests listed in lab.json must match their annotations."
        },
        exitCodeList = {
            "0:All checks passed.",
            "1:A check failed. The output says which.",
            "2:The lab does not exist, or the options conflict.",
            "4:A check could not be completed."
        },
        footer = {
            "  assay verify                                    # all labs",
            "  assay verify raft-election --only TwoStepSave   # while writing a buggy solution",
            "  assay verify raft-election --matrix             # which test catches which bug",
            "  assay verify raft-election --mutants            # find bugs that the tests miss",
            "  assay verify raft-election --write-manifest     # after adding or changing a test",
            "  assay verify --seed-factor 10 --root-seed 7     # try other schedules on correct solutions"
        })
public final class VerifyCommand extends LabCommand {
    private static final int MOST_SEEDS = 1_000;

    @Mixin
    private CourseChoices course;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Lab ids (default: all labs).")
    private List<String> labIds = List.of();

    @Option(
            names = "--only",
            paramLabel = "NAME",
            description = "Verify only this solution. Repeat the option to select several solutions.")
    private List<String> only = List.of();

    @Option(
            names = "--matrix",
            description = "Run every test on every buggy solution and print the kill matrix. It is also written to"
                    + " solutions/LAB/matrix.txt, which `assay class report` reads.")
    private boolean matrix;

    @Option(
            names = "--mutants",
            description = "Also run mutation testing on the reference solution. Each mutant must fail a test, unless"
                    + " solutions/LAB/mutants.txt explains why no test can distinguish it from the reference solution.")
    private boolean mutants;

    @Option(
            names = "--mutant",
            paramLabel = "TEXT",
            description = "Run only the reference solution and selected mutants. A mutant is selected if its line in"
                    + " the output of --mutants contains TEXT, such as `Server.java:57:`. You can repeat the option.")
    private List<String> onlyMutants = List.of();

    @Option(
            names = "--stress",
            description = "Instead of the graded tests, run the public tests and the stress tests, which students have."
                    + " Report which buggy solutions they catch. Every correct solution must pass.")
    private boolean stress;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "The number of runs per solution (default: ${DEFAULT-VALUE}). This option applies to"
                    + " --stress.")
    private int runs = StressSearch.DEFAULT_RUNS;

    @Option(
            names = "--strict",
            description = "Treat the advice that this command prints as a failure. It prints advice when a failure of a"
                    + " hidden test has no statement for students, and when no public test covers a class.")
    private boolean strict;

    @Option(
            names = "--seed-factor",
            paramLabel = "N",
            defaultValue = "1",
            description = "Run N times as many schedules on the correct solutions (default: ${DEFAULT-VALUE}).")
    private int seedFactor;

    @Option(
            names = "--root-seed",
            paramLabel = "N",
            split = ",",
            description = "Derive all schedules from this seed instead of the default root seed. If you give several"
                    + " seeds, separated by commas, all checks must pass for each seed.")
    private List<Long> rootSeeds = List.of();

    @Option(
            names = "--write-manifest",
            description = "Regenerate the list of tests in labs/LAB/lab.json instead of verifying.")
    private boolean writeManifest;

    @Mixin
    private SandboxLevelOption level;

    @Option(names = "--verbose", description = "Print each solution on standard error as it is checked.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException, DiscoveryFailed {
        if (seedFactor < 1 || seedFactor > MOST_SEEDS) {
            throw usage("--seed-factor is %d; it must be from 1 to %d".formatted(seedFactor, MOST_SEEDS));
        }
        level.validate(spec);
        if (runs < 1 || stress && (matrix || mutants || !onlyMutants.isEmpty())) {
            throw usage("--runs must be at least 1, and --stress cannot be combined with --matrix or --mutants");
        }
        if (!onlyMutants.isEmpty()) {
            mutants = true;
            only = only.isEmpty() ? List.of("reference") : only;
        }
        if (mutants && (!rootSeeds.isEmpty() || seedFactor > 1)) {
            throw usage("--mutants uses the standard schedules; remove --root-seed and --seed-factor");
        }
        if (!rootSeeds.isEmpty() && course.hasKey()) {
            throw usage("--root-seed and a course key both determine the schedules; use only one of them");
        }
        if (course.hasOverrides() && labIds.size() != 1) {
            throw usage("--overrides applies to one lab; name exactly one lab");
        }
        Installation program = program();
        LabFolders labFolders = program.labFolders();
        List<String> chosen = LabNames.writtenHere(spec, program, labIds);
        ProgressLine line = new ProgressLine(terminal, verbose);
        AotCaches caches = AotCaches.in(program.cache(), line::announce);
        boolean isLong = !writeManifest && (only.isEmpty() || mutants || seedFactor > 1 || rootSeeds.size() > 1);
        Examiner examiner = isLong
                ? Examiner.forLongRuns(program, line::announce)
                : Examiner.on(program, writeManifest ? AotCaches.none() : caches, line::announce).keepingChildren();
        Optional<String> tooLow = level.shortfall(examiner::sandboxStatus);
        if (tooLow.isPresent()) {
            line.announce("nothing was verified: " + tooLow.get());
            return ExitCode.TROUBLE;
        }
        if (writeManifest) {
            return write(program, chosen, examiner);
        }
        try (Compiler compiler = new Compiler(caches)) {
            List<VerifyReport> reports = verify(new Verifier(program, compiler, examiner), labFolders, chosen, line);
            if (only.isEmpty() && rootSeeds.isEmpty() && !course.hasKey() && !course.hasOverrides()) {
                for (VerifyReport report : reports) {
                    write(program, report);
                }
            }
            // What does not hold, does not hold, whatever else could not be found out.
            if (reports.stream().anyMatch(report -> !report.problems().isEmpty()
                    || strict && !report.advice().isEmpty())) {
                return ExitCode.DOES_NOT_HOLD;
            }
            return reports.stream().allMatch(VerifyReport::holds) ? ExitCode.HOLDS : ExitCode.TROUBLE;
        }
    }

    private static void write(Installation program, VerifyReport report) throws IOException {
        // With troubles there are gaps in it.
        if (report.matrix().isPresent() && report.troubles().isEmpty()) {
            Files.writeString(
                    KillMatrix.file(program.checkout(report.labId()), report.labId()), report.matrix().get().text());
        }
    }

    private int write(Installation program, List<String> chosen, Examiner examiner)
            throws IOException, DiscoveryFailed {
        for (String id : chosen) {
            Optional<Path> written = ManifestCheck.write(program, examiner, id);
            terminal.out().println(written.map(file -> "wrote " + file).orElse(id + ": lab.json is up to date"));
        }
        return ExitCode.HOLDS;
    }

    private List<VerifyReport> verify(Verifier verifier, LabFolders labFolders, List<String> chosen,
            ProgressLine line) {
        List<Lab> labs = chosen.stream().map(labFolders::lab).map(course::on).toList();
        VerifyOptions options = VerifyOptions.QUICK.withOnly(only).withSeeds(
                rootSeeds.isEmpty() ? VerifyOptions.QUICK.rootSeeds() : rootSeeds, seedFactor);
        options = matrix ? options.withMatrix() : options;
        options = stress ? options.withStress(runs) : options;
        VerifyOptions wanted = mutants ? options.withMutants(onlyMutants) : options;
        List<VerifyReport> reports = new ArrayList<>();
        try {
            for (Lab lab : labs) {
                String id = lab.manifest().id();
                line.show(id);
                VerifyReport report = verifier.verify(
                        lab,
                        wanted,
                        (name, done, count) -> line.show("%s: %d of %d: %s".formatted(id, done, count, name)));
                line.clear();
                terminal.out().print(report.text());
                terminal.out().flush();
                reports.add(report);
            }
        } finally {
            line.clear();
        }
        return reports;
    }
}
