package dev.assay.labs.chat.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Kind;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Names;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One phone without real servers. The bench holds each request and reply until a random step delivers or loses it, so
 * short histories reach orders that a network with plausible delays almost never produces.
 */
public final class DeviceBench {
    private static final long BEAT_MILLIS = 40_000;

    /** A timeout, the contract's 2,000 ms each for a retry, a gap and a receipt, and time for the network. */
    private static final long RECOVERY_MILLIS = 13_000;

    private static final String POSTPONED_HINT = "Do not leave work for the next heartbeat. If you limit the calls in"
            + " flight, start the next one as soon as a reply arrives.";

    private static final List<String> TEXTS =
            List.of("ok", "ok", " a  b ", "a\nb\r\n", "\\n\\", ",;:|/=\t", "%20\"\0\u001f", "\u00e9\ud83d\ude00");

    private final World world;
    private final Phone phone;
    private final int pageSize;
    private final Map<String, Chat> chats = new LinkedHashMap<>();
    private final Map<String, Reply> repliesById = new HashMap<>();
    private final Map<Request, Integer> losses = new HashMap<>();
    private final List<Call> inFlight = new ArrayList<>();
    private Consumer<Call> network = inFlight::add;

    /** A request in flight, or its reply if that is not null. */
    private record Call(String connection, Request request, Reply reply, Consumer<Reply> back) {}

    private static final class Chat {
        private final String name;
        private final List<Message> visible = new ArrayList<>();
        private final List<String> written = new ArrayList<>();
        private final List<String> received = new ArrayList<>();
        private boolean isMember = true;
        private long last;
        private long pushed;
        private long behindSinceMillis;
        private boolean mayAwaitHeartbeat;
        private long maxRead;
        private long readInLife;
        private int life;
        private long serverRead;
        private long serverAck;

        Chat(String name) {
            this.name = name;
        }

        long head() {
            return visible.isEmpty() ? 0 : visible.getLast().seq();
        }
    }

    private DeviceBench(ChatSolution solution, Schedule schedule, ChatConfig config) {
        pageSize = config.pageSize();
        Messenger messenger = new Messenger(
                Messenger.Setup.of(solution, solution).withServers().withConfig(config), schedule);
        messenger.replaceServers(this::called);
        world = messenger.world();
        phone = messenger.phone("bob", "d0");
    }

    private Chat addChat(String name, int messages) {
        Chat chat = new Chat(name);
        chats.put(name, chat);
        post(chat, messages);
        return chat;
    }

    /**
     * Runs one history of the solution's device, stops the faults, and requires that the device finishes its work.
     *
     * @throws Violation if the device breaks its contract
     */
    public static void run(ChatSolution solution, Schedule schedule) {
        RandomStream swarm = schedule.stream("swarm");
        ChatConfig config = new ChatConfig(100, Draw.oneOf(swarm, 2, 3, 50), BEAT_MILLIS, 2 * BEAT_MILLIS, 100);
        DeviceBench bench = new DeviceBench(solution, schedule, config);
        Stream.of("c-g", Draw.oneOf(swarm, "c-g2", "c-G", "c-g-1"))
                .limit(1 + swarm.nextInt(2))
                .forEach(name -> bench.addChat(name, swarm.nextInt(5)));
        if (swarm.chance(400)) {
            bench.network = call -> bench.holdReply(call, false);
        }
        bench.phone.online();
        if (swarm.chance(700)) {
            bench.flush();
        }
        // Each history has only some kinds of step, so that those meet each other often.
        List<Integer> kinds = IntStream.range(0, 16)
                .filter(kind -> kind < 2 || swarm.chance(500))
                .boxed()
                .toList();
        for (int step = 4 + swarm.nextInt(24); step > 0; step--) {
            if (schedule.includes("step", step)) {
                RandomStream random = schedule.stream("step", step);
                bench.step(Draw.from(random, kinds), random);
                bench.world.runFor(10);
            }
        }
        bench.finish(schedule.stream("finish"));
    }

