package dev.assay.labs.chat.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.labs.chat.ChatConfig;
import dev.assay.labs.chat.ChatSolution;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Presence;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import dev.assay.labs.chat.Tick;
import dev.assay.labs.chat.testbed.DeviceBench;
import dev.assay.labs.chat.testbed.DeviceRecovery;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.labs.chat.testbed.Phone;
import dev.assay.labs.chat.testbed.Tolerances;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Phones of a student's, with servers of the reference's unless the test says otherwise: what the screen shows in the
 * end, and when.
 */
@Part(id = "B", title = "The device")
final class Devices {
    private static final long REST_MILLIS = 42_000;
    /** Shown within 500 ms, told within 2,000 ms, and what the network takes. */
    private static final long IN_TIME_MILLIS = 2_700;

    private static Messenger.Setup setup(ChatSolution solution) {
        return Messenger.Setup.of(Submission.reference(ChatSolution.class), solution);
    }

    /** Messages from somewhere else. */
    private static void seed(Messenger messenger, String conversation, int from, int to) {
        for (int i = from; i < to; i++) {
            int number = i;
            messenger.now("send", service -> service.send("u0", "d9", conversation, "s" + number, "s" + number));
        }
    }

    private static void complete(Phone phone, String conversation, int size, String rule, String what) {
        Require.about(phone.name()).matches(
                rule,
                FixedText.of(
                        what,
                        " differed from the number that its user may see."),
                what,
                size,
                phone.history(conversation).size());
    }

    /** Gives a device that is slightly late the time to show this many messages. */
    private static void awaitHistory(Messenger messenger, Phone phone, String conversation, int size) {
        Tolerances.observe(messenger.world(), Tolerances.GRACE_MILLIS, size, () -> phone.history(conversation).size());
    }

    private static Tick awaitTick(Messenger messenger, String conversation, long seq, Tick expected) {
        return Tolerances.observe(
                messenger.world(), Tolerances.GRACE_MILLIS, expected, () -> tick(messenger, conversation, seq));
    }

    /** The first message's tick after a stream of events, which continues for a device that is slightly late. */
    private static Tick tickWhileBusy(Messenger messenger, String conversation, Tick expected, Runnable event) {
        repeatFor(messenger, IN_TIME_MILLIS, event);
        Tick tick = tick(messenger, conversation, 1);
        if (tick == expected || Conventions.areEnforced()) {
            return tick;
        }
        repeatFor(messenger, Tolerances.GRACE_MILLIS, event);
        return tick(messenger, conversation, 1);
    }

    private static void repeatFor(Messenger messenger, long millis, Runnable event) {
        long end = messenger.world().nowMillis() + millis;
        while (messenger.world().nowMillis() < end) {
            event.run();
        }
    }

    private static Tick tick(Messenger messenger, String conversation, long seq) {
        return messenger.now("receipt", service -> service.receipt(conversation, seq));
    }

