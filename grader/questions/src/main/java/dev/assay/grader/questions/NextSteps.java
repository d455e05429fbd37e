package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import dev.assay.grader.report.html.StepWords;
import dev.assay.grader.trace.FailedRun;
import dev.assay.grader.trace.FailedRun.Event;
import dev.assay.grader.trace.FailedRun.LaneKind;
import dev.assay.grader.trace.RunFingerprint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks what a program does next, given the beginning of a run of its own. The same run is made with changed programs;
 * what they do at the first step that differs are the wrong answers.
 */
final class NextSteps {
    private static final int LEAST_ANSWERS = 3;
    private static final int MOST_ANSWERS = 4;
    /** Of one place: whoever answers has to keep all of them in mind. */
    private static final int MOST_STEPS_BEFORE = 7;
    private static final int MOST_EFFECTS = 4;

    private final Draw draw;
    private final FailedRun own;
    private final StepWords words;
    private final String testId;
    /** By the id of an event what changed programs do there, and which change that was. */
    private final Map<Integer, Map<String, Mutant>> others = new TreeMap<>();

    /**
     * @param own a run of the submission itself, every event of it
     * @param testId the test that it is a run of
     */
    NextSteps(Draw draw, FailedRun own, String testId) {
        this.draw = draw;
        this.own = own;
        this.words = new StepWords(own);
        this.testId = testId;
    }

    /**
     * Whether the steps of a run tell all that comes to the program. Those of a service do not: they lack the arguments
     * of requests, or the bodies of answers.
     */
    static boolean tellAll(FailedRun run) {
        return run.messages().stream().noneMatch(sent -> sent.body().isEmpty())
                && run.events().stream().noneMatch(event -> event.kind() == FailedRun.EventKind.REQUEST);
    }

    /** The same run, made with a changed program. */
    void add(Mutant change, FailedRun run) {
        OptionalInt parting = parting(run);
        if (parting.isPresent()) {
            int id = parting.getAsInt() - 1;
            Optional<Event> there = own.event(id).filter(this::canBeAsked);
            Optional<Event> then = run.event(id);
            if (there.isPresent() && then.isPresent() && came(run, then.get()).equals(words.came(there.get()))) {
                String different = did(new StepWords(run), then.get());
                if (!different.equals(did(words, there.get()))) {
                    others.computeIfAbsent(id, unused -> new LinkedHashMap<>()).putIfAbsent(different, change);
                }
            }
        }
    }

    private OptionalInt parting(FailedRun run) {
        return own.replay().isEmpty() || run.replay().isEmpty()
                ? OptionalInt.empty()
                : RunFingerprint.parting(own.replay().get().course(), run.replay().get().course());
    }

    private static String came(FailedRun run, Event event) {
        return new StepWords(run).came(event);
    }

    private boolean canBeAsked(Event event) {
        return !event.isStruck()
                && isStudents(event)
                && before(event).size() <= MOST_STEPS_BEFORE
                && words.effects(event).size() <= MOST_EFFECTS
                && (event.message().isEmpty() || !beginsWithState(event));
    }

    /** Whether the test has put something on the disk, which no step shows and the answer to a message may depend on. */
    private boolean beginsWithState(Event event) {
        return before(event).stream().limit(1)
                .flatMap(boot -> boot.changes().stream())
                .anyMatch(field -> field.value().chars().anyMatch(c -> c >= '1' && c <= '9'));
    }

    private boolean isStudents(Event event) {
        return event.lane().isPresent() && own.lanes().stream()
                .anyMatch(lane -> lane.id() == event.lane().getAsInt() && lane.kind() == LaneKind.NODE);
    }

    private List<Event> before(Event event) {
        return own.events().stream()
                .filter(one -> one.id() < event.id() && one.lane().equals(event.lane()))
                .toList();
    }

    /** What came, and what was done then. */
    static String told(StepWords words, Event event) {
        return "%s. %s".formatted(words.came(event), did(words, event));
    }

    private static String state(Event event) {
        return event.changes().isEmpty() ? "" : event.changes().stream()
                .map(field -> field.name() + "=" + field.value())
                .collect(Collectors.joining(", ", " Now ", "."));
    }

    private static String did(StepWords words, Event event) {
        List<String> effects = words.effects(event).stream().map(one -> one.replaceAll("#\\d+ ", "")).toList();
        return effects.isEmpty() ? "Nothing that others can see." : String.join("; then ", effects) + ".";
    }

    /** A question for each step at which enough changed programs do something else. */
    List<Candidate> questions() {
        List<Candidate> questions = new ArrayList<>();
        others.forEach((id, different) -> {
            Event event = own.event(id).orElseThrow();
            String truth = did(words, event);
            Map<String, String> wrong = new LinkedHashMap<>();
            draw.shuffled(List.copyOf(different.entrySet()), one -> "next " + id + one.getKey()).forEach(one ->
                    wrong.put(one.getKey(), "The program would do that %s.".formatted(ChangeWords.inPassing(one.getValue()))));
            // It is known what the program does here, so whatever else it does elsewhere is wrong.
            own.events().stream()
                    .filter(one -> one.id() != id && isStudents(one) && one.kind() == event.kind())
                    .map(one -> did(words, one))
                    .filter(one -> !one.equals(truth))
                    .forEach(one -> wrong.putIfAbsent(one, "The program does that at a different point in this run."));
            if (wrong.size() >= LEAST_ANSWERS - 1) {
                questions.add(question(event, truth, wrong, different.values().iterator().next()));
            }
        });
        return questions;
    }

    private Candidate question(Event event, String truth, Map<String, String> wrong, Mutant change) {
        List<Answer> answers = new ArrayList<>();
        List<String> why = new ArrayList<>();
        wrong.entrySet().stream().limit(MOST_ANSWERS - 1).forEach(one -> {
            answers.add(Answer.of(one.getKey()));
            why.add(one.getValue());
        });
        int right = draw.below(answers.size() + 1, "next " + event.id());
        answers.add(right, Answer.of(truth));
        why.add(right, "");
        List<String> steps = new ArrayList<>();
        for (Event one : before(event)) {
            steps.add(told(words, one) + state(one));
        }
        steps.add(words.came(event) + ".");
        Question question = new Question(
                Kind.NEXT_STEP,
                ("These are the first steps of a run of your program, as seen by %s. What does %s do after the"
                        + " last step?")
                        .formatted(words.place(event), words.place(event)),
                Optional.empty(),
                steps,
                answers,
                right,
                new Key(
                        "The program did this in a run of the test %s.".formatted(testId),
                        why,
                        "Which lines of your program cause this behavior?",
                        Optional.empty()));
        return new Candidate(question, change, Consequence.none("next " + event.id()), steps.size() / 2);
    }
}