    /**
     * Runs the solution's device with the standard configuration. While it is offline, it misses a long history and
     * messages in many conversations, and its user fills the outbox. It crashes, comes online, and must do it all.
     *
     * @throws Violation if the device breaks its contract
     */
    public static void runAtFullSize(ChatSolution solution, Schedule schedule) {
        ChatConfig config = ChatConfig.standard();
        boolean requiresSteadyProgress = schedule.isRevised("steady progress");
        RandomStream random = schedule.stream("sizes");
        DeviceBench bench = new DeviceBench(solution, schedule, config);
        bench.network = call -> bench.world.after(10, () -> {
            Garbage.forgive();
            bench.answer(call);
        });
        Chat busy = bench.addChat("c-" + "b".repeat(50), schedule.size("missed messages", 10_100));
        Chat ancient = bench.addChat("c-ancient", 0);
        ancient.last = Integer.MAX_VALUE; // the user joins a group whose seqs no longer fit an int
        bench.store(ancient, "ann", "", "", Kind.JOINED, "bob");
        for (int i = schedule.size("conversations", 1_050); i > 0; i--) {
            Chat chat = bench.addChat("c-" + i, i % 50 == 0 ? Draw.scaled(random, 1, 300) : 1);
            if (i % 8 == 0) {
                bench.write(chat, 1, random);
            }
        }
        for (int i = schedule.size("unsent messages", 520); i > 0; i--) {
            busy.written.add("\u20ac".repeat(i % 20 == 1 ? Draw.scaled(random, 1, config.maxBody()) : 1));
            Garbage.forgive();
            bench.phone.write(busy.name, busy.written.getLast());
        }
        bench.phone.crash(1);
        bench.world.runFor(10);
        bench.phone.online();
        bench.awaitAllWork(config, requiresSteadyProgress);

        bench.phone.offline(true);
        bench.chats.values().forEach(bench::readAll);
        bench.post(ancient, 1);
        bench.phone.online();
        bench.awaitAllWork(config, requiresSteadyProgress);

        bench.post(busy, 300);
        IntStream.range(0, 299).forEach(fromEnd -> bench.push(busy, fromEnd)); // the oldest push is lost
        bench.awaitAllWork(config, requiresSteadyProgress);
    }

    /**
     * Lets the solution's device miss 200 messages, which are spread over 1, 20 or 200 conversations, and requires that
     * it shows them within 5 s after coming online. The network is so fast that one call at a time is enough.
     *
     * @throws Violation if the device breaks its contract
     */
    public static void checkCatchUp(ChatSolution solution, Schedule schedule) {
        Explorer.everyCase(schedule, List.of(1, 20, 200), conversations -> {
            DeviceBench bench = new DeviceBench(solution, schedule, ChatConfig.standard());
            bench.network = call -> bench.world.after(5, () -> bench.answer(call));
            IntStream.range(0, conversations).forEach(i -> bench.addChat("c-" + i, 200 / conversations));
            bench.phone.online();
            bench.world.runFor(5_000);
            int shown = Tolerances.observe(bench.world, Tolerances.GRACE_MILLIS, 200, bench::shownMessages);
            if (shown < 200) {
                Violation late = Violation.of(
                        "catch-up",
                        "A device did not show 200 missed messages within 5 s after coming online.",
                        "A device had missed 200 messages, " + 200 / conversations + " in each of its conversations. It"
                                + " showed only " + shown + " of them within 5 s after coming online.");
                // With a single conversation, the lab's hint about heartbeats and pages fits better.
                throw conversations == 1 ? late : late.withHint(POSTPONED_HINT);
            }
        });
    }

    private int shownMessages() {
        return chats.keySet().stream()
                .mapToInt(name -> phone.history(name).size())
                .sum();
    }

    private void readAll(Chat chat) {
        chat.maxRead = shown(chat);
        chat.readInLife = chat.maxRead;
        chat.life = phone.lives();
        phone.reads(chat.name, chat.maxRead);
    }

