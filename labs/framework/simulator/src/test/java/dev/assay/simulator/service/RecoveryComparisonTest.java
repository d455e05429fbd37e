package dev.assay.simulator.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Table;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Recording;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Trace;
import dev.assay.simulator.Trial;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Recovery.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a factory of worlds, the recovery routine compares a used client with new ones. */
@Tag("slow")
final class RecoveryComparisonTest {
    private static final int SEEDS = 20;
    private static final Table<Item> ITEMS = new Table<>("items", Item.class);

    /** A row of the store. */
    public record Item(int number) {}

    private final List<StoreClient> clients = new ArrayList<>();

    @Test
    void aJitteredBackoffThatIsNeverResetFails() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Schedule schedule = Schedule.of(seed);
            Violation violation = assertThrows(Violation.class, () -> run(schedule, StoreClient::getWithJitter));
            assertTrue(violation.statement().endsWith("did more harm than on a new instance."), violation.sentence());
        }
    }

    @Test
    void aJitteredBackoffThatIsResetPassesWithFewNewWorlds() {
        for (int seed = 0; seed < SEEDS; seed++) {
            run(Schedule.of(seed), client -> {
                client.ceilingMillis = 50;
                client.getWithJitter();
            });
        }
        assertEquals(6 * SEEDS, clients.size());
    }

    @Test
    void aPauseThatIsLongByChancePassesEvenIfTheFirstNewClientsWereQuick() {
        int seeds = 3 * SEEDS;
        for (int seed = 0; seed < seeds; seed++) {
            run(Schedule.of(seed), client -> {
                while (!client.get()) {
                    client.sleep(client.random.chance(250) ? 5_000 : 200);
                }
            });
        }
        assertTrue(clients.size() > 6 * seeds, "no run needed further new worlds");
    }

    @Test
    void aBreakerMayOpenWhenOutagesFollowEachOtherQuickly() {
        run(Schedule.of(1), client -> {
            while (!client.get()) {
                long now = client.world.nowMillis();
                long recent = client.failureTimes.stream()
                        .filter(time -> now - time < 50_000)
                        .count();
                client.sleep(recent > 2 ? 5_000 : 200);
            }
        });
        assertTrue(clients.getLast().failureTimes.size() > 130);
    }

    @Test
    void theReplayOfALongerDelayShowsTheUsedClient() {
        Trial trial = Trial.recorded(Set.of(), List.of());
        Violation violation =
                assertThrows(Violation.class, () -> run(Schedule.of(1, trial), StoreClient::getWithJitter));
        List<Recording.Event> shown =
                Trace.of(trial.recording(), violation, 1_000).events();
        assertTrue(shown.size() < 30, "events: " + shown.size());
        assertTrue(shown.getFirst().timeNanos() > 200_000_000_000L);
    }

    @Test
    void readingAllRowsAfterAFailureFails() {
        Violation violation = assertThrows(
                Violation.class,
                () -> run(Schedule.of(1), client -> {
                    client.getPatiently();
                    client.scan(client.failureTimes.isEmpty() ? 1 : 1_000);
                }));
        assertTrue(
                violation
                        .sentence()
                        .endsWith("rows read. Before the faults: 2. After them: 1001. Required: at most 104."),
                violation.sentence());
    }

    @Test
    void extraCallsFailOnlyBeyondTheLimit() {
        run(Schedule.of(1), client -> client.getWithExtraCalls(11));
        Violation violation =
                assertThrows(Violation.class, () -> run(Schedule.of(1), client -> client.getWithExtraCalls(12)));
        assertTrue(violation.sentence().contains("the calls of store.get."), violation.sentence());
    }

    @Test
    void pollingWithoutAPauseAfterAFailureFails() {
        Violation violation = assertThrows(
                Violation.class,
                () -> run(
                        Schedule.of(1),
                        client -> client.every(1_000, () -> {
                            while (client.failureTimes.size() > 100) {
                                client.scan(1);
                            }
                        }),
                        StoreClient::getPatiently));
        assertTrue(violation.statement().contains("an idle period caused more calls"), violation.sentence());
    }

    @Test
    void periodicWorkIsNotExtraWork() {
        for (long period = 7_000; period < 60_000; period += 4_000) {
            long periodMillis = period;
            run(
                    Schedule.of(1),
                    client -> client.every(periodMillis, () -> client.scan(1_000)),
                    StoreClient::getPatiently);
            assertTrue(clients.getLast().store.rowsRead() > 4_000);
        }
    }

    @Test
    void eachKindOfRoutineRefusesTheOtherKindsRun() {
        Recovery.Worlds worlds = (schedule, isFullSize) -> new StoreClient(schedule, isFullSize).fixture(_ -> {});
        assertThrows(IllegalStateException.class, () -> new Recovery(Schedule.of(1), worlds).run(List::of));
        World world = new StoreClient(Schedule.of(1), false).world;
        assertThrows(IllegalStateException.class, () -> new Recovery(world).run());
    }

    private void run(Schedule schedule, Consumer<StoreClient> request) {
        run(schedule, _ -> {}, request);
    }

    private void run(Schedule schedule, Consumer<StoreClient> start, Consumer<StoreClient> request) {
        new Recovery(schedule, (part, isFullSize) -> {
                    StoreClient client = new StoreClient(part, isFullSize);
                    clients.add(client);
                    start.accept(client);
                    return client.fixture(request);
                })
                .run();
    }

    private static final class StoreClient {
        final World world;
        final Instance machine;
        final SimulatedStore store;
        final RandomStream random;
        final List<Long> failureTimes = new ArrayList<>();
        long ceilingMillis = 50;

        StoreClient(Schedule schedule, boolean isFullSize) {
            world = new World(World.Setup.quiet(schedule, "student").withLatency(Latency.millis(2, 2)));
            machine = world.instance("client");
            store = new SimulatedStore(world, "store");
            random = schedule.fixedStream("jitter");
            for (int i = 0; i < (isFullSize ? 1_000 : 1); i++) {
                store.seed(ITEMS, "i" + i, new Item(i));
            }
        }

        Recovery.Fixture fixture(Consumer<StoreClient> body) {
            Recovery.Work work = () -> {
                Request<Boolean> request = machine.begin("get", () -> {
                    body.accept(this);
                    return true;
                });
                return () -> Progress.of(request, isServed -> isServed);
            };
            return new Recovery.Fixture(world, () -> {
                        var progress = work.begin();
                        return List.of(Measure.millisUntil(
                                "the time of a get, in ms", world, () -> progress.get() == Progress.SERVED, 100));
                    })
                    .port("the store", call -> call.operation().startsWith("get"), Outage.FAULTS, work);
        }

        void every(long millis, Runnable task) {
            machine.begin("background", () -> {
                while (true) {
                    sleep(millis);
                    task.run();
                }
            });
        }

        void getWithJitter() {
            while (!get()) {
                ceilingMillis = Math.min(2 * ceilingMillis, 5_000);
                sleep(random.nextLong(0, ceilingMillis));
            }
        }

        void getPatiently() {
            while (!get()) {
                sleep(200);
            }
        }

        void getWithExtraCalls(int calls) {
            getPatiently();
            for (int i = 0; i < calls && !failureTimes.isEmpty(); i++) {
                getPatiently();
            }
        }

        void scan(int rows) {
            store.scan(ITEMS, "i", "j", rows);
        }

        void sleep(long millis) {
            machine.time().sleep(millis);
        }

        boolean get() {
            try {
                return store.get(ITEMS, "i0") != null;
            } catch (PortException e) {
                failureTimes.add(world.nowMillis());
                return false;
            }
        }
    }
}
