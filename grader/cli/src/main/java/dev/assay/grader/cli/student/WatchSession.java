package dev.assay.grader.cli.student;

import dev.assay.grader.StressSearch;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.cli.terminal.TypedLines;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.TerminalCard.Detail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.ParameterException;

/** The loop of {@code check --watch}: checks after every save, and runs the commands that the student types. */
final class WatchSession {
    private static final String CLEAR_SCREEN = "\033[H\033[2J\033[3J";
    private static final Set<String> HELP_WORDS = Set.of("h", "help", "?");
    private static final String HELP = """
            r  replays the first failure that has a trace
            s  searches for bugs with the stress tests; Enter or a save interrupts it
            a  explains all failures
            p  asks which step or part to check
            c  checks again, as saving a source file does
            q  quits
            """;

    private final ProjectRuns runs;
    private final Terminal terminal;
    private final LabManifest lab;
    private final SourceWatch sources;
    private final TypedLines input;
    private final MenuItem quit = new MenuItem("quit", Optional.empty(), () -> this.mode = Mode.QUIT);
    private SelectionOptions selection;
    private SourceWatch.State checked;
    private Optional<Findings> findings = Optional.empty();
    private long seed = StressSearch.DEFAULT_SEED;
    private int exitCode = ExitCode.TROUBLE;
    private Mode mode = Mode.MENU;

    private enum Mode {
        MENU,
        PICKING,
        QUIT
    }

    private interface Action {
        void run() throws IOException, Rejected;
    }

    /** A command, which is typed as the first letter or the first word of its label. */
    private record MenuItem(String label, Optional<String> whyUnavailable, Action action) {
        String key() {
            return label.substring(0, 1);
        }

        boolean matches(String typed) {
            return typed.equalsIgnoreCase(key()) || typed.equalsIgnoreCase(label.split(" ", 2)[0]);
        }
    }

    WatchSession(ProjectRuns runs, SourceWatch sources, TypedLines input, SelectionOptions selection) {
        this.runs = runs;
        this.terminal = runs.terminal();
        this.lab = runs.subject().lab().manifest();
        this.sources = sources;
        this.input = input;
        this.selection = selection;
    }

    /** Runs until the student quits, and returns the exit code of the last check. An update ends it with code 2. */
    int run(Runnable afterFirstCheck) throws IOException, InterruptedException {
        var subject = runs.subject();
        UpdateWatch update = new UpdateWatch(subject.program(), subject.lab(), subject.path());
        checked = sources.look();
        attempt(this::check);
        afterFirstCheck.run();
        terminal.say("watching for changes; save a source file to check again"
                + (input.isAvailable() ? "" : ", or press Ctrl-C to stop"));
        while (mode != Mode.QUIT) {
            boolean hasPrompt = input.isAvailable();
            if (hasPrompt && !input.hasLine()) {
                terminal.out().println("\n" + prompt());
            }
            terminal.out().flush();
            SourceWatch.State current = sources.awaitChange(
                    checked, () -> input.hasLine() || input.isAvailable() != hasPrompt || update.poll());
            if (update.hasChanged()) {
                terminal.say("the lab or Assay has been updated or removed, so start check --watch again");
                return ExitCode.USAGE;
            }
            List<String> changed = current.changedSince(checked);
            checked = current;
            if (changed.isEmpty()) {
                input.poll().ifPresent(this::execute);
            } else {
                afterSave(changed);
            }
        }
        return exitCode;
    }

    private String prompt() {
        if (mode == Mode.PICKING) {
            return SelectionOptions.choices(lab) + "\nType an id and Enter, or only Enter for all tests:";
        }
        StringBuilder text = new StringBuilder("Type a letter and Enter:\n");
        menu().stream().filter(item -> item.whyUnavailable().isEmpty()).forEach(item -> {
            String entry = "[%s] %s".formatted(item.key(), item.label());
            int column = text.length() - text.lastIndexOf("\n") - 1;
            if (column > 0) {
                text.append(column + 2 + entry.length() > runs.style().width() ? "\n" : "  ");
            }
            text.append(entry);
        });
        return text.toString();
    }