    /** The contract sets no rate for so much work, so a device may take its time while it makes progress. */
    private void awaitAllWork(ChatConfig config, boolean requiresSteadyProgress) {
        if (requiresSteadyProgress) {
            // The messages that the device sends from now on are not pushed, so only a later heartbeat reveals them.
            Map<Chat, Long> revealed = new HashMap<>();
            chats.values().forEach(chat -> revealed.put(chat, chat.head()));
            awaitWork(config, revealed::get, RECOVERY_MILLIS);
        }
        awaitWork(config, Chat::head, Long.MAX_VALUE);
        chats.values().forEach(chat -> requireDone(chat, _ -> true));
    }

    /** The wait outlasts a heartbeat, to tell a device that postpones its work from one that has forgotten it. */
    private void awaitWork(ChatConfig config, ToLongFunction<Chat> head, long maxIdleMillis) {
        long left = workLeft(head);
        long progressMillis = world.nowMillis();
        while (left > 0 && world.nowMillis() < progressMillis + config.beatMillis() + RECOVERY_MILLIS) {
            world.runFor(1_000);
            long stillLeft = workLeft(head);
            if (stillLeft < left) {
                long idleMillis = world.nowMillis() - progressMillis;
                if (idleMillis > maxIdleMillis) {
                    throw Violation.of(
                                    "catch-up",
                                    "Without faults, a device with work left made no progress for more than 10 s.",
                                    "Without faults, the device made no progress for about " + idleMillis / 1_000
                                            + " s, although it still had messages to send, fetch or report.")
                            .withHint(POSTPONED_HINT);
                }
                progressMillis = world.nowMillis();
            }
            left = stillLeft;
        }
    }

    /** How many messages are still to be sent, or to be shown, acknowledged or reported as read up to these heads. */
    private long workLeft(ToLongFunction<Chat> head) {
        return chats.values().stream()
                .mapToLong(chat -> Math.max(0, chat.written.size() - chat.received.size())
                        + Math.max(0, head.applyAsLong(chat) - shown(chat))
                        + Math.max(0, head.applyAsLong(chat) - Math.max(chat.serverAck, chat.serverRead))
                        + Math.max(0, chat.readInLife - chat.serverRead))
                .sum();
    }

    private void step(int kind, RandomStream random) {
        Chat chat = Draw.from(random, List.copyOf(chats.values()));
        switch (kind) {
            case 0, 1, 2, 3 -> advance(kind == 3, random);
            case 4, 5 ->
                write(chat, random.chance(30) ? (random.chance(100) ? 105 : 12) : 1 + random.nextInt(2), random);
            case 6 -> {
                post(chat, 1);
                push(chat, 0);
            }
            case 7 -> {
                post(chat, pageSize == 50 && random.chance(50) ? 200 : random.nextInt(4));
                push(chat, random.nextInt(3));
            }
            case 8, 9 -> {
                read(chat, random);
                read(chat, random);
            }
            case 10 -> {
                boolean wasMember = chat.isMember;
                chat.isMember = true;
                store(chat, "ann", "", "", wasMember ? Kind.LEFT : Kind.JOINED, "bob");
                chat.isMember = !wasMember;
                push(chat, random.nextInt(2));
                post(chat, random.nextInt(3));
            }
            case 11 -> {
                if (phone.connection() != null && random.chance(500)) {
                    phone.offline(false);
                } else {
                    phone.online();
                }
            }
            case 12 -> {
                if (random.chance(500)) {
                    phone.crashWithin(1 + random.nextInt(3));
                } else {
                    Situation.CRASH_WITH_OUTBOX.reachedIf(chat.written.size() > chat.received.size());
                    phone.crash(1);
                }
            }
            case 13 -> world.runFor(Draw.oneOf(random, 300L, 1_100L, 2_100L, 5_100L, 5_100L, BEAT_MILLIS));
            case 14 -> flush();
            default -> useOtherDevice(chat, random);
        }
    }

