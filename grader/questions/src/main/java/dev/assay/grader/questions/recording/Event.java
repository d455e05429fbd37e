package dev.assay.grader.questions.recording;

import java.util.List;

/**
 * One step of a recorded test.
 *
 * @param index its position in the test's log, from 0
 * @param call the innermost call that it is part of
 * @param values as {@link Site.Kind} describes them
 * @param line the statement that was running
 * @param isExternal whether it is a call that leaves the student's code, or the result of one
 * @param previousChange for a field, the index of the last earlier event that may have changed it; otherwise -1
 */
public record Event(
        int index, Site site, Call call, List<Value> values, Line line, boolean isExternal, int previousChange) {
    public Event {
        values = List.copyOf(values);
    }

    public Site.Kind kind() {
        return site.kind();
    }

    /** Whether it is a call that the lab answers. */
    public boolean isLabCall() {
        return isExternal && kind() == Site.Kind.LAB_CALL;
    }

    /** Whether it marks the start of a line or statement. */
    public boolean isStep() {
        return kind() == Site.Kind.LINE || kind() == Site.Kind.STATEMENT;
    }

    /** Identifies the field of a read or write, including the object that has it. */
    public List<Object> field() {
        return List.of(values.size() > 1 ? values.getFirst() : site.owner(), site.name());
    }
}
