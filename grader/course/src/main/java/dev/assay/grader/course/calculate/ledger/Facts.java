package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Membership;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The accounts in a store, and what a set of runs says about them. */
final class Facts {
    private final Map<String, Draft> drafts = new HashMap<>();
    private final Map<String, Map<String, Map<Fact.Kind, Stated>>> byLab = new HashMap<>();
    private final Set<String> groups = new HashSet<>();
    private final Set<String> formerlyListed = new HashSet<>();
    private final Map<String, List<Fact>> listRows = new HashMap<>();
    private final Map<LabAccount, List<Membership>> memberships = new HashMap<>();
    private final Map<LabAccount, List<String>> doubtfulRows = new HashMap<>();

    private record LabAccount(String labId, String account) {}

    /** A value and the run that stated it. */
    private record Stated(long run, String value) {}

    private static final class Draft {
        private String name = "";
        private String email = "";
        private boolean isListed;
        private final Set<String> aliases = new HashSet<>();
        private final Set<String> sections = new HashSet<>();
        private final Set<Long> runs = new HashSet<>();
    }

    /**
     * @param students those that were stored before there were runs
     * @param runs the runs that count, oldest first
     * @param classListRevision the revision that replaces earlier rows of the class list; empty to keep all rows
     */
    Facts(List<Student> students, Map<Long, List<Fact>> byRun, List<Run> runs, Optional<Revision> classListRevision) {
        for (Student student : students) {
            Draft draft = draft(student.id());
            draft.name = Account.of(student).name();
            draft.email = student.email();
        }
        Set<Run> lists = new HashSet<>();
        runs.stream()
                .filter(run -> run.is(Source.Role.CLASS_LIST) && classListRevision.isPresent())
                .forEach(run -> {
                    lists.add(run);
                    run.source().ofSameFile(runs).stream()
                            .filter(other -> other.number() < run.number())
                            .forEach(lists::add);
                });
        Map<Run, List<Fact>> rowsOfLists = ListVersions.unreplacedRows(
                runs.stream().filter(lists::contains).toList(), byRun);
        Set<String> stillListed = new HashSet<>();
        rowsOfLists.forEach((run, kept) -> {
            boolean isCurrent =
                    run.revision() == classListRevision.orElseThrow().number();
            kept.forEach(fact -> (isCurrent ? stillListed : formerlyListed).add(fact.account()));
        });
        formerlyListed.removeAll(stillListed);
        for (Run run : runs) {
            List<Fact> facts = lists.contains(run) ? rowsOfLists.get(run) : byRun.get(run.number());
            if (run.labId().isEmpty()) {
                facts.forEach(fact -> listRows.computeIfAbsent(fact.account(), _ -> new ArrayList<>())
                        .add(fact));
            }
            // Moodle's ordinary deadline is in every row or in none.
            List<Fact> dates = facts.stream()
                    .filter(fact -> fact.kind() == Fact.Kind.DEADLINE)
                    .toList();
            boolean areExtensions = dates.stream().anyMatch(fact -> fact.value().isEmpty());
            dates.forEach(date -> add(
                    run.number(),
                    run.labId(),
                    new Fact(date.account(), Fact.Kind.EXTENSION, areExtensions ? date.value() : "")));
            facts.stream()
                    .filter(fact -> fact.kind() != Fact.Kind.SKIPPED_ENTRY && fact.kind() != Fact.Kind.RECEIPT)
                    .forEach(fact -> add(run.number(), run.labId(), fact));
            // A file from the command line is never replaced, so its doubts were only reported when it was read.
            facts.stream()
                    .filter(fact -> fact.kind() == Fact.Kind.DOUBTFUL_ROW && !run.is(Source.Role.COMMAND))
                    .forEach(fact -> doubtfulRows
                            .computeIfAbsent(new LabAccount(run.labId(), fact.account()), _ -> new ArrayList<>())
                            .add(run.source().name() + ": " + fact.value()));
            Map<String, Place> places = new HashMap<>();
            facts.stream()
                    .filter(fact -> fact.kind() == Fact.Kind.TEAM_PLACE)
                    .forEach(fact ->
                            places.put(fact.account(), new Place(run.source().name(), Long.parseLong(fact.value()))));
            facts.stream()
                    .filter(fact -> fact.kind() == Fact.Kind.TEAM)
                    .forEach(fact -> memberships
                            .computeIfAbsent(new LabAccount(run.labId(), fact.account()), _ -> new ArrayList<>())
                            .add(new Membership(
                                    fact.value(),
                                    run,
                                    places.getOrDefault(
                                            fact.account(),
                                            new Place(run.source().name(), 0)))));
        }
    }

    /** Whether only an earlier version of the class list has a person. */
    boolean hasLeftList(Person person) {
        return person.isListed()
                && person.accounts().stream()
                        .filter(Account::isListed)
                        .map(Account::key)
                        .allMatch(formerlyListed::contains);
    }