    private void write(Chat chat, int count, RandomStream random) {
        for (int i = 0; i < count && phone.isAlive(); i++) {
            chat.written.add(random.chance(500) ? Draw.from(random, TEXTS) : "t" + chat.written.size());
            phone.write(chat.name, chat.written.getLast());
        }
    }

    /** The user reads the next message, or any that is on the screen. */
    private void read(Chat chat, RandomStream random) {
        List<Long> seqs = phone.history(chat.name).stream()
                .map(one -> one.message().seq())
                .toList();
        if (phone.isAlive() && !seqs.isEmpty()) {
            long upTo = random.chance(300)
                    ? Draw.from(random, seqs)
                    : seqs.get(Math.min(seqs.indexOf(chat.maxRead) + 1, seqs.size() - 1));
            chat.maxRead = Math.max(chat.maxRead, upTo);
            chat.readInLife = Math.max(chat.life == phone.lives() ? chat.readInLife : 0, upTo);
            chat.life = phone.lives();
            phone.reads(chat.name, upTo);
        }
    }

    private void useOtherDevice(Chat chat, RandomStream random) {
        if (chat.isMember && random.chance(500)) {
            store(chat, "bob", "d1", "other-" + chat.name + "-" + chat.last, Kind.TEXT, "ok");
            push(chat, 0);
        } else if (phone.connection() != null) {
            chat.serverRead = Math.max(chat.serverRead, random.nextLong(0, chat.head() + 1));
            phone.receive(new Frame.ReadUpTo(chat.name, chat.serverRead));
        }
    }

    private void post(Chat chat, int count) {
        for (int i = 0; i < count; i++) {
            store(chat, "ann", "d0", "ann-" + chat.name + "-" + chat.last, Kind.TEXT, "ok");
        }
    }

    private void store(Chat chat, String user, String device, String id, Kind kind, String body) {
        chat.last++;
        if (chat.isMember) {
            chat.visible.add(new Message(chat.name, chat.last, user, device, id, kind, body, world.nowMillis()));
        }
    }

    private void push(Chat chat, int fromEnd) {
        if (phone.connection() != null && fromEnd < chat.visible.size()) {
            Message message = chat.visible.reversed().get(fromEnd);
            if (shown(chat) >= chat.pushed) {
                chat.behindSinceMillis = world.nowMillis();
            }
            chat.pushed = Math.max(chat.pushed, message.seq());
            phone.receive(new Frame.Deliver(message));
        }
    }

    private long shown(Chat chat) {
        return phone.lastShown(chat.name);
    }

    private void called(Request request, Consumer<Reply> back) {
        if (request instanceof Request.Ack(String name, long upTo) && chats.containsKey(name)) {
            Chat chat = chats.get(name);
            long shown = shown(chat);
            if (upTo > shown && chat.visible.stream().anyMatch(one -> shown < one.seq() && one.seq() <= upTo)) {
                throw Violation.of(
                        "ack",
                        "A device acknowledged a message that it had not shown yet.",
                        "The device sent " + request + ", but had shown only up to seq " + shown + ".");
            }
        } else if (request instanceof Request.Read(String name, long upTo) && chats.containsKey(name)) {
            Chat chat = chats.get(name);
            if (upTo > Math.max(chat.maxRead, chat.serverRead)) {
                throw Violation.of(
                        "read",
                        "A device reported a message as read that its user had not read.",
                        "The device sent " + request + ", but its user had read only up to seq " + chat.maxRead + ".");
            }
        }
        network.accept(new Call(phone.connection(), request, null, back));
    }

    /** One request or reply in flight arrives or is lost. */
    private void advance(boolean isLost, RandomStream random) {
        if (inFlight.isEmpty()) {
            return;
        }
        Call call = inFlight.remove(random.nextInt(inFlight.size()));
        if (isLost) {
            lose(call);
        } else if (call.reply() == null && random.chance(500)) {
            holdReply(call, random.chance(300));
        } else {
            answer(call);
        }
    }

    private void holdReply(Call call, boolean isShortPage) {
        inFlight.add(new Call(call.connection(), call.request(), serve(call.request(), isShortPage), call.back()));
    }

