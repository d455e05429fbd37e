package dev.assay.labs.chat.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Tick;
import dev.assay.labs.chat.testbed.DeviceBench;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.labs.chat.testbed.Phone;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Small examples of the rules in {@code ChatDevice}. They run your device against your servers. */
@Part(id = "P", title = "Public tests")
final class DeviceTest {
    /** The contract's 500 ms to show a message and 2,000 ms to report it, and time for the network. */
    private static final long REPORT_MILLIS = 2_700;

    /** Time for two calls in a row to time out and be retried. */
    private static final long RETRY_MILLIS = 16_000;

    @Test
    @Check(id = "P18", title = "Frames arrive twice and out of order")
    void disorderedFrames(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            send(messenger, g, "t1", "t2", "t3", "t4");
            List<Message> stored = messenger.audit().transcript(g, "u0");
            Require.equal("send", "After four sends, the number of messages that sync returns", 4, stored.size());
            messenger.world().runFor(1_000);
            Phone phone = messenger.phone("u1", "d0").online();
            for (int seq : new int[] {2, 4, 1, 1}) {
                phone.receive(new Frame.Deliver(stored.get(seq - 1)));
            }
            messenger.world().runFor(5_000);
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(
            id = "P19",
            title = "A late joiner catches up page by page",
            hint =
                    "On coming online, send a heartbeat and fetch what its heads reveal. Continue from each page's coveredUpTo while it has more: a late joiner never gets the earlier seqs.",
            hintFor = "I5")
    void lateJoiner(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig smallPages = new ChatConfig(100, 2, 30_000, 60_000, 4_096);
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withConfig(smallPages), schedule);
            String g = messenger.conversation("g", "u0");
            send(messenger, g, "t1", "t2");
            messenger.now("add", service -> service.add("u0", g, "u1"));
            send(messenger, g, "t4", "t5", "t6", "t7");
            messenger.world().runFor(1_000);
            messenger.phone("u1", "d0").online();
            messenger.world().runFor(5_000);
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(id = "P36", title = "A device catches up on 200 messages, in one conversation or in many")
    void manyConversations(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> DeviceBench.checkCatchUp(solution, schedule));
    }

