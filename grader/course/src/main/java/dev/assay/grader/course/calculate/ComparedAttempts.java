package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the attempts that are compared with each other for copying. */
public final class ComparedAttempts {
    private record GroupCode(String group, String digest) {}

    private ComparedAttempts() {}

    /**
     * For each student, the attempt that counts, or else the latest readable one; sorted by student id. Of the members
     * of a group who share a submission, only the first is included.
     *
     * @param marks the final grades in this lab
     */
    public static List<Attempt> of(Ledger ledger, String labId, List<Mark> marks) {
        SortedMap<String, Attempt> chosen = new TreeMap<>();
        Stream.concat(ledger.attempts(labId).stream(), marks.stream().flatMap(mark -> mark.attempt().stream()))
                .filter(attempt -> attempt.graded().wasRead())
                .forEach(attempt -> chosen.put(attempt.student().id(), attempt));
        Set<GroupCode> seen = new HashSet<>();
        List<Attempt> distinct = new ArrayList<>();
        chosen.forEach((id, attempt) -> {
            Optional<String> group =
                    ledger.group(labId, ledger.classList().withId(id).orElseThrow());
            if (group.isEmpty() || seen.add(new GroupCode(group.get(), attempt.digest()))) {
                distinct.add(attempt);
            }
        });
        return distinct;
    }
}
