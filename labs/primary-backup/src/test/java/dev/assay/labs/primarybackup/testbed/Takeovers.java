package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Orders;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.List;

/** S2 takes over while S1 waits for its confirmation. Late messages and new requests then arrive in every order. */
public final class Takeovers {
    private static final String KEY = ServerBench.KEY;

    private enum Event {
        OLD_MESSAGES_TO_S1,
        READ_AT_S1,
        APPEND_AT_S1,
        OLD_MESSAGES_TO_S2
    }

    private Takeovers() {}

    /** Runs each order after an unconfirmed read, and after an unconfirmed append. */
    public static void run(PrimaryBackupSolution solution, Schedule schedule) {
        int scene = 0;
        for (List<Event> order : Orders.of(List.of(Event.values()))) {
            for (boolean firstIsRead : List.of(true, false)) {
                int number = ++scene;
                schedule.trial().runCase(() -> {
                    if (schedule.includes("scene", number)) {
                        play(new ServerBench(solution, schedule), firstIsRead, order, schedule.stream("scene", number));
                    }
                });
            }
        }
    }

    private static void play(ServerBench bench, boolean firstIsRead, List<Event> order, RandomStream random) {
        // The short pause ends before any lease does. The long one gives a protocol with batches time to send.
        long pauseMillis = Draw.oneOf(random, 3, 3, 60);
        ScriptedClient writer = bench.client(0);
        ScriptedClient first = bench.client(1);
        ScriptedClient reader = bench.client(Draw.oneOf(random, 2, 2, 1));
        bench.network().options(Deployment.FAST_LINKS);
        bench.withPrimaryAndBackup();
        // Sometimes S1 has never executed an operation, or none on this key.
        if (random.chance(850)) {
            String key = random.chance(850) ? KEY : "m";
            bench.complete(writer.append(key)).complete(reader.get(key));
        }
        bench.network().cut(2, 1);
        (firstIsRead ? first.get(KEY) : first.append(Draw.oneOf(random, KEY, "m"))).sendTo(1);
        int beforeTakeover = bench.runFor(pauseMillis).messageCount(1);
        bench.hideNewViewsFrom(1).changeView(2, Draw.oneOf(random, View.NONE, View.NONE, 3));
        bench.sendViewTo(2).sendViewTo(3).runFor(2).tryAt(2, writer.append(KEY)).tryAt(2, reader);
        if (writer.isWaiting() || reader.isWaiting()) {
            bench.awaitAcknowledgement().complete(writer).complete(reader);
        }
        for (Event event : order) {
            switch (event) {
                case OLD_MESSAGES_TO_S1 -> bench.repeatMessages(2, 1, beforeTakeover);
                case READ_AT_S1 -> reader.get(KEY).sendTo(1);
                case APPEND_AT_S1 -> writer.append(KEY).sendTo(1);
                case OLD_MESSAGES_TO_S2 -> bench.repeatMessages(1, 2).network().mend(2, 1);
            }
            bench.runFor(2);
        }
        List.of(first, reader, writer).forEach(client -> client.sendTo(1));
        bench.runFor(pauseMillis).finishInView();
    }
}
