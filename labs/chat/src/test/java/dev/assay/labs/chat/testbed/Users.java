package dev.assay.labs.chat.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.play.ClientMoves;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What users can do with the phones of a messenger, and what the phones owe them. The user "ann" must be a founder of
 * every conversation. The user "guest", if there is a phone of that name, is added and removed, and never writes.
 */
public final class Users {
    private static final String OWNER = "ann";
    private static final String GUEST = "guest";

    /** A call fails after 5,000 ms and is retried within 2,000 ms; acting on its reply may take 2,000 ms more. */
    private static final long QUIET_MILLIS = 9_500;

    /** A phone that polls is never quiet. */
    private static final long MAX_BUSY_MILLIS = 60_000;

    /** The contract's 2,000 ms for an ack or a read, and time for the network. */
    private static final long TELL_MILLIS = 2_700;

    private final Messenger messenger;
    private final List<String> conversations;
    private final RandomStream random;
    private final Set<String> offline = new HashSet<>();
    private final List<Reading> readings = new ArrayList<>();
    private int texts;

    private record Reading(Phone phone, int life, String conversation, long upTo) {}

    /** The users of all phones that the messenger has now, which must be online. */
    public Users(Messenger messenger, List<String> conversations, RandomStream random) {
        this.messenger = messenger;
        this.conversations = List.copyOf(conversations);
        this.random = random;
    }

    /** Adds the moves of every phone. */
    public void offer(ClientMoves clients) {
        for (Phone phone : messenger.phones()) {
            String who = phone.device().equals("d0") ? phone.user() : phone.user() + " on " + phone.device();
            if (phone.user().equals(GUEST)) {
                clients.request(who + " is added", () -> change(true));
                clients.request(who + " is removed", () -> change(false));
            } else {
                clients.request(who + " writes", () -> write(phone, someConversation()));
            }
            clients.request(who + " reads", () -> read(phone, someConversation()));
            clients.request(who + " goes offline", () -> !offline.contains(phone.name()), () -> {
                offline.add(phone.name());
                phone.offline(true);
            });
            clients.request(who + " loses the signal", () -> !offline.contains(phone.name()), () -> {
                offline.add(phone.name());
                phone.offline(false);
            });
            clients.request(who + " comes back", () -> offline.contains(phone.name()), () -> {
                offline.remove(phone.name());
                phone.online();
            });
            clients.request(who + " changes networks", () -> !offline.contains(phone.name()), phone::online);
            clients.request(who + " gets a frame again", () -> !offline.contains(phone.name()), () -> repeat(phone));
        }
    }

    /** Adds the moves in which a phone's program dies and is restarted. */
    public void offerCrashes(ClientMoves clients) {
        for (Phone phone : messenger.phones()) {
            clients.request("phone " + phone.name() + " dies", phone::isAlive, () -> phone.crash(500));
            clients.request(
                    "phone " + phone.name() + " dies in a handler",
                    phone::isAlive,
                    () -> phone.crashWithin(1 + random.nextInt(4)));
        }
    }

    /** A member writes some messages at once, on one phone. */
    public void write(int count) {
        Phone phone = someWriter();
        for (int i = 0; i < count; i++) {
            write(phone, someConversation());
        }
    }

    /** Brings all phones online, lets them finish their work, and checks every screen and every receipt. */
    public void settle() {
        for (Phone phone : messenger.phones()) {
            phone.crashWithin(-1);
            if (offline.remove(phone.name())) {
                phone.online();
            }
        }
        messenger.world().runFor(3_500); // servers and phones that have died are back
        awaitQuiet();
        for (String conversation : conversations) {
            List<Message> transcript = messenger.audit().transcript(conversation, OWNER);
            messenger.phones().forEach(phone -> requireCaughtUp(phone, conversation, transcript));
        }
        long since = messenger.world().nowMillis();
        messenger.world().runFor(messenger.phoneConfig().beatMillis());
        awaitQuiet();
        for (String conversation : conversations) {
            messenger.audit().settle(conversation, OWNER, true);
        }
        messenger.phones().forEach(phone -> requireHeartbeats(phone, since));
    }

    /** After {@link #settle}: users write and read in one conversation, and the contract's deadlines must be met. */
    public void chatInTime() {
        String conversation = messenger.conversation("timed", OWNER, "bob");
        long since = messenger.world().nowMillis();
        for (int i = 0; i < 8; i++) {
            write(someWriter(), conversation);
            messenger.world().runFor(200 + random.nextInt(500));
            for (Phone phone : messenger.phones()) {
                long shown = phone.lastShown(conversation);
                long read = random.chance(600) ? read(phone, conversation) : 0;
                messenger.world().after(TELL_MILLIS, () -> awaitTold(phone, conversation, shown, read));
            }
        }
        messenger.world().runFor(TELL_MILLIS + messenger.phoneConfig().beatMillis());
        messenger.audit().inTime(conversation, 500, messenger.phones());
        messenger.phones().forEach(phone -> requireHeartbeats(phone, since));
    }

    private String someConversation() {
        return conversations.get(random.nextInt(conversations.size()));
    }

    private Phone someWriter() {
        List<Phone> writers = messenger.phones().stream()
                .filter(phone -> !phone.user().equals(GUEST))
                .toList();
        return writers.get(random.nextInt(writers.size()));
    }

    /** Some texts contain characters that a device might use as separators on its disk. */
    private void write(Phone phone, String conversation) {
        texts++;
        phone.write(conversation, "t" + texts + (texts % 5 == 0 ? " ,;:|/\t\n\u00e9 " : ""));
    }

