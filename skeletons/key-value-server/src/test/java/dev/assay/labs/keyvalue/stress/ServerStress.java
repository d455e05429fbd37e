package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.MemoryGrowth;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random calls of the two servers, without a network. Each answer is checked against the list of earlier calls. */
@Part(id = Part.STRESS, title = "Stress")
final class ServerStress {
    private static final List<Long> VERSION_OFFSETS = List.of(0L, 0L, 0L, 0L, -1L, 1L, -2L, 1L << 32, Long.MIN_VALUE);
    private static final List<Long> NUMBER_GAPS = List.of(1L, 1L, 1L, 2L, 10L, 1L << 32);

    private record Answered(Command command, String answer) {}

    private static List<String> someTexts(RandomStream random) {
        return Stream.generate(() -> Draw.from(random, Inputs.TEXTS))
                .limit(1 + random.nextInt(4))
                .toList();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\n", "\\n") + '"';
    }

    @Test
    @Check(
            id = "X1",
            title = "The store answers random reads and writes",
            schedules = 30,
            hint = "Keep a value and a version for each key, starting with \"\" and 0. put writes only if the"
                    + " given version equals the current one, and then adds 1 to it.",
            hintFor = {"put", "get"})
    void store(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("calls");
            KeyValueServer server = solution.server();
            List<String> keys = someTexts(random);
            Map<String, List<String>> written = new HashMap<>();
            String previous = "at the start";
            for (int step = 0; step < 40; step++) {
                String key = Draw.from(random, keys);
                List<String> values = written.computeIfAbsent(key, _ -> new ArrayList<>());
                Require.matches(
                        "get",
                        "The server's get() did not return the last value written and the number of successful"
                                + " writes, or an empty value and version 0 for a new key.",
                        "get(" + quoted(key) + ") " + previous,
                        new Versioned<>(values.size(), values.isEmpty() ? "" : values.getLast()),
                        server.get(key));
                String value = Draw.from(random, Inputs.TEXTS);
                long version = values.size() + Draw.from(random, VERSION_OFFSETS);
                String call = "put(" + quoted(key) + ", " + quoted(value) + ", " + version + ")";
                Require.matches(
                        "put",
                        "The server's put() must return true if the given version is the key's current version, and"
                                + " false otherwise. It did the opposite.",
                        call + " on a key with version " + values.size(),
                        version == values.size(),
                        server.put(key, value, version));
                if (version == values.size()) {
                    values.add(value);
                }
                previous = "after " + call;
            }
        });
    }

    @Test
    @Check(
            id = "X2",
            title = "The command server gets new, repeated and old commands",
            schedules = 30,
            hint = "Store each client's latest number, and execute only larger ones. Numbers can have gaps, and"
                    + " a client's first number can be any long, even 0.",
            hintFor = "once")
    void commands(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("commands");
            List<String> executed = new ArrayList<>();
            Function<String, String> answerTo = text -> text.isEmpty() ? "" : text + " #" + executed.size();
            CommandServer server = solution.onceOnly(text -> {
                executed.add(text);
                return answerTo.apply(text);
            });
            List<String> clients = someTexts(random);
            Map<String, List<Answered>> sent = new HashMap<>();
            for (int step = 0; step < 40; step++) {
                String client = Draw.from(random, clients);
                List<Answered> earlier = sent.computeIfAbsent(client, _ -> new ArrayList<>());
                boolean isNew = earlier.isEmpty() || random.chance(500);
                Command command = isNew ? next(client, earlier, random) : arrivingAgain(earlier, random);
                String what = "command " + command.number() + " of client " + quoted(client) + ", after its commands "
                        + earlier.stream().map(one -> one.command().number()).toList() + ",";
                int before = executed.size();
                String answer = server.execute(command);
                Require.matches(
                        "once",
                        "execute() must pass a new command to the application exactly once, and a repeated or older"
                                + " command not at all. It did not.",
                        "The list of texts that execute passed to the application for " + what,
                        isNew ? List.of(command.text()) : List.of(),
                        executed.subList(before, executed.size()));
                if (isNew) {
                    earlier.add(new Answered(command, answerTo.apply(command.text())));
                }
                if (command.equals(earlier.getLast().command())) {
                    Require.matches(
                            "answer",
                            "For a client's latest command, new or repeated, execute() did not return the"
                                    + " application's answer to that command.",
                            "The result of execute for " + what,
                            earlier.getLast().answer(),
                            answer);
                }
            }
        });
    }

    private static Command next(String client, List<Answered> earlier, RandomStream random) {
        long number = earlier.isEmpty()
                ? Draw.from(random, Inputs.FIRST_NUMBERS)
                : earlier.getLast().command().number() + Draw.from(random, NUMBER_GAPS);
        return new Command(client, number, Draw.from(random, Inputs.TEXTS));
    }

    private static Command arrivingAgain(List<Answered> earlier, RandomStream random) {
        return (random.chance(500) ? earlier.getLast() : Draw.from(random, earlier)).command();
    }

    @Test
    @Check(id = "X3", title = "The servers' memory does not grow with the number of calls")
    void memory(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int calls = 200 + schedule.stream("calls").nextInt(1_000);
            MemoryGrowth.requireBounded(solution.server(), calls);
            MemoryGrowth.requireBounded(solution.onceOnly(text -> "done: " + text), calls);
            MemoryGrowth.requireOneName(solution, schedule);
        });
    }
}
