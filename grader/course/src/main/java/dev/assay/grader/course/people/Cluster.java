package dev.assay.grader.course.people;

import dev.assay.grader.course.model.Identifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Accounts that are known to belong to one person so far, and the evidence that another cluster is not that person. */
final class Cluster {
    private final List<Account> accounts = new ArrayList<>();
    private final List<Identifier> identifiers = new ArrayList<>();

    Cluster(Account account) {
        accounts.add(account);
        identifiers.addAll(account.identifiers());
    }

    void absorb(Cluster other) {
        accounts.addAll(other.accounts);
        identifiers.addAll(other.identifiers);
    }

    List<Account> accounts() {
        return accounts;
    }

    /** The folded values of one kind of identifier. */
    Set<String> values(Identifier.Kind kind) {
        return identifiers.stream()
                .filter(one -> one.kind() == kind)
                .map(Identifier::folded)
                .collect(Collectors.toSet());
    }

    /** Whether both have identifiers of a kind, and none in common. */
    boolean differsIn(Identifier.Kind kind, Cluster other) {
        Set<String> own = values(kind);
        Set<String> others = other.values(kind);
        return !own.isEmpty() && !others.isEmpty() && Collections.disjoint(own, others);
    }

    /** Whether Moodle gave them different numbers in the same lab. */
    boolean differsInMoodle(Cluster other) {
        return identifiers.stream()
                .filter(one -> one.kind() == Identifier.Kind.MOODLE && !other.identifiers.contains(one))
                .anyMatch(one -> other.identifiers.stream()
                        .anyMatch(two -> two.kind() == one.kind() && two.scope().equals(one.scope())));
    }

    /** Whether a numeric id, which may be a Canvas number, is the only id here and the other has another number. */
    boolean looksLikeOtherCanvasUser(Cluster other) {
        Set<String> numbers = other.values(Identifier.Kind.CANVAS);
        return values(Identifier.Kind.CANVAS).isEmpty()
                && values(Identifier.Kind.ID).stream()
                        .anyMatch(id -> id.matches("\\d+") && !numbers.isEmpty() && !numbers.contains(id));
    }

    /** Whether both have names, and every pair of names satisfies a test. */
    boolean allNames(Cluster other, BiPredicate<String, String> test) {
        List<String> own = names();
        List<String> others = other.names();
        return !own.isEmpty()
                && !others.isEmpty()
                && own.stream().allMatch(one -> others.stream().allMatch(two -> test.test(one, two)));
    }

    private List<String> names() {
        return accounts.stream()
                .map(Account::fullName)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Whether one download, roster or class list had both, as separate entries. */
    boolean sharesRun(Cluster other) {
        return sharesRun(other, account -> true);
    }

    /** Whether both are rows of one class list. */
    boolean sharesList(Cluster other) {
        return sharesRun(other, Account::isListed);
    }

    private boolean sharesRun(Cluster other, Predicate<Account> counts) {
        return accounts.stream()
                .filter(counts)
                .anyMatch(one -> other.accounts.stream()
                        .filter(counts)
                        .anyMatch(two -> !Collections.disjoint(one.runs(), two.runs())));
    }

    /** Whether an earlier release wrote all of it. Two such students stay two, so their grades export as before. */
    boolean isFromEarlierRelease() {
        return accounts.stream().allMatch(account -> account.runs().isEmpty());
    }
}
