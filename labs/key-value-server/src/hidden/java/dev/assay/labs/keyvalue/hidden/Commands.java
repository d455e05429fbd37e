package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.AfterOutages;
import dev.assay.labs.keyvalue.testbed.CommandSystem;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.MemoryGrowth;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.labs.keyvalue.testbed.Trouble;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands that take effect at most once. */
@Part(id = "D", title = "At most once")
final class Commands {
    @Test
    @Check(id = "D1", title = "New, repeated and old command numbers of several clients", points = 6,
            hint = "Store each client's latest number, and execute only larger ones. Numbers can have gaps, and"
                    + " a client's first number can be any long, even 0. Compare numbers directly in OnceOnly.execute,"
                    + " because a difference or a cast can overflow.",
            hintFor = "once")
    @AlsoRuns(stress = "CrowdStress#clients", schedules = 1)
    void numbers(KeyValueSolution solution) {
        List<String> executed = new ArrayList<>();
        CommandServer server = solution.onceOnly(text -> {
            executed.add(text);
            return "answer " + executed.size();
        });
        executes(server, executed, new Command("a", 1, "same"));
        String second = executes(server, executed, new Command("a", 2, "same"));
        repeats(server, executed, new Command("a", 2, "same"), second);
        ignores(server, executed, new Command("a", 1, "same"));
        String third = executes(server, executed, new Command("a", 3, "third"));
        String other = executes(server, executed, new Command("b", 1, "other"));
        repeats(server, executed, new Command("a", 3, "third"), third);
        repeats(server, executed, new Command("b", 1, "other"), other);
        executes(server, executed, new Command("a", 9, "ninth"));
        ignores(server, executed, new Command("a", 5, "never sent before"));
        Inputs.TEXTS.forEach(name -> executes(server, executed, new Command("c" + name, 1, "first")));
        for (long first : Inputs.FIRST_NUMBERS) {
            Command command = new Command("from " + first, first, "first");
            repeats(server, executed, command, executes(server, executed, command));
            executes(server, executed, new Command(command.client(), first + 1, "second"));
            executes(server, executed, new Command(command.client(), Long.MAX_VALUE, "last"));
            ignores(server, executed, command);
        }
    }

    private static String executes(CommandServer server, List<String> executed, Command command) {
        int before = executed.size();
        String answer = server.execute(command);
        Require.that("once", executed.subList(before, executed.size()).equals(List.of(command.text())),
                "A command was not executed exactly once, although it was its client's first command or had a larger "
                        + "number than all its earlier ones.",
                "execute must run the new " + command + " once, but ran "
                        + executed.subList(before, executed.size()) + ".");
        Require.matches(
                "answer",
                "For a new command, execute() did not return the application's answer.",
                "The answer to " + command,
                "answer " + executed.size(),
                answer);
        return answer;
    }

    private static String ignores(CommandServer server, List<String> executed, Command command) {
        int before = executed.size();
        String answer = server.execute(command);
        Require.that("once", executed.size() == before,
                "A command was executed although its client had already sent one with the same or a larger number.",
                "execute ran " + command + ", although this number or a larger one had arrived before.");
        return answer;
    }

    private static void repeats(CommandServer server, List<String> executed, Command command, String answer) {
        Require.matches(
                "answer",
                "For a repetition of a client's latest command, execute() did not return the answer that it gave the"
                        + " first time.",
                "The answer to the repeated " + command,
                answer,
                ignores(server, executed, command));
    }

    @Test
    @Check(id = "D2", title = "A thousand commands of one client leave one stored result", points = 3)
    void memory(KeyValueSolution solution, Schedules schedules) {
        MemoryGrowth.requireBounded(solution.onceOnly(text -> "done: " + text), 1_000);
        schedules.forEach(schedule -> MemoryGrowth.requireOneName(solution, schedule));
    }

    @Test
    @Check(id = "D3", title = "Each call of two sessions in turn is lost, late or unanswered; then a long outage",
            points = 7)
    void everyLoss(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            new Explorer(KeyValueSystem.setup(solution, schedule)).everyCall(Trouble.LOSSES, world -> {
                CommandSystem system = new CommandSystem(world, schedule, solution, 0);
                system.client("a").prepare(StartingState.drawShort(schedule)).append(3);
                system.begin("b", 3);
                system.await(10_000);
            });
            for (Fault fault : Clerk.OUTAGES) {
                Explorer.tryOne(schedule, () -> {
                    World world = Trouble.outage(KeyValueSystem.setup(solution, schedule), fault, Clerk.OUTAGE_MILLIS);
                    CommandSystem system = new CommandSystem(world, schedule, solution, 0).checkingRetries();
                    system.client("a").appendTwice();
                    system.await(Clerk.OUTAGE_MILLIS + 2_500);
                });
            }
            if (schedule.includes("duplicates at the end")) {
                Explorer.tryOne(schedule, () -> {
                    World world = new World(KeyValueSystem.setup(solution, schedule));
                    CommandSystem system = new CommandSystem(world, schedule, solution, 0).repeatingAtEnd();
                    system.begin("a", 3);
                    system.await(10_000);
                });
            }
        });
    }

    @Test
    @Check(id = "D4", title = "Four clients, lost calls, and duplicate commands that arrive long after the reply",
            points = 6, schedules = 30,
            keeps = "Only here do commands arrive long after their answer, while others are on their way.")
    @AlsoRuns(stress = "ServerStress#commands", schedules = 20, submitted = {"onceOnly", "session"})
    @AlsoRuns(stress = "ClientStress#sessions", schedules = 20, submitted = {"onceOnly", "session"})
    @AlsoRuns(stress = "RetryStress#session", schedules = 1)
    void chaos(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                Explorer.seeds(schedule, KeyValueSystem.setup(solution, schedule), 200, Trouble.LOSSES, world -> {
                    CommandSystem system = new CommandSystem(world, schedule, solution, 250);
                    system.client("a").prepare(StartingState.draw(schedule)).append(8);
                    for (String name : List.of("b", "c", "d")) {
                        system.begin(name, 8);
                    }
                    system.await(120_000);
                }));
    }

    @Test
    @Check(id = "D5", title = "After many outages, a session is as good as new", points = 2)
    void recovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.sessions(schedule, solution));
    }
}
