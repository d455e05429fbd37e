package dev.assay.labs.chat.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatPorts;
import dev.assay.labs.chat.ChatService;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Kind;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Tick;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small examples of the rules in {@link ChatService}. They call your servers directly, without devices. */
@Part(id = "P", title = "Public tests")
final class ServerTest {
    /** Of five servers, this one runs no fan-out, so all of its port calls belong to requests. */
    private static final int PLAIN = 4;

    @Test
    @Check(
            id = "P9",
            title = "Concurrent sends get different sequence numbers",
            schedules = 2,
            hint = "Look up the id and advance the counter in one transaction, with the conversation's row locked."
                    + " Servers share only the store.",
            hintFor = "I1")
    void concurrentSends(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = Messenger.withoutFanOut(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Messenger.Answer<Reply>> answers = new ArrayList<>();
            for (String id : List.of("a", "b", "c", "c")) {
                answers.add(messenger.ask("send " + id, service -> service.send("u0", "d0", g, id, "hello")));
            }
            messenger.world().runUntil(() -> answers.stream().allMatch(Messenger.Answer::isThere), 30_000);
            List<Reply> replies = answers.stream().map(Messenger.Answer::value).toList();
            List<Long> seqs = replies.stream()
                    .filter(Reply.Accepted.class::isInstance)
                    .map(reply -> ((Reply.Accepted) reply).seq())
                    .distinct()
                    .sorted()
                    .toList();
            Require.that(
                    "I1",
                    seqs.equals(List.of(1L, 2L, 3L)),
                    "send must give three concurrent messages the seqs 1, 2 and 3.",
                    "send must give three concurrent messages the seqs 1, 2 and 3. The third was sent twice, and the replies were "
                            + replies + ".");
            Require.equal(
                    "I3",
                    "The reply to the second of two concurrent sends of one message",
                    replies.get(2),
                    replies.get(3));
        });
    }

    @Test
    @Check(id = "P10", title = "Message ids belong to a device, and some sends are rejected")
    void idsAndRejections(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = Messenger.withoutFanOut(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            messenger.now("send", service -> service.send("u0", "d0", g, "m", "first"));
            Reply other = messenger.now("send", service -> service.send("u0", "d1", g, "m", "second"));
            Require.that(
                    "I3",
                    other instanceof Reply.Accepted accepted && accepted.seq() == 2,
                    "send must accept a message whose clientMessageId another device has used.",
                    "Another device sent a message with the same clientMessageId. send must accept it with seq 2, but returned "
                            + other + ".");
            Require.equal(
                    "code",
                    "The reply to a send with a used clientMessageId and a different text",
                    new Reply.Rejected(Reply.Code.ID_REUSED),
                    messenger.now("send", service -> service.send("u0", "d0", g, "m", "changed")));
            Require.equal(
                    "code",
                    "The reply to a non-member's send with an id that only other users have used",
                    new Reply.Rejected(Reply.Code.NOT_A_MEMBER),
                    messenger.now("send", service -> service.send("u2", "d0", g, "m", "hello")));
            Require.equal(
                    "code",
                    "The reply to a send to a conversation that does not exist",
                    new Reply.Rejected(Reply.Code.NO_SUCH_CONVERSATION),
                    messenger.now("send", service -> service.send("u0", "d0", "c-unknown", "n", "hello")));
            Require.equal(
                    "sync",
                    "The reply to sync for a user who was never a member",
                    new Reply.Page(List.of(), 0, false),
                    messenger.now("sync", service -> service.sync("u2", "d0", g, 0)));
        });
    }

    @Test
    @Check(id = "P11", title = "sync returns five messages in pages of at most two")
    void pages(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig smallPages = new ChatConfig(100, 2, 30_000, 60_000, 4_096);
            Messenger messenger = Messenger.withoutFanOut(
                    Messenger.Setup.of(solution, solution).withConfig(smallPages), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Message> sent = new ArrayList<>();
            for (int seq = 1; seq <= 5; seq++) {
                String text = "t" + seq;
                sent.add(new Message(
                        g,
                        seq,
                        "u0",
                        "d0",
                        text,
                        Kind.TEXT,
                        text,
                        send(messenger, g, text).at()));
            }
            List<Message> synced = messenger.audit().transcript(g, "u1");
            Require.equal(
                    "page",
                    "The list of seqs in all pages that sync returned",
                    List.of(1L, 2L, 3L, 4L, 5L),
                    seqs(synced));
            Require.equal("I2", "The list of messages that sync returned", sent, synced);
            Require.equal(
                    "page",
                    "The last page, which sync returns after seq 4,",
                    new Reply.Page(sent.subList(4, 5), 5, false),
                    messenger.now("sync", service -> service.sync("u1", "d0", g, 4)));
        });
    }

    @Test
    @Check(
            id = "P12",
            title = "A server crashes during send, and the retry stores the message once",
            hint =
                    "Write the message, the counter and the record of its id in one transaction, so that a crash leaves all of them or none.",
            hintFor = "atomic")
    void crashDuringSend(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean[] hasCrashed = {true};
            for (int next = 1; next <= 12 && hasCrashed[0]; next++) {
                int call = next;
                schedule.trial().runCase(() -> hasCrashed[0] = crashesAfter(call, solution, schedule));
            }
        });
    }

    /** Crashes the server after this port call of send. Returns false if send makes fewer calls. */
    private static boolean crashesAfter(int call, ChatSolution solution, Schedule schedule) {
        int[] callsLeft = {-1};
        Faults faults = _ -> --callsLeft[0] == 0 ? new Fault.CrashAfter() : Faults.NONE;
        Messenger messenger =
                Messenger.withoutFanOut(Messenger.Setup.of(solution, solution).withFaults(faults), schedule);
        String g = messenger.conversation("g", "u0", "u1");
        callsLeft[0] = call;
        send(messenger, g, "retried");
        if (callsLeft[0] > 0) {
            return false;
        }
        send(messenger, g, "next");
        Require.equal(
                "atomic",
                "After a crash during send and a retry, the list of stored texts",
                "After a crash at port call " + call + " of send, a retry and one more send, the list of stored texts",
                List.of("retried", "next"),
                messenger.audit().transcript(g, "u1").stream()
                        .map(Message::body)
                        .toList());
        return true;
    }

    @Test
    @Check(
            id = "P13",
            title = "A message is pushed to every open connection of every member",
            schedules = 2,
            hint =
                    "send hands each committed message to fanout. fanout pushes it to each device of each member, including the sender, and to nobody else.",
            hintFor = "fan-out")
    void pushes(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Record> sender = connect(messenger, "u0", "d0");
            List<Record> first = connect(messenger, "u1", "d0");
            List<Record> second = connect(messenger, "u1", "d1");
            List<Record> stranger = connect(messenger, "u10", "d0");
            send(messenger, g, "t1");
            send(messenger, g, "t2");
            messenger.world().runFor(500);
            List<Long> both = List.of(1L, 2L);
            Require.equal(
                    "fan-out",
                    "The list of seqs pushed within 500 ms to the recipient's first device",
                    both,
                    pushed(first));
            Require.equal(
                    "fan-out",
                    "The list of seqs pushed within 500 ms to the recipient's second device",
                    both,
                    pushed(second));
            Require.equal(
                    "fan-out",
                    "The list of seqs pushed within 500 ms to the sender's own device",
                    both,
                    pushed(sender));
            Require.equal("I6", "The list of seqs pushed to u10, who is not a member,", List.of(), pushed(stranger));
        });
    }

    @Test
    @Check(id = "P14", title = "A heartbeat opens a connection and reports the newest messages")
    void heartbeat(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig brief = new ChatConfig(100, 50, 1_000, 2_000, 4_096);
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withConfig(brief), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            send(messenger, g, "t1");
            send(messenger, g, "t2");
            messenger.world().runFor(brief.offlineMillis());
            requireHead(messenger, "u1", new Reply.Head(g, 2, 0));
            for (int server = 0; server < 3; server++) {
                Require.that(
                        "presence",
                        messenger
                                .now(server, "presence", service -> service.presence("u1"))
                                .online(),
                        "beat must record a new connection and its time in the store, even before connected is called, and presence must read both from there. But a server's presence reported the user as offline after it.");
            }
        });
    }

    @Test
    @Check(
            id = "P15",
            title = "Pushing continues after an outage of the store",
            hint =
                    "fanout must catch a port's exception, wait briefly, and continue from the first entry that it has not pushed.",
            hintFor = "outage")
    void outage(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Record> frames = connect(messenger, "u1", "d0");
            send(messenger, g, "before");
            long now = messenger.world().nowMillis();
            messenger.store().isDown(now, now + 1_000);
            messenger.world().runFor(7_000);
            send(messenger, g, "after");
            messenger.world().runFor(2_000);
            Require.equal(
                    "outage",
                    "The store was down for a second after seq 1 was accepted. The list of seqs that fanout pushed",
                    List.of(1L, 2L),
                    pushed(frames));
        });
    }

    @Test
    @Check(id = "P16", title = "Every recipient counts, and positions never move back")
    void receipts(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1", "u2");
            List<Record> otherDevice = connect(messenger, "u1", "d1");
            send(messenger, g, "t1");
            messenger.now("read", service -> service.read("u1", "d0", g, 1));
            requireTick(messenger, g, 1, Tick.SENT, "receipt() for a message that only one of two recipients has");
            messenger.now("ack", service -> service.ack("u2", "d0", g, 1));
            requireTick(
                    messenger,
                    g,
                    1,
                    Tick.DELIVERED,
                    "receipt() for a message that one recipient has read and the other has acknowledged");
            messenger.now("ack", service -> service.ack("u2", "d0", g, 0));
            requireTick(
                    messenger, g, 1, Tick.DELIVERED, "receipt() for a delivered message, after a late ack of seq 0,");
            messenger.world().runFor(1_000);
            Require.that(
                    "read",
                    otherDevice.contains(new Frame.ReadUpTo(g, 1)),
                    "read must push ReadUpTo to the user's other device, but did not.",
                    "u1 read seq 1 on one device. read must push ReadUpTo with that seq to u1's other device, which received "
                            + otherDevice + ".");
            requireHead(messenger, "u1", new Reply.Head(g, 1, 1));
        });
    }

    @Test
    @Check(id = "P17", title = "A user leaves and rejoins, and misses the message in between")
    void twoStays(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Record> frames = connect(messenger, "u1", "d0");
            Require.equal(
                    "membership",
                    "The reply to remove",
                    new Reply.Done(),
                    messenger.now("remove", service -> service.remove("u0", g, "u1")));
            send(messenger, g, "hidden");
            messenger.world().runFor(1_000);
            requireHead(messenger, "u1", new Reply.Head(g, 1, 0));
            if (schedule.includes("ack after leaving")) {
                Require.equal(
                        "membership",
                        "The reply to ack of the LEFT message by the user who left",
                        new Reply.Done(),
                        messenger.now("ack", service -> service.ack("u1", "d0", g, 1)));
            }
            messenger.now("add", service -> service.add("u0", g, "u1"));
            send(messenger, g, "visible");
            messenger.world().runFor(1_000);
            Require.equal(
                    "membership",
                    "After a remove, a send, an add and a send, the list of the stored messages' kinds",
                    List.of(Kind.LEFT, Kind.TEXT, Kind.JOINED, Kind.TEXT),
                    messenger.audit().transcript(g, "u0").stream()
                            .map(Message::kind)
                            .toList());
            Require.equal(
                    "I6",
                    "u1 left at seq 1 and rejoined at seq 3. The list of seqs that sync returns to u1",
                    List.of(1L, 3L, 4L),
                    seqs(firstPage(messenger, g, "u1")));
            Require.equal(
                    "fan-out",
                    "u1 left at seq 1 and rejoined at seq 3. The list of seqs pushed to u1",
                    List.of(1L, 3L, 4L),
                    pushed(frames));
            requireTick(messenger, g, 2, Tick.READ, "receipt() for a message that no other user may see");
        });
    }

    @Test
    @Check(
            id = "P27",
            title = "A message is stored while a heartbeat opens a connection",
            hint = "Record the connection before you read the heads. A message is then either pushed or reported.",
            hintFor = "fan-out")
    void storedDuringHeartbeat(ChatSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> pauseAtEachCall(
                        solution,
                        schedule,
                        service -> service.beat("u1", "d0", "u1d0-1"),
                        service -> service.send("u0", "d0", "c-g", "t2", "t2"),
                        (reply, frames) -> Require.that(
                                "fan-out",
                                pushed(frames).contains(2L)
                                        || new Reply.Heads(List.of(new Reply.Head("c-g", 2, 0))).equals(reply),
                                "A message that was stored during beat was neither in its heads nor pushed to its connection.")));
    }

    @Test
    @Check(
            id = "P28",
            title = "A user is removed in the middle of sync",
            hint = "Read the newest seq before the user's stays, and return no message beyond that seq.",
            hintFor = "I6")
    void removedDuringSync(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> pauseAtEachCall(
                solution,
                schedule,
                service -> service.sync("u1", "d0", "c-g", 0),
                service -> {
                    service.remove("u0", "c-g", "u1");
                    return service.send("u0", "d0", "c-g", "t3", "t3");
                },
                (reply, _) -> Require.that(
                        "I6",
                        reply instanceof Reply.Page page
                                && !seqs(page.messages()).contains(3L),
                        "A user was removed during sync, and the reply was not a page of messages from that user's stay.",
                        "u1 was removed at seq 2 during sync, and must get a page without seq 3, but got " + reply
                                + ".")));
    }

    /** Runs a rival before each of a request's first port calls, and checks the reply and the frames for u1. */
    private static void pauseAtEachCall(
            ChatSolution solution,
            Schedule schedule,
            Function<ChatService, Reply> paused,
            Function<ChatService, Reply> rival,
            BiConsumer<Reply, List<Record>> check) {
        for (int call = 1; call <= 8; call++) {
            int place = call;
            schedule.trial().runCase(() -> {
                if (!schedule.includes("pause", place)) {
                    return;
                }
                int[] callsLeft = {0};
                Faults faults = one -> one.instance().equals("s" + PLAIN) && --callsLeft[0] == 0
                        ? new Fault.Pause(2_000)
                        : Faults.NONE;
                Messenger messenger = new Messenger(fiveServers(solution).withFaults(faults), schedule);
                send(messenger, messenger.conversation("g", "u0", "u1"), "t1");
                messenger.world().runFor(1_000);
                List<Record> frames = new ArrayList<>();
                messenger.listen("u1d0-1", frames::add);
                callsLeft[0] = place;
                var request = messenger.server(PLAIN).request("request of u1", paused);
                messenger.world().runFor(100);
                var other = messenger.server(0).request("requests of u0", rival);
                messenger.world().runFor(5_000);
                if (request.isAnswered() && other.isAnswered()) { // either may let a port's exception propagate
                    check.accept(request.result(), frames);
                }
            });
        }
    }

    @Test
    @Check(id = "P29", title = "send, fanout and sync stay within their limits on port calls")
    void portCalls(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Messenger messenger = new Messenger(fiveServers(solution), schedule);
            String[] members = IntStream.range(0, 30).mapToObj(i -> "u" + i).toArray(String[]::new);
            String g = messenger.conversation("g", "u0", members);
            Stream.of(members).forEach(member -> connect(messenger, member, "d0"));
            int pushing = ChatPorts.FANOUT.partitionOf(g);
            long idle = countCalls(messenger, pushing, () -> messenger.world().runFor(6_000));
            if (idle > 6 * 50) {
                throw Violation.of(
                                "calls",
                                "With nothing to push, fanout made more than 50 port calls a second.",
                                "With nothing to push, fanout made " + idle
                                        + " port calls in 6 s. The limit is 50 a second.")
                        .withHint("Let log.read wait for new entries, or sleep between polls. A loop that never waits"
                                + " can also exceed the instruction budget of other tests.");
            }
            long busy = countCalls(messenger, pushing, () -> {
                for (int i = 0; i < 8; i++) {
                    String id = "t" + i;
                    Runnable send = () -> messenger.now(PLAIN, "send", service -> service.send("u0", "d0", g, id, id));
                    requireCalls("send", countCalls(messenger, PLAIN, send), 12);
                }
                messenger.world().runFor(6_000);
            });
            int discoveryCalls = 10;
            requireCalls("For one message, fanout", (busy - idle) / 8, 2 + 3 * members.length + discoveryCalls);
            Runnable sync = () -> messenger.now(PLAIN, "sync", service -> service.sync("u1", "d0", g, 0));
            requireCalls("sync", countCalls(messenger, PLAIN, sync), 6);
        });
    }

    private static long countCalls(Messenger messenger, int server, Runnable action) {
        int before = messenger.world().calls().size();
        action.run();
        return messenger.world().calls().stream()
                .skip(before)
                .filter(call -> call.instance().equals("s" + server)
                        && !call.operation().startsWith("sleep"))
                .count();
    }

    private static void requireCalls(String subject, long calls, int limit) {
        Require.that(
                "calls",
                calls <= limit,
                FixedText.of(subject, " made more port calls than ChatService allows."),
                subject + " made " + calls + " port calls in a group of 30 connected members. The limit is " + limit
                        + ".");
    }

    @Test
    @Check(
            id = "P30",
            title = "Replies and pushes follow the conventions",
            hint = "The paragraph on conventions in the Javadoc of ChatService specifies this case.",
            hintFor = "convention")
    void conventions(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig smallPages = new ChatConfig(100, 2, 30_000, 60_000, 4_096);
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, solution).withConfig(smallPages), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            messenger.now("beat", service -> service.beat("u0", "d2", "u0d2-2"));
            requireHead(messenger, "u0", new Reply.Head(g, 0, 0)); // on an older connection
            List<Record> open = connect(messenger, "u0", "d1");
            List<Record> closed = connect(messenger, "u1", "d0");
            messenger.now("disconnected", service -> {
                service.disconnected("u1", "d0", "u1d0-1");
                return true;
            });
            messenger.now("send", service -> service.send("u1", "d0", g, "m", "hello"));
            messenger.world().runFor(1_000);
            Require.equal("convention", "The list of seqs pushed to a closed connection", List.of(), pushed(closed));

            for (int attempt = 0; attempt < 2; attempt++) {
                Reply reply = messenger.now("remove", service -> service.remove("u0", g, "u1"));
                Require.equal("convention", "The reply to each of two identical removes", new Reply.Done(), reply);
            }
            send(messenger, g, "t3");
            Reply last = messenger.now("sync", service -> service.sync("u1", "d0", g, 0));
            Require.that(
                    "convention",
                    !(last instanceof Reply.Page page && page.coveredUpTo() >= 2 && page.more()),
                    "A page had more = true, although it covered the last message that its user may see.");
            Require.equal(
                    "convention",
                    "The reply to a former member's send with a used id and another text",
                    new Reply.Rejected(Reply.Code.ID_REUSED),
                    messenger.now("send", service -> service.send("u1", "d0", g, "m", "changed")));
            Require.equal(
                    "convention",
                    "The reply to a send with a used id to an unknown conversation",
                    new Reply.Rejected(Reply.Code.NO_SUCH_CONVERSATION),
                    messenger.now("send", service -> service.send("u1", "d0", "c-unknown", "m", "hello")));
            Require.equal(
                    "convention",
                    "The reply to a send of an empty text to an unknown conversation",
                    new Reply.Rejected(Reply.Code.INVALID),
                    messenger.now("send", service -> service.send("u1", "d0", "c-unknown", "n", "")));

            messenger.now("read", service -> service.read("u0", "d0", g, 3));
            messenger.now("read", service -> service.read("u0", "d0", g, 1));
            messenger.world().runFor(1_000);
            Require.that(
                    "convention",
                    !open.contains(new Frame.ReadUpTo(g, 1)),
                    "A late read pushed ReadUpTo with seq 1, although the user had already read up to seq 3.");
        });
    }

    private static Messenger.Setup fiveServers(ChatSolution solution) {
        return Messenger.Setup.of(solution, solution).withServers(0L, 0L, 0L, 0L, 0L);
    }

    private static List<Message> firstPage(Messenger messenger, String conversation, String user) {
        Reply reply = messenger.now("sync", service -> service.sync(user, "d0", conversation, 0));
        Require.that(
                "API",
                reply instanceof Reply.Page,
                "sync must return a Page to a member.",
                "sync must return a Page to a member, but returned " + reply + ".");
        return ((Reply.Page) reply).messages();
    }

    /** u0 sends a message whose id is its text. */
    private static Reply.Accepted send(Messenger messenger, String conversation, String text) {
        Reply reply = messenger.now("send " + text, service -> service.send("u0", "d0", conversation, text, text));
        Require.that(
                "send",
                reply instanceof Reply.Accepted,
                "send must accept a member's valid message.",
                "send must accept the message \"" + text + "\" of the member u0, but returned " + reply + ".");
        return (Reply.Accepted) reply;
    }

    /** Opens a connection, and returns the list in which its frames are collected. */
    private static List<Record> connect(Messenger messenger, String user, String device) {
        List<Record> frames = new ArrayList<>();
        String connection = user + device + "-1";
        messenger.listen(connection, frames::add);
        messenger.now("connected", service -> {
            service.connected(user, device, connection);
            return true;
        });
        return frames;
    }

    /** Frames may be duplicated and reordered, so this returns each seq once, in ascending order. */
    private static List<Long> pushed(List<Record> frames) {
        return frames.stream()
                .filter(Frame.Deliver.class::isInstance)
                .map(frame -> ((Frame.Deliver) frame).message().seq())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Long> seqs(List<Message> messages) {
        return messages.stream().map(Message::seq).toList();
    }

    private static void requireHead(Messenger messenger, String user, Reply.Head head) {
        Require.equal(
                "heads",
                "The reply to beat",
                "The reply to a beat of " + user,
                new Reply.Heads(List.of(head)),
                messenger.now("beat", service -> service.beat(user, "d2", user + "d2-1")));
    }

    private static void requireTick(Messenger messenger, String conversation, long seq, Tick tick, String subject) {
        Require.equal("tick", subject, tick, messenger.now("receipt", service -> service.receipt(conversation, seq)));
    }
}
