package dev.assay.grader.course.decide;

import dev.assay.grader.course.Refusal.Topic;
import java.util.List;

/** The actions that an operation has added to the history, what staff should know about them, and their effect. */
public record Recorded(List<Action> actions, List<Note> notes, GradeEffect effect) {
    /** An entry of the history, with the number that undoes it. */
    public record Action(long number, String summary) {}

    /** Advice on a part of the request. Like a refusal, it names no option or form field. */
    public record Note(Topic topic, String text) {}

    Recorded with(List<Note> advice) {
        return new Recorded(actions, advice, effect);
    }
}
