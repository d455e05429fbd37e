package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.Reviews;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.Policy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies the marks from the browser to one lab's grades.
 *
 * <p>Marks belong to the work that counts, but under a cap they can also decide which work that is. So a term is first
 * calculated with the marks for the work that was marked last. It is calculated again if {@link #follow} finds that other
 * work counts, which has other points.
 */
public final class LabMarking {
    private final Reviews reviews;
    private final String labId;
    private final Map<String, MarkedWork> counting = new HashMap<>();
    private final Supplier<DesignHistory> newHistory;
    private DesignHistory designs;

    LabMarking(Ledger ledger, Policy policy, String labId) {
        this.reviews = ledger.reviews();
        this.labId = labId;
        newHistory = () -> new DesignHistory(ledger, policy, labId);
    }

    /** The students' design answers. */
    public synchronized DesignHistory designs() {
        if (designs == null) {
            designs = newHistory.get();
        }
        return designs;
    }

    /** The work that a final grade is for. */
    public MarkedWork work(Mark mark) {
        return new MarkedWork(
                mark.attempt().map(one -> one.graded().digest()).orElse(""),
                Stream.concat(designs().of(mark, false).newest().stream(), designs().documents(mark).stream())
                        .toList());
    }

    boolean isPublished() {
        return reviews.publication(labId).isPresent();
    }

    /** The sheet with which a student's grade is calculated; empty if nobody has marked them in the browser. */
    Optional<MarkSheet> sheet(String studentId) {
        List<Entry> actions = reviews.inForce(labId, studentId);
        return actions.reversed().stream()
                .filter(one -> one.decision() instanceof Decision.Marking)
                .findFirst()
                .map(last -> MarkSheet.of(
                        actions,
                        counting.getOrDefault(studentId, MarkSheet.marking(last).work())));
    }

    /** Notes which work counts for a student, and returns whether that changes their points. */
    boolean follow(Mark mark) {
        String id = mark.student().id();
        Optional<List<Entry>> before = sheet(id).map(MarkSheet::points);
        before.ifPresent(_ -> counting.put(id, work(mark)));
        return !before.equals(sheet(id).map(MarkSheet::points));
    }

    /** A grade with the published comments on its work. */
    Mark withComments(Mark mark) {
        return sheet(mark.student().id())
                .filter(sheet ->
                        isPublished() && !mark.isExcused() && sheet.work().equals(work(mark)))
                .map(sheet -> mark.withComments(sheet.comments()))
                .orElse(mark);
    }

    /**
     * Reports why the marks from the browser hold a grade back.
     *
     * @param hasPoints whether any of their points count in it
     */
    void check(Mark mark, boolean hasPoints, Problems problems) {
        boolean isForOtherWork = sheet(mark.student().id()).stream()
                .flatMap(sheet -> sheet.filled().stream())
                .anyMatch(entry -> !MarkSheet.marking(entry).work().equals(work(mark)));
        if (isForOtherWork) {
            problems.add(ProblemType.CHANGED_WORK, labId, mark.student());
        }
        if (hasPoints && !isPublished()) {
            problems.add(ProblemType.UNPUBLISHED, labId, mark.student());
        }
    }

    /** Points whose account is gone may belong to any student for whom the marked sources count. */
    void checkUnclaimed(List<Mark> marks, Problems problems) {
        for (Entry entry : reviews.unclaimed(labId)) {
            if (entry.decision() instanceof Decision.ItemPoints points && !points.isCleared()) {
                List<String> students = marks.stream()
                        .filter(mark -> work(mark).equals(points.work())
                                && sheet(mark.student().id()).isEmpty())
                        .map(mark -> mark.student().id())
                        .toList();
                if (!students.isEmpty()) {
                    String detail = "%s for %s in %s, whose work now counts for %s"
                            .formatted(points.value(), points.item(), entry.label(), String.join(", ", students));
                    problems.add(ProblemType.UNKNOWN_RECIPIENT, labId, students, detail, Evidence.of(entry.number()));
                }
            }
        }
    }
}