    /** A person's accounts on the current class list, with only the addresses and aliases that class lists state. */
    List<Account> listedAccounts(Person person) {
        List<Account> listed = new ArrayList<>();
        for (Account account : person.accounts()) {
            if (account.isListed() && !formerlyListed.contains(account.key())) {
                List<String> emails = listedValues(account, Fact.Kind.EMAIL);
                listed.add(new Account(
                        account.key(),
                        account.name(),
                        emails.isEmpty() ? "" : emails.getLast(),
                        Set.copyOf(listedValues(account, Fact.Kind.ALIAS)),
                        account.runs(),
                        true));
            }
        }
        return listed;
    }

    private List<String> listedValues(Account account, Fact.Kind kind) {
        return listRows.getOrDefault(account.key(), List.of()).stream()
                .filter(fact -> fact.kind() == kind)
                .map(Fact::value)
                .toList();
    }

    /** Every row that puts a person into a team or into none, oldest first. */
    List<Membership> memberships(String labId, Person person) {
        return person.accounts().stream()
                .flatMap(account -> memberships.getOrDefault(new LabAccount(labId, account.key()), List.of()).stream())
                .sorted(Comparator.comparingLong(one -> one.run().number()))
                .toList();
    }

    List<String> doubtfulRows(String labId, Person person) {
        return person.accounts().stream()
                .flatMap(account -> doubtfulRows.getOrDefault(new LabAccount(labId, account.key()), List.of()).stream())
                .toList();
    }

    List<String> sections(Person person) {
        return person.accounts().stream()
                .flatMap(account -> Stream.ofNullable(drafts.get(account.key())))
                .flatMap(draft -> draft.sections.stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Draft draft(String key) {
        return drafts.computeIfAbsent(key, _ -> new Draft());
    }

    private void add(long run, String labId, Fact fact) {
        Draft draft = draft(fact.account());
        draft.runs.add(run);
        if (fact.kind() == Fact.Kind.GROUP_ACCOUNT) {
            groups.add(fact.value());
        }
        switch (fact.kind()) {
            // A class list spells a name better than a download does.
            case NAME -> {
                if (!fact.value().isEmpty() && (draft.name.isEmpty() || !draft.isListed || labId.isEmpty())) {
                    draft.name = fact.value();
                }
            }
            case EMAIL -> draft.email = fact.value();
            case ALIAS -> draft.aliases.add(fact.value());
            case SECTION -> draft.sections.add(fact.value());
            case LISTED -> draft.isListed = true;
            case TEAM_PLACE, DOUBTFUL_ROW, SKIPPED_ENTRY, RECEIPT, UNMERGED_BRANCHES -> {}
            case GROUP, GROUP_ACCOUNT, TEAM, DEADLINE, EXTENSION, STATUS, LOCAL_CLOCK -> {
                Map<Fact.Kind, Stated> stated = byLab.computeIfAbsent(labId, _ -> new HashMap<>())
                        .computeIfAbsent(fact.account(), _ -> new EnumMap<>(Fact.Kind.class));
                Stated before = stated.put(fact.kind(), new Stated(run, fact.value()));
                if (fact.kind() == Fact.Kind.GROUP
                        && before != null
                        && !before.value().equals(fact.value())) {
                    // A student who has changed groups loses the old group's submissions.
                    stated.computeIfPresent(Fact.Kind.GROUP_ACCOUNT, (kind, old) -> old.run() == run ? old : null);
                }
            }
        }
    }

    /** All accounts, except those that Moodle's worksheet has shown to be groups. */
    List<Account> accounts() {
        List<Account> accounts = new ArrayList<>();
        drafts.forEach((key, draft) -> {
            if (!groups.contains(key)) {
                accounts.add(new Account(key, draft.name, draft.email, draft.aliases, draft.runs, draft.isListed));
            }
        });
        return accounts;
    }

    /** The labs about which there are facts. */
    Set<String> labs() {
        return byLab.keySet();
    }

    /** The latest value that any of these accounts has for a lab; empty if there is none. */
    Optional<String> latest(String labId, List<String> accounts, Fact.Kind kind) {
        Map<String, Map<Fact.Kind, Stated>> facts = byLab.get(labId);
        if (facts == null) {
            return Optional.empty();
        }
        return accounts.stream()
                .map(key -> facts.getOrDefault(key, Map.of()).get(kind))
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Stated::run))
                .map(Stated::value)
                .filter(value -> !value.isEmpty());
    }

    /** The latest value that a person has for a lab; empty if there is none. */
    Optional<String> latest(String labId, Person person, Fact.Kind kind) {
        return byLab.containsKey(labId)
                ? latest(labId, person.accounts().stream().map(Account::key).toList(), kind)
                : Optional.empty();
    }
}