    private void lose(Call call) {
        Situation.LOST_SEND_REPLY.reachedIf(call.reply() instanceof Reply.Accepted);
        Situation.FAILURE_STREAK.reachedIf(losses.merge(call.request(), 1, Integer::sum) == 30);
    }

    private void flush() {
        for (int i = 0; i < 12 && !inFlight.isEmpty(); i++) {
            answer(inFlight.removeFirst());
        }
    }

    private void answer(Call call) {
        Reply reply = call.reply() == null ? serve(call.request(), false) : call.reply();
        boolean isOld = phone.connection() != null && !phone.connection().equals(call.connection());
        Situation.OLD_CONNECTION.reachedIf(isOld);
        if (call.request() instanceof Request.Sync sync && reply instanceof Reply.Page page && !page.more()) {
            Chat chat = chats.get(sync.conversation());
            boolean isStale = page.coveredUpTo() < chat.pushed;
            Situation.STALE_PAGE.reachedIf(isStale);
            // The contract's deadlines apply only if nothing else goes wrong, such as a page that comes this late.
            chat.mayAwaitHeartbeat |= isOld || (isStale && world.nowMillis() - chat.behindSinceMillis > 200);
        } else if (call.request() instanceof Request.Read read && reply instanceof Reply.Done) {
            Situation.STALE_RECEIPT.reachedIf(read.upTo() < chats.get(read.conversation()).maxRead);
        } else if (isOld && call.reply() instanceof Reply.Heads) {
            chats.values().forEach(chat -> chat.mayAwaitHeartbeat = true);
        }
        call.back().accept(reply);
    }

    private Reply serve(Request request, boolean isShortPage) {
        world.outside("servers", () -> "receive " + request, () -> {});
        return switch (request) {
            case Request.Beat _ ->
                new Reply.Heads(chats.values().stream()
                        .map(chat -> new Reply.Head(chat.name, chat.head(), chat.serverRead))
                        .toList());
            case Request.Send send when !Names.isName(send.clientMessageId()) -> new Reply.Rejected(Reply.Code.INVALID);
            case Request.Send send ->
                in(
                        send.conversation(),
                        chat -> repliesById.computeIfAbsent(send.clientMessageId(), _ -> accept(chat, send)));
            case Request.Sync sync -> in(sync.conversation(), chat -> page(chat, sync.after(), isShortPage));
            case Request.Ack ack ->
                in(ack.conversation(), chat -> {
                    chat.serverAck = Math.max(chat.serverAck, Math.min(ack.upTo(), chat.last));
                    return new Reply.Done();
                });
            case Request.Read read ->
                in(read.conversation(), chat -> {
                    chat.serverRead = Math.max(chat.serverRead, read.upTo());
                    return new Reply.Done();
                });
        };
    }

    private Reply in(String name, Function<Chat, Reply> handler) {
        return chats.containsKey(name)
                ? handler.apply(chats.get(name))
                : new Reply.Rejected(Reply.Code.NO_SUCH_CONVERSATION);
    }

    private Reply accept(Chat chat, Request.Send send) {
        chat.received.add(send.body());
        if (!chat.isMember) {
            Situation.REJECTED_SEND.reachedIf(chat.written.size() > chat.received.size());
            return new Reply.Rejected(Reply.Code.NOT_A_MEMBER);
        }
        store(chat, "bob", "d0", send.clientMessageId(), Kind.TEXT, send.body());
        return new Reply.Accepted(chat.last, world.nowMillis());
    }

    private Reply page(Chat chat, long after, boolean isShort) {
        List<Message> later =
                chat.visible.stream().filter(one -> one.seq() > after).toList();
        // With the smallest pages, this server also steps through hidden messages one at a time.
        long covered = !later.isEmpty()
                        && (isShort || (pageSize == 2 && later.getFirst().seq() > after + 1))
                ? after + 1
                : later.size() > pageSize ? later.get(pageSize - 1).seq() : Math.max(after, chat.last);
        List<Message> page = later.stream().filter(one -> one.seq() <= covered).toList();
        Situation.EMPTY_PAGE.reachedIf(page.isEmpty() && !later.isEmpty());
        return new Reply.Page(page, covered, page.size() < later.size());
    }

