package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Footprint;
import dev.assay.exam.Require;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Session;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Checks that a server's memory does not grow with the number of calls. */
public final class MemoryGrowth {
    /** Far more than one entry needs, however it is stored. */
    private static final long MAX_NEW_SLOTS = 200;

    private static final long DEADLINE_MILLIS = 10_000;

    private MemoryGrowth() {}

    /** Writes one key so many more times after the first ten, and has as many writes refused. */
    public static void requireBounded(KeyValueServer server, int writes) {
        requireBounded(server, writes, "The server's memory grew with the number of writes to a single key.", at -> {
            Require.matches(
                    "put",
                    "The server's put() did not return true for a write over the key's current version.",
                    "The result of put over the current version, " + at + ",",
                    true,
                    server.put("k", "value " + at, at));
            Require.matches(
                    "put",
                    "The server's put() did not return false for a write over an old version.",
                    "The result of a second put over version " + at,
                    false,
                    server.put("k", "late " + at, at));
        });
    }

    /** Sends so many more commands of one client after the first ten. The application must answer "done: TEXT". */
    public static void requireBounded(CommandServer server, int commands) {
        requireBounded(
                server,
                commands,
                "The server's memory grew with the number of commands of a single client.",
                at -> Require.matches(
                        "answer",
                        "For a new command, execute() did not return the application's answer.",
                        "The result of execute() for a new command",
                        "done: text " + at,
                        server.execute(new Command("a", at + 1, "text " + at))));
    }

    /** Sends three commands through one session. The server keeps an answer for each name, so they must share one. */
    public static void requireOneName(KeyValueSolution solution, Schedule schedule) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        Instance machine = world.instance("a");
        Set<String> names = new LinkedHashSet<>();
        CommandServer server = command -> {
            names.add(command.client());
            return "done";
        };
        Session session = solution.session(server, machine.clock(), new SimulatedIds(schedule));
        Request<?> request = machine.begin("three commands", () -> {
            List.of("one", "two", "three").forEach(session::execute);
            return "";
        });
        world.runUntil(machine::isIdle, DEADLINE_MILLIS);
        KeyValueSystem.requireEnded(world, request, DEADLINE_MILLIS);
        if (names.size() != 1) {
            throw Violation.of(
                            "memory",
                            "Session.execute did not send all of a session's commands under one client name.",
                            "Session.execute must send all commands under one client name, but three commands had the"
                                    + " names " + names + ".")
                    .withHint("The server keeps one answer for each name, so a new name for each command makes its"
                            + " memory grow. Choose the name once, when the session is created.");
        }
    }

    /** Runs so many more rounds after the first ten, and fails with the statement if the server has grown. */
    public static void requireBounded(Object server, int rounds, String statement, IntConsumer round) {
        IntStream.range(0, 10).forEach(round);
        long before = Footprint.slots(server).orElse(0);
        IntStream.range(10, 10 + rounds).forEach(round);
        long growth = Footprint.slots(server).orElse(0) - before;
        Require.that(
                "memory",
                growth <= MAX_NEW_SLOTS,
                statement,
                statement + " After " + rounds + " more of them, its fields hold " + growth + " more values.");
    }
}
