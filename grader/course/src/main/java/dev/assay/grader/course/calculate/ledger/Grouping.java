package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One version of a lab's groups files.
 *
 * @param since when it was recorded
 * @param teams the name of each student's team, by the student's id
 * @param members by the team's name
 */
public record Grouping(Instant since, Map<String, String> teams, Map<String, List<Person>> members) {

    static List<Grouping> all(Snapshot snapshot, String labId, Ledger ledger) {
        SortedMap<Long, Grouping> byRevision = new TreeMap<>();
        for (Run run : snapshot.runs()) {
            if (run.labId().equals(labId) && run.is(Source.Role.GROUPS)) {
                Grouping version = byRevision.computeIfAbsent(
                        run.revision(), _ -> empty(run.startedAt().orElse(Instant.EPOCH)));
                for (Fact fact : snapshot.facts().get(run.number())) {
                    if (fact.kind() == Fact.Kind.TEAM && !fact.value().isEmpty()) {
                        ledger.owner(fact.account()).ifPresent(person -> version.add(person, fact.value()));
                    }
                }
            }
        }
        if (!byRevision.isEmpty()) {
            ledger.revision(labId, Source.Role.GROUPS)
                    .ifPresent(last -> byRevision.putIfAbsent(last.number(), empty(last.recordedAt())));
        }
        return List.copyOf(byRevision.values());
    }

    private static Grouping empty(Instant since) {
        return new Grouping(since, new HashMap<>(), new HashMap<>());
    }

    private void add(Person person, String team) {
        teams.put(person.id(), team);
        members.computeIfAbsent(team, _ -> new ArrayList<>()).add(person);
    }
}
