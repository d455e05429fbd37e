package dev.assay.grader.course;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An entry in a store's history. Actions never change stored submissions or grades. They are applied when the store is
 * read, so each can be undone, except {@link Kind#ERASE}.
 *
 * @param number its position in the history, from 1; 0 before it is stored
 * @param labId empty if it is not about one lab
 * @param account the key of the student's account; empty if it is not about a student
 * @param subject the digest of a submission, or a rubric item; empty for other kinds
 * @param submittedAt the stored time of that submission
 * @param value depends on the kind
 */
public record Action(
        long number,
        Instant time,
        Kind kind,
        String labId,
        String account,
        String subject,
        Optional<Instant> submittedAt,
        String value,
        String reason) {

    /** What an action does. The names are stored. */
    public enum Kind {
        /** A submission no longer counts for a student. */
        WITHDRAW,
        /** Nothing that a run read counts any longer. The value is the run's number. */
        WITHDRAW_RUN,
        /** A submission has another time. The value is an ISO instant. */
        RETIME,
        /** The account belongs to the owner of the account in the value. */
        MERGE,
        /** The account does not belong to the owner of the account in the value. */
        SEPARATE,
        /** The student has left the course. */
        DROP,
        /** A student's data was deleted. The action does not say whose. */
        ERASE,
        /** Manual points for a rubric item. The value is in hundredths of a point. */
        POINTS,
        /** An earlier action no longer applies. The value is its number. */
        UNDO
    }

    /** A new action that is not about one lab. */
    public static Action of(Kind kind, String account, String value, String reason) {
        return new Action(0, Instant.now(), kind, "", account, "", Optional.empty(), value, reason);
    }

    /** The same action about a submission or a rubric item in a lab. */
    public Action about(String lab, String newSubject, Optional<Instant> storedTime) {
        return new Action(number, time, kind, lab, account, newSubject, storedTime, value, reason);
    }

    Action forAccount(String key) {
        return new Action(number, time, kind, labId, key, subject, submittedAt, value, reason);
    }

    /** The actions of a history that have not been undone, oldest first. An undo can itself be undone. */
    public static List<Action> inForce(List<Action> history) {
        Set<Long> undone = new HashSet<>();
        List<Action> inForce = new ArrayList<>();
        for (Action action : history.reversed()) {
            if (!undone.contains(action.number())) {
                inForce.add(action);
                if (action.kind() == Kind.UNDO) {
                    undone.add(Long.parseLong(action.value()));
                }
            }
        }
        return List.copyOf(inForce.reversed());
    }
}
