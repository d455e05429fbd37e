package dev.assay.simulator.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.kit.port.Table;
import dev.assay.kit.port.Tx;
import dev.assay.simulator.Recording;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SubjectHistory;
import dev.assay.simulator.Trial;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class SubjectHistoryTest {
    record Order(String status) {}

    record Settings(int maxAttempts) {}

    private static final Table<Order> ORDERS = new Table<>("orders", Order.class);
    private static final String MARK = "WRONG VALUE";

    private final Trial trial = Trial.recorded();
    private final World world = new World(World.Setup.quiet(Schedule.of(1, trial), "student"));
    private final SimulatedStore store = new SimulatedStore(world, "store");
    private final Instance instance = world.instance("a");
    private final Violation violation = Violation.of("status", "The order o2 is wrong.");

    private void request(String what, Callable<Object> body) {
        instance.begin(what, body);
        world.runToRest();
    }

    private void setAll(String status) {
        request("set " + status, () -> {
            try (Tx tx = store.begin()) {
                for (int i = 0; i < 20; i++) {
                    tx.put(ORDERS, "o" + i, new Order(status));
                }
                tx.commit();
            }
            return null;
        });
    }

    private List<SubjectHistory.Entry> entries(Violation failure) {
        return List.copyOf(SubjectHistory.of(trial.recording(), failure)
                .orElseThrow()
                .entries()
                .values());
    }

    @Test
    void aTransactionIsOneEntryWithOnlyTheDeclaredSubjectsRows() {
        world.showSettings(new Settings(1));
        setAll("NEW");

        List<SubjectHistory.Entry> entries = entries(violation.about("o1").during("", "a fault"));

        assertEquals(2, entries.size(), "the request and its transaction");
        assertTrue(entries.getFirst().journal().contains("settings: Settings(maxAttempts=1)"), entries.toString());
        assertEquals(
                List.of(new Recording.Field("orders/o1", "Order(status=NEW)")),
                entries.getLast().changes());
    }

    @Test
    void aRequestThatWroteNothingIsShownIfItIsAboutTheSubject() {
        setAll("NEW");
        request("cancel o1", () -> "ignored");
        request("cancel o12", () -> "unrelated");
        request("cancel o1-", () -> "unrelated");

        String text = entries(violation.about("o1")).toString();

        assertTrue(text.contains("ignored") && !text.contains("unrelated"), text);
    }

    @Test
    void theWrongValueIsMarkedOnlyIfOneCallWroteIt() {
        Violation failure = violation.about("o1").found("FAILED");
        List.of("NEW", "FAILED", "PAID").forEach(this::setAll);
        assertTrue(entries(failure).get(3).journal().contains(MARK + ": this wrote FAILED"));
        assertFalse(entries(violation.about("o1")).toString().contains(MARK));

        List.of("FAILED", "NEW").forEach(this::setAll);

        assertFalse(entries(failure).toString().contains(MARK));
        assertFalse(entries(failure.found("NEW")).toString().contains(MARK), "the row was also created with it");
    }

    @Test
    void aLongHistoryKeepsTheWrongWriteAndTheLatestOnes() {
        for (int i = 0; i < 60; i++) {
            setAll("S" + i);
        }

        List<SubjectHistory.Entry> entries = entries(violation.about("o1").found("S1"));

        assertTrue(entries.size() < 54 && entries.toString().contains(MARK), entries.toString());
        assertTrue(entries.getLast().toString().contains("S59"));
    }

    @Test
    void aSummaryWithoutASubjectEndsWhenTheRuleWasViolated() {
        world.summarizeFailures();
        setAll("EARLY");
        long violated = world.nowMillis();
        world.runFor(10);
        setAll("LATE");

        String text = entries(violation.at(violated)).toString();

        assertTrue(text.contains("EARLY") && !text.contains("LATE"), text);
        assertTrue(entries(violation).toString().contains("LATE"));
    }

    @Test
    void aWriteThatChangesNothingIsShown() {
        List.of("NEW", "NEW").forEach(this::setAll);

        assertEquals(
                List.of(new Recording.Field("orders/o1", "written, but unchanged")),
                entries(violation.about("o1")).getLast().changes());
    }

    @Test
    void thereIsNoHistoryWithoutADeclaredSubjectOrACallAboutIt() {
        setAll("NEW");
        assertEquals(Optional.empty(), SubjectHistory.of(trial.recording(), violation));
        assertEquals(Optional.empty(), SubjectHistory.of(trial.recording(), violation.about("o99", "")));
    }
}
