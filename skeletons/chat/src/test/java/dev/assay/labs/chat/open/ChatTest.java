package dev.assay.labs.chat.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.BadMessage;
import dev.assay.kit.port.Crypto;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Envelope;
import dev.assay.labs.chat.Estimates;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Presence;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Session;
import dev.assay.labs.chat.Tick;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.labs.chat.testbed.Phone;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.JdkCrypto;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The public tests of the lab "chat": a first example of each step. The other classes here have more. */
@Part(id = "P", title = "Public tests")
final class ChatTest {
    @Test
    @Check(
            id = "P1",
            title = "Two devices and ten messages",
            schedules = 3,
            hint = "send must hand each message to fanout, and the device must show a pushed message at once if it is"
                    + " the next one.",
            hintFor = "latency")
    void tenMessages(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Phone> phones = List.of(messenger.phone("u0", "d0").online(), messenger.phone("u1", "d0").online());
            messenger.world().runFor(1_000);
            for (int i = 0; i < 10; i++) {
                phones.get(i % 2).write(g, "t" + i);
                messenger.world().runFor(200);
            }
            messenger.world().runFor(2_000);
            messenger.audit().settle(g, "u0", true);
            messenger.audit().inTime(g, 500, phones);
        });
    }

    @Test
    @Check(
            id = "P2",
            title = "A reply is lost, and the message is stored only once")
    void lostAnswer(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = Messenger.withoutFanOut(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Reply first = messenger.now(0, "send", service -> service.send("u0", "d0", g, "x1", "hello"));
            Require.that(
                    "send",
                    first instanceof Reply.Accepted accepted && accepted.seq() == 1,
                    "The first message of a conversation was not accepted with seq 1.",
                    "send must accept the first message of a conversation with seq 1, but returned " + first + ".");
            Require.equal(
                    "send",
                    "Another server's reply to a repeated send with the same clientMessageId",
                    first,
                    messenger.now(1, "send", service -> service.send("u0", "d0", g, "x1", "hello")));
            Require.equal(
                    "send",
                    "The number of stored messages after a repeated send",
                    1,
                    messenger.audit().transcript(g, "u1").size());
        });
    }

    @Test
    @Check(
            id = "P3",
            title = "A device catches up after being offline",
            schedules = 3)
    void reconnect(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone one = messenger.phone("u0", "d0").online();
            Phone other = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            one.write(g, "t0");
            messenger.world().runFor(1_000);
            other.offline(true);
            one.write(g, "t1");
            other.write(g, "t2");
            messenger.world().runFor(1_000);
            other.online();
            messenger.world().runFor(5_000);
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(
            id = "P4",
            title = "A third user joins and sees only the later messages",
            hint = "add stores a JOINED message with its own seq. The new member sees that message and the later ones.",
            hintFor = {"add", "sync"})
    void join(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            messenger.now("send", service -> service.send("u0", "d0", g, "x1", "before"));
            Require.equal(
                    "add",
                    "The reply to add",
                    new Reply.Done(),
                    messenger.now("add", service -> service.add("u1", g, "u2")));
            messenger.now("send", service -> service.send("u2", "d0", g, "x1", "after"));
            Reply reply = messenger.now("sync", service -> service.sync("u2", "d0", g, 0));
            List<Message> transcript = messenger.audit().transcript(g, "u0");
            Require.equal("add", "After a send, an add and another send, the number of stored messages", 3,
                    transcript.size());
            Require.equal("sync", "The page that sync returns to the member who was added later",
                    new Reply.Page(transcript.subList(1, 3), 3, false),
                    reply);
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "Sent, delivered, read",
            hint = "For each user, store one seq for what was delivered and one for what was read. The sender does"
                    + " not count.",
            hintFor = "tick")
    void ticks(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            messenger.now("send", service -> service.send("u0", "d0", g, "x1", "hello"));
            Require.equal(
                    "tick",
                    "receipt() for a message that no recipient has acknowledged",
                    Tick.SENT,
                    messenger.now("receipt", service -> service.receipt(g, 1)));
            messenger.now("ack", service -> service.ack("u1", "d0", g, 1));
            Require.equal(
                    "tick",
                    "receipt() for a message that was acknowledged",
                    Tick.DELIVERED,
                    messenger.now("receipt", service -> service.receipt(g, 1)));
            messenger.now("read", service -> service.read("u1", "d0", g, 1));
            Require.equal(
                    "tick",
                    "receipt() for a message that was read",
                    Tick.READ,
                    messenger.now("receipt", service -> service.receipt(g, 1)));
            messenger.now("beat", service -> service.beat("u1", "d0", "c1"));
            Presence presence = messenger.now("presence", service -> service.presence("u1"));
            Require.that("presence", presence.online(), "presence() must report a user as online right after beat(),"
                    + " but reported offline.");
        });
    }

    @Test
    @Check(
            id = "P6",
            title = "A push is lost, and the next push reveals the gap",
            schedules = 3,
            hint = "A device that receives seq 3 after seq 1 must fetch what is between them, and then show seq 3.",
            hintFor = "I5")
    void lostPush(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int[] pushes = new int[1];
            Faults faults = call -> call.port().equals("push") && call.operation().contains("u1d0") && pushes[0]++ == 1
                    ? new Fault.LostRequest() : Faults.NONE;
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution).withFaults(faults), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            for (int i = 0; i < 3; i++) {
                String id = "x" + i;
                messenger.now("send", service -> service.send("u0", "d9", g, id, id));
                messenger.world().runFor(500);
            }
            messenger.world().runFor(2_000);
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "Two envelopes in one direction, and one in reply",
            hint = "The Javadoc of Session specifies every byte. Compare your key derivation, your associated data"
                    + " and your DH step, including its new key pair, with it line by line.",
            hintFor = "vector")
    void envelopes(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> exchangeEnvelopes(solution));
    }

    @Test
    @Check(
            id = "P8",
            title = "Every capacity question has an answer",
            hint = "This test only requires positive numbers. The hidden tests compare their values.",
            hintFor = "estimate")
    void estimates(ChatSolution solution) {
        Estimates estimates = solution.estimates();
        requirePositive("averageMessagesPerSecond()", estimates.averageMessagesPerSecond());
        requirePositive("peakMessagesPerSecond()", estimates.peakMessagesPerSecond());
        requirePositive("terabytesPerDay()", estimates.terabytesPerDay());
        requirePositive("petabytesPerMonth()", estimates.petabytesPerMonth());
        requirePositive("connectionServers()", estimates.connectionServers());
        requirePositive("heartbeatsPerSecond()", estimates.heartbeatsPerSecond());
        requirePositive("inboxRowsPerMessage()", estimates.inboxRowsPerMessage());
        requirePositive("inboxTransactionsPerMessage()", estimates.inboxTransactionsPerMessage());
        requirePositive("cursorRowsPerMessage()", estimates.cursorRowsPerMessage());
        requirePositive("encryptionsPerMessage()", estimates.encryptionsPerMessage());
    }

    private static void requirePositive(String method, double answer) {
        Require.that("estimate", answer > 0 && Double.isFinite(answer), "A capacity estimate is not a positive number.",
                method + " must return a positive number, but returned " + answer + ".");
    }

    private static void exchangeEnvelopes(ChatSolution solution) {
        Crypto crypto = new JdkCrypto();
        byte[] secret = key(0);
        byte[] bobs = key(1);
        Session alice = solution.initiator(crypto, secret, crypto.publicKey(bobs), keys(2));
        Session bob = solution.responder(crypto, secret, bobs, keys(50));
        byte[] ad = {1, 2, 3};
        Envelope first = alice.encrypt(text("hello"), ad);
        Envelope second = alice.encrypt(text("Bob"), ad);
        Require.equal("vector", "The ciphertext of Alice's first message", "ebe3593a91beb968e3a638f7bf95f7f993be81c9d1",
                HexFormat.of().formatHex(first.ciphertext()));
        Require.equal("opens", "The result of decrypt for Alice's second message, which arrives before her first,",
                "Bob", decrypted(bob, second, ad));
        Require.equal("opens", "The result of decrypt for Alice's first message, which was skipped,", "hello",
                decrypted(bob, first, ad));
        Envelope reply = bob.encrypt(text("hello, Alice"), ad);
        Require.equal(
                "vector",
                "The ciphertext of Bob's reply",
                "9429975b3e033332b8c20937b5b2ca9d1afe6da3eb691a2dc338ba5d",
                HexFormat.of().formatHex(reply.ciphertext()));
        Require.equal("opens", "The result of decrypt for Bob's reply", "hello, Alice", decrypted(alice, reply, ad));
    }

    private static String decrypted(Session session, Envelope envelope, byte[] ad) {
        try {
            return new String(session.decrypt(envelope, ad), StandardCharsets.UTF_8);
        } catch (BadMessage refused) {
            return "BadMessage";
        }
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] key(int number) {
        byte[] key = new byte[Crypto.KEY_BYTES];
        Arrays.fill(key, (byte) (number + 1));
        return key;
    }

    private static Supplier<byte[]> keys(int first) {
        int[] next = {first};
        return () -> key(next[0]++);
    }
}
