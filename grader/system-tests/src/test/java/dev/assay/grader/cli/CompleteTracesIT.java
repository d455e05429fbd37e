package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Traced;
import dev.assay.exam.protocol.Traced.Event;
import dev.assay.exam.protocol.Traced.EventKind;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.input.trace.ServiceEvents;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares traces with what {@code --all-steps} adds: an omitted step that matters must repeat one that is shown. */
class CompleteTracesIT {
    private static final int POOL_PER_LAB = 12;
    private static final int TRACES_PER_LAB = Integer.getInteger("assay.fuzz.cases", 3);
    private static final Pattern STEP =
            Pattern.compile("\\d+ ms ([^:]+): ([^;]*?)(?: \\(and \\d+ more like it\\))?(;.*)?");
    private static final Pattern ORDER = Pattern.compile("^(?:The order|Order) (\\w{1,30}) ");
    private static final Installation PROGRAM = Installation.fromSystemProperties();
    private static final Compiler COMPILER = PreparedCache.compiler();
    private static final Examiner EXAMINER =
            Examiner.on(PROGRAM, PreparedCache.existing(), _ -> {}).keepingChildren();

    /** These stay open, so that consecutive cases of one lab share its test process. */
    private static final Map<String, LabRuns> RUNS = new HashMap<>();

    @AfterAll
    static void end() {
        RUNS.values().forEach(LabRuns::close);
        COMPILER.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-election", "paxos", "payment-gateway", "hotel-booking"})
    void onlyRepeatsAndUnrelatedStepsAreOmitted(String labId) throws Exception {
        List<String> names = new ArrayList<>(List.of(Checkout.root()
                .resolve("solutions/" + labId + "/flawed")
                .toFile()
                .list()));
        // Any rotation may come up in CI, so the pool is small enough to run whole, with -Dassay.fuzz.cases=12.
        names.sort(Comparator.comparingInt(String::hashCode));
        names.subList(POOL_PER_LAB, names.size()).clear();
        Collections.shuffle(names, new Random(Rotation.turn()));
        int checked = 0;
        for (int i = 0; checked < TRACES_PER_LAB && i < names.size(); i++) {
            // A trace that exceeds the limits of its format says so.
            Optional<FailedRun> run = trace(labId, names.get(i))
                    .filter(one -> !one.events().toString().contains("entries do not fit"));
            if (run.isPresent()) {
                for (Traced.Folded omitted : run.get().folded()) {
                    assertTrue(mayBeOmitted(run.get(), omitted), names.get(i) + " omits " + omitted);
                }
                checked++;
            }
        }
        assertTrue(checked > 0);
    }

    @Test
    void aClusterShowsTheStudentsFieldsAndCallers() throws Exception {
        FailedRun run = trace("raft-election", "NoPersistOnGrant").orElseThrow();
        String events = run.events().toString();
        assertTrue(events.contains("votedFor -1 → ") && events.contains(" < adopt:"), events);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft-election    | IgnoresHigherTermInVoteReply | (only runs receive, countVote)
            raft-election    | IgnoresHigherTermInVoteReply | send to S1, S2: RequestVote
            raft-election    | NoRoomForLateHeartbeats      | set timer election to 310 ms
            raft-election    | DeposedByRivalNoTimer        | cancel timer election
            raft-log         | MatchWithoutPrevious         | success=true prevLogIndex=1 matchIndex=0
            primary-backup   | ClientGivesUp                | sets no timer
            primary-backup   | DeadServersStayDead          | (after none for
            primary-backup   | TableMerged                  | lastReplies[5]
            rate-limiter     | EdgeTimerMissing             | acquire k → true
            payment-gateway  | KeyWithAttempt               | answer lost: psp.create
            file-storage     | DeniedCountsAsSynced         | Denied
            key-value-server | ReadFallsBackToLastAnswer    | in Clerk.get(
            """)
    void anEntrySaysWhatHappenedOrShowsTheCause(String labId, String name, String expected) throws Exception {
        String events = trace(labId, name).orElseThrow().events().toString();
        assertTrue(events.contains(expected), events);
    }

    private static boolean mayBeOmitted(FailedRun run, Traced.Folded omitted) {
        Matcher step = STEP.matcher(omitted.text());
        boolean isOfServices = ServiceEvents.isOfServices(run);
        // A violation may end its trace before requests that began later.
        int end = run.events().stream()
                .filter(event -> !isOfServices || event.kind() == EventKind.REQUEST)
                .mapToInt(Event::id)
                .max()
                .orElse(0);
        if (omitted.id() > end || run.event(omitted.id()).isPresent()) {
            return true;
        }
        assertTrue(step.matches(), omitted.text());
        String trigger = step.group(2);
        List<Event> own = run.events().stream()
                .filter(event -> step.group(1)
                        .equals(
                                event.lane().isEmpty()
                                        ? "fault"
                                        : run.lanes()
                                                .get(event.lane().getAsInt())
                                                .name()))
                .toList();
        if (trigger.equals("crashes")) {
            return false;
        }
        if (!isOfServices) {
            List<Integer> alike = own.stream()
                    .filter(event ->
                            trigger.startsWith(run.message(event.message().orElse(-1))
                                    .map(message -> message.type() + " from ")
                                    .orElse("timer " + event.what())))
                    .map(Event::id)
                    .toList();
            return !trigger.matches("timer \\D+|\\w+ from S.*")
                    || own.stream()
                            .noneMatch(
                                    event -> event.id() == run.verdict().event().orElse(-1))
                    || (!alike.isEmpty() && alike.getFirst() < omitted.id() && omitted.id() < alike.getLast());
        }
        Optional<String> order = ORDER.matcher(run.verdict().message())
                .results()
                .map(match -> match.group(1))
                .findFirst();
        if (order.isPresent() && omitted.text().matches(".*; now .*\\borders/" + order.get() + "[.=].*")) {
            return false;
        }
        boolean isFault = trigger.matches("unavailable|no answer, outcome unknown|.* stands still");
        boolean isInput = order.isPresent() && trigger.matches("\\w+ " + order.get());
        return !(isFault || isInput)
                || own.stream().anyMatch(event -> event.what().contains(trigger));
    }

    private static Optional<FailedRun> trace(String labId, String name) throws Exception {
        if (!RUNS.containsKey(labId)) {
            RUNS.put(labId, new LabRuns(PROGRAM, labId, COMPILER, EXAMINER));
        }
        LabRuns runs = RUNS.get(labId);
        Overlay buggy = Overlay.flawed(Checkout.root(), labId, name.replace(".edit", ""));
        ExaminationResult result = runs.run(
                        buggy.submission(),
                        List.of(runs.lab()
                                .manifest()
                                .test(buggy.caughtBy().getFirst())
                                .orElseThrow()))
                .orElseThrow();
        Outcome outcome = assertInstanceOf(ExaminationResult.Outcomes.class, result, name)
                .outcomes()
                .getFirst();
        assertFalse(outcome.message().contains("an error in Assay"), name + ": " + outcome.message());
        return outcome.trace();
    }
}
