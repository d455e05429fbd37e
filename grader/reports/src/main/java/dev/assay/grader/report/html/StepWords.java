package dev.assay.grader.report.html;

import dev.assay.grader.trace.FailedRun;
import dev.assay.grader.trace.FailedRun.Event;
import dev.assay.grader.trace.FailedRun.Message;
import java.util.List;

/** The steps of a recorded run in the words of the report, for those who tell them elsewhere. */
public final class StepWords {
    private final EventWords words;

    /** The words for the steps of one run. */
    public StepWords(FailedRun run) {
        this.words = new EventWords(run);
    }

    /** Where it happens; empty for a fault of the network. */
    public String place(Event event) {
        return event.lane().isPresent() ? words.lane(event.lane().getAsInt()) : "";
    }

    /** What came, as a sentence without its end: {@code S1 receives RequestVote from S0 (term 3)}. */
    public String came(Event event) {
        Message message = words.handledBy(event);
        String what = message == null
                ? words.predicate(event) + (words.object(event).isEmpty() ? "" : " " + words.object(event))
                : "receives %s from %s%s%s".formatted(
                        message.type(),
                        words.lane(message.from()),
                        words.isCopy(event) ? " a second time" : "",
                        message.body().isEmpty() ? "" : " (%s)".formatted(EventWords.fields(message.body())));
        return (place(event) + " " + what).strip();
    }

    /** What was done then that others can see, in order. */
    public List<String> effects(Event event) {
        return EventEffects.of(event, words).stream().map(EventEffects.Deed::text).toList();
    }
}
