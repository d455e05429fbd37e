package dev.assay.grader.course.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The store keeps only the differences between readings, and gives each of them back whole. */
final class ReadingsTest {
    private static final String LAB = "differences";
    private static final int STEPS = 60;

    private final Random random = new Random(1);
    private final List<Submission> rows = new ArrayList<>();
    private final List<Fact> facts = new ArrayList<>();
    private final List<Whole> expected = new ArrayList<>();

    private record Whole(Set<Fact> facts, List<Submission> rows) {}

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @Tag("slow")
    void everyReadingSurvivesLaterEditsCorrectionsAndErasures(String where, @TempDir Path folder) {
        String place = where.equals("file") ? folder.resolve("class.db").toString() : ownSchema(where);
        try (ClassStore writer = ClassStore.open(place);
                ClassStore reader = ClassStore.open(place)) {
            for (int step = 1; step <= STEPS; step++) {
                edit();
                add(writer.readings());
                if (step % 15 == 0) {
                    erase(place, rows.getFirst().account());
                }
                assertEquals(expected, stored(writer.readings()), "step " + step);
                assertEquals(expected, stored(reader.readings()), "step " + step);
            }
        }
        StoreCheck.inspect(place);
        try (ClassStore reopened = ClassStore.open(place)) {
            assertEquals(expected, stored(reopened.readings()));
        }
    }

    private static String ownSchema(String server) {
        try (StoreDatabase database = StoreDatabase.openUnchanged(server).orElseThrow()) {
            database.updateAside("create schema " + LAB);
        }
        return server + "&currentSchema=" + LAB;
    }

    private void edit() {
        for (int i = 0; i < 2; i++) {
            String account = "student" + random.nextInt(6);
            Optional<Instant> time = Optional.of(Instant.ofEpochSecond(random.nextInt(3)));
            rows.add(
                    random.nextInt(rows.size() + 1),
                    new Submission(account, "d" + random.nextInt(9), time, "path", 0, 0));
            facts.add(new Fact(account, Fact.Kind.NAME, ""));
            facts.add(new Fact(account, Fact.Kind.SECTION, "section " + random.nextInt(4)));
        }
        rows.remove(random.nextInt(rows.size()));
        facts.stream()
                .filter(fact -> fact.kind() == Fact.Kind.SECTION)
                .findFirst()
                .ifPresent(facts::remove);
    }

    /** Every third reading corrects a row of an earlier one. */
    private void add(Readings readings) {
        int header = random.nextInt(2);
        Reading reading = new Reading(
                Source.of(
                        LAB,
                        Source.Role.COMMAND,
                        random.nextInt(5) == 0 ? "other.csv" : "roster.csv",
                        Optional.empty()),
                facts,
                IntStream.range(0, rows.size())
                        .mapToObj(i -> rows.get(i).atLine(header + i))
                        .toList());
        List<Submission> corrected =
                random.nextInt(3) == 0 ? List.of(rows.get(random.nextInt(rows.size()))) : List.of();
        readings.add(reading, readings.runs(), corrected);
        corrected.forEach(row ->
                expected.forEach(one -> one.rows.removeIf(old -> old.key().equals(row.key()))));
        expected.add(new Whole(new HashSet<>(facts), new ArrayList<>(reading.rows())));
    }

    private void erase(String place, String account) {
        try (Gradebook book = new Gradebook(ClassStore.open(place))) {
            book.erase(book.ledger().classList().owner(account).orElseThrow(), "Asked.");
        }
        for (Whole one : expected) {
            one.facts.removeIf(fact -> fact.account().equals(account));
            one.rows.removeIf(row -> row.account().equals(account));
        }
    }

    private static List<Whole> stored(Readings readings) {
        List<Whole> all = new ArrayList<>();
        for (Run run : readings.runs()) {
            all.add(new Whole(new HashSet<>(readings.facts(run)), readings.rows(run, Set.of())));
        }
        return all;
    }
}