    private List<MenuItem> menu() {
        Optional<String> notRun = unless(
                exitCode == ExitCode.HOLDS || exitCode == ExitCode.DOES_NOT_HOLD,
                "the last check could not run your code; fix what it reported, then save");
        Optional<String> noFailure = notRun.or(() -> unless(
                findings.filter(Findings::hasFailures).isPresent(),
                "there is no failure to show; type c to see what to do next"));
        Optional<String> replay = findings.flatMap(Findings::firstReplayable).map(test -> "replay " + test.id());
        Optional<String> noTrace = noFailure.or(() ->
                unless(replay.isPresent(), "no failure has a trace that can be replayed; type a for the details"));
        Optional<String> noStress = unless(
                        runs.hasStressTests(selection.selecting(Optional.empty())),
                        "this project has no stress tests; type c to run its other tests")
                .or(() ->
                        unless(runs.hasStressTests(selection), "this step has no stress tests; type p to pick another"))
                .or(() -> notRun);
        boolean hasSteps = !lab.guidance().steps().isEmpty();
        Optional<String> noChoice = unless(
                hasSteps || lab.parts().size() > 1 || !selection.namedTests().isEmpty(),
                "this lab has only one part; type c to check it");
        return List.of(
                new MenuItem(
                        replay.orElse("replay"), noTrace, () -> currentRuns().replay(findings.orElseThrow())),
                new MenuItem("stress", noStress, this::stress),
                new MenuItem(
                        "all failures",
                        noFailure,
                        () -> terminal.out().print(findings.orElseThrow().render(Detail.EVERYTHING))),
                new MenuItem(hasSteps ? "pick step" : "pick part", noChoice, () -> mode = Mode.PICKING),
                new MenuItem("check", Optional.empty(), this::checkAgain),
                quit);
    }

    private static Optional<String> unless(boolean isAvailable, String reason) {
        return isAvailable ? Optional.empty() : Optional.of(reason);
    }

    /** The menu comes and goes as the job moves between the foreground and the background. */
    private ProjectRuns currentRuns() {
        return runs.withMenu(input.isAvailable());
    }

    private void execute(String typed) {
        try {
            if (mode == Mode.PICKING) {
                attempt(() -> pick(typed));
            } else if (HELP_WORDS.contains(typed.toLowerCase(Locale.ROOT))) {
                terminal.out().print(HELP);
            } else if (!typed.isEmpty()) {
                menu().stream()
                        .filter(item -> item.matches(typed))
                        .findFirst()
                        .ifPresentOrElse(
                                item -> item.whyUnavailable()
                                        .ifPresentOrElse(terminal::say, () -> attempt(item.action())),
                                () -> terminal.say("that is not a command; type h for help"));
            }
        } catch (ParameterException e) {
            terminal.say(e.getMessage());
        }
    }

    private void pick(String typed) throws IOException, Rejected {
        mode = Mode.MENU;
        Optional<String> id = SelectionOptions.ids(lab)
                .filter(typed::equals)
                .findFirst()
                .or(() -> SelectionOptions.ids(lab)
                        .filter(typed::equalsIgnoreCase)
                        .findFirst());
        if (id.isEmpty() && quit.matches(typed)) {
            mode = Mode.QUIT;
            return;
        }
        if (id.isEmpty() && !typed.isEmpty()) {
            terminal.say("that is not one of the ids, so the selection is unchanged");
            return;
        }
        SelectionOptions picked = selection.selecting(id);
        picked.testIds(lab); // Throws if it selects no test, which keeps the previous selection.
        selection = picked;
        checkAgain();
    }

    private void afterSave(List<String> changed) {
        clearScreen();
        if (checked.isEmpty()) {
            accept(RunResult.of(ExitCode.UNGRADABLE));
            terminal.say("%s no longer contains any source files; waiting for changes"
                    .formatted(runs.subject().path()));
        } else {
            int more = changed.size() - 1;
            terminal.say("saved " + changed.getFirst() + (more == 0 ? "" : " and %d more".formatted(more)));
            attempt(this::check);
        }
    }

    private void checkAgain() throws IOException, Rejected {
        clearScreen();
        check();
    }

    private void check() throws IOException, Rejected {
        // If the check throws, the previous result must not count for the changed code.
        accept(RunResult.of(ExitCode.TROUBLE));
        accept(currentRuns().check(selection, /* keepsProcess= */ true));
    }

    private void accept(RunResult check) {
        exitCode = check.exitCode();
        findings = check.findings();
    }

    private void stress() throws IOException, Rejected {
        terminal.say("searching with seed %d; save a source file or press Enter to interrupt".formatted(seed));
        AtomicBoolean isInterrupted = new AtomicBoolean();
        Optional<RunResult> result = currentRuns().stress(selection, seed, () -> {
            if (!isInterrupted.get() && (input.hasLine() || hasUncheckedSave())) {
                isInterrupted.set(true);
            }
            return isInterrupted.get();
        });
        if (result.isEmpty()) {
            terminal.say("the search was interrupted, so it has no result");
        } else if (result.get().exitCode() == ExitCode.HOLDS) {
            seed++;
        } else {
            findings = result.get().findings();
        }
    }

    /** Synchronized because all threads of a stress search call it. */
    private synchronized boolean hasUncheckedSave() {
        try {
            return !sources.look().changedSince(checked).isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void clearScreen() {
        if (terminal.colour()) {
            terminal.out().print(CLEAR_SCREEN);
            terminal.out().flush();
        }
    }

    /** Reports a missing project or a file error, after which the session continues. */
    private void attempt(Action action) {
        try {
            action.run();
        } catch (Rejected gone) {
            terminal.say(gone.getMessage());
        } catch (IOException | UncheckedIOException e) {
            terminal.say("internal error (not a problem with your code): " + e.getMessage());
        }
    }
}
