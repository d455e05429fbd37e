package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Values;
import dev.assay.exam.Work;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.MemoryGrowth;
import dev.assay.labs.keyvalue.testbed.Situation;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Servers that must remember a key or a client, however many others they have served since. */
@Part(id = Part.STRESS, title = "Stress")
final class CrowdStress {
    private static final List<Integer> CROWDS = List.of(20, 300, 10_500);

    /** The contract allows a server to search a list, so a crowd stops growing after this many instructions. */
    private static final long MAX_CROWD_STEPS = 150_000_000;

    private static final int BATCH = 50;

    /** More than 16 bits can count. */
    private static final int MANY = 66_000;

    private static final String LONG_NAME = "with a long text";

    /** The value of a key, or the text of a client's commands. */
    private static String textOf(String name) {
        return name.equals(LONG_NAME) ? "x".repeat(MANY) : name;
    }

    @Test
    @Check(
            id = "X8",
            title = "The store has thousands of keys",
            hint = "Keep every key with its exact value and version. Keys and values can be any strings.",
            hintFor = {"put", "get"})
    void keys(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Explorer.everyCase(schedule, CROWDS, crowd -> {
                KeyValueServer server = solution.server();
                Inputs.MORE_TEXTS.forEach(key -> write(server, key, 0));
                MemoryGrowth.requireBounded(
                        server, 300, "The server's memory grew with the number of reads.", _ -> read(server, "a", 1));
                List<String> others = grow(schedule, crowd, key -> write(server, key, 0));
                Situation.CROWDED_STORE.reachedIf(others.size() > 2_000);
                for (String key : revisited(others)) {
                    read(server, key, 1);
                    write(server, key, 1);
                }
                if (schedule.includes("second visit")) {
                    revisited(others).forEach(key -> read(server, key, 2));
                }
            });
            Explorer.tryOne(schedule, () -> {
                KeyValueServer server = solution.server();
                write(server, LONG_NAME, 0);
                read(server, "", repeat(schedule.size("writes", MANY), version -> write(server, "", version)));
                read(server, LONG_NAME, 1);
            });
        });
    }

    private static void write(KeyValueServer server, String key, long version) {
        if (!server.put(key, textOf(key), version)) {
            throw Violation.of(
                    "put",
                    "The server refused a write that named the key's current version.",
                    "put refused a write of the key " + Values.text(key) + " over its current version, " + version
                            + ".");
        }
    }

    private static void read(KeyValueServer server, String key, long version) {
        Require.matches(
                "get",
                "After writes to other keys, the server's get() did not return a key's value and version.",
                "get(" + Values.text(key) + ") after writes to other keys",
                new Versioned<>(version, textOf(key)),
                server.get(key));
    }

    @Test
    @Check(
            id = "X9",
            title = "A command arrives again after thousands of other clients",
            hint = "Keep the latest number and the exact answer of every client. A retry can come at any time.",
            hintFor = {"once", "answer"})
    void clients(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Explorer.everyCase(schedule, CROWDS, crowd -> {
                EchoServer server = new EchoServer(solution);
                Inputs.MORE_TEXTS.forEach(client -> server.send(client, 1, true));
                MemoryGrowth.requireBounded(
                        server.server,
                        300,
                        "The server's memory grew with the number of repeated commands.",
                        _ -> server.send("a", 1, false));
                List<String> others = grow(schedule, crowd, client -> server.send(client, 1, true));
                Situation.CROWDED_TABLE.reachedIf(others.size() > 2_000);
                for (String client : revisited(others)) {
                    server.send(client, 1, false);
                    server.send(client, 2, true);
                }
                if (schedule.includes("second visit")) {
                    revisited(others).forEach(client -> server.send(client, 2, false));
                }
            });
            Explorer.tryOne(schedule, () -> {
                EchoServer server = new EchoServer(solution);
                server.send(LONG_NAME, 1, true);
                repeat(schedule.size("commands", MANY), number -> server.send("a", number, true));
                server.send(LONG_NAME, 1, false);
            });
            if (schedule.includes("gaps")) {
                sendWithGaps(new EchoServer(solution));
            }
            if (schedule.includes("distant numbers")) {
                Inputs.FIRST_NUMBERS.forEach(first -> sendDistantNumbers(new EchoServer(solution), first));
            }
        });
    }

    private static void sendDistantNumbers(EchoServer server, long first) {
        List<Long> numbers = List.of(first, Long.MAX_VALUE, first);
        for (int sent = 1; sent <= numbers.size(); sent++) {
            server.server.execute(new Command("a", numbers.get(sent - 1), "a"));
            int expected = Math.min(sent, 2);
            if (server.executions != expected) {
                throw Violation.of(
                                "once",
                                "With command numbers far apart, execute() skipped a new command or ran an old one.",
                                "Of one client's commands " + numbers.subList(0, sent) + ", execute must run "
                                        + expected + ", but ran " + server.executions + ".")
                        .withHint("A number can be any long. Compare numbers directly, because a difference or a cast"
                                + " can overflow.");
            }
        }
    }

    /** Client "a" skips numbers, and its old commands return. Its command 11 resembles command 1 of client "a1". */
    private static void sendWithGaps(EchoServer server) {
        server.send("a1", 1, true);
        MemoryGrowth.requireBounded(
                server.server,
                1_100,
                "The server's memory grew with the number of commands that skip a number or arrive late.",
                round -> {
                    long number = 2L * round + 1;
                    server.send("a", number, true);
                    int before = server.executions;
                    server.server.execute(new Command("a", round, "a"));
                    Require.that(
                            "once",
                            server.executions == before,
                            "A command was executed although its client had already sent one with a larger number.",
                            "execute ran command " + round + " of client a after its command " + number + ".");
                    server.send("a", number, false);
                    server.send("a1", 1, false);
                });
    }

    /** Adds up to {@code count} new names to a server, and returns them. */
    private static List<String> grow(Schedule schedule, int count, Consumer<String> add) {
        List<String> names = new ArrayList<>();
        repeat(schedule.size("crowd of " + count, count), number -> {
            names.add("n" + number);
            add.accept(names.getLast());
        });
        return names;
    }

    /** Makes up to {@code count} calls, numbered from 0, and returns how many fitted into the instruction limit. */
    private static int repeat(int count, IntConsumer call) {
        int done = 0;
        long steps = 0;
        while (done < count && steps < MAX_CROWD_STEPS) {
            int end = Math.min(count, done + BATCH);
            IntStream batch = IntStream.range(done, end);
            steps += Work.of(() -> batch.forEach(call)).steps();
            done = end;
        }
        return done;
    }

    /** The earliest names, and all of a small crowd or a sample of a large one. */
    private static List<String> revisited(List<String> crowd) {
        List<String> names = new ArrayList<>(Inputs.MORE_TEXTS);
        for (int i = crowd.size() - 1; i >= 0; i -= crowd.size() > 300 ? 97 : 1) {
            names.add(crowd.get(i));
        }
        return names;
    }

    /** A command server whose application answers each command with its text. */
    private static final class EchoServer {
        private final CommandServer server;
        private int executions;

        EchoServer(KeyValueSolution solution) {
            server = solution.onceOnly(text -> {
                executions++;
                return text;
            });
        }

        void send(String client, long number, boolean isNew) {
            int before = executions;
            String answer = server.execute(new Command(client, number, textOf(client)));
            int expected = isNew ? 1 : 0;
            if (executions - before == expected && textOf(client).equals(answer)) {
                return;
            }
            String what = (isNew ? "the new" : "the repeated") + " command " + number + " of client "
                    + Values.text(client) + ", after " + before + " commands of all clients,";
            Require.matches(
                    "once",
                    "With many clients, execute() skipped a new command or ran a command again.",
                    "The number of executions for " + what,
                    expected,
                    executions - before);
            Require.matches(
                    "answer",
                    "With many clients, execute() did not return the application's answer to a client's latest command.",
                    "The answer to " + what,
                    textOf(client),
                    answer);
        }
    }
}
