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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import picocli.CommandLine.ParameterException;

/** The loop of {@code check --watch}: checks after every save, and runs the commands that the student types. */
final class WatchSession {
    private static final String CLEAR_SCREEN = "\033[H\033[2J\033[3J";

    private final ProjectRuns runs;
    private final Terminal terminal;
    private final LabManifest lab;
    private final SourceWatch sources;
    private final TypedLines input;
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

    private record MenuItem(String key, String label, Action action) {}

    WatchSession(ProjectRuns runs, SourceWatch sources, TypedLines input, SelectionOptions selection) {
        this.runs = runs;
        this.terminal = runs.terminal();
        this.lab = runs.subject().lab().manifest();
        this.sources = sources;
        this.input = input;
        this.selection = selection;
    }

    /** Runs until the student quits, and returns the exit code of the last check. */
    int run(Runnable afterFirstCheck) throws IOException, InterruptedException {
        checked = sources.look();
        attempt(this::check);
        afterFirstCheck.run();
        terminal.say("watching for changes; save a source file to check again, or press Ctrl-C to stop");
        while (mode != Mode.QUIT) {
            boolean hasPrompt = input.isAvailable();
            if (hasPrompt) {
                terminal.out().println("\n" + prompt());
            }
            terminal.out().flush();
            SourceWatch.State current =
                    sources.awaitChange(checked, () -> input.hasLine() || input.isAvailable() != hasPrompt);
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
        return mode == Mode.PICKING
                ? SelectionOptions.choices(lab) + "\nType an id and Enter, or only Enter for all tests:"
                : menu().stream()
                        .map(item -> "[%s] %s".formatted(item.key(), item.label()))
                        .collect(Collectors.joining("  ", "Type a letter and Enter:\n", ""));
    }

    /** The commands that apply to the lab and to the latest result. */
    private List<MenuItem> menu() {
        List<MenuItem> items = new ArrayList<>();
        findings.flatMap(Findings::firstReplayable)
                .ifPresent(test ->
                        items.add(new MenuItem("r", "replay " + test.id(), () -> runs.replay(findings.orElseThrow()))));
        boolean canRun = exitCode == ExitCode.HOLDS || exitCode == ExitCode.DOES_NOT_HOLD;
        if (canRun && runs.hasStressTests(selection)) {
            items.add(new MenuItem("s", "stress", this::stress));
        }
        findings.filter(Findings::hasFailures)
                .ifPresent(found -> items.add(new MenuItem(
                        "a", "all failures", () -> terminal.out().print(found.render(Detail.EVERYTHING)))));
        boolean hasSteps = !lab.guidance().steps().isEmpty();
        if (hasSteps || lab.parts().size() > 1 || !selection.namedTests().isEmpty()) {
            items.add(new MenuItem("p", hasSteps ? "pick step" : "pick part", () -> mode = Mode.PICKING));
        }
        items.add(new MenuItem("c", "check", this::checkAgain));
        items.add(new MenuItem("q", "quit", () -> mode = Mode.QUIT));
        return items;
    }

    private void execute(String typed) {
        try {
            if (mode == Mode.PICKING) {
                attempt(() -> pick(typed));
            } else if (!typed.isEmpty()) {
                menu().stream()
                        .filter(item -> item.key().equalsIgnoreCase(typed))
                        .findFirst()
                        .ifPresentOrElse(
                                item -> attempt(item.action()),
                                () -> terminal.say("that is not one of the available commands"));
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
        accept(runs.check(selection, /* keepsProcess= */ true));
    }

    private void accept(RunResult check) {
        exitCode = check.exitCode();
        findings = check.findings();
    }

    private void stress() throws IOException, Rejected {
        terminal.say("searching with seed %d; save a source file or press Enter to interrupt".formatted(seed));
        AtomicBoolean isInterrupted = new AtomicBoolean();
        Optional<RunResult> result = runs.stress(selection, seed, () -> {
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
