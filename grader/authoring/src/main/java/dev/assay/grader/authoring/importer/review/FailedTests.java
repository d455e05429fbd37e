package dev.assay.grader.authoring.importer.review;

import dev.assay.exam.protocol.Measurement;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.libraries.DatabaseDrivers;
import dev.assay.grader.authoring.importer.trial.PlainResults;
import dev.assay.grader.authoring.importer.trial.ReferenceRun;
import dev.assay.grader.authoring.importer.trial.RuntimeChoice;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.input.lab.NetworkFaults;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Decides what becomes of the tests that the solution fails, and explains them. */
public record FailedTests(RuntimeChoice.Tried tried, ReferenceRun run, SuiteSetups suites) {
    private static final int MAX_CAUSES = 4;

    private static final String SANDBOX =
            "JUnit's run of the unchanged project used Assay's versions of Java and the test"
                    + " libraries, and not the project's build. Its sandbox has no other hosts, display, environment variables, other"
                    + " programs or files outside the project, and cannot change a file's permissions or times. A test that needs"
                    + " one of these may pass in your own build.";

    private static final String LONG_WAIT =
            "\n    It also kept waiting when JUnit ran the unchanged project. If it is meant to"
                    + " sleep that long, declare a timeout for it, such as @Timeout(240) or @Test(timeout = 240_000). An import then"
                    + " waits for up to 240 seconds instead of 40.";

    /**
     * The methods to leave out. Unless they may be skipped, this reports them and then throws {@link InvalidLab} with the remedies.
     *
     * @param allowing searches for the options that allow what the solution uses, which takes time
     */
    public List<String> skipped(
            boolean skipsFailing, Notes notes, Consumer<String> report, Supplier<Optional<String>> allowing) {
        List<Test> all = List.copyOf(run.failures().keySet());
        List<Test> optional = all.stream().filter(tried::isOptional).toList();
        List<Test> required =
                all.stream().filter(test -> !tried.isOptional(test)).toList();
        suites.advice(required).ifPresent(notes::addCause);
        int count = run.manifest().tests().size();
        boolean hasGoals = !run.manifest().goals().isEmpty();
        boolean hasPointsLeft = run.manifest().tests().stream()
                .anyMatch(test -> (hasGoals || test.points() > 0) && !all.contains(test));
        if (!all.isEmpty() && (!hasPointsLeft || (!required.isEmpty() && !skipsFailing))) {
            List<Test> failed = hasPointsLeft ? required : all;
            report.accept("The solution fails %d of %s:\n%s\n"
                    .formatted(failed.size(), Wording.count(count, "test"), causes(failed)));
            throw new InvalidLab(remedies(failed, hasPointsLeft ? count - all.size() : 0, allowing.get()));
        }
        if (!all.isEmpty()) {
            allowing.get().ifPresent(notes::addCause);
        }
        if (!optional.isEmpty()) {
            notes.add(
                    "Skipped, because the solution fails them, and they are disabled, conditional or have a false assumption: "
                            + Notes.list(optional.stream().map(Test::method).toList()));
        }
        if (!required.isEmpty()) {
            notes.add("Skipped %s that the solution fails. See `skipped` in lab.json:\n%s"
                    .formatted(Wording.count(required.size(), "test"), causes(required)));
        }
        return all.stream().map(Test::method).toList();
    }

    private List<String> remedies(List<Test> failed, int left, Optional<String> allowing) {
        List<String> lines = new ArrayList<>(allowing.stream().toList());
        JUnitSetup setup = tried.candidate().sources.setup();
        if (setup.usesDatabase() && !setup.allowsRoutines() && failed.stream().anyMatch(this::mayNeedRoutines)) {
            lines.add("A test may fail because the database's Java routines are off. " + DatabaseDrivers.consent());
        }
        String runtime = setup.runtime() == JUnitSetup.DEFAULT.runtime()
                ? ""
                : "--runtime " + setup.runtime().word() + " ";
        if (left > 0) {
            lines.add("%s add %s--skip-failing to import the other %s."
                    .formatted(
                            allowing.isEmpty() ? "Fix this, or" : "To skip all failing tests instead,",
                            runtime,
                            Wording.count(left, "test")));
        } else if (allowing.isEmpty()) {
            lines.add("No test with points passes, so there is nothing to import until you fix this.");
        }
        failed.stream()
                .filter(test -> !tried.failsPlainly(test))
                .map(run.failures()::get)
                .filter(outcome ->
                        outcome.rule().equals("FORBIDDEN") && !outcome.file().isEmpty())
                .map(Outcome::file)
                .filter(_ -> tried.candidate().sources.testedClasses().size() > 1)
                .filter(_ -> !setup.has(Capability.CONSOLE_PROGRAM))
                .findFirst()
                .ifPresent(file -> lines.add(
                        "If the course wrote %s, add --runtime standard --supplied %1$s instead. Its code is then trusted."
                                .formatted(file)));
        if (failed.stream()
                .anyMatch(test -> !setup.threads().faults().of(test.id()).isEmpty())) {
            lines.add(NetworkFaults.REMEDY);
        }
        if (failed.stream().anyMatch(tried::failsPlainly)) {
            lines.add("\n" + SANDBOX);
        }
        return lines;
    }

    private boolean mayNeedRoutines(Test test) {
        return !tried.failsPlainly(test) && !run.failures().get(test).rule().equals("FORBIDDEN");
    }

    /** Each cause with its tests, the most frequent one first. Rarer causes are cut to one line. */
    private String causes(List<Test> failed) {
        List<String> frequent = grouped(failed, this::explanation).stream()
                .limit(MAX_CAUSES)
                .map(Map.Entry::getKey)
                .toList();
        Function<Test, String> cause = test -> {
            String text = explanation(test);
            return (frequent.contains(text) ? text : text.lines().findFirst().orElse("")) + comparison(test);
        };
        return grouped(failed, cause).stream()
                .map(group -> String.join(", ", group.getValue()) + "\n    " + group.getKey())
                .collect(Collectors.joining("\n"));
    }

    private static List<Map.Entry<String, List<String>>> grouped(List<Test> tests, Function<Test, String> cause) {
        Map<String, List<String>> methods = tests.stream()
                .collect(Collectors.groupingBy(
                        cause, LinkedHashMap::new, Collectors.mapping(Test::method, Collectors.toList())));
        return methods.entrySet().stream()
                .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
                .toList();
    }

    private String explanation(Test test) {
        return tried.candidate()
                .explanations
                .getOrDefault(test.method(), tried.explanation(run.failures().get(test)));
    }

    private String comparison(Test test) {
        PlainResults plain = tried.plain().orElseGet(PlainResults::new);
        if (plain.fails(test)) {
            return "\n    This also fails when JUnit runs the unchanged project in the sandbox (%s)."
                    .formatted(
                            PrintableText.line(plain.failed.get(test.method()).replaceFirst(".*\\.", ""), 100));
        }
        if (plain.waitsLong(test) && run.failures().get(test).rule().equals(Outcome.CPU_TIME)) {
            return LONG_WAIT;
        }
        // The comparison run measures nothing.
        if (!plain.passes(test.method()) || run.failures().get(test).rule().equals(Measurement.RULE)) {
            return "";
        }
        return plain.reloads(test)
                ? "\n    This passes in plain JUnit, where it loads classes again from the class path. A lab's classes"
                        + " exist only in memory, so no runtime supports that."
                : "\n    This passes in plain JUnit.";
    }
}
