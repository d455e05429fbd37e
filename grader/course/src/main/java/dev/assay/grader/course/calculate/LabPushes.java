package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.UnreadTests;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The repositories and pushes of one lab on GitHub, by the students for whom they count. */
final class LabPushes {
    private final Map<String, List<Push.Repository>> repositories = new HashMap<>();
    private final Map<String, List<PushHistory.Item>> items = new HashMap<>();
    private final Map<String, List<Push>> all = new HashMap<>();
    private final UnreadTests unreadTests;

    LabPushes(Ledger ledger, String labId) {
        ledger.repositories(labId).forEach(one -> put(repositories, ledger.recipients(labId, one.account()), one));
        ledger.pushHistory(labId)
                .forEach(one -> put(items, ledger.recipients(labId, one.push().account()), one));
        ledger.pushes(labId).forEach(one -> put(all, ledger.recipients(labId, one.account()), one));
        unreadTests = UnreadTests.parse(ledger.setting(labId, UnreadTests.SETTING));
    }

    private static <T> void put(Map<String, List<T>> byStudent, List<Person> people, T value) {
        people.forEach(person ->
                byStudent.computeIfAbsent(person.id(), _ -> new ArrayList<>()).add(value));
    }

    Stream<Push.Repository> repositories(Mark mark) {
        return repositories.getOrDefault(mark.student().id(), List.of()).stream();
    }

    /** A student's pushes with what they are for the grade, oldest first. */
    Stream<PushHistory.Item> items(Mark mark) {
        return items.getOrDefault(mark.student().id(), List.of()).stream();
    }

    /** Includes the pushes that repeat the previous commit. */
    Stream<Push> all(Mark mark) {
        return all.getOrDefault(mark.student().id(), List.of()).stream();
    }

    /** The push that an attempt is; empty for an attempt that was uploaded or retimed. */
    Optional<Push> of(Mark mark, Attempt attempt) {
        return items(mark)
                .filter(item -> item.kind() == PushHistory.Kind.ATTEMPT)
                .map(PushHistory.Item::push)
                .filter(push -> push.submission().equals(attempt.digest())
                        && attempt.submittedAt().equals(Optional.of(push.pushedAt())))
                .findFirst();
    }

    /** The pushes and uploads that were stored before the lab graded students' own tests. */
    UnreadTests unreadTests() {
        return unreadTests;
    }
}
