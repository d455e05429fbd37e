package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What clients can ask, for {@code assay explore} and {@code assay stress}. */
public final class Plays implements Playground<KeyValueSolution> {
    private static final long DEADLINE_MILLIS = 60_000;
    private static final List<Long> HOLD_MILLIS = List.of(0L, 30L, 170L, 500L);

    /** Two clients that write one key and want the same locks, and a third that sends commands. */
    @Override
    public void open(KeyValueSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution).checkingRetries();
        List<KeyValueSystem.Client> users = List.of(system.client("a"), system.client("b"));
        offerOperations(world, users, List.of("colour"), schedule, clients);
        offerLocks(solution, users, schedule, clients);
        offerCheck(system, clients);
        offerCommands(new CommandSystem(world, schedule, solution, 0).checkingRetries(), List.of("c"), clients);
    }

    /** Lets each client read and write any of the keys. */
    public static void offerOperations(
            World world, List<KeyValueSystem.Client> users, List<String> keys, Schedule schedule, ClientMoves moves) {
        AtomicInteger values = new AtomicInteger();
        for (KeyValueSystem.Client user : users) {
            String name = user.machine().name();
            RandomStream random = schedule.stream("operations of " + name);
            KeyValues store = user.store();
            Supplier<String> key = () -> Draw.from(random, keys);
            Consumer<PutResult> show = result -> world.note(() -> "is told " + result);
            offer(moves, user, "reads", () -> store.get(key.get()));
            offer(moves, user, "writes",
                    () -> show.accept(KeyValueSystem.overwrite(store, key.get(), name + values.incrementAndGet())));
            offer(moves, user, "writes a common value",
                    () -> show.accept(KeyValueSystem.overwrite(store, key.get(), random.chance(700) ? "same" : "")));
            offer(moves, user, "guesses a version", () -> show.accept(store.put(key.get(), "same", random.nextInt(3))));
        }
    }

    /** Lets each client hold one lock, or two at once. All take them in the same order, so none can deadlock. */
    public static void offerLocks(
            KeyValueSolution solution, List<KeyValueSystem.Client> users, Schedule schedule, ClientMoves moves) {
        offerLocks(solution, users, StartingState.FRESH, schedule, moves);
    }

    /** The same, after the first client has reached a starting state with the lock that is used most. */
    public static void offerLocks(KeyValueSolution solution, List<KeyValueSystem.Client> users, StartingState start,
            Schedule schedule, ClientMoves moves) {
        LockHolder doorHolder = new LockHolder("door");
        LockHolder gateHolder = new LockHolder("gate");
        for (KeyValueSystem.Client user : users) {
            RandomStream random = schedule.stream("locks of " + user.machine().name());
            Lock door = user.lock(solution, "door");
            Lock gate = user.lock(solution, "gate");
            user.prepareLock(user.equals(users.getFirst()) ? start : StartingState.FRESH, door);
            Runnable round = () -> doorHolder.hold(door, user, Draw.from(random, HOLD_MILLIS));
            offer(moves, user, "uses the lock", round);
            offer(moves, user, "uses the lock twice", () -> {
                round.run();
                round.run();
            });
            offer(moves, user, "uses two locks", () -> {
                doorHolder.take(door, user);
                gateHolder.take(gate, user);
                doorHolder.release(door, user);
                gateHolder.release(gate, user);
            });
        }
    }

    /** Adds the check that all operations end, and that their answers fit one order. */
    public static void offerCheck(KeyValueSystem system, ClientMoves moves) {
        moves.check("all answers are linearizable", () -> system.await(DEADLINE_MILLIS));
    }

    /** Creates clients that send commands, and adds the check that each command is executed once. */
    public static void offerCommands(CommandSystem system, List<String> names, ClientMoves moves) {
        offerCommands(system, names, StartingState.FRESH, moves);
    }

    /** The same, after the first client has reached a starting state. */
    public static void offerCommands(CommandSystem system, List<String> names, StartingState start, ClientMoves moves) {
        for (String name : names) {
            CommandSystem.Client client = system.client(name);
            client.prepare(name.equals(names.getFirst()) ? start : StartingState.FRESH);
            moves.request(name + " sends a command", client::isIdle, () -> client.append(1));
            moves.request(name + " sends two equal commands", client::isIdle, client::appendTwice);
        }
        moves.check("each command is executed once", () -> system.await(DEADLINE_MILLIS));
    }

    private static void offer(ClientMoves moves, KeyValueSystem.Client user, String what, Runnable work) {
        Instance machine = user.machine();
        moves.request(machine.name() + " " + what, machine::isIdle, () -> user.begin(what, _ -> work.run()));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "a", "client",
                "b", "client",
                "c", "client",
                "a writes", "a writes the key",
                "b writes", "b writes the key",
                "a reads", "a reads the key",
                "b reads", "b reads the key");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("maybe", "The answer to a write is lost", """
                        # Client a reads a key, to write its next version.
                        ask a writes
                        # It knows the version.
                        until a server put
                        # The server writes, and the answer is lost.
                        lose-answer a
                        # The second try is refused. a cannot tell whose write came first: MAYBE.
                        run 1000
                        # The value was written once, so MAYBE was a true answer.
                        check all answers are linearizable
                        """),
                new PreparedPlay("late-write", "A write arrives after its sender has given up on it", """
                        # Client a reads a key, to write its next version.
                        ask a writes
                        until a server put
                        # The write is held up in the network, and client a tries again.
                        late a
                        # Client b writes too.
                        ask b writes
                        # At last the first try arrives. Its old version keeps it from undoing anything.
                        run 1000
                        # The server still has b's value. The late write changed nothing.
                        check all answers are linearizable
                        """),
                new PreparedPlay("lock", "Who has the lock, if the answer is lost?", """
                        # Client a wants the lock.
                        ask a uses the lock
                        # It is free.
                        until a server put
                        # Client a has it, and does not know.
                        lose-answer a
                        # Client b wants it too.
                        ask b uses the lock
                        # Client a has to find out that the lock is its own, or both wait for ever.
                        check all answers are linearizable
                        """));
    }
}
