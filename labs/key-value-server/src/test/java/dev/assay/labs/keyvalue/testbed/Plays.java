package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.kit.port.PutResult;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** For {@code assay explore}: a server, and two clients that write one key and want one lock. */
public final class Plays implements Playground<KeyValueSolution> {
    @Override
    public void open(KeyValueSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution);
        LockHolder holder = new LockHolder("door");
        AtomicInteger values = new AtomicInteger();
        for (String name : List.of("a", "b")) {
            KeyValueSystem.Client client = system.client(name);
            Lock lock = client.lock(solution, "door");
            BooleanSupplier isIdle = client.machine()::isIdle;
            clients.request(name + " writes", isIdle, () -> client.begin("read and write", one -> {
                PutResult result = KeyValueSystem.overwrite(one.store(), "colour", name + values.incrementAndGet());
                world.note(() -> "is told " + result);
            }));
            clients.request(
                    name + " uses the lock", isIdle, () -> client.begin("lock", one -> holder.hold(lock, one, 500)));
        }
        clients.check("all answers are linearizable", () -> system.await(60_000));
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("maybe", "The answer to a write is lost", """
                        # a reads a key, to write its next version.
                        ask a writes
                        # It knows the version.
                        until a server put
                        # The server writes, and the answer is lost.
                        lose-answer a
                        # The second try is refused. a cannot tell whose write came first: MAYBE.
                        run 1000
                        check all answers are linearizable
                        """),
                new PreparedPlay("late-write", "A write arrives after its sender has given up on it", """
                        # a reads a key, to write its next version.
                        ask a writes
                        until a server put
                        # The write is held up in the network, and a tries again.
                        late a
                        # b writes too.
                        ask b writes
                        # At last the first try arrives. Its old version keeps it from undoing anything.
                        run 1000
                        check all answers are linearizable
                        """),
                new PreparedPlay("lock", "Who has the lock, if the answer is lost?", """
                        # a wants the lock.
                        ask a uses the lock
                        # It is free.
                        until a server put
                        # a has it, and does not know.
                        lose-answer a
                        # b wants it too.
                        ask b uses the lock
                        # a has to find out that the lock is its own, or both wait for ever.
                        check all answers are linearizable
                        """));
    }
}
