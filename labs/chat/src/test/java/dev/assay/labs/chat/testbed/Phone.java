package dev.assay.labs.chat.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.Keys;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatDevice;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.DeviceContext;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Lease;
import dev.assay.simulator.Violation;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.service.PlainData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A user's device: a student's program, a disk, a screen, and a radio that is on or off. It can crash, also in the
 * middle of a handler.
 */
public final class Phone {
    private final Messenger messenger;
    private final ChatSolution solution;
    private final String user;
    private final String device;
    private final Map<String, List<String>> disk = new TreeMap<>();
    private final Map<String, List<Shown>> histories = new TreeMap<>();
    private final List<Typed> typed = new ArrayList<>();
    private final Map<String, Integer> timers = new HashMap<>();
    private final List<Frame> frames = new ArrayList<>();
    private final List<Long> beatMillis = new ArrayList<>();
    private final List<Reply.Head> heads = new ArrayList<>();
    private ChatDevice program;
    private Lease life = new Lease("a life before the first");
    private int lives;
    private boolean isOn;
    private String connection;
    private long connections;
    private long calls;
    private long openedMillis;
    private long lastCallMillis;
    private int timerSets;
    private int effectsLeft = -1;

    /** A message on the screen, and since when, in virtual milliseconds. */
    public record Shown(Message message, long atMillis) {}

    /** What the user wrote. */
    public record Typed(String conversation, String text) {}

    Phone(Messenger messenger, ChatSolution solution, String user, String device) {
        this.messenger = messenger;
        this.solution = solution;
        this.user = user;
        this.device = device;
        boot();
    }

    // -------------------------------------------------------------------------------------------------- for tests

    /** Whose it is. */
    public String user() {
        return user;
    }

    /** Which of the user's it is. */
    public String device() {
        return device;
    }

    /** User and device. */
    public String name() {
        return user + device;
    }

    /** The connection that is open; null if none is. */
    public String connection() {
        return connection;
    }

    /** Returns the messages of a conversation that the device has shown, in order. */
    public List<Shown> history(String conversation) {
        return List.copyOf(histories.getOrDefault(conversation, List.of()));
    }

    /** The seq of the last message of a conversation that the device has shown; 0 if there is none. */
    long lastShown(String conversation) {
        List<Shown> history = histories.get(conversation);
        return history == null ? 0 : history.getLast().message().seq();
    }

    /** What the user wrote and this phone took, in order. */
    public List<Typed> typed() {
        return List.copyOf(typed);
    }

    /** Frames that have arrived. */
    public List<Frame> frames() {
        return List.copyOf(frames);
    }

    /** Whether its program is running. */
    boolean isAlive() {
        return program != null;
    }

    /** The number of times that its program has been started. */
    int lives() {
        return lives;
    }

    /** When its latest connection was opened, in virtual milliseconds. */
    long openedMillis() {
        return openedMillis;
    }

    /** The highest seq that heartbeats on its latest connection reported for a conversation, if they reported any. */
    OptionalLong reportedHead(String conversation) {
        return heads.stream()
                .filter(head -> conversation.equals(head.conversation()))
                .mapToLong(Reply.Head::lastSeq)
                .max();
    }

    /** When it last made a call other than a heartbeat, in virtual milliseconds. */
    long lastCallMillis() {
        return lastCallMillis;
    }

    /** When it sent heartbeats, in virtual milliseconds. */
    List<Long> beatMillis() {
        return List.copyOf(beatMillis);
    }

    /** Opens a fresh connection. */
    public Phone online() {
        closeConnection(true);
        isOn = true;
        if (program != null) {
            open();
        }
        return this;
    }

    /**
     * Closes its connection.
     *
     * @param isTold whether servers are told; otherwise it stays half-open
     */
    public void offline(boolean isTold) {
        boolean wasOn = isOn;
        isOn = false;
        closeConnection(isTold);
        if (program != null && wasOn) {
            handle("onOffline", ChatDevice::onOffline);
        }
    }

    /** Calls the device's {@code userSends}, unless it has crashed and not yet restarted. */
    public void write(String conversation, String text) {
        if (program != null) {
            typed.add(new Typed(conversation, text));
            int kept = effectsLeft;
            effectsLeft = -1; // what a dying device has not taken was not written
            handle(
                    "userSends",
                    () -> " \"" + text + "\" to " + conversation,
                    there -> there.userSends(conversation, text));
            effectsLeft = kept;
        }
    }

