package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the problems and notes about one lab's repositories on GitHub for which no other grade can be calculated. */
final class PushChecks {
    private final Ledger ledger;
    private final String labId;
    private final Problems problems;
    private final Map<String, List<Rename>> renamed = new HashMap<>();

    /** A repository that has pushes from the time when its name stood for another account. */
    private record Rename(String from, String to) {}

    PushChecks(Ledger ledger, String labId, Problems problems) {
        this.ledger = ledger;
        this.labId = labId;
        this.problems = problems;
        Map<Long, String> accounts = new HashMap<>();
        ledger.repositories(labId).forEach(repository -> accounts.put(repository.id(), repository.account()));
        Set<Rename> renames = new TreeSet<>(Comparator.comparing(Rename::from).thenComparing(Rename::to));
        for (Push push : ledger.pushes(labId)) {
            renames.add(new Rename(push.account(), accounts.getOrDefault(push.repository(), push.account())));
        }
        for (Rename rename : renames) {
            Set<String> earlier = recipients(rename.from());
            Set<String> affected = recipients(rename.to());
            if (!affected.equals(earlier)) {
                affected.addAll(earlier);
                affected.forEach(id ->
                        renamed.computeIfAbsent(id, _ -> new ArrayList<>()).add(rename));
            }
        }
    }

    private Set<String> recipients(String account) {
        return ledger.recipients(labId, account).stream()
                .map(Person::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    void check(Inquiry grade) {
        Mark mark = grade.mark();
        for (Rename one : renamed.getOrDefault(mark.student().id(), List.of())) {
            add(
                    ProblemType.RENAMED_REPOSITORY,
                    mark,
                    one.from() + " to " + one.to(),
                    Released.RENAME.of(one.from(), one.to()));
        }
        grade.pushes().repositories(mark).forEach(one -> {
            if (!one.failure().isEmpty()) {
                add(ProblemType.UNREAD_PUSHES, mark, one.failure(), Released.STUDENT_VALUE.of(one.failure()));
            }
            if (one.isMissing()) {
                Evidence evidence = Evidence.of(one.id(), one.readVersion()).causedBy("MISSING_REPOSITORY");
                add(ProblemType.UNREAD_PUSHES, mark, "GitHub no longer lists the repository", evidence);
            }
        });
        mark.attempt()
                .flatMap(one -> grade.pushes().of(mark, one))
                .filter(push -> grade.isLate(push.pushedAt()) && !push.pusher().isEmpty() && !isByRecipient(push))
                .ifPresent(push -> addAboutPusher(ProblemType.UNKNOWN_PUSHER, grade, push));
        List<PushHistory.Item> changes = PushDoubts.changes(grade);
        if (changes.isEmpty() || PushDoubts.submittedByStaff(grade).isPresent()) {
            return;
        }
        PushHistory.Item last = changes.getLast();
        if (PushDoubts.unsettledByStaff(grade).contains(last.push())) {
            addAboutPusher(ProblemType.STAFF_PUSH, grade, last.push());
        } else if (last.kind() == PushHistory.Kind.TEMPLATE && grade.attempts().isEmpty() && !mark.isWaiting()) {
            add(ProblemType.UNTOUCHED_STARTER, mark, "so the repository counts as no submission", Evidence.of());
        }
    }

    private boolean isByRecipient(Push push) {
        return ledger.recipients(labId, push.account()).stream()
                .flatMap(person -> person.identifiers().stream())
                .anyMatch(id -> id.value().equalsIgnoreCase(push.pusher()));
    }

    private void addAboutPusher(ProblemType type, Inquiry grade, Push push) {
        add(type, grade.mark(), PushDoubts.describe(grade, push), Evidence.of(push.commit()));
    }

    private void add(ProblemType type, Mark mark, String detail, Evidence evidence) {
        problems.add(type, labId, mark.student(), detail, evidence);
    }
}
