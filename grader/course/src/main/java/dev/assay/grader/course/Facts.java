package dev.assay.grader.course;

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

/** The accounts in a store, and what a set of runs says about them. */
final class Facts {
    private final Map<String, Draft> drafts = new HashMap<>();
    private final Map<String, Map<String, Map<Fact.Kind, Stated>>> byLab = new HashMap<>();
    private final Set<String> groups = new HashSet<>();

    /** A value and the run that stated it. */
    private record Stated(long run, String value) {}

    private static final class Draft {
        private String name = "";
        private String email = "";
        private boolean isListed;
        private final Set<String> aliases = new HashSet<>();
        private final Set<Long> runs = new HashSet<>();
    }

    /** @param ignoredRuns runs whose facts are left out */
    Facts(StoreDatabase database, Set<Long> ignoredRuns) {
        database.forEach("select id, name, email from student", row -> {
            Draft draft = draft(row.getString(1));
            draft.name = row.getString(2).equals(row.getString(1)) ? "" : row.getString(2);
            draft.email = row.getString(3);
        });
        database.forEach(
                "select r.id, r.lab, f.account, f.kind, f.value from run r join fact f on f.run = r.id order by r.id",
                row -> {
                    if (!ignoredRuns.contains(row.getLong(1))) {
                        Fact fact = new Fact(row.getString(3), Fact.Kind.valueOf(row.getString(4)), row.getString(5));
                        add(row.getLong(1), row.getString(2), fact);
                    }
                });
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
            case LISTED -> draft.isListed = true;
            case GROUP, GROUP_ACCOUNT, TEAM, DEADLINE, STATUS, LOCAL_CLOCK -> {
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