    /** The user does what cannot be: the program has to refuse it. */
    public void refuses(String what, Consumer<ChatDevice> event) {
        handle(what, there -> Require.refused(what, IllegalArgumentException.class, () -> event.accept(there)));
    }

    /** A frame comes that no server has sent just now: once more, or out of order. */
    public void receive(Frame frame) {
        if (program != null) {
            handle("onFrame", () -> " " + words(frame), there -> there.onFrame(frame));
        }
    }

    /** The user has read. */
    public void reads(String conversation, long upTo) {
        if (program != null) {
            handle(
                    "userReads",
                    () -> " " + conversation + " up to " + upTo,
                    there -> there.userReads(conversation, upTo));
        }
    }

    /** Kills the program; it is booted again after so long. */
    public void crash(long backAfterMillis) {
        messenger.world().note(() -> "dies");
        life.end();
        program = null;
        timers.clear();
        effectsLeft = -1;
        closeConnection(true);
        messenger.world().after(backAfterMillis, () -> {
            if (program == null) {
                boot();
                if (isOn) {
                    open();
                }
            }
        });
    }

    /**
     * Kills the program in the middle of what it does next, after so many calls of its context; it is booted again a
     * second later.
     */
    public void crashWithin(int effects) {
        effectsLeft = effects;
    }

    // ---------------------------------------------------------------------------------------------------- inside

    private void boot() {
        program = solution.device();
        if (program == null) {
            throw Violation.of("API", "ChatSolution.device returned null instead of a device.");
        }
        life = new Lease("life " + ++lives + " of the device " + name());
        Inside context = new Inside(life);
        handle("boot", there -> there.boot(context));
    }

    private void open() {
        String mine = name() + "-" + Keys.number(++connections).substring(13);
        connection = mine;
        openedMillis = messenger.world().nowMillis();
        heads.clear();
        messenger.push().connect(mine, frame -> arrived(mine, frame));
        messenger.tell(name() + " connected", service -> service.connected(user, device, mine));
        handle("onOnline", ChatDevice::onOnline);
    }

    private void closeConnection(boolean isTold) {
        String old = connection;
        connection = null;
        if (old != null) {
            messenger.push().disconnect(old);
            if (isTold) {
                messenger.tell(name() + " disconnected", service -> service.disconnected(user, device, old));
            }
        }
    }

    private void arrived(String over, Record frame) {
        if (!(frame instanceof Frame known)) {
            throw Violation.of(
                    "API",
                    "A server pushed a record that is not a Frame.",
                    "A server pushed a " + frame.getClass().getSimpleName() + ", but may push only a Frame.");
        }
        if (over.equals(connection) && program != null) {
            frames.add(known);
            if (known instanceof Frame.Deliver deliver) {
                messenger.audit().received(user, deliver.message());
            }
            handle("onFrame", () -> " " + words(known), there -> there.onFrame(known));
        }
    }

    private void handle(String what, Consumer<ChatDevice> event) {
        handle(what, () -> "", event);
    }

    private void handle(String what, Supplier<String> details, Consumer<ChatDevice> event) {
        messenger.world().outside(name(), () -> what + details.get(), () -> take(what, event));
    }

    private void take(String what, Consumer<ChatDevice> event) {
        int depth = Fuel.depth();
        Fuel.restore(0);
        try {
            event.accept(program);
        } catch (Violation | Exhausted | StackOverflowError | OutOfMemoryError ending) {
            throw ending;
        } catch (Throwable thrown) {
            throw Violation.of(
                    "API",
                    FixedText.of("A device threw ", Blame.kind(thrown), " in ", what, "."),
                    "The device " + name() + " threw "
                            + Blame.describe(thrown, solution.getClass().getPackageName()) + " in " + what + ".");
        }
        Fuel.restore(depth);
        Fuel.check();
        if (effectsLeft == 0) {
            crash(1_000);
        }
    }

    private static String words(Frame frame) {
        return switch (frame) {
            case null -> "nothing";
            case Frame.Deliver deliver ->
                deliver.message().conversation() + "/" + deliver.message().seq() + " "
                        + deliver.message().kind();
            case Frame.ReadUpTo read -> read.toString();
        };
    }

    private static String words(Reply reply) {
        return reply instanceof Reply.Page page
                ? "Page of " + page.messages().size() + " messages, covered up to " + page.coveredUpTo()
                        + (page.more() ? ", more" : "")
                : String.valueOf(reply);
    }

