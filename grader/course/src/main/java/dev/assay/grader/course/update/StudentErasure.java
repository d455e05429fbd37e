package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Mentions;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.Erasure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Works out what belongs to a student, and has the store delete it. */
record StudentErasure(ClassStore store, Ledger ledger, Person person) {
    /** Returns what stays in the database. */
    List<String> erase(String reason) {
        Set<String> accounts = accounts();
        List<Erasure.Handover> handovers = handovers(accounts);
        Map<String, String> teammates = teammatesWithUploads(accounts);
        Map<String, String> partners = partners();
        List<String> remains = new ArrayList<>(store.erase(
                new Erasure.Request(
                        person.id(),
                        accounts,
                        new Mentions(person, ledger.classList()),
                        text -> ledger.classList().findOne(text, "").equals(Optional.of(person)),
                        lab -> ledger.groups(lab).keySet(),
                        handovers,
                        teammates,
                        partners),
                reason));
        for (String lab : ledger.labs()) {
            List<Attempt> own = ledger.submissions(lab).getOrDefault(person.id(), List.of());
            if (own.stream()
                    .anyMatch(one -> store.hasSources(one.digest())
                            || store.hasSources(one.graded().digest()))) {
                remains.add("the source files for %s, which also count for another student and may name their author"
                        .formatted(lab));
            }
            if (own.stream().flatMap(one -> one.receipt().stream()).anyMatch(store.leftOutFiles()::has)) {
                remains.add(
                        "the left-out files of the team's uploads for %s, which a teammate keeps and which may name the student"
                                .formatted(lab));
            }
        }
        for (String lab : teammates.keySet()) {
            remains.add("the team's uploads to the server for %s, which a teammate keeps and which may name the student"
                    .formatted(lab));
        }
        partners.keySet().stream()
                .filter(lab -> ledger.designVersions(lab).stream()
                        .anyMatch(one -> accounts.contains(one.account())
                                && !one.digest().isEmpty()))
                .map(
                        "the group's design answer or documents for %s, which a partner keeps and which may name the student"
                                ::formatted)
                .forEach(remains::add);
        return remains;
    }

    /** Another member's account for each lab in which this student has a group. */
    private Map<String, String> partners() {
        Map<String, String> partners = new TreeMap<>();
        for (String lab : ledger.labs()) {
            ledger.group(lab, person).stream()
                    .flatMap(name -> ledger.groups(lab).getOrDefault(name, List.of()).stream())
                    .filter(other -> !other.id().equals(person.id()))
                    .findFirst()
                    .ifPresent(other -> partners.put(lab, other.key()));
        }
        return partners;
    }

    /** One teammate's account for each lab in which this student has uploaded the team's work to the server. */
    private Map<String, String> teammatesWithUploads(Set<String> accounts) {
        Map<String, String> teammates = new TreeMap<>();
        for (String lab : store.uploads().labsOf(accounts)) {
            ledger.recipients(lab, person.key()).stream()
                    .filter(other -> !other.id().equals(person.id()))
                    .min(Comparator.comparing(other -> ledger.isDropped(other.id())))
                    .ifPresent(other -> teammates.put(lab, other.key()));
        }
        return teammates;
    }

    /** Includes accounts that only withdrawn runs have named. */
    private Set<String> accounts() {
        Set<String> accounts = new TreeSet<>();
        ClassList ever = ledger.ofAllRuns();
        for (Account account : person.accounts()) {
            accounts.add(account.key());
            ever.owner(account.key()).stream()
                    // A namesake in a withdrawn run is not this student.
                    .filter(owner -> ever.notices().stream()
                            .noneMatch(notice -> notice.isJoined()
                                    && notice.people().contains(owner)
                                    && notice.shared().kind() == Identifier.Kind.NAME))
                    .flatMap(owner -> owner.accounts().stream())
                    .map(Account::key)
                    .filter(key -> ledger.classList().owner(key).isEmpty())
                    .forEach(accounts::add);
        }
        return accounts;
    }

    /** Teammates keep a submission that this student uploaded for the team. */
    private List<Erasure.Handover> handovers(Set<String> accounts) {
        return ledger.labs().stream()
                .flatMap(lab -> ledger.submissions(lab).values().stream()
                        .flatMap(List::stream)
                        .filter(one -> !one.student().id().equals(person.id())
                                && accounts.contains(one.stored().account()))
                        .flatMap(one -> Stream.of(one.stored(), one.graded())
                                .distinct()
                                .map(stored -> new Erasure.Handover(
                                        lab,
                                        stored,
                                        one.receipt().map(Receipt::leftOut).orElse(""),
                                        ledger.classList()
                                                .withId(one.student().id())
                                                .orElseThrow()
                                                .key()))))
                .toList();
    }
}
