package dev.assay.labs.chat.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.chat.Kind;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Notes what servers have answered and what reached whom, and compares it in the end with the conversation as a member
 * sees it who was there from the beginning.
 */
public final class Audit {
    private static final int MOST_PAGES = 1_000;
    private static final String NUMBERING = "Messages are numbered 1, 2, 3 and so on. Check how you assign seq, and"
            + " that each page of sync starts right after the requested seq and covers only what it returns.";
    private static final String ACCEPTED = "Check that no two messages can get the same seq, that send replies only"
            + " after its commit and with the stored values, and that sync reports every further page.";

    private final Messenger messenger;
    private final Map<String, Set<String>> founders = new TreeMap<>();
    private final Map<String, Accepted> accepted = new TreeMap<>();
    private final Map<String, Long> marks = new HashMap<>();
    private final List<Sight> sights = new ArrayList<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();

    /** A message that a server has taken, and when it first said so. */
    private record Accepted(String phone, Request.Send send, Reply.Accepted reply, long atMillis) {}

    /** A message that has reached a user. */
    private record Sight(String user, Message message) {}

    /** A phone says what it has, and what it has shown by then. */
    private record Acknowledged(Phone phone, Request.Ack ack, long shown) {}

    Audit(Messenger messenger) {
        this.messenger = messenger;
    }

    /** As {@link Require#that}, for what is asked so often that its details should be built only on failure. */
    private static void that(String rule, boolean holds, String statement, Supplier<String> details) {
        if (!holds) {
            throw Violation.of(rule, statement, details.get());
        }
    }

    private static void that(
            String conversation, String rule, boolean holds, String statement, Supplier<String> details, String hint) {
        if (!holds) {
            throw Violation.of(rule, statement, details.get()).about(conversation).withHint(hint);
        }
    }

    // ------------------------------------------------------------------------------------------------------- notes

    void founded(String conversation, String creator, String... members) {
        Set<String> all = new TreeSet<>(Arrays.asList(members));
        all.add(creator);
        founders.put(conversation, all);
    }

    void received(String user, Message message) {
        if (message == null || message.conversation() == null) {
            throw Violation.of("API", "A server pushed a frame whose message is null.");
        }
        sights.add(new Sight(user, message));
    }

    void acknowledged(Phone phone, Request.Ack ack, long shown) {
        acknowledged.add(new Acknowledged(phone, ack, shown));
    }

    void answered(Phone phone, Request request, Reply reply) {
        boolean fits = reply instanceof Reply.Rejected
                || switch (request) {
                    case Request.Send send -> reply instanceof Reply.Accepted;
                    case Request.Sync sync ->
                        reply instanceof Reply.Page page
                                && page.messages() != null
                                && !page.messages().contains(null);
                    case Request.Ack ack -> reply instanceof Reply.Done;
                    case Request.Read read -> reply instanceof Reply.Done;
                    case Request.Beat beat ->
                        reply instanceof Reply.Heads heads
                                && heads.heads() != null
                                && !heads.heads().contains(null);
                };
        that("API", fits,
                "A server answered a request with the wrong kind of reply, or with one that contains null.",
                () -> "The server answered " + request + " with " + reply + ", which is the wrong kind of reply or"
                        + " contains null.");
        if (request instanceof Request.Send send && reply instanceof Reply.Accepted now) {
            Accepted note = new Accepted(phone.name(), send, now, messenger.world().nowMillis());
            Accepted before = accepted.putIfAbsent(phone.name() + " " + send.clientMessageId(), note);
            if (before != null && before.send().equals(send) && !before.reply().equals(Tolerances.normalized(before.reply(), now))) {
                throw Violation.of(
                        "I2",
                        "A repeated send was accepted with another seq or time than the first.",
                        "send must give a repeated request the same reply. It answered " + send + " of "
                                + phone.name() + " with " + before.reply() + ", and then with " + now + ".")
                        .about(send.clientMessageId());
            }
        }
        if (reply instanceof Reply.Done && request instanceof Request.Ack ack) {
            marks.merge("ack " + phone.user() + " " + ack.conversation(), ack.upTo(), Math::max);
        }
        if (reply instanceof Reply.Done && request instanceof Request.Read read) {
            marks.merge("ack " + phone.user() + " " + read.conversation(), read.upTo(), Math::max);
            marks.merge("read " + phone.user() + " " + read.conversation(), read.upTo(), Math::max);
        }
        if (reply instanceof Reply.Page page) {
            int size = page.messages().size();
            that("page", Tolerances.fitsPage(size, messenger.config().pageSize()),
                    "A page had more than pageSize messages.",
                    () -> tooLarge(size));
            page.messages().forEach(message -> received(phone.user(), message));
        }
    }