    private void finish(RandomStream random) {
        phone.crashWithin(-1);
        List<Call> remaining = Draw.shuffled(random, inFlight);
        boolean isOutage = random.chance(40);
        Consumer<Call> healthy = call -> world.after(10, () -> answer(call));
        network = isOutage ? this::lose : healthy;
        remaining.forEach(call -> (random.chance(500) ? network : (Consumer<Call>) this::lose).accept(call));
        world.runFor(phone.isAlive() ? 10 : 1_000);
        if (phone.connection() == null || random.chance(300)) {
            phone.online();
        }
        world.runFor(isOutage ? 400_000 : 0);
        network = healthy;
        world.runFor(RECOVERY_MILLIS);
        // The contract sets no rate for sending, so a device may take its time while it makes progress.
        for (int stored = 0;
                stored < repliesById.size() && stored < phone.typed().size(); ) {
            stored = repliesById.size();
            world.runFor(2_100);
        }
        for (Chat chat : chats.values()) {
            requireDone(
                    chat,
                    one -> !chat.mayAwaitHeartbeat && (one.seq() <= chat.pushed || one.at() < phone.openedMillis()));
            post(chat, 1); // without a push, so that only a heartbeat reveals it
        }
        new FinalAudit(world::runFor)
                .readBack(List.copyOf(chats.values()), chat -> requireDone(chat, _ -> true))
                .runAfter(BEAT_MILLIS + 8_000);
    }

    private static String seqsInWords(List<Message> messages) {
        return messages.size() <= 250
                ? messages.stream().map(Message::seq).toList().toString()
                : "[%d to %d, %d in all]"
                        .formatted(messages.getFirst().seq(), messages.getLast().seq(), messages.size());
    }

    private void requireDone(Chat chat, Predicate<Message> isDue) {
        Require.matches(
                chat.received.size() < chat.written.size() ? "lost" : "outbox",
                "After the faults had stopped, servers had not received each written message once, unchanged and in order.",
                "The list of texts that servers received for " + chat.name + ", one for each clientMessageId,",
                chat.written,
                chat.received);
        List<Phone.Shown> history = phone.history(chat.name);
        List<Message> shown = history.stream().map(Phone.Shown::message).toList();
        int due = Math.clamp(
                shown.size(), (int) chat.visible.stream().filter(isDue).count(), chat.visible.size());
        if (!shown.equals(chat.visible.subList(0, due))) {
            throw Violation.of(
                    "I5",
                    "After the faults had stopped, a device had skipped or changed a message, or had not fetched it in time.",
                    "The device must show the seqs " + seqsInWords(chat.visible.subList(0, due)) + " of " + chat.name
                            + " as they are stored, but shows " + seqsInWords(shown) + ".");
        }
        long dueAck = history.stream()
                .filter(one -> one.atMillis() <= world.nowMillis() - 2_700)
                .mapToLong(one -> one.message().seq())
                .max()
                .orElse(0);
        long acknowledged = Tolerances.observe(
                world,
                Tolerances.GRACE_MILLIS,
                dueAck,
                () -> Math.min(dueAck, Math.max(chat.serverAck, chat.serverRead)));
        Require.that(
                "ack",
                acknowledged == dueAck,
                "A device did not repeat an acknowledgement until a server had received it.",
                "The device shows " + chat.name + " up to seq " + shown(chat)
                        + ", but servers have received an Ack only up to " + acknowledged + ".");
        Require.that(
                "read",
                chat.life != phone.lives() || chat.serverRead >= chat.readInLife,
                "A device did not repeat its user's highest read position until a server had received it.",
                "The user has read " + chat.name + " up to seq " + chat.readInLife
                        + ", but servers have received a Read only up to " + chat.serverRead + ".");
    }
}
