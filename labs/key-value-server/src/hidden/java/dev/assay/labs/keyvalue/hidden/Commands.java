package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Expect;
import dev.assay.exam.Footprint;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.CommandSystem;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.simulator.service.Explorer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Commands that take effect at most once. */
@Part(id = "D", title = "At most once")
final class Commands {
    private static final long MOST_NEW_SLOTS = 200;

    @Test
    @Check(id = "D1", title = "Numbers 1, 2, 2, 1, 3 of one client, 1 of another, 3 and 9 of the first", points = 6,
            hint = "Each client has numbers of its own; they grow, and some may be left out.")
    void numbers(KeyValueSolution solution) {
        List<String> executed = new ArrayList<>();
        CommandServer server = solution.onceOnly(text -> {
            executed.add(text);
            return "answer " + executed.size();
        });
        answer(server, new Command("a", 1, "same"), "answer 1");
        answer(server, new Command("a", 2, "same"), "answer 2");
        answer(server, new Command("a", 2, "same"), "answer 2");
        server.execute(new Command("a", 1, "same"));
        Expect.equal("once", "The number of executed commands after 1, 2, 2 and 1 have arrived", 2, executed.size());
        answer(server, new Command("a", 3, "third"), "answer 3");
        answer(server, new Command("b", 1, "other"), "answer 4");
        answer(server, new Command("a", 3, "third"), "answer 3");
        answer(server, new Command("b", 1, "other"), "answer 4");
        answer(server, new Command("a", 9, "ninth"), "answer 5");
        Expect.equal("once", "What was executed", List.of("same", "same", "third", "other", "ninth"), executed);
    }

    private static void answer(CommandServer server, Command command, String expected) {
        Expect.equal("answer", "The answer to number " + command.number() + " of client " + command.client(), expected,
                server.execute(command));
    }

    @Test
    @Check(id = "D2", title = "A thousand commands of one client leave one answer", points = 3,
            hint = "A client that sends its next command has the answer to the one before.")
    void memory(KeyValueSolution solution) {
        CommandServer server = solution.onceOnly(text -> "done: " + text);
        long number = 1;
        for (; number <= 10; number++) {
            server.execute(new Command("a", number, "text " + number));
        }
        OptionalLong few = Footprint.slots(server);
        for (; number <= 1_010; number++) {
            server.execute(new Command("a", number, "text " + number));
        }
        OptionalLong many = Footprint.slots(server);
        Expect.that("memory", many.orElse(0) - few.orElse(0) <= MOST_NEW_SLOTS,
                "After 1,000 more commands of one client the server keeps " + (many.orElse(0) - few.orElse(0))
                        + " values more than before.");
    }

    @Test
    @Check(id = "D3", title = "Two clients append to one text; each call in turn is lost, late or unanswered",
            points = 7,
            hint = "The same command has the same number, however often it is sent. No two clients have one name."
                    + " Between two tries a session waits 10 to 1,000 ms.")
    void everyLoss(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            new Explorer(KeyValueSystem.setup(solution, schedule)).everyCall(Losses.ALL, world -> {
                CommandSystem system = new CommandSystem(world, schedule, solution, 0);
                system.begin("a", 3);
                system.begin("b", 3);
                system.await(10_000);
            });
            Explorer.tryOne(schedule, () -> {
                RetryPauses pauses = new RetryPauses(KeyValueSystem.setup(solution, schedule));
                new CommandSystem(pauses.world(), schedule, solution, 0).begin("a", 1);
                pauses.requireWithinBounds();
            });
        });
    }

    @Test
    @Check(id = "D4", title = "Four clients, losses, and commands that arrive once more, long after their answer",
            points = 8, schedules = 40,
            hint = "A command that comes late is older than its client's latest one: its number says so.",
            keeps = "Only here do commands arrive long after their answer, while others are on their way.")
    void chaos(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                Explorer.seeds(schedule, KeyValueSystem.setup(solution, schedule), 200, Losses.ALL, world -> {
                    CommandSystem system = new CommandSystem(world, schedule, solution, 250);
                    for (String name : List.of("a", "b", "c", "d")) {
                        system.begin(name, 8);
                    }
                    system.await(120_000);
                }));
    }
}
