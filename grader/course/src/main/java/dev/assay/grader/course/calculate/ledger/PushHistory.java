package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Push;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Decides which pushes are attempts. The result depends on the stored pushes, and not on the order of storing them. */
public final class PushHistory {
    private PushHistory() {}

    /** What a push is for the student's grade. */
    public enum Kind {
        ATTEMPT,
        /** It has the sources of the previous push or attempt. A late edit of a README must not make the work late. */
        UNCHANGED,
        /** It has the sources of a version of the lab's template. */
        TEMPLATE,
        /** A member of staff changed the sources. */
        STAFF
    }

    /** A push and its kind. */
    public record Item(Push push, Kind kind) {}

    /**
     * Classifies a lab's pushes, and returns them oldest first. A push that repeats the previous commit is left out: it
     * is a renamed branch, or an estimate that GitHub's record has replaced.
     *
     * @param templates the digests of the template's sources
     * @param staff logins in any case; staff are students in the repositories that are named after them
     */
    public static List<Item> of(
            List<Push> pushes, Set<String> templates, List<String> staff, Predicate<Push> mergesStudentWork) {
        Map<Long, Push> previous = new HashMap<>();
        Map<Long, String> lastAttempt = new HashMap<>();
        List<Item> items = new ArrayList<>();
        for (Push push : pushes.stream()
                .sorted(Comparator.comparing(Push::pushedAt)
                        .thenComparingLong(Push::repository)
                        .thenComparingInt(Push::sequence)
                        .thenComparing(Push::isRecorded)
                        .thenComparing(Push::commit))
                .toList()) {
            Push before = previous.put(push.repository(), push);
            if (before != null && before.commit().equals(push.commit())) {
                continue;
            }
            String digest = push.submission();
            if (templates.contains(digest)) {
                items.add(new Item(push, Kind.TEMPLATE));
            } else if ((before != null && before.submission().equals(digest))
                    || digest.equals(lastAttempt.get(push.repository()))) {
                items.add(new Item(push, Kind.UNCHANGED));
            } else if (staff.stream().anyMatch(push.pusher()::equalsIgnoreCase)
                    && !mergesStudentWork.test(push)
                    && !Identifier.github(push.pusher()).equalsIgnoreCase(push.account())) {
                items.add(new Item(push, Kind.STAFF));
            } else {
                items.add(new Item(push, Kind.ATTEMPT));
                lastAttempt.put(push.repository(), digest);
            }
        }
        return items;
    }
}