    @Test
    @Check(
            id = "B1",
            title = "Devices disconnect and reconnect three times, half of the time without notice",
            points = 3,
            schedules = 12,
            hint = "Report what was shown and read within 2,000 ms, and repeat it after a reconnect. New events must"
                    + " not postpone a timer that is already running.",
            hintFor = {"ack", "read"})
    void onAndOff(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            Messenger messenger = new Messenger(setup(solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone one = messenger.phone("u0", "d0").online();
            Phone other = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            for (int i = 0; i < 24; i++) {
                String text = "t" + i;
                Phone writer = random.chance(700) ? one : other;
                messenger.world().after(random.nextInt(18_000), () -> writer.write(g, text));
            }
            for (int i = 0; i < 3; i++) {
                boolean isTold = random.chance(500);
                boolean isSwap = random.chance(200);
                long away = 200 + random.nextInt(4_000);
                messenger.world().after(i * 6_000 + random.nextInt(1_500), () -> {
                    if (isSwap) {
                        other.online(); // from one network to another
                    } else {
                        other.offline(isTold);
                        messenger.world().after(away, other::online);
                    }
                });
            }
            messenger.world().runFor(20_000 + REST_MILLIS);
            List<Message> transcript = messenger.audit().settle(g, "u0", true);
            for (Message message : transcript) {
                Tick tick = tick(messenger, g, message.seq());
                Require.matches(
                        "ack",
                        "Long after both phones had shown every message, receipt() was not DELIVERED. A"
                                + " device must send an Ack for what it has shown.",
                        "Long after all was shown on both phones, receipt() for message " + message.seq(),
                        Tick.DELIVERED,
                        tick);
            }
            one.reads(g, transcript.size());
            other.offline(true);
            other.reads(g, transcript.size());
            other.online();
            messenger.world().runFor(3_000);
            Tick tick = awaitTick(messenger, g, transcript.size(), Tick.READ);
            Require.matches(
                    "read",
                    "Long after both users had read the last message, one of them while offline, receipt()"
                            + " was not READ. A device must send a Read when it is online again.",
                    "Long after both users have read it, one of them while offline, receipt() for the last message",
                    Tick.READ,
                    tick);
        });
        busy(solution);
        reconnects(solution);
    }

