package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Program;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.List;
import java.util.function.Consumer;

/** Random transactions, one at a time and without faults, with inputs from the whole range that the contract allows. */
public final class SerialWorkload {
    /** Includes keys with equal and with negative hash codes. */
    private static final List<String> KEYS = List.of(
            "a",
            "b",
            "c",
            "d",
            "e",
            "f",
            "g",
            "A",
            "",
            " ",
            "a,b",
            "a:b",
            "Aa",
            "BB",
            "schl\u00fcssel",
            "account/12345");

    /** Joining a name and a number without a separator is ambiguous for these. */
    private static final List<String> CLIENTS = List.of("c", "c1", "c11");

    private SerialWorkload() {}

    /**
     * Runs 30 transactions of three clients, which share coordinators. Then two new clients send equal requests.
     *
     * @param await lets time pass until an execution has ended
     */
    public static void run(TransactionSystem system, RandomStream random, Consumer<Execution> await) {
        List<String> keys = Draw.shuffled(random, KEYS).subList(0, Draw.oneOf(random, 2, 4, 8, KEYS.size()));
        long maxGap = Draw.oneOf(random, 0L, 200L, 1L << 50);
        for (int i = 0; i < 30; i++) {
            TransactionClient client = system.client(Draw.from(random, CLIENTS));
            client.skipNumbers(Draw.scaled(random, 0, maxGap));
            if (random.chance(300)) {
                client.useCoordinatorOf(system.client(Draw.from(random, CLIENTS)));
            }
            await.accept(client.begin(Programs.random(random, keys, "v" + i)));
        }
        if (system.schedule().includes("equal requests")) {
            Program transfer = new Program.Transfer(keys.getFirst(), keys.getLast(), 10);
            await.accept(system.client("twin1").begin(transfer));
            system.client("twin2").useCoordinatorOf(system.client("twin1"));
            await.accept(system.client("twin2").begin(transfer));
        }
    }
}
