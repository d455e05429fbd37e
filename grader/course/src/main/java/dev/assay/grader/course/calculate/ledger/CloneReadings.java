package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** What the runs of one lab have found in each account's clones. */
final class CloneReadings {
    private final Map<String, NavigableMap<Long, List<CloneFinding>>> byAccount = new HashMap<>();
    private final Set<Long> replaced;

    /** @param runs those that are not withdrawn */
    CloneReadings(List<Run> runs, Set<Long> replaced, Map<Long, List<Fact>> facts) {
        this.replaced = replaced;
        for (Run run : runs) {
            for (Fact fact : facts.get(run.number())) {
                if (fact.kind() == Fact.Kind.UNMERGED_BRANCHES) {
                    byAccount
                            .computeIfAbsent(fact.account(), _ -> new TreeMap<>())
                            .computeIfAbsent(run.number(), _ -> new ArrayList<>())
                            .addAll(fact.value()
                                    .lines()
                                    .map(CloneFinding::parse)
                                    .toList());
                }
            }
        }
    }

    private NavigableMap<Long, List<CloneFinding>> of(String account) {
        return byAccount.getOrDefault(account, Collections.emptyNavigableMap());
    }

    /** The findings of the last run that counts, and the lost rows of the account's other submission lists. */
    List<CloneFinding> latest(String account) {
        List<CloneFinding> findings = new ArrayList<>();
        of(account).forEach((run, found) -> {
            if (!replaced.contains(run)) {
                findings.removeIf(earlier -> earlier.kind() != CloneFinding.Kind.LOST);
                findings.addAll(found);
            }
        });
        return findings;
    }

    /** Whether the last run that counts has found something that the first of these runs did not. */
    boolean hasGrownSince(String account, LongPredicate runs) {
        return of(account).entrySet().stream()
                .filter(run -> runs.test(run.getKey()))
                .findFirst()
                .filter(first -> !first.getValue().containsAll(latest(account)))
                .isPresent();
    }

    /** Why a submission that this run has delivered may be older than its time. */
    Optional<CloneFinding> undated(Run run, Submission row) {
        return Stream.concat(in(run, row.account()), latest(row.account()).stream())
                .filter(finding -> finding.doubtsTimeOf(row))
                .findFirst();
    }

    /** Whether a commit that this run did not deliver may have been in the clone all the same. */
    boolean mayHaveHad(Run run, Submission row) {
        Instant time = row.submittedAt().orElse(Instant.MAX);
        return in(run, row.account()).anyMatch(finding -> switch (finding.kind()) {
            case BRANCH, UPSTREAM, COMMITTED, TOO_MANY_ATTEMPTS ->
                finding.sources().equals(row.digest());
            case UNCOMMITTED, LOST -> false;
            case SHALLOW, TOO_MANY_COMMITS, UNREADABLE -> !time.isAfter(finding.time());
        });
    }

    private Stream<CloneFinding> in(Run run, String account) {
        return of(account).getOrDefault(run.number(), List.of()).stream();
    }
}
