package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.ShortTests.ShortTest;
import dev.assay.grader.trace.FailedRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks for a run of which {@link NextSteps} can be asked. It is one of a public test: students may read all of it. */
final class NextStepSearch {
    /** So many runs are tried, and so many changed programs in each. */
    private static final int MOST_RUNS = 5;
    private static final int MOST_REPLAYS = 8;

    private final ProgramRuns runs;
    private final ShortTests tests;
    private final Findings findings;
    private final Draw draw;

    private record Failed(Mutant change, ShortTest test) {}

    NextStepSearch(ProgramRuns runs, ShortTests tests, Findings findings, Draw draw) {
        this.runs = runs;
        this.tests = tests;
        this.findings = findings;
        this.draw = draw;
    }

    /** The questions about the first run that gives some; none in a lab of services. */
    List<Candidate> questions() {
        List<Failed> failures = failures();
        List<Mutant> changes = failures.stream().map(Failed::change).distinct().limit(MOST_REPLAYS).toList();
        Set<String> tried = new HashSet<>();
        for (Failed one : failures) {
            ShortTest test = one.test();
            if (tried.size() == MOST_RUNS || !tried.add(test.id())) {
                continue;
            }
            Optional<FailedRun> failure = runs.failure(runs.classes(one.change()), test.test(), test.fuel());
            if (!failure.map(NextSteps::tellAll).orElse(true)) {
                return List.of();
            }
            List<Candidate> questions =
                    failure.flatMap(FailedRun::replay).map(run -> about(run, test, changes)).orElse(List.of());
            if (!questions.isEmpty()) {
                return questions;
            }
        }
        return List.of();
    }

    private List<Failed> failures() {
        List<Failed> failed = new ArrayList<>();
        for (ExaminedChange change : findings.changes()) {
            findings.of(change).stream()
                    .map(one -> tests.get(one.testId()))
                    .filter(test -> !test.test().isHidden())
                    .forEach(test -> failed.add(new Failed(change.mutant(), test)));
        }
        return draw.shuffled(failed, one -> "run %s %s".formatted(one.test().id(), one.change()));
    }

    private List<Candidate> about(FailedRun.Replay run, ShortTest test, List<Mutant> changes) {
        // Of a long run only the end is recorded.
        Optional<FailedRun> own =
                runs.repeated(runs.classes(), test.test(), test.fuel(), run).filter(one -> one.omitted() == 0);
        if (own.isEmpty()) {
            return List.of();
        }
        NextSteps steps = new NextSteps(draw, own.get(), test.id());
        for (Mutant change : changes) {
            runs.repeated(runs.classes(change), test.test(), test.fuel(), run)
                    .ifPresent(changed -> steps.add(change, changed));
        }
        return steps.questions();
    }
}