    @Test
    @Check(id = "P20", title = "Messages written offline survive a crash")
    void crash(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u0", "d0").online();
            messenger.world().runFor(1_000);
            phone.write(g, "shown before the crash");
            messenger.world().runFor(1_000);
            phone.offline(true);
            phone.write("c-unknown", "the server will reject this");
            phone.write(g, "first: one, two\nthree");
            phone.write(g, "second");
            phone.crash(500);
            phone.online();
            messenger.world().runFor(6_000);
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(id = "P21", title = "A device retries after a lost reply and after a lost request")
    void retries(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone one = messenger.phone("u0", "d0").online();
            Phone other = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            one.write(g, "its reply is lost");
            messenger.lose(1_000);
            other.write(g, "its request is lost");
            messenger.world().runFor(1_000);
            messenger.calm();
            other.write(g, "written afterwards");
            messenger.world().runFor(RETRY_MILLIS);
            List<Message> stored = messenger.audit().settle(g, "u0", true);
            Phone late = messenger.lose(1_000).phone("u1", "d1").online();
            late.receive(new Frame.Deliver(stored.getLast()));
            messenger.world().runFor(100);
            messenger.calm();
            late.online();
            messenger.world().runFor(5_000);
            Require.equal(
                    "reconnect",
                    "A device reconnected while its Sync had no answer, so it must repeat that call. The number of"
                            + " messages that it shows 5 s later",
                    stored.size(),
                    late.history(g).size());
        });
    }

    @Test
    @Check(
            id = "P22",
            title = "An idle device keeps sending heartbeats",
            hint = "A timer fires once, so set it again with each heartbeat. If the heartbeats do arrive, check that"
                    + " beat records each of them.",
            hintFor = "heartbeat")
    void heartbeats(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig frequent = new ChatConfig(100, 50, 10_000, 15_000, 4_096);
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withConfig(frequent), schedule);
            messenger.phone("u1", "d0").online();
            messenger.world().runFor(27_000);
            Require.that(
                    "heartbeat",
                    isOnlineOnAnyServer(messenger, "u1"),
                    "An online device must send a heartbeat every beatMillis, here 10 s. But after 27 s, presence on"
                            + " every server reported its user as offline, which means 15 s without a recorded heartbeat.");
        });
    }

    @Test
    @Check(
            id = "P23",
            title = "A device reports what it has shown and what was read",
            hint =
                    "Send Request.Ack within 2,000 ms each time you show messages, and Request.Read within 2,000 ms each time the user reads.",
            hintFor = {"ack", "read"})
    void receipts(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            for (int seq = 1; seq <= 2; seq++) {
                send(messenger, g, "t" + seq);
                messenger.world().runFor(REPORT_MILLIS);
                Require.equal(
                        "ack",
                        "receipt() for a message, 2.7 s after it was sent to an online device,",
                        "receipt() for seq " + seq + ", 2.7 s after it was sent to an online device,",
                        Tick.DELIVERED,
                        tick(messenger, g, seq));
                phone.reads(g, seq);
                messenger.world().runFor(REPORT_MILLIS);
                Require.equal(
                        "read",
                        "receipt() for a message, 2.7 s after userReads,",
                        "receipt() for seq " + seq + ", 2.7 s after userReads,",
                        Tick.READ,
                        tick(messenger, g, seq));
            }
        });
    }

    @Test
    @Check(
            id = "P24",
            title = "Receipts are repeated after a loss and after a reconnect",
            hint =
                    "Keep each acknowledgement and read position until a server has answered it. Send it again in onFailed and in onOnline.",
            hintFor = "retry")
    void repeatedReceipts(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            messenger.lose(1_000);
            send(messenger, g, "t1");
            messenger.world().runFor(REPORT_MILLIS);
            messenger.calm();
            messenger.world().runFor(RETRY_MILLIS);
            Require.equal(
                    "retry",
                    "receipt() for a message, 16 s after the device's Ack was lost,",
                    Tick.DELIVERED,
                    tick(messenger, g, 1));
            phone.offline(true);
            phone.reads(g, 1);
            phone.online();
            messenger.world().runFor(REPORT_MILLIS);
            Require.equal(
                    "retry",
                    "receipt() for a message that was read offline, 2.7 s after the device reconnected,",
                    Tick.READ,
                    tick(messenger, g, 1));
        });
    }

    @Test
    @Check(
            id = "P31",
            title = "Acknowledgements and retries are on time while events keep arriving",
            hint =
                    "Act within 2,000 ms of the first event. Setting a running timer restarts it, so do not set it again for later events.",
            hintFor = {"ack", "retry"})
    void busy(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            List<String> conversations = IntStream.range(0, 9)
                    .mapToObj(i -> messenger.conversation("g" + i, "u0", "u1"))
                    .toList();
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            for (int i = 0; i < 15; i++) {
                send(messenger, conversations.getLast(), "t" + i);
                messenger.world().runFor(REPORT_MILLIS / 15);
            }
            Require.equal(
                    "ack",
                    "After about 3 s in which messages kept arriving, receipt() for the first one",
                    Tick.DELIVERED,
                    tick(messenger, conversations.getLast(), 1));

            messenger.world().runFor(REPORT_MILLIS);
            messenger.lose(1_000);
            for (String conversation : conversations) {
                phone.write(conversation, "hello");
                messenger.world().runFor(REPORT_MILLIS / conversations.size());
            }
            messenger.calm();
            messenger.world().runFor(Messenger.TIMEOUT_MILLIS);
            Require.that(
                    "retry",
                    !messenger
                            .audit()
                            .transcript(conversations.getFirst(), "u1")
                            .isEmpty(),
                    "Nine sends failed one after another. The first message was not stored 2.7 s after its onFailed.");
        });
    }

    /** Whether the servers agree is for P14 to check; one server that has heard a heartbeat clears the device. */
    private static boolean isOnlineOnAnyServer(Messenger messenger, String user) {
        return IntStream.range(0, 3)
                .anyMatch(server -> messenger
                        .now(server, "presence", service -> service.presence(user))
                        .online());
    }

    /** u0 sends messages from a device that is not simulated. */
    private static void send(Messenger messenger, String conversation, String... texts) {
        for (String text : texts) {
            messenger.now("send " + text, service -> service.send("u0", "d9", conversation, text, text));
        }
    }

    private static Tick tick(Messenger messenger, String conversation, long seq) {
        return messenger.now("receipt", service -> service.receipt(conversation, seq));
    }
}
