package dev.assay.labs.chat.stress;

import dev.assay.exam.Check;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatPorts;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.stress.Rivals.Move;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Your servers under valid requests that conflict with each other and meet faults. */
@Part(id = Part.STRESS, title = "Stress")
final class RivalStress {
    private static final Fault PAUSE = new Fault.Pause(400);
    private static final List<Fault> FAILURES = List.of(
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.CrashAfter(),
            new Fault.LateEffect(1_500));
    private static final List<Move> STORING = List.of(
            Move.OWNER_SENDS, Move.OWNER_SENDS, Move.JOIN_OR_LEAVE, Move.JOIN_OR_LEAVE, Move.OWNER_CHANGES_OTHER);
    private static final List<Move> CHANGES = Stream.concat(
                    STORING.stream(),
                    Stream.of(
                            Move.SEND,
                            Move.SEND,
                            Move.SAME_ID_ELSEWHERE,
                            Move.SAME_ID_OTHER_TEXT,
                            Move.SAME_ID_OTHER_SENDER,
                            Move.CHANGE_OTHER,
                            Move.ACK,
                            Move.READ,
                            Move.READ))
            .toList();

    /** In each list, the first request is interrupted and the others run meanwhile. */
    private static final List<List<Move>> MEMBERSHIP_RACES = List.of(
            List.of(Move.JOIN_OR_LEAVE, Move.READ, Move.OWNER_SENDS),
            List.of(Move.JOIN_OR_LEAVE, Move.JOIN_OR_LEAVE, Move.SEND),
            List.of(Move.ACK, Move.JOIN_OR_LEAVE),
            List.of(Move.READ, Move.JOIN_OR_LEAVE),
            List.of(Move.SYNC, Move.JOIN_OR_LEAVE, Move.OWNER_SENDS),
            List.of(Move.BEAT, Move.JOIN_OR_LEAVE, Move.OWNER_SENDS));

    private static final List<List<Move>> OTHER_RACES = List.of(
            List.of(Move.SEND, Move.OWNER_SENDS),
            List.of(Move.SEND, Move.SAME_ID_ELSEWHERE),
            List.of(Move.SEND, Move.SEND, Move.JOIN_OR_LEAVE),
            List.of(Move.SEND, Move.JOIN_OR_LEAVE),
            List.of(Move.CHANGE_OTHER, Move.JOIN_OR_LEAVE),
            List.of(Move.CHANGE_OTHER, Move.OWNER_CHANGES_OTHER),
            List.of(Move.ACK, Move.READ, Move.OWNER_SENDS),
            List.of(Move.READ, Move.ACK),
            List.of(Move.READ, Move.READ, Move.OWNER_SENDS),
            List.of(Move.SYNC, Move.OWNER_SENDS),
            List.of(Move.RECEIPT));

    private Faults faults = Faults.none();
    private Rivals rivals;

