package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Grouping;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells whose uploads count for a student, and whether the student may see them. */
public final class GroupWork {
    private GroupWork() {}

    /** The keys of the student's own accounts, and of the partners' accounts whose work counts for the student. */
    public static Set<String> accounts(Ledger ledger, String labId, Person student) {
        Stream<String> ofPartners = ledger.group(labId, student).stream()
                .flatMap(name -> ledger.groups(labId).getOrDefault(name, List.of()).stream())
                .flatMap(partner -> partner.accounts().stream().map(Account::key))
                .filter(key -> ledger.recipients(labId, key).contains(student));
        // A dropped partner is in no group, but their work still counts.
        Stream<String> ofAttempts = ledger.submissions(labId).getOrDefault(student.id(), List.of()).stream()
                .map(one -> one.stored().account());
        return Stream.of(student.accounts().stream().map(Account::key), ofPartners, ofAttempts)
                .flatMap(keys -> keys)
                .collect(Collectors.toSet());
    }

    /**
     * A period in which a student could see the results of some accounts.
     *
     * @param until exclusive
     */
    record Access(Set<String> accounts, Instant from, Instant until) {}

    /** Whose results a student has been able to see, and when. Groups that no groups file states have always applied. */
    static List<Access> history(Ledger ledger, String labId, Person student) {
        List<Grouping> versions = ledger.groupings(labId);
        List<Access> periods = new ArrayList<>();
        Set<String> always = new HashSet<>(accounts(ledger, labId, student));
        for (int i = 0; i < versions.size(); i++) {
            boolean isCurrent = i == versions.size() - 1;
            Set<String> shared = ofTeam(ledger, labId, versions.get(i), student);
            if (isCurrent) {
                always.removeAll(shared);
            }
            Instant until = isCurrent ? Instant.MAX : versions.get(i + 1).since();
            periods.add(new Access(shared, versions.get(i).since(), until));
        }
        periods.add(new Access(always, Instant.MIN, Instant.MAX));
        return periods;
    }

    /** The accounts of a student's partners, and those of their team itself, such as its repository. */
    private static Set<String> ofTeam(Ledger ledger, String labId, Grouping version, Person student) {
        String team = version.teams().get(student.id());
        if (team == null) {
            return Set.of();
        }
        Stream<String> ofPartners = version.members().get(team).stream()
                .filter(member -> !member.id().equals(student.id()))
                .flatMap(partner -> partner.accounts().stream().map(Account::key));
        Stream<String> ofTeam = ledger.groups(labId).getOrDefault(team, List.of()).stream()
                .flatMap(member -> ledger.submissions(labId).getOrDefault(member.id(), List.of()).stream())
                .map(one -> one.stored().account())
                .filter(key -> ledger.classList()
                        .owner(key)
                        .filter(owner -> owner.isListed() || version.teams().containsKey(owner.id()))
                        .isEmpty());
        return Stream.concat(ofPartners, ofTeam).collect(Collectors.toSet());
    }

    /** Whether no problem puts it in doubt that the student of a mark shares the work of their group. */
    public static boolean isShared(Term term, Mark mark) {
        return term.problemsOf(mark).stream()
                .noneMatch(problem -> problem.type() instanceof ProblemType type && type.doubtsOwnership());
    }
}
