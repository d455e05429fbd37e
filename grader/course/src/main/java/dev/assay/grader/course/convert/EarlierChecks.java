package dev.assay.grader.course.convert;

import dev.assay.grader.course.calculate.Inquiry;
import dev.assay.grader.course.calculate.LabChecks;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.OpenDoubt;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Checklist;
import dev.assay.grader.course.model.Receipt;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which doubts withheld grades in versions 0.11.0 and 0.12.0. This is history, so later doubts are never added here. */
final class EarlierChecks {
    private static final Set<String> OF_0_11 = names("""
            NOT_TESTED DOUBTFUL_COPY CPU_TIME UNSUPPORTED_CALL FORBIDDEN_CALL UNREAD_TESTS LOWERED_SCORE
            ONLY_OTHER_BRANCH LATE_MERGE STAFF_SUBMISSION SEVERAL_REPOSITORIES UNRECORDED_PUSH NO_TIME LATE_IN_CANVAS
            BACKDATED_COMMIT EARLIER_THAN_CANVAS UNCLEAR_SECTION UNDECLARED_SECTION CHANGED_SECTION UNMOVED_SECTION
            UNCLEAR_EXTENSION CONTRADICTED_ACTION ACTION_BEFORE_GOALS CHANGED_AFTER_WITHDRAWAL REPAIR_READ_AGAIN
            UNUSED_CORRECTION OUTDATED_CORRECTION""");
    private static final Set<String> ADDED_IN_0_12 = names("""
            LOWERED_GRADE OTHER_BRANCH CHANGED_UPLOAD BEHIND_UPSTREAM UNCOMMITTED_EDITS SHALLOW_CLONE TOO_MANY_COMMITS
            TOO_MANY_ATTEMPTS UNREAD_HISTORY UNREAD_AT_DEADLINE""");

    private EarlierChecks() {}

    private static Set<String> names(String text) {
        return Set.of(text.split("\\s+"));
    }

    /** It examined few branches. A fall or a missed deadline that appears later says nothing about the stored work. */
    static Checklist of11(long lastRun) {
        Set<String> causes = new HashSet<>(OF_0_11);
        causes.removeAll(names("ONLY_OTHER_BRANCH LATE_MERGE"));
        causes.addAll(names("LOWERED_GRADE UNREAD_AT_DEADLINE"));
        return new Checklist(lastRun, causes);
    }

    /** It did not notice every history that cannot be read. */
    static Checklist of12(long lastRun) {
        Set<String> causes = new HashSet<>(OF_0_11);
        causes.addAll(ADDED_IN_0_12);
        causes.remove("UNREAD_HISTORY");
        return new Checklist(lastRun, causes);
    }

    /** Whether version 0.12.0 raised a doubt about a grade. Later work made an assumed score lapse, even if it counted. */
    static boolean raisedIn12(OpenDoubt doubt, Inquiry grade) {
        List<Attempt> later =
                doubt.subject().stream().flatMap(grade::attemptsAfter).toList();
        boolean hasLapsed = doubt.isAssumed()
                && later.stream()
                        .anyMatch(one -> one.score().isGraded()
                                && one.receipt().filter(Receipt::isStarter).isEmpty());
        boolean hasLaterCommit = doubt.cause().equals("NOT_TESTED")
                && doubt.subject().filter(LabChecks::isCommit).isPresent()
                && later.stream().anyMatch(LabChecks::isCommit);
        boolean wasKnown = OF_0_11.contains(doubt.cause()) || ADDED_IN_0_12.contains(doubt.cause());
        return wasKnown && !hasLapsed && !hasLaterCommit;
    }

    /** The same for version 0.11.0. */
    static boolean raisedIn11(OpenDoubt doubt, Inquiry grade) {
        return OF_0_11.contains(doubt.cause())
                && raisedIn12(doubt, grade)
                && doubt.subject()
                        .filter(one -> wasSkippedIn11(doubt.cause(), doubt.mark(), one))
                        .isEmpty();
    }

    /** Version 0.11.0 checked only some of a student's attempts, and only some runtimes. */
    static boolean wasSkippedIn11(String cause, Mark mark, Attempt attempt) {
        List<Attempt> all = mark.basis().standing().attempts();
        int index = all.indexOf(attempt);
        int counted = mark.attempt().map(all::indexOf).orElse(all.size());
        return switch (cause) {
            case "NOT_TESTED", "DOUBTFUL_COPY" ->
                index < counted
                        || (attempt.receipt().isEmpty() && attempt.repair().isEmpty())
                        || (index != counted && index != all.size() - 1 && LabChecks.isCommit(attempt));
            case "CPU_TIME", "NO_TIME", "LATE_IN_CANVAS", "BACKDATED_COMMIT", "EARLIER_THAN_CANVAS" -> index != counted;
            case "FORBIDDEN_CALL", "LOWERED_SCORE" -> attempt.score().isMetered();
            default -> false;
        };
    }
}