    /** A fresh connection opens while a call of each kind waits for an answer that never comes. */
    private static void reconnects(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(8));
        String g = messenger.conversation("g", "u0", "u1");
        Phone phone = unheard(messenger, g, 1, 3);
        phone.reads(g, 1);
        phone.write(g, "hello");
        messenger.world().runFor(2_100);
        messenger.calm();
        phone.online();
        messenger.world().runFor(REST_MILLIS);
        complete(phone, g, 4, "reconnect", "A phone reconnected while its requests got no answer. Long afterwards,"
                + " the number of messages that it shows");
        Require.matches(
                "reconnect",
                "A phone reconnected while its requests got no answer. Long afterwards, receipt() was not"
                        + " READ for a message that was read before. onOnline must repeat an unanswered Read.",
                "A phone reconnected while its requests got no answer. Long afterwards, receipt()"
                        + " for a message that was read before the reconnection",
                Tick.READ,
                tick(messenger, g, 1));
        Require.matches(
                "reconnect",
                "A phone reconnected while its requests got no answer. Long afterwards, receipt() was not"
                        + " DELIVERED for a message that was shown after that. The device must keep sending Acks.",
                "A phone reconnected while its requests got no answer. Long afterwards, receipt()"
                        + " for a message that was shown after the reconnection",
                Tick.DELIVERED,
                tick(messenger, g, 3));
    }

    /** A phone of u1 that is pushed these of three messages, while all of its calls are lost. */
    private static Phone unheard(Messenger messenger, String conversation, int... seqs) {
        seed(messenger, conversation, 0, 3);
        List<Message> transcript = messenger.audit().transcript(conversation, "u0");
        messenger.world().runFor(1_000);
        Phone phone = messenger.lose(1_000).phone("u1", "d0").online();
        for (int seq : seqs) {
            phone.receive(new Frame.Deliver(transcript.get(seq - 1)));
        }
        return phone;
    }

    /** A timer that moves whenever something happens never comes where something always happens. */
    private static void busy(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(6));
        String g = messenger.conversation("g", "u0", "u1");
        Phone phone = messenger.phone("u1", "d0").online();
        messenger.world().runFor(1_000);
        int[] size = {0};
        Tick afterMessages = tickWhileBusy(messenger, g, Tick.DELIVERED, () -> {
            seed(messenger, g, size[0], size[0] + 1);
            size[0]++;
            messenger.world().runFor(130);
        });
        Require.matches(
                "ack",
                "While messages kept arriving, receipt() for the first one was not DELIVERED in time. A"
                        + " device must send an Ack within 2,000 ms of showing a message, even if more follow.",
                "Seven messages arrive per second. receipt() for the first one after " + IN_TIME_MILLIS
                        + " ms",
                Tick.DELIVERED,
                afterMessages);
        long[] read = {0};
        Tick afterReads = tickWhileBusy(messenger, g, Tick.READ, () -> {
            if (read[0] >= Math.max(size[0], IN_TIME_MILLIS / 150)) { // a late device's user needs more to read
                seed(messenger, g, size[0], size[0] + 1);
                size[0]++;
            }
            phone.reads(g, Math.min(++read[0], size[0]));
            messenger.world().runFor(150);
        });
        Require.matches(
                "read",
                "While a user kept reading, receipt() for the first message was not READ in time. A device"
                        + " must send a Read within 2,000 ms of userReads, even if more follow.",
                "A user reads a message every 150 ms. receipt() for the first one after " + IN_TIME_MILLIS
                        + " ms",
                        Tick.READ,
                        afterReads);
        for (int i = 0; i < 9; i++) {
            seed(messenger, g, size[0] + i, size[0] + i + 1);
            messenger.world().runFor(8_000);
        }
        Presence presence = messenger.now("presence", service -> service.presence("u1"));
        Require.that("heartbeat", presence.online(), "A connected phone received a message every 8 s, but presence()"
                + " reported its user as offline after 72 s. The phone must keep sending heartbeats while messages"
                + " arrive.");
    }

    @Test
    @Check(
            id = "B2",
            title = "The last message arrives while the device is connecting",
            points = 3,
            schedules = 30)
    void lastMessage(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            boolean[] isLost = new boolean[1];
            Faults faults = call ->
                    isLost[0] && call.port().equals("push") && call.operation().contains("u1d0")
                            ? new Fault.LostRequest()
                            : Faults.NONE;
            long beatMillis = schedule.stream("limits").chance(500) ? 30_000 : 20_000;
            ChatConfig config = new ChatConfig(100, 50, beatMillis, 2 * beatMillis, 4_096);
            Messenger messenger = new Messenger(setup(solution).withFaults(faults).withConfig(config), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone one = messenger.phone("u0", "d0").online();
            Phone other = messenger.phone("u1", "d0");
            if (random.chance(500)) {
                one.write(g, "t0");
                other.online();
                messenger.world().runFor(2_000);
                other.offline(random.chance(500));
            }
            messenger.world().runFor(2_000);
            isLost[0] = random.chance(400);
            messenger.world().after(random.nextInt(120), () -> one.write(g, "last"));
            messenger.world().after(random.nextInt(200), other::online);
            messenger.world().runFor(beatMillis + 6_500);
            int size = messenger.audit().transcript(g, "u0").size();
            complete(
                    other,
                    g,
                    size,
                    "I5",
                    "A message was stored while a phone connected, and no later message followed. The number of"
                            + " messages that it shows one heartbeat and 6 s later");
            messenger.audit().settle(g, "u0", true);
        });
    }

    @Test
    @Check(
            id = "B3",
            title = "Two users with three devices each: your servers and your devices together",
            points = 3,
            schedules = 6,
            keeps = "several servers and several devices at once, where the parts have to fit together")
    void devices(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            Messenger messenger = new Messenger(Messenger.Setup.of(solution, solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Phone> online = new ArrayList<>();
            List<Phone> offline = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                Phone phone = messenger.phone("u" + i / 3, "d" + i % 3);
                if (i % 3 == 2) {
                    offline.add(phone);
                } else {
                    online.add(phone.online());
                }
            }
            messenger.world().runFor(1_000);
            for (int i = 0; i < 14; i++) {
                String text = "t" + i;
                Phone phone = random.chance(150) ? offline.get(random.nextInt(2)) : online.get(random.nextInt(4));
                messenger.world().after(random.nextInt(6_000), () -> phone.write(g, text));
            }
            messenger.world().runFor(8_000);
            messenger.audit().inTime(g, 500, online);
            offline.forEach(Phone::online);
            messenger.world().runFor(REST_MILLIS);
            messenger.audit().settle(g, "u0", true);
            messenger.audit().inTime(g, 500, online);
            online.get(2).reads(g, 2);
            online.get(2).reads(g, 3);
            messenger.world().runFor(3_000);
            Frame told = new Frame.ReadUpTo(g, 3);
            for (Phone phone : messenger.phones()) {
                if (phone == online.get(2)) {
                    continue;
                }
                boolean isOther = phone.user().equals("u1");
                Require.matches(
                        "read",
                        "After a user read on one device, ReadUpTo was not pushed to exactly that user's"
                                + " other devices.",
                        "After userReads up to seq 3 on " + online.get(2).name() + ", whether ReadUpTo was pushed"
                                + " to " + phone.name(),
                        isOther,
                        Tolerances.observe(
                                messenger.world(), Tolerances.GRACE_MILLIS, isOther, () -> phone.frames().contains(told)));
            }
        });
    }

    @Test
    @Check(
            id = "B4",
            title = "Devices crash at any step, and the network loses a tenth of the traffic",
            points = 3,
            schedules = 16,
            hint = "Repeat an acknowledgement until a server has answered it, also after a lost request or a restart.",
            hintFor = "ack")
    void crashes(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            ChatConfig limits = new ChatConfig(100, 50, 30_000, 60_000, 1_000);
            Messenger messenger = new Messenger(setup(solution).withConfig(limits), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            List<Phone> phones = List.of(messenger.phone("u0", "d0").online(), messenger.phone("u1", "d0").online());
            messenger.world().runFor(1_000);
            String h = messenger.conversation("h", "u1", "u0");
            messenger.lose(100);
            phones.getFirst().write("c-nobody", "there is no such conversation");
            if (!schedule.isRevised("ordinary arguments")) { // for traces from before B10 existed
                phones.getFirst().write(h, "x".repeat(1_000));
                phones.getFirst().refuses("userSends of an empty text", there -> there.userSends(g, ""));
                phones.getFirst().refuses("userSends of 1,001 characters", there -> there.userSends(g, "x".repeat(1_001)));
                phones.getFirst().refuses("userSends to an invalid name", there -> there.userSends("c/g", "hello"));
                phones.getFirst().refuses("userReads of message -1", there -> there.userReads(g, -1));
            }
            for (int i = 0; i < 24; i++) {
                String text = "t" + i;
                Phone phone = phones.get(random.nextInt(2));
                String where = random.chance(750) ? g : h;
                int at = random.nextInt(20_000);
                messenger.world().after(at, () -> phone.write(where, text));
                if (random.chance(300)) {
                    messenger.world().after(at + 1 + random.nextInt(60), () -> phone.write(where, text + "b"));
                }
                if (i % 6 == 0) {
                    messenger.world().after(at + random.nextInt(200), () -> phone.crash(500 + random.nextInt(2_000)));
                }
                if (i % 6 == 3) {
                    messenger.world().after(at, () -> phone.crashWithin(1 + random.nextInt(5)));
                }
            }
            messenger.world().runFor(26_000);
            messenger.calm();
            messenger.world().runFor(20_000 + REST_MILLIS);
            for (String where : List.of(g, h)) {
                int size = messenger.audit().settle(where, "u0", true).size();
                Tick tick = tick(messenger, where, size);
                Require.that(
                        "ack",
                        size == 0 || tick == Tick.DELIVERED,
                        "Long after both phones had shown every message, the last one was still not acknowledged.",
                        "Long after all was shown on both phones, receipt() for message " + size + ", the last of "
                                + where + ", is " + tick + ".");
            }
        });
        diesUnheard(solution);
        anyText(solution);
    }

    /** A text may contain any character, also one that a device uses as a separator on its disk. */
    private static void anyText(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(9));
        String g = messenger.conversation("g", "u0", "u1");
        Phone phone = messenger.phone("u0", "d0");
        phone.write(g, " one, two; a:b|c/d=e\t\n\u00e9 ");
        phone.crash(500);
        phone.online();
        messenger.world().runFor(REST_MILLIS);
        messenger.audit().settle(g, "u0", true);
    }

    /** A phone dies after it has shown the last messages, and before a server has heard of that. */
    private static void diesUnheard(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(9));
        String g = messenger.conversation("g", "u0", "u1");
        unheard(messenger, g, 1, 2, 3).crash(500);
        messenger.calm();
        messenger.world().runFor(REST_MILLIS);
        Require.matches(
                "ack",
                "A phone crashed before its Ack reached a server. Long after its restart, receipt() was"
                        + " not DELIVERED. A device must acknowledge its history again after a crash.",
                "A phone crashed before its acknowledgement reached a server. Long after its restart,"
                        + " receipt() for the last message",
                Tick.DELIVERED,
                tick(messenger, g, 3));
    }

    @Test
    @Check(
            id = "B5",
            title = "A device catches up within five seconds, page by page and in many conversations",
            points = 3,
            schedules = 6,
            hint = "A heartbeat's reply lists every conversation. Fetch each one page by page, continuing from"
                    + " coveredUpTo: messages that the user may not see leave a permanent gap.",
            hintFor = {"catch-up", "stays"},
            keeps = "the length of a catch-up page by page, which no other test states")
    void catchUp(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ChatConfig phones = ChatConfig.standard(); // who may get 50 messages a page, and gets fewer
            ChatConfig servers = new ChatConfig(100, 40, 30_000, 60_000, 4_096);
            Messenger messenger = new Messenger(setup(solution).withConfig(servers, phones), schedule);
            String before = messenger.conversation("before", "u0", "u1");
            String then = messenger.conversation("then", "u0", "u1");
            int known = schedule.choose(2, "known") * 3;
            String g = messenger.conversation("g", "u0", known > 0 ? "u1" : "u0");
            Phone phone = messenger.phone("u1", "d0");
            if (known == 0) { // comes later, and never sees what was there before
                seed(messenger, g, 900, 902);
                messenger.now("add", service -> service.add("u0", g, "u1"));
            } else {
                phone.online();
                seed(messenger, g, 0, known);
                messenger.world().runFor(2_000);
                phone.offline(true);
                messenger.world().runFor(1_000);
            }
            seed(messenger, g, known, known + 137);
            seed(messenger, before, 910, 912);
            seed(messenger, then, 920, 922);
            messenger.world().runFor(2_000);
            phone.online();
            messenger.world().runFor(5_000);
            int size = Math.max(known, 1) + 137;
            awaitHistory(messenger, phone, g, size);
            complete(phone, g, size, "catch-up", "The number of messages that a phone shows 5 s after coming online");
            for (String other : List.of(before, then)) {
                complete(phone, other, 2, "catch-up", "The number of messages of another conversation that a phone"
                        + " shows 5 s after coming online");
            }
            messenger.world().runFor(2_100);
            for (String where : List.of(g, before, then)) {
                int last = phone.history(where).size() + (where.equals(g) && known == 0 ? 2 : 0);
                Tick tick = awaitTick(messenger, where, last, Tick.DELIVERED);
                Require.matches(
                        "ack",
                        "Two seconds after a phone caught up, receipt() for the last message of a"
                                + " conversation was not DELIVERED. A device must send an Ack for each conversation.",
                        "Two seconds later receipt() for the last message of " + where,
                        Tick.DELIVERED,
                        tick);
            }
            messenger.now("remove", service -> service.remove("u0", g, "u1"));
            seed(messenger, g, 903, 905);
            messenger.now("add", service -> service.add("u0", g, "u1"));
            messenger.world().runFor(2_100);
            awaitHistory(messenger, phone, g, size + 2);
            complete(phone, g, size + 2, "stays", "The number of messages that a phone shows 2 s after its user was"
                    + " removed and added again");
            messenger.audit().settle(g, "u0", true);
        });
        emptyPage(solution);
        DeviceBench.checkCatchUp(solution, Schedule.of(11));
    }

    /** A page may cover nothing but messages from before its reader's stay. */
    private static void emptyPage(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(10));
        String g = messenger.conversation("g", "u0");
        seed(messenger, g, 0, 2);
        messenger.now("add", service -> service.add("u0", g, "u1"));
        messenger.world().runFor(1_000);
        messenger.rewriteReplies((request, reply) ->
                request instanceof Request.Sync sync && sync.after() < 2 ? new Reply.Page(List.of(), 2, true) : reply);
        Phone phone = messenger.phone("u1", "d0").online();
        messenger.world().runFor(5_000);
        awaitHistory(messenger, phone, g, 1);
        complete(phone, g, 1, "catch-up", "The first page is empty, but advances coveredUpTo and has more = true. The"
                + " number of messages that the phone shows 5 s after coming online");
    }

    @Test
    @Check(
            id = "B6",
            title = "Catching up while 40 % of all requests and replies are lost",
            points = 3,
            schedules = 12,
            hint = "Send each message, acknowledgement and read position within the time limit. If onFailed reports"
                    + " no reply, retry the request, and do not let later failures postpone that retry.",
            hintFor = "retry")
    void lossyCatchUp(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            Messenger messenger = new Messenger(setup(solution), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0");
            int missed = 60 + random.nextInt(60);
            seed(messenger, g, 0, missed);
            messenger.world().runFor(1_000);
            messenger.lose(400);
            if (random.chance(500)) { // which would bring a frame, and with it a reason to ask
                phone.write(g, "written offline");
            }
            phone.online();
            messenger.world().runFor(1_000 + random.nextInt(9_000));
            messenger.calm();
            messenger.world().runFor(9_000);
            awaitHistory(messenger, phone, g, missed + phone.typed().size());
            List<Message> transcript = messenger.audit().settle(g, "u0", true);
            complete(phone, g, transcript.size(), "catch-up", "The number of messages that a phone shows after 9 s"
                    + " without loss");
            seed(messenger, g, 900, 901);
            messenger.world().runFor(1_000);
            messenger.lose(1_000);
            phone.reads(g, transcript.size() + 1);
            seed(messenger, g, 901, 902);
            messenger.world().runFor(1_000);
            messenger.calm();
            messenger.world().runFor(11_000);
            Tick tick = tick(messenger, g, transcript.size() + 1);
            Require.matches(
                    "retry",
                    "A message was read while all requests were lost. Long afterwards, receipt() was not"
                            + " READ. A device must retry a failed Read.",
                    "A message was read while all requests were lost. Long afterwards, receipt() for that message",
                    Tick.READ,
                    tick);
            tick = tick(messenger, g, transcript.size() + 2);
            Require.matches(
                    "retry",
                    "A message was shown while all requests were lost. Long afterwards, receipt() was not"
                            + " DELIVERED. A device must retry a failed Ack.",
                    "A message was shown while all requests were lost. Long afterwards, receipt() for that message",
                    Tick.DELIVERED,
                    tick);
        });
        manyFailures(solution);
    }

    /** While one request after another fails, the first of them is repeated. */
    private static void manyFailures(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(7));
        Phone phone = messenger.phone("u1", "d0").online();
        messenger.world().runFor(1_000);
        List<String> conversations = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            conversations.add(messenger.conversation("g" + i, "u1"));
        }
        messenger.lose(1_000);
        for (String conversation : conversations) {
            phone.write(conversation, "hello");
            messenger.world().runFor(400);
        }
        messenger.calm(); // just before the first of them has failed
        messenger.world().runFor(4_200);
        Require.matches(
                "retry",
                "Many sends failed one after another, and the first message was not stored in time. A"
                        + " device must retry within 2,000 ms of onFailed, even if more failures follow.",
                "Twelve messages were lost, one every 400 ms. The number of messages in the first one's"
                        + " conversation, 4 s after onFailed reported its loss",
                1,
                // A longer wait would outlast the failures, and hide a retry that each of them postpones.
                Tolerances.observe(
                        messenger.world(), 1_200, 1, () -> messenger.audit().transcript(conversations.getFirst(), "u1").size()));
    }

    @Test
    @Check(
            id = "B7",
            title = "Late requests from an old connection have no effect (your servers)",
            points = 2,
            schedules = 12,
            hint = "Connection names increase, and only the newest connection of a device counts. A closed connection"
                    + " never reopens. Check that disconnected closes it, that a late connected or beat leaves it"
                    + " closed, and that fan-out skips it.",
            hintFor = "closed")
    void oldConnections(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            Messenger messenger =
                    new Messenger(Messenger.Setup.of(solution, Submission.reference(ChatSolution.class)), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            String old = phone.connection();
            phone.offline(false);
            phone.online();
            String fresh = phone.connection();
            messenger.world().runFor(1_000);
            List<Integer> late = new ArrayList<>(List.of(0, 1, 2));
            for (int i = 0; i < 3; i++) {
                late(messenger, late.remove(random.nextInt(late.size())), old);
            }
            seed(messenger, g, 0, 1);
            messenger.world().runFor(1_000);
            awaitHistory(messenger, phone, g, 1);
            complete(
                    phone,
                    g,
                    1,
                    "pushed",
                    "A late disconnected, beat and connected of an old connection came while a newer one was open. The"
                            + " number of messages that the phone shows a second after the next one");
            phone.offline(true);
            messenger.world().runFor(500);
            late(messenger, 1 + random.nextInt(2), fresh);
            String never = fresh + "z";
            if (random.chance(500)) {
                messenger.now("disconnected", service -> done(() -> service.disconnected("u1", "d0", never)));
                messenger.now("connected", service -> done(() -> service.connected("u1", "d0", never)));
            }
            int calls = messenger.world().calls().size();
            seed(messenger, g, 1, 2);
            messenger.world().runFor(1_000);
            boolean isPushed = messenger.world().calls().stream()
                    .skip(calls)
                    .anyMatch(call ->
                            call.port().equals("push") && call.operation().contains("u1d0"));
            Require.that(
                    "closed",
                    !isPushed || !Conventions.areEnforced(),
                    "A frame was pushed to a device whose connections were all closed.");
            Presence presence = messenger.now("presence", service -> service.presence("u1"));
            Require.that("closed", presence != null && !presence.online(),
                    "presence() must report a user whose connection is closed as offline, but did not.");
        });
    }

    private static void late(Messenger messenger, int which, String connection) {
        switch (which) {
            case 0 ->
                messenger.now("disconnected", service -> done(() -> service.disconnected("u1", "d0", connection)));
            case 1 -> messenger.now("connected", service -> done(() -> service.connected("u1", "d0", connection)));
            default -> {
                Reply reply = messenger.now("beat", service -> service.beat("u1", "d0", connection));
                if (!(reply instanceof Reply.Heads heads) || heads.heads() == null) {
                    throw Violation.of("API",
                            "beat did not answer with Heads for an older connection.",
                            "beat of an old connection answers " + reply + ".");
                }
                Require.that(
                        "heads",
                        heads.heads().size() == 1 || (heads.heads().isEmpty() && !Conventions.areEnforced()),
                        "beat() on an old connection did not return one head for each of the user's conversations.");
            }
        }
    }

    private static boolean done(Runnable call) {
        call.run();
        return true;
    }

    @Test
    @Check(
            id = "B8",
            title = "One push is lost, another is duplicated, and a third arrives early",
            points = 3,
            schedules = 12,
            hint = "The next frame reveals a gap. Fetch the missing messages immediately, and show no later message"
                    + " until the gap is filled.",
            hintFor = "gap")
    void onePushLost(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("talk");
            boolean[] isLost = new boolean[1];
            Faults faults = call -> isLost[0] && call.port().equals("push") && call.operation().contains("u1d0")
                    ? new Fault.LostRequest() : Faults.NONE;
            Messenger messenger = new Messenger(setup(solution).withFaults(faults), schedule);
            String g = messenger.conversation("g", "u0", "u1");
            Phone phone = messenger.phone("u1", "d0").online();
            messenger.world().runFor(1_000);
            int before = random.nextInt(3);
            seed(messenger, g, 0, before);
            messenger.world().runFor(1_000);
            isLost[0] = true;
            int lost = 1 + random.nextInt(2);
            seed(messenger, g, before, before + lost);
            messenger.world().runFor(1_000);
            isLost[0] = false;
            seed(messenger, g, before + lost, before + lost + 1);
            messenger.world().runFor(2_100);
            awaitHistory(messenger, phone, g, before + lost + 1);
            complete(phone, g, before + lost + 1, "gap", "A push was lost. The number of messages that the phone shows"
                    + " 2 s after the next one");
            // Once more, and what nobody has sent yet: as after a crash of who pushes.
            for (Phone.Shown shown : phone.history(g)) {
                phone.receive(new Frame.Deliver(shown.message()));
            }
            isLost[0] = true;
            seed(messenger, g, before + lost + 1, before + lost + 4);
            List<Message> transcript = messenger.audit().transcript(g, "u0");
            boolean hasLast = false;
            for (int i = 0; i < 5; i++) {
                int back = random.nextInt(3);
                hasLast |= back == 0;
                phone.receive(new Frame.Deliver(transcript.get(transcript.size() - 1 - back)));
            }
            if (!hasLast) { // its push may be lost too, and then nothing tells a phone that it exists
                phone.receive(new Frame.Deliver(transcript.getLast()));
            }
            isLost[0] = false;
            messenger.world().runFor(2_100);
            awaitHistory(messenger, phone, g, transcript.size());
            complete(phone, g, transcript.size(), "gap", "The number of messages that a phone shows 2 s after frames"
                    + " arrived out of order");
            String fresh = messenger.conversation("fresh", "u0", "u1");
            seed(messenger, fresh, 930, 931);
            messenger.world().runFor(600);
            awaitHistory(messenger, phone, fresh, 1);
            complete(phone, fresh, 1, "latency", "The number of messages of a new conversation that a phone shows half"
                    + " a second after the first");
            messenger.audit().settle(g, "u0", true);
        });
        overtaken(solution);
    }

    /** A missing frame comes while the page that was asked for in its place is on its way. */
    private static void overtaken(ChatSolution solution) {
        Messenger messenger = new Messenger(setup(solution), Schedule.of(11));
        String g = messenger.conversation("g", "u0", "u1");
        seed(messenger, g, 0, 3);
        List<Message> transcript = messenger.audit().transcript(g, "u0");
        messenger.world().runFor(1_000);
        Phone phone = messenger.phone("u1", "d0").online();
        phone.receive(new Frame.Deliver(transcript.getLast()));
        phone.receive(new Frame.Deliver(transcript.getFirst()));
        messenger.world().runFor(5_000);
        messenger.audit().settle(g, "u0", true);
    }

    @Test
    @Check(
            id = "B9",
            title = "A device finishes its work after replies, pushes, reconnects and crashes in any order",
            points = 4,
            schedules = 0)
    @AlsoRuns(stress = "EndToEndStress#orders", schedules = 1200, submitted = "device")
    @AlsoRuns(stress = "EndToEndStress#conversations", schedules = 6, submitted = "device")
    @AlsoRuns(stress = "FullSize#device", schedules = 1, submitted = "device")
    void anyOrder() {}

    @Test
    @Check(
            id = "B10",
            title = "A device refuses invalid arguments, and accepts the longest text",
            points = 1,
            schedules = 0)
    @AlsoRuns(stress = "EndToEndStress#arguments", schedules = 1, submitted = "device")
    void arguments() {}

    @Test
    @Check(id = "B11", title = "A device is as good as new after many outages", points = 2)
    void recovery(ChatSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> DeviceRecovery.run(solution, schedule));
    }
}
