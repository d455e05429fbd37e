package dev.assay.grader.course.folder;

import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.Run;
import dev.assay.grader.course.gradebook.GradeChanges;
import dev.assay.grader.course.gradebook.Term;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/** The changes that an update prints: its own, and those since the previous update printed its changes. */
public final class UpdateReport {
    private final ClassStore store;
    private final Collection<String> installedLabs;
    private final Map<GradeChanges.Key, GradeChanges.Grade> atStart;
    private Ledger ledger;
    private Term term;

    /** Remembers the grades before the update. */
    public UpdateReport(ClassStore store, Collection<String> installedLabs) {
        this.store = store;
        this.installedLabs = installedLabs;
        atStart = GradeChanges.of(term());
        boolean isFirstUpdate = store.readings().runs().stream().noneMatch(Run::hasCourseSubmissions);
        if (isFirstUpdate && store.reportedGrades().read().isEmpty()) {
            store.reportedGrades().write(atStart);
        }
    }

    /** The current grades, which are calculated again only after a write. */
    public Term term() {
        if (!store.ledger().equals(ledger)) {
            ledger = store.ledger();
            term = Term.of(ledger, installedLabs);
        }
        return term;
    }

    /** Prints a line for each changed grade and returns their number. If it is interrupted, the next update prints them. */
    public int printChanges(Consumer<String> print) {
        Map<GradeChanges.Key, GradeChanges.Grade> now = GradeChanges.of(term());
        Map<GradeChanges.Key, GradeChanges.Grade> reported =
                store.reportedGrades().read();
        SortedMap<GradeChanges.Key, String> lines = GradeChanges.between(reported, now);
        lines.putAll(GradeChanges.between(atStart, now));
        lines.values().forEach(print);
        if (!reported.equals(now)) {
            store.reportedGrades().write(now);
        }
        return lines.size();
    }
}