    /**
     * What the program sees, for one life of it. Who dies in the middle of a handler comes to its end all the same, and
     * finds there what it has shown and saved since, as if it lived: otherwise it might wait for that for ever.
     */
    private final class Inside implements DeviceContext {
        private final Lease mine;
        private final Map<String, List<String>> savedAfterDeath = new HashMap<>();
        private final Map<String, Long> shownAfterDeath = new HashMap<>();

        Inside(Lease mine) {
            this.mine = mine;
        }

        /** Whether what it does still has an effect: not after its death. */
        private boolean acts() {
            if (effectsLeft == 0) {
                return false;
            }
            if (effectsLeft > 0) {
                effectsLeft--;
            }
            return true;
        }

        @Override
        public ChatConfig config() {
            mine.require();
            return messenger.phoneConfig();
        }

        @Override
        public long call(Request request) {
            mine.require();
            require(request != null, "a request is null");
            long id = ++calls;
            if (!acts()) {
                return id;
            }
            Request copy = PlainData.copy(request);
            messenger.world().note(() -> "calls " + id + ": " + copy);
            if (copy instanceof Request.Beat) {
                beatMillis.add(messenger.world().nowMillis());
            } else {
                lastCallMillis = messenger.world().nowMillis();
            }
            if (copy instanceof Request.Ack ack && ack.conversation() != null) {
                messenger.audit().acknowledged(Phone.this, ack, shown(ack.conversation()));
            }
            boolean[] isAnswered = new boolean[1];
            if (connection != null) {
                messenger.send(Phone.this, connection, copy, reply -> {
                    if (!mine.isOver() && connection != null && !isAnswered[0]) {
                        isAnswered[0] = true;
                        if (reply instanceof Reply.Heads reported) {
                            heads.addAll(reported.heads());
                        }
                        handle("onReply", () -> " " + id + ": " + words(reply), there -> there.onReply(id, reply));
                    }
                });
            }
            messenger.world().after(Messenger.TIMEOUT_MILLIS, () -> {
                if (!mine.isOver() && !isAnswered[0]) {
                    isAnswered[0] = true;
                    handle("onFailed", () -> " " + id, there -> there.onFailed(id));
                }
            });
            return id;
        }

        @Override
        public void show(Message message) {
            mine.require();
            require(message != null && message.conversation() != null, "a message is null");
            if (!acts()) {
                shownAfterDeath.put(message.conversation(), message.seq());
                return;
            }
            messenger.world().note(() -> "shows " + message.conversation() + "/" + message.seq());
            long last = shown(message.conversation());
            if (message.seq() <= last) {
                throw Violation.of("I5",
                        "A device showed a message again, or after a later one: seq must grow.",
                        name() + " called show for seq " + message.seq() + " of " + message.conversation()
                                + ", but had already shown seq " + last + ".")
                        .about(name())
                        .withHint("Frames and pages can repeat messages. Show a message only if its seq is larger"
                                + " than the last one shown, also after a restart.");
            }
            histories.computeIfAbsent(message.conversation(), any -> new ArrayList<>())
                    .add(new Shown(PlainData.copy(message), messenger.world().nowMillis()));
        }

        @Override
        public long shown(String conversation) {
            mine.require();
            require(conversation != null, "a conversation is null");
            return shownAfterDeath.getOrDefault(conversation, lastShown(conversation));
        }

        @Override
        public List<String> load(String key) {
            mine.require();
            require(key != null, "a key is null");
            return savedAfterDeath.getOrDefault(key, disk.getOrDefault(key, List.of()));
        }

        @Override
        public void save(String key, List<String> lines) {
            mine.require();
            require(key != null && lines != null, "a key or its lines are null");
            if (acts()) {
                disk.put(key, PlainData.copy(String.class, lines));
                messenger.world().note(() -> "saves " + lines.size() + " lines as " + key);
            } else {
                savedAfterDeath.put(key, PlainData.copy(String.class, lines));
            }
        }

        @Override
        public void timer(String name, long millis) {
            mine.require();
            require(name != null && millis >= 0, "a timer of " + millis + " ms");
            if (!acts()) {
                return;
            }
            int set = ++timerSets;
            timers.put(name, set);
            messenger.world().after(millis, () -> {
                if (!mine.isOver() && timers.getOrDefault(name, 0) == set) {
                    timers.remove(name);
                    handle("onTimer", () -> " " + name, there -> there.onTimer(name));
                }
            });
        }

        @Override
        public String newId() {
            mine.require();
            return messenger.newId();
        }

        private static void require(boolean holds, String message) {
            if (!holds) {
                throw new IllegalArgumentException(message);
            }
        }
    }
}
