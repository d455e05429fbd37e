package dev.assay.labs.chat.stress;

import dev.assay.exam.WorkloadPart;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatService;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Kind;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Names;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.labs.chat.testbed.Situation;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.LastQuery;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes valid requests that are likely to conflict, because all requests of a round concern one user and one
 * conversation. A {@link ServiceDriver} checks the replies.
 */
final class Rivals implements ServiceDriver.Caller {
    /** A request about the round's user and conversation. */
    enum Move {
        SEND,
        SAME_ID_ELSEWHERE,
        SAME_ID_OTHER_TEXT,
        SAME_ID_OTHER_SENDER,
        OWNER_SENDS,
        JOIN_OR_LEAVE,
        CHANGE_OTHER,
        OWNER_CHANGES_OTHER,
        CREATE,
        ACK,
        READ,
        SYNC,
        RECEIPT,
        PRESENCE,
        BEAT,
        CONNECT,
        DISCONNECT
    }

    private static final long YEAR_MILLIS = 366 * 86_400_000L;
    private static final int SERVERS = 6;

    private final Messenger messenger;
    private final World world;
    private final Connections connections;
    private final ServiceDriver driver;
    private final List<String> users;
    private final List<String> conversations;
    private final String sign;
    private final List<ServiceModel.Change> sends = new ArrayList<>();
    private final Set<String> refusedPushes = new HashSet<>();
    private final List<String> fanOutFaults = new ArrayList<>();
    private final LastQuery lastQuery = new LastQuery();
    private RandomStream random;
    private String user;
    private String conversation = "c-g";
    private int rounds;
    private int posts;
    private int earlierFaults;

    /** The kind of request that starts the current race; null between races. */
    private Move racing;

    private boolean isFirstAlone;
    private boolean isDisturbed;
    private boolean hasFailed;

    Rivals(ChatSolution solution, ChatConfig config, Schedule schedule, World world) {
        this.world = world;
        messenger = new Messenger(
                Messenger.Setup.of(solution, solution)
                        .withServers(0L, 0L, 0L, 0L, 0L, 0L)
                        .withConfig(config),
                schedule,
                world);
        connections = new Connections(messenger);
        driver = new ServiceDriver(messenger, connections, schedule, this);
        random = schedule.stream("rivals");
        sign = Draw.oneOf(random, "", "-", "_");
        users = Stream.concat(
                        Stream.of("bob"),
                        Draw.shuffled(random, Draw.confusables("bob", "-_")).stream()
                                .filter(Names::isName)
                                .limit(2))
                .toList();
        user = users.getFirst();
        conversations = List.of("c-g", "c-g" + sign + random.nextInt(10));
        conversations.forEach(
                name -> driver.applyQuietly(Draws.creation(name.substring(2), Draws.OWNER, List.of(user))));
        connect(user, "e");
        world.onCall(this::report);
    }

    /** Requests go to the last two servers, and only the others run fanout. */
    static boolean isOfRequest(PortCall call) {
        return call.instance().equals("s4") || call.instance().equals("s5");
    }

    /** Whether a call belongs to a race whose first request has not been disturbed or answered yet. */
    boolean isOfFirst(PortCall call) {
        return isFirstAlone && isOfRequest(call);
    }

    /** Whether a call belongs to any request of a race. */
    boolean isOfRace(PortCall call) {
        return racing != null && isOfRequest(call);
    }

    private void report(PortCall call, CallOutcome outcome) {
        if (!isOfRequest(call) && racing == null && outcome != CallOutcome.ANSWERED) {
            Situation.FAN_OUT.reached(outcome);
        } else if (isOfFirst(call) && outcome != CallOutcome.ANSWERED) {
            Situation situation = switch (racing) {
                case JOIN_OR_LEAVE, CHANGE_OTHER, OWNER_CHANGES_OTHER, CREATE -> Situation.MEMBERSHIP;
                case ACK, READ -> Situation.POSITION;
                case SYNC, RECEIPT, PRESENCE -> Situation.QUERY;
                case BEAT, CONNECT, DISCONNECT -> Situation.CONNECTION;
                default -> Situation.SEND;
            };
            situation.reached(outcome);
        }
    }

