package dev.assay.grader.server;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.serving.RegradeRequest;
import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.course.serving.WorkToMark.State;
import dev.assay.grader.input.intake.Wording;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The students whom the visitor may mark in one assignment: who has submitted, how far marking is, and open requests. */
final class Roster {
    private final Visit visit;
    private final String labId;
    private final AssignmentText text;
    private final Map<WorkToMark, State> states = new LinkedHashMap<>();

    private record Row(
            String name, String group, String link, String work, String state, String grade, String gradeLink) {}

    /** An open regrade request in a list. */
    record OpenRequest(String name, String labTitle, String subject, String text, String link) {}

    Roster(Visit visit, String labId) {
        this.visit = visit;
        this.labId = labId;
        text = new AssignmentText(visit.view(), labId);
        visit.course().marking().students(StaffPaths.reader(visit), labId).forEach(one -> states.put(one, one.state()));
    }

    static String words(State state) {
        return switch (state) {
            case NOTHING_TO_MARK -> "Nothing to mark";
            case OPEN -> "Can still submit";
            case GRADING -> "Being graded";
            case UNMARKED -> "To mark";
            case CHANGED -> "To confirm";
            case MARKED -> "Marked";
        };
    }

    private long count(State... wanted) {
        return states.values().stream().filter(List.of(wanted)::contains).count();
    }

    /** The assignment in a few figures. */
    Map<String, Object> summary() {
        long submitted = states.keySet().stream()
                .map(WorkToMark::mark)
                .filter(mark -> mark.isWaiting() || mark.reportedAttempt().isPresent())
                .count();
        boolean isMarked = count(State.MARKED, State.CHANGED) > 0
                || states.keySet().stream().anyMatch(one -> !one.items().isEmpty());
        Map<String, Object> values = new HashMap<>();
        values.put("labTitle", text.title());
        values.put("markingLink", StaffPaths.marking(labId));
        values.put("staffLink", StaffPaths.staff(labId));
        values.put("hasStudents", !states.isEmpty());
        values.put("submitted", states.isEmpty() ? "Nobody yet" : "%d of %d".formatted(submitted, states.size()));
        values.put(
                "marked",
                isMarked
                        ? "%d of %d".formatted(count(State.MARKED), states.size() - count(State.NOTHING_TO_MARK))
                        : "");
        values.put("toConfirm", count(State.CHANGED) == 0 ? "" : Wording.count(count(State.CHANGED), "student"));
        values.put(
                "isPublished",
                visit.view().ledger().reviews().publication(labId).isPresent());
        values.put(
                "hasMarks",
                states.keySet().stream().anyMatch(one -> !one.sheet().filled().isEmpty()));
        return values;
    }

    List<OpenRequest> requests() {
        return states.keySet().stream()
                .flatMap(work -> work.requests().stream()
                        .filter(RegradeRequest::isOpen)
                        .map(one -> new OpenRequest(
                                work.mark().student().label(),
                                text.title(),
                                RequestRow.subject(one),
                                one.question().reason(),
                                StaffPaths.marking(work.mark()))))
                .toList();
    }

    Map<String, Object> page() {
        Map<String, Object> values = summary();
        values.put("title", "Marking " + text.title());
        values.put("script", "staff.js");
        values.put("isFinished", visit.query("finished").isPresent());
        values.put("canMark", count(State.UNMARKED, State.CHANGED) > 0);
        values.put("stillOpen", count(State.OPEN) == 0 ? "" : Wording.count(count(State.OPEN), "student"));
        values.put("requests", requests());
        values.put("rows", states.keySet().stream().map(this::row).toList());
        return values;
    }

    private Row row(WorkToMark work) {
        Mark mark = work.mark();
        String absence = mark.isWaiting() ? "Being graded" : mark.isTooLate() ? "Too late" : "Nothing";
        return new Row(
                mark.student().label(),
                work.group().orElse(""),
                StaffPaths.marking(mark),
                mark.attempt()
                        .map(one -> one.submittedAt().map(text::briefTime).orElse("Yes"))
                        .orElse(absence),
                words(states.get(work)),
                visit.view().term().cellWithState(mark),
                StaffPaths.grade(mark));
    }
}