    private static World.Setup setup(ChatSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(2, 2));
    }

    private static ChatConfig config(int maxMembers, int pageSize) {
        return new ChatConfig(maxMembers, pageSize, 300_000, 600_000, 1_000);
    }

    @Test
    @Check(
            id = "X5",
            title = "Conflicting requests meet faults, fanout falls behind, and every user reads everything back",
            schedules = 6)
    @GradedIn(part = "A")
    @GradedIn(part = "C", rules = "I6")
    @GradedIn(part = "D", others = true)
    void histories(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream swarm = schedule.stream("swarm");
            ChatConfig config = config(Draw.oneOf(swarm, 2, 3, 100), Draw.oneOf(swarm, 2, 3, 4, 5, 50, 55));
            faults = Faults.none();
            World world = new World(setup(solution, schedule).withFaults(call -> faults.at(call)));
            rivals = new Rivals(solution, config, schedule, world);
            rivals.connectAll();
            for (int round = 0; round < 12; round++) {
                if (schedule.includes("round", round)) {
                    RandomStream random = schedule.stream("round", round);
                    rivals.beginRound(round, random);
                    rivals.alone(Draw.from(random, CHANGES));
                    if (round == 11 && config.pageSize() >= 50 && random.chance(500)) {
                        disturbFanOut(world, random, 80);
                    } else if (random.chance(200)) {
                        disturbFanOut(world, random, 2 + random.nextInt(3));
                    } else {
                        disturbRequest(random);
                    }
                    rivals.inspect();
                }
            }
            if (schedule.includes("shared ids")) {
                List.of(Move.SEND, Move.SAME_ID_OTHER_TEXT, Move.SAME_ID_OTHER_SENDER)
                        .forEach(rivals::alone);
            }
            rivals.auditAll();
            if (swarm.chance(500) && schedule.includes("namesakes")) {
                rivals.sendAsNamesakes();
            }
        });
    }

    private void disturbRequest(RandomStream random) {
        Move first = random.chance(100) ? Draw.oneOf(random, Move.ACK, Move.READ) : Draw.oneOf(random, Move.values());
        Fault fault = random.chance(250) ? PAUSE : Draw.from(random, FAILURES);
        int place = random.nextInt(
                switch (first) {
                    case PRESENCE -> 1;
                    case SYNC, RECEIPT, CONNECT, DISCONNECT -> 3;
                    default -> random.chance(500) ? 3 : 9;
                });
        // The commit matters most, and the place is often beyond the end of a short request.
        Faults counted = Faults.streak(rivals::isOfFirst, index -> index == place, fault);
        boolean stopsAtCommit = random.chance(700);
        faults = call -> stopsAtCommit && rivals.isOfFirst(call) && isCommit(call) ? fault : counted.at(call);
        rivals.race(first, first == Move.CREATE ? List.of(first) : draw(random, CHANGES, random.nextInt(4)));
        faults = Faults.none();
    }

    /** One call of fanout meets a fault, perhaps after an outage in which the messages have piled up. */
    private void disturbFanOut(World world, RandomStream random, int messages) {
        Fault fault = random.chance(200) ? PAUSE : Draw.from(random, FAILURES);
        String server = "s" + ChatPorts.FANOUT.partitionOf("c-g");
        int place = random.nextInt(7 * messages);
        Faults once = Faults.streak(call -> call.instance().equals(server), index -> index == place, fault);
        Faults single = call -> {
            Fault drawn = once.at(call);
            if (call.port().equals("push") && FAILURES.contains(drawn) && !(drawn instanceof Fault.CrashAfter)) {
                rivals.excuse(call);
                drawn = new Fault.Refused();
            }
            if (!(drawn instanceof Fault.None)) {
                rivals.noteFanOutFault(call, drawn);
            }
            return drawn;
        };
        long outageMillis = messages > 50 ? 500 : Draw.oneOf(random, 0, 0, 0, 500, 500, 70_000);
        faults = outageMillis == 0
                ? single
                : call -> call.instance().equals(server) && call.port().equals("store")
                        ? new Fault.Refused()
                        : Faults.NONE;
        rivals.backlog(draw(random, STORING, messages), () -> {
            world.runFor(outageMillis);
            if (outageMillis > 0) {
                rivals.noteOutageEnd();
            }
            faults = single;
            world.runFor(1_000 + 40L * messages);
            faults = Faults.none();
        });
    }

    private static List<Move> draw(RandomStream random, List<Move> moves, int count) {
        return Stream.generate(() -> Draw.from(random, moves)).limit(count).toList();
    }

    @Test
    @Check(id = "X6", title = "A request pauses at each of its calls while rivals run, and another call fails")
    @GradedIn(part = "A")
    @GradedIn(part = "C", rules = "I6")
    @GradedIn(part = "D", others = true)
    void pairs(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            OTHER_RACES.forEach(race -> search(solution, schedule, Move.OWNER_SENDS, race));
            for (Move before : List.of(Move.OWNER_SENDS, Move.JOIN_OR_LEAVE)) {
                MEMBERSHIP_RACES.forEach(race -> search(solution, schedule, before, race));
            }
        });
    }

    private void search(ChatSolution solution, Schedule schedule, Move before, List<Move> race) {
        Disturbance pause = Disturbance.of(call -> rivals != null && rivals.isOfFirst(call), List.of(PAUSE));
        Disturbance failure = Disturbance.of(call -> rivals.isOfRace(call), FAILURES);
        boolean isQuery = List.of(Move.SYNC, Move.BEAT, Move.RECEIPT).contains(race.getFirst());
        Disturbance unknown = isQuery
                ? Disturbance.of(pause.calls(), List.of(new Fault.LostRequest()))
                : Disturbance.of(
                        pause.calls().and(RivalStress::isCommit),
                        List.of(new Fault.LostRequest(), new Fault.LostReply()));
        Explorer.Scenario scenario = world -> {
            rivals = null;
            rivals = new Rivals(solution, config(3, 50), schedule, world);
            rivals.alone(Move.OWNER_SENDS);
            rivals.alone(before);
            rivals.race(race.getFirst(), race.subList(1, race.size()));
            rivals.auditUser();
        };
        Explorer explorer = new Explorer(setup(solution, schedule));
        explorer.everyPair(16, pause, failure, scenario);
        explorer.everyPair(isQuery ? 10 : 4, unknown, failure, scenario);
    }

    private static boolean isCommit(PortCall call) {
        return Stream.of("tx commit", "transact", "replace", "insert").anyMatch(call.operation()::startsWith);
    }

    @Test
    @Check(id = "X7", title = "A group of 130 members, a user with 20 devices, and a user in 520 conversations")
    void large(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                new Rivals(solution, config(130, 50), schedule, new World(setup(solution, schedule))).grow());
    }
}