    @Override
    public <R> Request<R> start(String what, Function<ChatService, R> call) {
        int faults = isFirstAlone ? world.injectedFaults().size() : 0;
        Request<R> request =
                messenger.server(ServiceDriver.PLAIN + random.nextInt(2)).request(what, call);
        if (racing != null) {
            request.whenEnded(this::noteFailure);
        }
        if (isFirstAlone) {
            world.runUntil(
                    () -> request.endedNanos() >= 0 || world.injectedFaults().size() > faults, 30_000);
            isDisturbed = world.injectedFaults().size() > faults;
            isFirstAlone = false;
            world.runFor(5); // a call whose reply will be lost takes effect first
        }
        return request;
    }

    private void noteFailure() {
        hasFailed =
                world.injectedFaults().stream().skip(earlierFaults).anyMatch(fault -> !(fault instanceof Fault.Pause));
        driver.setFailed(hasFailed);
    }

    /** Opens a new connection for every user. */
    void connectAll() {
        connect(Draws.OWNER, "e");
        users.forEach(one -> connect(one, secondDevice()));
    }

    private Connections.Link connect(String who, String device) {
        Connections.Link link = connections.next(who, device);
        driver.connect(link, true, () -> {});
        return link;
    }

    private String secondDevice() {
        return "e" + sign + "1";
    }

    /** Chooses the user, the conversation and the message id of the next requests. */
    void beginRound(int number, RandomStream stream) {
        rounds = number;
        random = stream;
        user = random.chance(500) ? users.getFirst() : Draw.from(random, users);
        conversation = conversations.get(random.chance(800) ? 0 : 1);
    }

    private ServiceModel.Change change(Move move, ServiceModel state, long upTo) {
        String id = "m" + rounds;
        int place = users.indexOf(user);
        ServiceModel.Change change = switch (move) {
            case SEND -> Draws.send(user, secondDevice(), conversation, id, "Aa");
            case SAME_ID_ELSEWHERE ->
                Draws.send(user, secondDevice(), conversations.get(1 - conversations.indexOf(conversation)), id, "Aa");
            case SAME_ID_OTHER_TEXT ->
                Draws.send(user, secondDevice(), conversation, id, Draw.oneOf(random, "BB", "aa", "Aa "));
            case SAME_ID_OTHER_SENDER ->
                random.chance(300)
                        ? Draws.send(Draws.OWNER, secondDevice(), conversation, id, "Aa")
                        : Draws.send(user, "e", conversation, random.chance(500) ? id : "1" + sign + id, "Aa");
            case OWNER_SENDS -> Draws.send(Draws.OWNER, "e", conversation, "p" + posts++, user);
            case JOIN_OR_LEAVE ->
                toggle(state, state.members(conversation).contains(user) && rounds % 3 == 1 ? user : Draws.OWNER, user);
            case CHANGE_OTHER -> toggle(state, user, users.get((place + 1) % 3));
            case OWNER_CHANGES_OTHER -> toggle(state, Draws.OWNER, users.get((place + 2) % 3));
            case CREATE -> Draws.creation("new" + rounds, Draws.OWNER, List.of(Draw.from(random, users)));
            case ACK, READ ->
                Draws.mark(
                        move == Move.READ,
                        user,
                        Draw.oneOf(random, "e", secondDevice()),
                        conversation,
                        Math.max(0, upTo));
            default -> throw new IllegalArgumentException(move + " does not change a conversation");
        };
        if (change.name().equals("send")) {
            sends.add(change);
        }
        return change;
    }

    private ServiceModel.Change toggle(ServiceModel state, String actor, String target) {
        return Draws.membership(
                state.members(conversation).contains(target) ? Kind.LEFT : Kind.JOINED, actor, conversation, target);
    }

    /** One request without rivals or faults. */
    void alone(Move move) {
        driver.apply(change(move, driver.model(), driver.model().last(conversation) + 2 - random.nextInt(6)));
        lastQuery.repeat();
    }

