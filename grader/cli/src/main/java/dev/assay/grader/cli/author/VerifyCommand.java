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
            "Proves labs by solutions that are known to be right or wrong.",
            "The reference has to score everything, the skeleton its stated floor, every unusual solution everything, "
                    + "and every flawed one has to be caught by the test that it names. Also, lab.json has to list the "
                    + "tests as their annotations state them."
        },
        exitCodeList = {
            "0:everything holds",
            "1:something does not, and the output says what",
            "2:there is no such lab",
            "4:something could not be checked"
        },
        footer = {
            "  assay verify                                    all labs",
            "  assay verify raft-election --only TwoStepSave   while writing a flawed solution",
            "  assay verify raft-election --matrix             which test catches which",
            "  assay verify raft-election --mutants            what do the tests not notice?",
            "  assay verify raft-election --write-manifest     after a test was added or changed",
            "  assay verify --seed-factor 10 --root-seed 7     does any other schedule fail a correct solution?"
        })
public final class VerifyCommand extends LabCommand {
    private static final int MOST_SEEDS = 1_000;

    @Mixin
    private CourseChoices course;

    @Parameters(paramLabel = "LAB", arity = "0..*", description = "Labs by id; without any, all.")
    private List<String> labIds = List.of();

    @Option(names = "--only", paramLabel = "NAME", description = "Only this solution. May be given several times.")
    private List<String> only = List.of();

    @Option(names = "--matrix", description = "Every flawed solution against every test, and a table of it, which "
            + "is written to solutions/LAB/matrix.txt too, for `assay class report`.")
    private boolean matrix;

    @Option(names = "--mutants", description = "Also make small changes of the reference, one at a time: a test has to "
            + "fail, or solutions/LAB/mutants.txt has to say why nobody can see a difference.")
    private boolean mutants;

    @Option(names = "--mutant", paramLabel = "TEXT", description = "Only the reference and those mutants whose line, as "
            + "--mutants shows it, contains this text: Server.java:57: for example. May be given several times.")
    private List<String> onlyMutants = List.of();

    @Option(names = "--stress", description = "In place of the tests with points, run what students have: report "
            + "which flawed solutions the public tests and `assay stress` expose. No correct solution may fail.")
    private boolean stress;

    @Option(names = "--runs", paramLabel = "N", description = "Runs for each solution with --stress "
            + "(default: ${DEFAULT-VALUE}).")
    private int runs = StressSearch.DEFAULT_RUNS;

    @Option(names = "--strict", description = "Treat advice as a failure: a hidden failure without a statement, or a "
            + "class that no public test covers.")
    private boolean strict;

    @Option(
            names = "--seed-factor",
            paramLabel = "N",
            defaultValue = "1",
            description = "Run N times as many schedules, for correct solutions only.")
    private int seedFactor;

    @Option(
            names = "--root-seed",
            paramLabel = "N",
            split = ",",
            description = "Derive all schedules from this number instead of the usual one. With several, everything "
                    + "has to hold under each.")
    private List<Long> rootSeeds = List.of();

    @Option(
            names = "--write-manifest",
            description = "Write the list of tests into labs/LAB/lab.json anew, and verify nothing.")
    private boolean writeManifest;

    @Mixin
    private SandboxLevelOption level;

    @Option(names = "--verbose", description = "Print each solution on standard error.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException, DiscoveryFailed {
        if (seedFactor < 1 || seedFactor > MOST_SEEDS) {
            throw usage("--seed-factor is %d; it must be from 1 to %d".formatted(seedFactor, MOST_SEEDS));
        }
        level.validate(spec);
        if (runs < 1 || stress && (matrix || mutants || !onlyMutants.isEmpty())) {
            throw usage("--stress needs --runs of at least 1, and neither --matrix nor --mutants");
        }
        if (!onlyMutants.isEmpty()) {
            mutants = true;
            only = only.isEmpty() ? List.of("reference") : only;
        }
        if (mutants && (!rootSeeds.isEmpty() || seedFactor > 1)) {
            throw usage("--mutants meet the usual schedules; leave out --root-seed and --seed-factor");
        }
        if (!rootSeeds.isEmpty() && course.hasKey()) {
            throw usage("--root-seed and a course key both say where schedules come from; choose one");
        }
        if (course.hasOverrides() && labIds.size() != 1) {
            throw usage("--overrides are those of one lab; name it");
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
            line.announce("nothing is verified: " + tooLow.get());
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
            terminal.out().println(written.map(file -> "wrote " + file).orElse(id + ": lab.json was right already"));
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
