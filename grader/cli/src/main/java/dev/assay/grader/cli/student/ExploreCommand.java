package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.explore.Branch;
import dev.assay.grader.explore.PlayFolder;
import dev.assay.grader.explore.PlayRefused;
import dev.assay.grader.explore.PlayRunner;
import dev.assay.grader.explore.PlayRunners;
import dev.assay.grader.explore.PlayServer;
import dev.assay.grader.explore.PlaySession;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.lab.LabManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay explore}: a student's code in the browser, where they are the network, the disk and the clock. */
@Command(
        name = "explore",
        description = {
            "Runs your code in the simulator, and lets you decide in the browser what the network, the disks and the "
                    + "clock do. Every step can be taken back.",
            "LAB and PATH are found as for `assay check`. It runs until Ctrl-C."
        },
        exitCodeList = {
            "2:there is no such lab, path, file or scenario, or nothing to play with",
            "3:the code does not compile, or uses what a submission may not use",
            "4:Assay failed; that says nothing about your code"
        },
        footer = {
            "  assay explore --watch",
            "  assay explore assay-out/traces/P6.json",
            "  assay explore raft-election my-raft --scenario two-votes"
        })
public final class ExploreCommand extends LabCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "LAB|FILE",
            description = "A lab's id; or the trace of a public test, or a saved play, to begin at its last step.")
    private String first;

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "A folder, an archive, or git:DIR@REF.")
    private String second;

    @Option(
            names = "--scenario",
            paramLabel = "NAME|FILE",
            description = "Show a scenario of the lab, or a saved play, from its beginning and in large type.")
    private String scenario;

    @Option(names = "--watch", description = "Play again whenever a source is saved, and show what differs.")
    private boolean watch;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Where plays are saved, in plays/ (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(names = "--no-browser", description = "Only print the address, as when no terminal is attached.")
    private boolean noBrowser;

    @Override
    public Integer call() throws InterruptedException {
        Installation program = program();
        OutputFolder.asked(spec, out);
        return PlayErrors.explaining(terminal, spec, () -> {
            Optional<PlaySource> file = file(program.labFolders());
            LabAndPath subject = subject(program.labFolders(), file);
            try (PlayRunners runners = new PlayRunners(program, terminal::say);
                    SourceWatch sources = watch ? SourceWatch.of(Path.of(subject.path())) : null) {
                serve(runners, subject, file, sources);
            }
            return ExitCode.HOLDS;
        });
    }

    private static boolean isFile(String argument) {
        return argument != null && argument.endsWith(".json");
    }

    private Optional<PlaySource> file(LabFolders labFolders) {
        if (isFile(first) && scenario != null) {
            throw usage("a play begins from %s or from --scenario, not from both".formatted(first));
        }
        return Stream.of(first, scenario)
                .filter(ExploreCommand::isFile)
                .findFirst()
                .map(name -> PlaySource.read(Path.of(name), labFolders, spec));
    }

    private LabAndPath subject(LabFolders labFolders, Optional<PlaySource> file) throws IOException {
        LabAndPath subject = isFile(first)
                ? new LabAndPath(
                        file.orElseThrow().lab(),
                        second == null ? new LabGuess(labFolders).wayToProject(Path.of("")) : second)
                : LabAndPath.named(first, second, labFolders, spec);
        String labId = subject.lab().manifest().id();
        if (file.isPresent() && !file.get().lab().manifest().id().equals(labId)) {
            throw usage("%s is a play of %s, not of %s".formatted(scenario, file.get().lab().manifest().id(), labId));
        }
        if (watch) {
            subject.requireWatchable(spec);
        }
        return subject;
    }

    /** Ends only with the process. {@code sources} is null unless they are watched. */
    private void serve(PlayRunners runners, LabAndPath subject, Optional<PlaySource> file, SourceWatch sources)
            throws IOException, InterruptedException, Rejected, PlayRunners.NotRunnable, PlayRefused {
        SourceWatch.State seen = watch ? sources.look() : null;
        LabManifest lab = subject.lab().manifest();
        PlayRunner runner = runners.of(subject.lab(), subject.path());
        try (PlaySession session = new PlaySession(lab.title(), runner, new PlayFolder(out.resolve("plays"), lab))) {
            Branch branch = file.isPresent()
                    ? file.get().branch(runner)
                    : scenario == null ? Branch.fresh() : Branch.ofScenario(runner.ready(), scenario);
            session.open(branch, scenario == null ? branch.turns().size() : 0);
            try (PlayServer server = new PlayServer(session)) {
                show(server.address() + (scenario == null ? "" : "#lecture"));
                while (watch) {
                    seen = sources.awaitChange(seen);
                    playAgain(runners, subject, session);
                }
                Thread.currentThread().join();
            }
        }
    }

    private void playAgain(PlayRunners runners, LabAndPath subject, PlaySession session) {
        try {
            terminal.say(session.codeChanged(runners.of(subject.lab(), subject.path())));
        } catch (PlayRunners.NotRunnable | Rejected | IOException | UncheckedIOException e) {
            session.codeCannotRun(e.getMessage());
            terminal.say("the page keeps the code that ran last:\n" + e.getMessage());
        }
    }

    private void show(String address) {
        terminal.out().println(address);
        terminal.out().flush();
        terminal.say("the page is at this address, for this machine only; Ctrl-C ends");
        if (!noBrowser && terminal.live()) {
            try {
                SystemBrowser.open(address);
            } catch (IOException e) {
                terminal.say("no browser could be started (%s); open the address yourself".formatted(e.getMessage()));
            }
        }
    }
}