    /** Starts a request, and runs the rivals one after another as soon as it meets a fault or a pause. */
    void race(Move first, List<Move> moves) {
        ServiceModel planned = driver.model().copy();
        int stored = planned.messages().size();
        long last = planned.last(conversation);
        List<ServiceModel.Change> rivals = new ArrayList<>();
        for (Move move : moves) {
            rivals.add(change(move, planned, last));
            var _ = rivals.getLast().modelled().apply(planned);
        }
        Runnable meanwhile = () -> rivals.forEach(driver::applyQuietly);
        List<Connections.Link> open = connections.open();
        earlierFaults = world.injectedFaults().size();
        racing = first;
        isFirstAlone = true;
        switch (first) {
            case SYNC ->
                WorkloadPart.run(
                        () -> driver.partOfUser(user),
                        () -> driver.sync(user, "e", conversation, Math.max(0, last - random.nextInt(4)), meanwhile));
            case BEAT -> driver.beat(connections.next(user, "e"), meanwhile);
            case RECEIPT -> driver.receipt(conversation, last);
            case PRESENCE -> driver.presence(user);
            case CONNECT, DISCONNECT -> raceConnections(first == Move.CONNECT);
            default -> {
                ServiceModel.Change change = change(first, driver.model(), last - 1);
                List<String> parts = Stream.concat(Stream.of(change), rivals.stream())
                        .map(driver::partOf)
                        .toList();
                WorkloadPart.run(
                        parts.contains("C") ? "C" : parts.contains("A") ? "A" : "D", () -> driver.race(change, rivals));
                Situation.DUPLICATE_IN_FLIGHT.reachedIf(isDisturbed
                        && rivals.stream()
                                .anyMatch(one -> one.name().equals(change.name())
                                        && one.arguments().equals(change.arguments())));
            }
        }
        racing = null;
        Situation.MEMBERSHIP_IN_FLIGHT.reachedIf(isDisturbed
                && first != Move.JOIN_OR_LEAVE
                && driver.model().messages().stream()
                        .skip(stored)
                        .anyMatch(one -> one.kind() != Kind.TEXT && one.body().equals(user)));
        world.runFor(hasFailed ? 3_100 : 0); // a crashed server is back, and late effects have landed
        requirePushes(stored, link -> !hasFailed && open.contains(link));
        driver.setFailed(false);
    }

    private void raceConnections(boolean opens) {
        Connections.Link link = connections.next(user, "e");
        boolean isSame = random.chance(500);
        Runnable rival = () -> driver.connect(isSame ? link : connections.next(user, "e"), !isSame || !opens, () -> {});
        if (opens && random.chance(500)) {
            driver.beat(link, rival);
        } else {
            driver.connect(link, opens, rival);
        }
        world.runFor(1_600);
        connect(user, secondDevice()); // the order of the race no longer affects lastSeen
    }

    /**
     * Stores messages while fanout is disturbed, and requires their pushes afterwards.
     *
     * @param recover lets the disturbance end
     */
    void backlog(List<Move> moves, Runnable recover) {
        int stored = driver.model().messages().size();
        int faults = world.injectedFaults().size();
        for (Move move : moves) {
            conversation = conversations.get(random.chance(800) ? 0 : 1);
            driver.applyQuietly(change(move, driver.model(), 0));
        }
        Situation.BACKLOG.reachedIf(world.injectedFaults().size() > faults
                && driver.model().messages().size() > stored + 50);
        recover.run();
        try {
            requirePushes(stored, link -> !refusedPushes.contains("send " + link.name()));
        } catch (Violation violation) {
            throw fanOutFaults.isEmpty()
                    ? violation
                    : violation.during("after a fault in fanout", String.join("; ", fanOutFaults));
        }
        fanOutFaults.clear();
        world.runFor(9_000); // every partition has recovered, even one that owed no push
        refusedPushes.clear();
    }

    /** Records a fault of fanout for the failure message, and allows for the timeout of a long poll. */
    void noteFanOutFault(PortCall call, Fault fault) {
        fanOutFaults.add("at " + world.nowMillis() + " ms, " + fault.inWords(call));
        if (call.port().equals("log") && !(fault instanceof Fault.Refused || fault instanceof Fault.Pause)) {
            driver.allowForFailedRead();
        }
    }

    /** Records, for the failure message, that an outage of the store ends now. */
    void noteOutageEnd() {
        fanOutFaults.add("the store refused the calls of fanout until " + world.nowMillis() + " ms");
    }

    /** Frames may be lost, so fanout need not repeat a push that fails. It must still serve the other connections. */
    void excuse(PortCall push) {
        refusedPushes.add(push.operation());
    }

    private void requirePushes(int from, Predicate<Connections.Link> isOwed) {
        ServiceModel model = driver.model();
        WorkloadPart.run(
                "C",
                () -> model.messages().stream()
                        .skip(from)
                        .forEach(message -> driver.awaitPush(
                                new Frame.Deliver(message),
                                link -> isOwed.test(link) && model.isPushDue(message, link.user()),
                                10_000)));
        world.runFor(600);
        driver.requireNoLeaks();
    }

