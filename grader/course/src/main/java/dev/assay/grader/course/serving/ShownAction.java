package dev.assay.grader.course.serving;

import dev.assay.grader.course.decide.HistoryText;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.store.ClassStore;

/**
 * An action of the history, for a page.
 *
 * @param author the name of a member of staff, or else what the history has
 */
public record ShownAction(Entry entry, boolean isInForce, String author) {
    static ShownAction of(Entry entry, boolean isInForce, CourseView view, ClassStore store) {
        String id = store.history().authorOf(entry).orElse("unknown");
        String name = view.members()
                .withKey(Member.Staff.KEY_PREFIX + id)
                .map(Member::name)
                .orElse(id);
        return new ShownAction(entry, isInForce, name);
    }

    /** What was decided, and why. */
    public String text() {
        return HistoryText.describe(entry, isInForce);
    }
}
