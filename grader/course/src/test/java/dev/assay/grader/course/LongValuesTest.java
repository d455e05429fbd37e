package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.History;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every store keeps texts that are far too long for a key of PostgreSQL, which takes 2,704 bytes after compression. */
class LongValuesTest {
    private static final String LAB = FakeCourse.LAB;
    private static final Instant TIME = Instant.parse("2026-10-01T10:00:00Z");

    private final Random random = new Random(1);

    /** Random letters, which compress badly. */
    private String text() {
        return random.ints(10_000, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void longValuesAreStoredRenamedCopiedAndErased(String place, @TempDir Path folder) throws Exception {
        try (FakeCourse course = FakeCourse.in(folder, place)) {
            ClassStore store = course.store;
            Submission row = new Submission(text(), "digest", Optional.of(TIME), text(), 0, 1);
            readings(store, row);
            scores(store, row);
            history(store, row.account());
            pushes(store, row.account());
            finalGrades(store, row.account());
            Similarity alike = new Similarity(List.of(new Similarity.Pair(text(), text(), 80)), List.of(), List.of());
            store.note(LAB, alike);
            assertEquals(Optional.of(alike), store.similarity(LAB));
            assertEquals(
                    64,
                    store.leftOutFiles()
                            .keep(text(), Map.of(text(), new byte[10_000]))
                            .length());

            store.renaming().move(LAB, "renamed");
            Conversion.copy(course.place, folder.resolve("copy.db"));
            try (ClassStore copy = ClassStore.open(folder.resolve("copy.db").toString())) {
                assertEquals(store.snapshot().facts(), copy.snapshot().facts());
            }
            course.book.erase(course.book.ledger().owner(row.account()).orElseThrow(), text());
            assertEquals(List.of(), course.book.ledger().students());
        }
    }

    private void readings(ClassStore store, Submission row) {
        String findings = new CloneFinding(CloneFinding.Kind.BRANCH, "", TIME, text()).line();
        List<Fact> facts = List.of(
                new Fact(row.account(), Fact.Kind.NAME, text()),
                new Fact(row.account(), Fact.Kind.ALIAS, text()),
                new Fact(row.account(), Fact.Kind.UNMERGED_BRANCHES, findings));
        Source source = new Source(LAB, Source.Role.ROSTER, text(), "", new Source.Digests(text(), text(), text()));
        Revision revision = new Revision(0, LAB, Source.Role.ROSTER, text(), TIME, false);
        store.readings().add(revision, text(), List.of(new Reading(source, facts, List.of(row))));
        Run run = store.readings().runs().getFirst();
        assertEquals(source, run.source());
        assertEquals(Set.copyOf(facts), Set.copyOf(store.readings().facts(run)));
        assertEquals(List.of(row), store.readings().rows(run, Set.of()));
    }

    /** The second score is lower, which is recorded as a fall. */
    private void scores(ClassStore store, Submission row) {
        Map<String, String> chains = Map.of("A1", text());
        for (int points : List.of(80, 60)) {
            var inputs = new GradeInputs("lab", "grader " + points, "25", Optional.empty(), Optional.empty());
            GradeKey key = new GradeKey(row.digest(), inputs);
            store.keep(key, FakeCourse.score(points), new StoredGrade.Cost(1, 1), chains);
            store.note(LAB, row, key, FakeCourse.score(points));
        }
        Snapshot.Lab lab = store.snapshot().labs().get(LAB);
        assertEquals(chains, lab.grades().get(row.key()).chains());
        assertEquals(1, lab.loweredScores().get(row.digest()).size());
    }

    private void history(ClassStore store, String account) {
        History history = store.history();
        Decision points = new Decision.Award(LAB, account, false, text(), 0, Place.UNKNOWN);
        String reason = text();
        history.addUndone(Entry.of(points, reason), text());
        assertEquals(points, history.entries().getFirst().decision());
        assertEquals(reason, history.entries().getFirst().reason());
        history.record(LAB, "setting", reason);
        assertEquals(Optional.of(reason), history.setting(LAB, "setting"));
        history.recordExported(LAB, Map.of(text(), Set.of(reason)));
        assertEquals(List.of(Set.of(reason)), List.copyOf(history.exported(LAB).values()));
    }

    /** GitHub limits the name of a branch to 255 bytes. */
    private void pushes(ClassStore store, String account) {
        var branch = new Push.Branch(text().substring(0, 255), "beef", "other", Optional.of(TIME), true, false);
        var repository = new Push.Repository(1, account, text(), text(), List.of(branch));
        Push push = new Push(1, account, "c0ffee", TIME, true, 0, "pushed", text(), "");
        store.pushes().add("pushed", List.of(repository), List.of(push), List.of());
        store.pushes().recordPosted("pushed", push, text());
        assertEquals(List.of(repository), store.pushes().repositories("pushed"));
        assertEquals(push.pusher(), store.pushes().all("pushed").getFirst().pusher());
    }

    private void finalGrades(ClassStore store, String account) {
        var basis = new Release.Basis("rules", Map.of(), "", "", 1, "", "", Set.of(), Set.of());
        Release release = new Release(1, 0, 60_00, 100_00, basis, "", 0, Set.of(text()));
        store.releases().write(List.of(new Release.Row(LAB, account, release, text())));
        assertEquals(
                Map.of(LAB, Map.of(account, List.of(release))), store.snapshot().releases());
        var reported = Map.of(
                new ReportedGrade.Key(LAB, text()),
                new ReportedGrade("60", Map.of(text(), new ReportedGrade.Input(text(), text()))));
        store.reportedGrades().write(reported);
        assertEquals(reported, store.reportedGrades().read());
    }
}