    /** Reads the round's conversation as its user. One of the queries is repeated after the next change. */
    void inspect() {
        String who = user;
        String where = conversation;
        long seq = Math.max(0, driver.model().last(where) - random.nextInt(4));
        Draw.shuffled(
                        random,
                        List.<Runnable>of(
                                () -> pages(who, where, seq), () -> heads(who), () -> driver.receipt(where, seq)))
                .forEach(lastQuery::ask);
    }

    private void heads(String who) {
        driver.beat(connections.next(who, secondDevice()), () -> {});
    }

    private void pages(String who, String where, long from) {
        WorkloadPart.run(() -> driver.partOfUser(who), () -> {
            long after = from;
            while (driver.sync(who, "e", where, after, () -> {}) instanceof Reply.Page page && page.more()) {
                after = page.coveredUpTo();
            }
        });
    }

    /** Checks all that the round's user can see and has confirmed, and that the next message is still delivered. */
    void auditUser() {
        ticks(conversation);
        alone(Move.OWNER_SENDS);
        heads(user);
        pages(user, conversation, 0);
    }

    private void ticks(String where) {
        for (long seq = Math.min(driver.model().last(where), 25); seq > 0; seq--) {
            driver.receipt(where, seq);
        }
    }

    /** Reads everything back as every user, after a year in which the servers were down. */
    void auditAll() {
        List<Message> texts = driver.model().messages().stream()
                .filter(one -> one.kind() == Kind.TEXT)
                .toList();
        Situation.SHARED_ID.reachedIf(
                texts.stream().map(Message::clientMessageId).distinct().count() < texts.size());
        Situation.TURNOVER.reachedIf(
                driver.model().participants("c-g").size() > messenger.config().maxMembers());
        new FinalAudit(millis -> {
                    IntStream.range(0, SERVERS).forEach(i -> messenger.server(i).downFor(millis));
                    world.runFor(millis + 6_000);
                })
                .readBack(users, driver::presence)
                .requireProgress(() -> sends.stream().limit(12).forEach(driver::applyQuietly))
                .readBack(users, this::heads)
                .readBack(users, who -> conversations.forEach(where -> pages(who, where, 0)))
                .readBack(
                        Stream.concat(
                                        Stream.of(Draws.OWNER),
                                        users.reversed().stream().limit(2))
                                .toList(),
                        who -> {
                            // A tick shows only the slowest recipient, so each read reveals the positions of others.
                            driver.applyQuietly(Draws.mark(
                                    true, who, "e", "c-g", driver.model().last("c-g")));
                            ticks("c-g");
                        })
                .runAfter(YEAR_MILLIS);
        Situation.OLD_RETRY.reachedIf(!texts.isEmpty());
        driver.requireNoLeaks();
    }

    /** Two senders use one message id, and their user and device names are equal when joined. */
    void sendAsNamesakes() {
        String longer = "u" + sign + "x";
        driver.applyQuietly(Draws.creation("namesakes", "u", List.of(longer)));
        driver.applyQuietly(Draws.send("u", "x" + sign + "d", "c-namesakes", "m", "hi"));
        driver.applyQuietly(Draws.send(longer, "d", "c-namesakes", "m", "hi"));
    }

    /** More members, devices and conversations than one scan is likely to return. */
    void grow() {
        List<String> members = IntStream.range(1, messenger.config().maxMembers())
                .mapToObj(i -> "m" + (1_000 + i))
                .toList();
        driver.applyQuietly(Draws.creation("crowd", Draws.OWNER, members));
        members.forEach(member -> connect(member, "e"));
        IntStream.range(0, 20).forEach(i -> connect(Draws.OWNER, "d" + i));
        driver.apply(Draws.send(Draws.OWNER, "e", "c-crowd", "to-all", "hi"));
        for (String member : members) {
            if (member.equals(members.getLast())) {
                driver.receipt("c-crowd", 1);
            }
            driver.applyQuietly(Draws.mark(false, member, "e", "c-crowd", 1));
        }
        driver.receipt("c-crowd", 1);
        IntStream.range(0, 520).forEach(i -> driver.applyQuietly(Draws.creation("many" + i, user, List.of())));
        heads(user);
    }
}
