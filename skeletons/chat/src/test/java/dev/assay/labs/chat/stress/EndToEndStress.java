package dev.assay.labs.chat.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import dev.assay.labs.chat.testbed.DeviceBench;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.labs.chat.testbed.Phone;
import dev.assay.labs.chat.testbed.Users;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Your devices with your servers, under faults that are drawn for each schedule. */
@Part(id = Part.STRESS, title = "Stress")
final class EndToEndStress {
    private static final List<Fault> FAULTS = List.of(
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.LateEffect(1_500),
            new Fault.CrashBefore(),
            new Fault.CrashAfter(),
            new Fault.Pause(300));

    @Test
    @Check(
            id = "X2",
            title = "Users write, read, go offline and crash while calls, pushes and servers fail",
            schedules = 6)
    void conversations(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream swarm = schedule.stream("swarm");
            long beatMillis = swarm.nextLong(15_000, 40_000);
            int pageSize = swarm.chance(600) ? 2 + swarm.nextInt(4) : 50;
            ChatConfig config = new ChatConfig(100, pageSize, beatMillis, 2 * beatMillis, 20 + swarm.nextInt(5_000));
            Messenger messenger = new Messenger(
                    Messenger.Setup.of(solution, solution)
                            .withServers(0L, swarm.nextLong(0, 2_000))
                            .withConfig(config)
                            .withFaults(faults(schedule, swarm)),
                    schedule);
            List<String> conversations = new ArrayList<>();
            for (int i = swarm.nextInt(3); i >= 0; i--) {
                conversations.add(messenger.conversation("g" + i, "ann", "bob"));
            }
            Phone ann = messenger.phone("ann", "d0").online();
            messenger.phone("bob", "d0").online();
            if (swarm.chance(700)) {
                (swarm.chance(500) ? messenger.phone("bob", "d1") : messenger.phone("guest", "d0")).online();
            }
            if (!schedule.isRevised("ordinary arguments")) {
                misuse(ann, config); // for traces from before X9 existed
            }
            messenger.lose(swarm.chance(600) ? swarm.nextInt(600) : 0).repeat(swarm.chance(400) ? 300 : 0);
            if (swarm.chance(400)) {
                messenger.rewriteReplies(EndToEndStress::shortened);
            }

            Users users = new Users(messenger, conversations, schedule.stream("users"));
            ClientMoves moves = ClientMoves.unattended();
            users.offer(moves);
            if (swarm.chance(500)) {
                users.offerCrashes(moves);
            }
            int maxGapMillis = swarm.chance(500) ? 150 : 1_500;
            for (int step = 8 + swarm.nextInt(25); step > 0; step--) {
                RandomStream random = schedule.stream("step", step);
                if (schedule.choose(8, "step", step) == 0) {
                    continue;
                }
                if (random.chance(300)) {
                    users.write(1 + random.nextInt(3));
                } else {
                    moves.askAtRandom(random);
                }
                messenger.world().runFor(random.nextInt(maxGapMillis));
            }
            messenger.calm();
            users.settle();
            users.chatInTime();
        });
    }

    @Test
    @Check(
            id = "X8",
            title = "One device gets replies, pushes, timeouts, reconnects and crashes in any order",
            schedules = 150)
    void orders(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> DeviceBench.run(solution, schedule));
    }

    @Test
    @Check(id = "X9", title = "A device refuses invalid arguments, and accepts the longest text")
    void arguments(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int maxBody : List.of(1_000, 5_000)) {
                ChatConfig config = new ChatConfig(100, 50, 30_000, 60_000, maxBody);
                Messenger messenger =
                        new Messenger(Messenger.Setup.of(solution, solution).withConfig(config), schedule);
                String conversation = messenger.conversation("g0", "ann");
                Phone phone = messenger.phone("ann", "d0").online();
                misuse(phone, config);
                phone.reads(conversation, 0);
                phone.write(conversation, "x".repeat(maxBody));
                messenger.world().runFor(42_000);
                messenger.audit().settle(conversation, "ann", true);
            }
        });
    }

    private static Faults faults(Schedule schedule, RandomStream swarm) {
        List<Fault> kinds = FAULTS.stream().filter(kind -> swarm.chance(400)).toList();
        Faults calls = kinds.isEmpty() || swarm.chance(500)
                ? Faults.none()
                : Faults.sometimes(schedule, 5 + swarm.nextInt(35), kinds);
        Faults pushes = swarm.chance(500) ? Faults.sometimes(schedule, 400, List.of(new Fault.LostRequest())) : calls;
        return call -> (call.port().equals("push") ? pushes : calls).at(call);
    }

    /** What another correct server might answer: a page that covers less, perhaps without any message. */
    private static Reply shortened(Request request, Reply reply) {
        if (request instanceof Request.Sync sync
                && reply instanceof Reply.Page page
                && page.messages() != null
                && !page.messages().isEmpty()) {
            int kept = page.messages().size() / 2;
            long covered = page.messages().get(kept).seq() - 1;
            return covered > sync.after() ? new Reply.Page(page.messages().subList(0, kept), covered, true) : page;
        }
        return reply;
    }

    private static void misuse(Phone phone, ChatConfig config) {
        String longest = "x".repeat(config.maxBody());
        phone.refuses("userSends of an empty text", device -> device.userSends("c-g0", ""));
        phone.refuses("userSends of null", device -> device.userSends("c-g0", null));
        phone.refuses("userSends of maxBody + 1 characters", device -> device.userSends("c-g0", longest + "x"));
        phone.refuses("userSends to an invalid name", device -> device.userSends("c g0", "hello"));
        phone.refuses("userReads of an invalid name", device -> device.userReads("", 1));
        phone.refuses("userReads of a negative seq", device -> device.userReads("c-g0", -1));
        phone.write("c-unknown", longest); // the server rejects it, which must not hold up other messages
    }
}