    /** The user reads the last two messages on the screen, and this returns the last one's seq. */
    private long read(Phone phone, String conversation) {
        long upTo = phone.isAlive() ? phone.lastShown(conversation) : 0;
        readings.add(new Reading(phone, phone.lives(), conversation, upTo));
        phone.reads(conversation, Math.max(0, upTo - 1));
        phone.reads(conversation, upTo);
        return upTo;
    }

    private void change(boolean isAdded) {
        String conversation = someConversation();
        messenger.ask(
                isAdded ? "add guest" : "remove guest",
                service ->
                        isAdded ? service.add(OWNER, conversation, GUEST) : service.remove(OWNER, conversation, GUEST));
    }

    /** One of the last frames for any phone of this user arrives here: a duplicate, or one that is out of order. */
    private void repeat(Phone phone) {
        List<Frame> frames = new ArrayList<>();
        for (Phone other : messenger.phones()) {
            if (other.user().equals(phone.user())) {
                frames.addAll(other.frames().reversed().stream().limit(3).toList());
            }
        }
        if (!frames.isEmpty()) {
            phone.receive(frames.get(random.nextInt(frames.size())));
        }
    }

    private void awaitQuiet() {
        long begin = messenger.world().nowMillis();
        long last = begin;
        while (messenger.world().nowMillis() < Math.min(last + QUIET_MILLIS, begin + MAX_BUSY_MILLIS)) {
            messenger.world().runFor(500);
            for (Phone phone : messenger.phones()) {
                last = Math.max(last, phone.lastCallMillis());
            }
        }
    }

    /** A phone that has stopped asking has done everything that does not have to wait for the next heartbeat. */
    private void requireCaughtUp(Phone phone, String conversation, List<Message> transcript) {
        // Heads may lag behind fan-out. If the push is then lost, only the next heartbeat can tell the device.
        long known = Math.min(
                messenger.audit().acceptedBefore(conversation, phone.openedMillis()),
                phone.reportedHead(conversation).orElse(Long.MAX_VALUE));
        for (Frame frame : phone.frames()) {
            if (frame instanceof Frame.Deliver(Message message)
                    && message.conversation().equals(conversation)) {
                known = Math.max(known, message.seq());
            }
        }
        long shown = phone.lastShown(conversation);
        for (Message message : transcript) {
            long seq = message.seq();
            if (shown < seq && seq <= known && messenger.audit().maySee(phone.user(), seq, transcript)) {
                throw Violation.of(
                        "catch-up",
                        "A device stopped fetching although a heartbeat reply or a push had revealed a missing"
                                + " message.",
                        phone.name() + " has stopped calling sync and shows " + conversation + " up to seq " + shown
                                + ". It must also fetch seq " + seq + ", which was stored before it came online or is"
                                + " revealed by a later push.");
            }
        }
        long read = readings.stream()
                .filter(one -> one.phone() == phone && one.life() == phone.lives())
                .filter(one -> one.conversation().equals(conversation))
                .mapToLong(Reading::upTo)
                .max()
                .orElse(0);
        long due = messenger.world().nowMillis() - TELL_MILLIS;
        long shownLongAgo = phone.history(conversation).stream()
                .filter(one -> one.atMillis() <= due)
                .mapToLong(one -> one.message().seq())
                .max()
                .orElse(0);
        awaitTold(phone, conversation, shownLongAgo, read);
    }

    private void awaitTold(Phone phone, String conversation, long shown, long read) {
        boolean isLate = messenger.audit().acknowledgedUpTo(phone.user(), conversation) < shown
                || messenger.audit().readUpTo(phone.user(), conversation) < read;
        if (isLate && !Conventions.areEnforced()) {
            messenger.world().after(Tolerances.GRACE_MILLIS, () -> requireTold(phone, conversation, shown, read));
        } else {
            requireTold(phone, conversation, shown, read);
        }
    }

    private void requireTold(Phone phone, String conversation, long shown, long read) {
        long acknowledged = messenger.audit().acknowledgedUpTo(phone.user(), conversation);
        Require.that(
                "ack",
                acknowledged >= shown,
                "A device did not acknowledge a message within 2,000 ms of showing it, or did not retry.",
                phone.name() + " showed seq " + shown + " of " + conversation + " more than 2,000 ms ago, and servers"
                        + " have received an Ack only up to " + acknowledged + ".");
        long told = messenger.audit().readUpTo(phone.user(), conversation);
        Require.that(
                "read",
                told >= read,
                "A device did not report within 2,000 ms what its user had read, or did not retry.",
                "The user of " + phone.name() + " read " + conversation + " up to seq " + read + " more than 2,000 ms"
                        + " ago, and servers have received a Read only up to " + told + ".");
    }

    private void requireHeartbeats(Phone phone, long sinceMillis) {
        long interval = messenger.phoneConfig().beatMillis();
        List<Long> times = new ArrayList<>(phone.beatMillis());
        times.add(messenger.world().nowMillis());
        long last = phone.openedMillis();
        for (long time : times) {
            long gap = time - Math.max(last, sinceMillis - interval / 2);
            Require.about(phone.name())
                    .that(
                            "heartbeat",
                            time <= sinceMillis || !Conventions.exceeds(gap, interval + 1_000, interval + 5_000),
                            "An online device did not send a heartbeat every beatMillis.",
                            phone.name() + " was online and sent no heartbeat from " + last + " to " + time
                                    + " ms; beatMillis is " + interval + ".");
            last = Math.max(last, time);
        }
    }
}