    private String tooLarge(int messages) {
        return "sync returned " + messages + " messages in one page, but pageSize is "
                + messenger.config().pageSize() + ".";
    }

    // ------------------------------------------------------------------------------------------------------- facts

    /** A conversation as a member sees it who was there from the beginning and still is. */
    public List<Message> transcript(String conversation, String member) {
        List<Message> all = new ArrayList<>();
        long after = 0;
        for (int i = 0; i < MOST_PAGES; i++) {
            long from = after;
            Reply reply = messenger.now("sync", service -> service.sync(member, "audit", conversation, from));
            if (!(reply instanceof Reply.Page page) || page.messages() == null || page.messages().contains(null)) {
                throw Violation.of("API",
                        "sync did not answer with a Page for a member.",
                        "sync must return a Page to a member, but returned " + reply + ".").about(conversation);
            }
            int size = page.messages().size();
            that("page", Tolerances.fitsPage(size, messenger.config().pageSize()),
                    "A page had more than pageSize messages.",
                    () -> tooLarge(size));
            all.addAll(page.messages());
            if (!page.more()) {
                break;
            }
            Require.about(conversation).that(
                    "page",
                    page.coveredUpTo() > after,
                    "A page said that there is more, but its coveredUpTo did not advance.",
                    "sync after seq " + after + " returned more = true, so coveredUpTo must be larger than " + after
                            + ", but it is " + page.coveredUpTo() + ".");
            after = page.coveredUpTo();
        }
        Set<Long> seen = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            long seq = all.get(i).seq();
            that(conversation, "I1", seen.add(seq),
                    "Two messages of a conversation had the same seq.",
                    () -> "Reading " + conversation + " page by page, sync returned seq " + seq + " twice.", NUMBERING);
            int place = i + 1;
            that(conversation, "I1", seq == place,
                    "The messages of a conversation were not numbered 1, 2, 3 and so on without gaps.",
                    () -> "Message " + place + " that sync returned for " + conversation + " must have seq " + place
                            + ", but has seq " + seq + ".", NUMBERING);
        }
        return all;
    }

    /** The highest seq that a server has heard a user acknowledge or read; 0 if there is none. */
    long acknowledgedUpTo(String user, String conversation) {
        return marks.getOrDefault("ack " + user + " " + conversation, 0L);
    }

    /** The highest seq that a server has heard a user read; 0 if there is none. */
    long readUpTo(String user, String conversation) {
        return marks.getOrDefault("read " + user + " " + conversation, 0L);
    }

    /** The highest seq that a phone's message had been accepted with before a time; 0 if there is none. */
    long acceptedBefore(String conversation, long millis) {
        return accepted.values().stream()
                .filter(one -> one.send().conversation().equals(conversation) && one.atMillis() < millis)
                .mapToLong(one -> one.reply().seq())
                .max()
                .orElse(0);
    }

    /** Whether a user may see a message. */
    public boolean maySee(String user, long seq, List<Message> transcript) {
        boolean isIn = founders.get(transcript.getFirst().conversation()).contains(user);
        for (Message message : transcript) {
            boolean comes = message.kind() == Kind.JOINED && message.body().equals(user);
            boolean goes = message.kind() == Kind.LEFT && message.body().equals(user);
            isIn |= comes;
            if (message.seq() == seq) {
                return isIn;
            }
            isIn &= !goes;
        }
        return false;
    }

    // ----------------------------------------------------------------------------------------------------- judgement

    /**
     * At rest: each message once, in order, as it was written, at its place, and on every screen; and none where it may
     * not be.
     *
     * @param member who was there from the beginning and still is
     * @param isAllTaken whether everything that was written must have been taken; otherwise a sender may have been no
     *     member
     * @return the transcript
     */
    public List<Message> settle(String conversation, String member, boolean isAllTaken) {
        List<Message> transcript = transcript(conversation, member);
        places(conversation, transcript); // first, so that a server's bug is not blamed on a device
        for (Phone phone : messenger.phones()) {
            written(phone, conversation, transcript, isAllTaken);
        }
        if (!transcript.isEmpty()) {
            messenger.phones().forEach(phone -> screen(phone, conversation, transcript));
            secrets(conversation, transcript);
        }
        return transcript;
    }

    /** I3 and I4: what was typed on a phone is there once, in the user's order. */
    private static void written(Phone phone, String conversation, List<Message> transcript, boolean isAllTaken) {
        Map<String, Message> byId = new HashMap<>();
        Map<String, Message> byText = new HashMap<>();
        List<String> order = new ArrayList<>();
        for (Message message : transcript) {
            boolean isMine = message.kind() == Kind.TEXT && message.sender().equals(phone.user())
                    && message.senderDevice().equals(phone.device());
            if (!isMine) {
                continue;
            }
            Message before = byText.putIfAbsent(message.body(), message);
            if (before != null && before.clientMessageId().equals(message.clientMessageId())) {
                throw Violation.of("I3",
                        "A message was stored twice with the same clientMessageId.",
                        "\"" + message.body() + "\" of " + phone.name() + " was stored twice, as seq "
                        + before.seq() + " and as seq " + message.seq() + ", with one clientMessageId.")
                        .about(message.body(), message.clientMessageId());
            }
            if (before != null) {
                throw Violation.of("I3",
                        "A message was stored twice, with two different clientMessageIds.",
                        "\"" + message.body() + "\" of " + phone.name() + " was stored twice, as seq "
                        + before.seq() + " and as seq " + message.seq() + ", with different clientMessageIds.")
                        .about(message.body());
            }
            before = byId.putIfAbsent(message.clientMessageId(), message);
            Require.about(message.clientMessageId()).that("I3", before == null,
                    "Two different messages of one device had the same clientMessageId.",
                    "Two messages of " + phone.name() + " have one clientMessageId.");
            order.add(message.body());
        }
        List<String> typed = phone.typed().stream()
                .filter(one -> one.conversation().equals(conversation))
                .map(Phone.Typed::text)
                .toList();
        for (String text : isAllTaken ? typed : List.<String>of()) {
            that(
                    "lost",
                    byText.containsKey(text),
                    "A message that a user wrote was never stored in its conversation.",
                    () -> "\"" + text + "\", written on " + phone.name() + ", must be stored in " + conversation
                            + ", but sync does not return it.");
        }
        int at = 0;
        for (String text : order) {
            int place = typed.indexOf(text);
            that(
                    "I2",
                    place >= 0,
                    "A conversation contained a message that its sender never wrote there.",
                    () -> conversation + " has \"" + text + "\" of " + phone.name() + ", who never wrote it.");
            that(
                    "I4",
                    place >= at,
                    "Messages of one device were stored in another order than the user wrote them.",
                    () -> "\"" + text + "\" of " + phone.name() + " was stored after a message that the user wrote"
                            + " later.");
            at = place;
        }
    }

    /** I2: what was accepted is at its place. */
    private void places(String conversation, List<Message> transcript) {
        for (Accepted one : accepted.values()) {
            if (!one.send().conversation().equals(conversation)) {
                continue;
            }
            long seq = one.reply().seq();
            that(
                    conversation,
                    "I2",
                    seq >= 1 && seq <= transcript.size(),
                    "A message that a server had accepted was missing from its conversation.",
                    () -> "send accepted a message as seq " + seq + " of " + conversation + ", but sync returns "
                            + transcript.size() + " messages and that seq is not among them.", ACCEPTED);
            Message there = transcript.get((int) seq - 1);
            boolean isIt = one.send().clientMessageId().equals(there.clientMessageId())
                    && there.body().equals(one.send().body())
                    && (there.at() == one.reply().at() || !Conventions.areEnforced())
                    && (there.sender() + there.senderDevice()).equals(one.phone());
            that(
                    conversation,
                    "I2",
                    isIt,
                    "The message stored at a seq was not the one that had been accepted with that seq and time.",
                    () -> "send answered " + one.send() + " of " + one.phone() + " with " + one.reply()
                            + ", but sync returns " + there + " at that seq.", ACCEPTED);
        }
    }

    /** I5: a history is all that its user may see. */
    private void screen(Phone phone, String conversation, List<Message> transcript) {
        List<Message> wanted = transcript.stream()
                .filter(message -> maySee(phone.user(), message.seq(), transcript))
                .toList();
        List<Message> shown = phone.history(conversation).stream().map(Phone.Shown::message).toList();
        Set<Long> there = new HashSet<>();
        for (Message message : shown) {
            there.add(message.seq());
            boolean isReal = message.seq() >= 1 && message.seq() <= transcript.size()
                    && transcript.get((int) message.seq() - 1).equals(message);
            that(conversation, "I5", isReal,
                    "A device showed a message that differs from the one stored at its seq.",
                    () -> phone.name() + " showed " + message + ", which is not the message that sync returns at that"
                            + " seq.", "Show a message exactly as a server pushed or returned it, even one that this"
                            + " device sent. A server may push only what it has committed.");
            that(
                    "I6",
                    maySee(phone.user(), message.seq(), transcript),
                    "A device showed a message from a time when its user was not a member.",
                    () -> phone.name() + " shows seq " + message.seq() + " of " + conversation + ", at which "
                            + phone.user() + " was not a member.");
        }
        for (Acknowledged one : acknowledged) {
            boolean isHere = one.phone() == phone && one.ack().conversation().equals(conversation);
            that(
                    "ack",
                    !isHere
                            || wanted.stream()
                                    .noneMatch(message ->
                                            one.shown() < message.seq() && message.seq() <= one.ack().upTo()),
                    "A device acknowledged a message that it had not shown yet.",
                    () -> phone.name() + " sent an Ack up to seq " + one.ack().upTo() + " of " + conversation
                            + ", but had shown it only up to seq " + one.shown() + ".");
        }
        for (Message message : wanted) {
            that(
                    "I5",
                    there.contains(message.seq()),
                    "A device never showed a message that its user may see.",
                    () -> "The device " + phone.name() + " must show seq " + message.seq() + " of " + conversation
                            + ", but never did. It showed: " + ranges(there) + ".");
        }
    }

    private static String ranges(Set<Long> numbers) {
        if (numbers.isEmpty()) {
            return "nothing";
        }
        StringBuilder text = new StringBuilder();
        long begin = -1;
        long last = -1;
        for (long number : new TreeSet<>(numbers)) {
            if (number != last + 1 || begin < 0) {
                text.append(begin < 0 ? "" : (last > begin ? ".." + last : "") + ", ").append(number);
                begin = number;
            }
            last = number;
        }
        return text.append(last > begin ? ".." + last : "").toString();
    }

    /** I6: nothing ever reached anybody who may not see it. */
    private void secrets(String conversation, List<Message> transcript) {
        for (Sight sight : sights) {
            Message message = sight.message();
            if (message.conversation().equals(conversation)) {
                that(
                        "I6",
                        message.seq() >= 1 && message.seq() <= transcript.size(),
                        "A message reached a user although it was never stored.",
                        () -> "A message with seq " + message.seq() + " of " + conversation + " reached " + sight.user()
                                + ", but no such message is stored.");
                that("I6", maySee(sight.user(), message.seq(), transcript),
                        "A message reached a user who was not a member at its seq.",
                        () -> secret(sight, transcript));
            }
        }
    }

    private static String secret(Sight sight, List<Message> transcript) {
        String user = sight.user();
        Message seen = sight.message();
        String changes = transcript.stream()
                .filter(message -> message.kind() != Kind.TEXT && message.body().equals(user))
                .map(message -> message.kind() + " at " + message.seq())
                .collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? user + " received seq " + seen.seq() + " of " + seen.conversation() + ", but was never a member."
                : user + " received seq " + seen.seq() + " of " + seen.conversation()
                        + ", but was not a member at that seq. The user's membership: " + changes + ".";
    }

    /** How long each message took from being accepted to each screen; nothing may have gone wrong. */
    public void inTime(String conversation, long mostMillis, List<Phone> online) {
        for (Accepted one : accepted.values()) {
            if (!one.send().conversation().equals(conversation)) {
                continue;
            }
            for (Phone phone : online) {
                for (Phone.Shown shown : phone.history(conversation)) {
                    if (shown.message().seq() == one.reply().seq()) {
                        long took = shown.atMillis() - one.atMillis();
                        that(
                                "latency",
                                !Conventions.exceeds(took, mostMillis, 4 * mostMillis),
                                "Nothing went wrong, yet an online device showed a message more than 500 ms after it"
                                        + " was accepted.",
                                () -> "The delivery of " + conversation + "/"
                                        + one.reply().seq() + " to " + phone.name() + " took " + took
                                        + " ms after send accepted it. The limit is " + mostMillis + " ms.");
                    }
                }
            }
        }
    }
}
