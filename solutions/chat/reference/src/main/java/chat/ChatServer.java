package chat;

import static chat.Tables.CONVERSATIONS;
import static chat.Tables.CURSORS;
import static chat.Tables.DEVICES;
import static chat.Tables.JOINED;
import static chat.Tables.MESSAGES;
import static chat.Tables.OPEN;
import static chat.Tables.PARTICIPANTS;
import static chat.Tables.SENT;

import chat.Tables.Conversation;
import chat.Tables.Cursor;
import chat.Tables.Joined;
import chat.Tables.Participant;
import chat.Tables.Sent;
import chat.Tables.Stay;
import dev.assay.kit.port.Keys;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Tx;
import dev.assay.kit.port.TxAborted;
import dev.assay.labs.chat.ChatPorts;
import dev.assay.labs.chat.ChatService;
import dev.assay.labs.chat.FanOut;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Kind;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Names;
import dev.assay.labs.chat.Presence;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Reply.Code;
import dev.assay.labs.chat.Tick;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** One server of the messenger. It keeps no state in memory, so all servers see the same state. */
final class ChatServer implements ChatService {
    private static final int MOST_DEVICES = 100;
    // BEGIN SOLUTION
    private static final int MOST_ROWS = 500;
    private static final int BATCH = 50;
    private static final long WAIT_MILLIS = 5_000;
    private static final long AFTER_FAILURE_MILLIS = 200;

    // END SOLUTION
    private final ChatPorts ports;

    ChatServer(ChatPorts ports) {
        this.ports = ports;
    }

    // ------------------------------------------------------------------------------------------------ conversations

    /** This method is finished. You do not need to change it. */
    @Override
    public Reply create(String requestId, String creator, List<String> members) {
        if (!areNames(requestId, creator)
                || requestId.length() > 50
                || members == null
                || !areNames(members.toArray(new String[0]))) {
            return new Reply.Rejected(Code.INVALID);
        }
        TreeSet<String> all = new TreeSet<>(members);
        all.add(creator);
        if (all.size() > ports.config().maxMembers()) {
            return new Reply.Rejected(Code.TOO_MANY_MEMBERS);
        }
        String id = "c-" + requestId;
        List<String> founders = new ArrayList<>(all);
        try (Tx tx = ports.store().begin()) {
            Row<Conversation> there = tx.lock(CONVERSATIONS, id);
            if (there != null) {
                boolean isSame = there.value().creator().equals(creator) && there.value().founders().equals(founders);
                return isSame ? new Reply.Accepted(0, there.value().createdAt()) : new Reply.Rejected(Code.ID_REUSED);
            }
            Map<String, Long> since = new TreeMap<>();
            for (String member : all) {
                since.put(member, 1L);
                tx.put(PARTICIPANTS, Tables.pair(id, member), new Participant(List.of(new Stay(1, OPEN)), 0, 0));
                tx.put(JOINED, Tables.pair(member, id), new Joined(id));
            }
            long now = ports.time().now();
            tx.put(CONVERSATIONS, id, new Conversation(creator, founders, now, 0, since));
            tx.commit();
            return new Reply.Accepted(0, now);
        }
    }

    @Override
    public Reply add(String actor, String conversation, String user) {
        if (!areNames(actor, conversation, user)) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO In one transaction, check the actor. Unless the user is a member already, check the group's
        // STUB: // size, start a new stay, and store a JOINED message. Then hand that message to fanout.
        // STUB: throw new UnsupportedOperationException("ChatServer.add");
        long seq;
        try (Tx tx = ports.store().begin()) {
            Row<Conversation> row = tx.lock(CONVERSATIONS, conversation);
            Code refused = refused(row, actor);
            if (refused != null) {
                return new Reply.Rejected(refused);
            }
            Map<String, Long> members = new TreeMap<>(row.value().members());
            if (members.containsKey(user)) {
                return new Reply.Done();
            }
            if (members.size() >= ports.config().maxMembers()) {
                return new Reply.Rejected(Code.TOO_MANY_MEMBERS);
            }
            seq = row.value().lastSeq() + 1;
            members.put(user, seq);
            Row<Participant> before = tx.lock(PARTICIPANTS, Tables.pair(conversation, user));
            Participant old = before == null ? new Participant(List.of(), 0, 0) : before.value();
            List<Stay> stays = new ArrayList<>(old.stays());
            stays.add(new Stay(seq, OPEN));
            tx.put(PARTICIPANTS, Tables.pair(conversation, user), new Participant(stays, old.delivered(), old.read()));
            tx.put(JOINED, Tables.pair(user, conversation), new Joined(conversation));
            append(
                    tx,
                    row.value(),
                    members,
                    new Message(
                            conversation,
                            seq,
                            actor,
                            "",
                            "",
                            Kind.JOINED,
                            user,
                            ports.time().now()));
            tx.commit();
        }
        announce(conversation, seq);
        return new Reply.Done();
        // END SOLUTION
    }

    @Override
    public Reply remove(String actor, String conversation, String user) {
        if (!areNames(actor, conversation, user)) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO In one transaction, check the actor. If the user is a member, end the stay and store a LEFT
        // STUB: // message. Then hand that message to fanout.
        // STUB: throw new UnsupportedOperationException("ChatServer.remove");
        long seq;
        try (Tx tx = ports.store().begin()) {
            Row<Conversation> row = tx.lock(CONVERSATIONS, conversation);
            Code refused = refused(row, actor);
            if (refused != null) {
                return new Reply.Rejected(refused);
            }
            Map<String, Long> members = new TreeMap<>(row.value().members());
            Long from = members.remove(user);
            if (from == null) {
                return new Reply.Done();
            }
            seq = row.value().lastSeq() + 1;
            Participant old = tx.lock(PARTICIPANTS, Tables.pair(conversation, user)).value();
            List<Stay> stays = new ArrayList<>(old.stays());
            stays.set(stays.size() - 1, new Stay(from, seq));
            tx.put(PARTICIPANTS, Tables.pair(conversation, user), new Participant(stays, old.delivered(), old.read()));
            append(
                    tx,
                    row.value(),
                    members,
                    new Message(
                            conversation,
                            seq,
                            actor,
                            "",
                            "",
                            Kind.LEFT,
                            user,
                            ports.time().now()));
            tx.commit();
        }
        announce(conversation, seq);
        return new Reply.Done();
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private static Code refused(Row<Conversation> row, String actor) {
        if (row == null) {
            return Code.NO_SUCH_CONVERSATION;
        }
        return row.value().members().containsKey(actor) ? null : Code.NOT_A_MEMBER;
    }

    private static void append(Tx tx, Conversation old, Map<String, Long> members, Message message) {
        tx.put(MESSAGES, Tables.message(message.conversation(), message.seq()), message);
        tx.put(CONVERSATIONS, message.conversation(),
                new Conversation(old.creator(), old.founders(), old.createdAt(), message.seq(), members));
    }

    // END SOLUTION
    // ---------------------------------------------------------------------------------------------------- messages

    @Override
    public Reply send(String user, String device, String conversation, String clientMessageId, String body) {
        boolean isText = body != null && !body.isEmpty() && body.length() <= ports.config().maxBody();
        if (!areNames(user, device, conversation, clientMessageId) || !isText) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO In one transaction, lock the conversation, look for an earlier send with this id, check
        // STUB: // membership, and store the message with the next seq. In step 2, also hand the committed message to
        // STUB: // fanout.
        // STUB: throw new UnsupportedOperationException("ChatServer.send");
        long seq;
        long now = ports.time().now();
        try (Tx tx = ports.store().begin()) {
            Row<Conversation> row = tx.lock(CONVERSATIONS, conversation);
            if (row == null) {
                return new Reply.Rejected(Code.NO_SUCH_CONVERSATION);
            }
            Row<Sent> before = tx.get(SENT, Tables.sent(user, device, clientMessageId));
            if (before != null) {
                Sent sent = before.value();
                boolean isSame = sent.conversation().equals(conversation) && sent.body().equals(body);
                return isSame ? new Reply.Accepted(sent.seq(), sent.at()) : new Reply.Rejected(Code.ID_REUSED);
            }
            if (!row.value().members().containsKey(user)) {
                return new Reply.Rejected(Code.NOT_A_MEMBER);
            }
            seq = row.value().lastSeq() + 1;
            if (!tx.insert(SENT, Tables.sent(user, device, clientMessageId), new Sent(conversation, body, seq, now))) {
                return new Reply.Rejected(Code.ID_REUSED); // at this moment, in another conversation
            }
            append(tx, row.value(), row.value().members(),
                    new Message(conversation, seq, user, device, clientMessageId, Kind.TEXT, body, now));
            tx.commit();
        }
        announce(conversation, seq);
        return new Reply.Accepted(seq, now);
        // END SOLUTION
    }

    // BEGIN SOLUTION
    /** The message is stored. If this fails it is pushed to nobody, and they pull it. */
    private void announce(String conversation, long seq) {
        try {
            ports.log().append(ChatPorts.FANOUT, conversation, new FanOut(conversation, seq));
        } catch (PortException lost) {
            return;
        }
    }

    // END SOLUTION
    @Override
    public Reply sync(String user, String device, String conversation, long after) {
        if (!areNames(user, device, conversation) || after < 0) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Return a Page of the messages after `after` that this user may see, at most pageSize of them.
        // STUB: // In step 4, leave out messages outside the user's stays. What if the user is removed between two of
        // STUB: // your reads?
        // STUB: throw new UnsupportedOperationException("ChatServer.sync");
        // In this order: a stay that ends in between is known to have ended, and what comes in between is left for the
        // next page.
        Row<Conversation> row = ports.store().get(CONVERSATIONS, conversation);
        if (row == null) {
            return new Reply.Rejected(Code.NO_SUCH_CONVERSATION);
        }
        Row<Participant> participant = ports.store().get(PARTICIPANTS, Tables.pair(conversation, user));
        long last = row.value().lastSeq();
        if (participant == null || after >= last) {
            return new Reply.Page(List.of(), after, false);
        }
        int most = ports.config().pageSize();
        List<Message> page = new ArrayList<>();
        for (Stay stay : participant.value().stays()) {
            long from = Math.max(after + 1, stay.from());
            long to = Math.min(stay.to(), last);
            if (from > to) {
                continue;
            }
            if (page.size() == most) {
                return new Reply.Page(page, page.getLast().seq(), true);
            }
            String begin = Tables.message(conversation, from);
            String end = Keys.after(Tables.message(conversation, to));
            for (Row<Message> message : ports.store().scan(MESSAGES, begin, end, most - page.size())) {
                page.add(message.value());
            }
            if (page.getLast().seq() < to) {
                return new Reply.Page(page, page.getLast().seq(), true);
            }
        }
        return new Reply.Page(page, last, false);
        // END SOLUTION
    }

    // ------------------------------------------------------------------------------------------------------ fan-out

    @Override
    public void fanout(int partition) {
        if (partition < 0 || partition >= ChatPorts.FANOUT.partitions()) {
            throw new IllegalArgumentException("there is no partition " + partition);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Loop forever: read new entries of this partition from the log, push each message to the open
        // STUB: // connections of all users who may see it, and then save your position. If a port throws, wait briefly
        // STUB: // and continue.
        // STUB: throw new UnsupportedOperationException("ChatServer.fanout");
        long next = -1;
        while (true) {
            try {
                if (next < 0) {
                    Row<Cursor> cursor = ports.store().get(CURSORS, Keys.number(partition));
                    next = cursor == null ? 0 : cursor.value().next();
                }
                List<LogEntry<FanOut>> entries =
                        ports.log().read(ChatPorts.FANOUT, partition, next, BATCH, WAIT_MILLIS);
                for (LogEntry<FanOut> entry : entries) {
                    deliver(entry.value().conversation(), entry.value().seq());
                }
                if (!entries.isEmpty()) {
                    next += entries.size();
                    remember(partition, next);
                }
            } catch (PortException | TxAborted failed) {
                ports.time().sleep(AFTER_FAILURE_MILLIS);
            }
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private void remember(int partition, long next) {
        try (Tx tx = ports.store().begin()) {
            tx.put(CURSORS, Keys.number(partition), new Cursor(next));
            tx.commit();
        }
    }

    private void deliver(String conversation, long seq) {
        Message message = ports.store().get(MESSAGES, Tables.message(conversation, seq)).value();
        Conversation now = ports.store().get(CONVERSATIONS, conversation).value();
        Frame.Deliver frame = new Frame.Deliver(message);
        for (Map.Entry<String, Long> member : now.members().entrySet()) {
            if (member.getValue() <= seq) {
                push(member.getKey(), "", frame);
            }
        }
        if (message.kind() == Kind.LEFT) {
            push(message.body(), "", frame);
        }
    }

    /** To all open connections of a user's devices but one. */
    private void push(String user, String butDevice, Record frame) {
        for (Row<Tables.Device> device : devices(user)) {
            if (device.value().isOpen() && !device.id().equals(Tables.pair(user, butDevice))) {
                ports.push().send(device.value().connection(), frame);
            }
        }
    }

    // END SOLUTION
    // ----------------------------------------------------------------------------------------------------- receipts

    @Override
    public Reply ack(String user, String device, String conversation, long upTo) {
        if (!isPosition(user, device, conversation, upTo)) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Raise the user's delivered position to upTo, but not above the newest seq. Never lower it, even
        // STUB: // if two requests run at once.
        // STUB: throw new UnsupportedOperationException("ChatServer.ack");
        return mark(user, device, conversation, upTo, false);
        // END SOLUTION
    }

    @Override
    public Reply read(String user, String device, String conversation, long upTo) {
        if (!isPosition(user, device, conversation, upTo)) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Raise the user's read and delivered positions, as ack does. Then push ReadUpTo to the open
        // STUB: // connections of the user's other devices.
        // STUB: throw new UnsupportedOperationException("ChatServer.read");
        Reply reply = mark(user, device, conversation, upTo, true);
        if (reply instanceof Reply.Done) {
            Participant now = ports.store().get(PARTICIPANTS, Tables.pair(conversation, user)).value();
            push(user, device, new Frame.ReadUpTo(conversation, now.read()));
        }
        return reply;
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private Reply mark(String user, String device, String conversation, long upTo, boolean isRead) {
        Row<Conversation> row = ports.store().get(CONVERSATIONS, conversation);
        if (row == null) {
            return new Reply.Rejected(Code.NO_SUCH_CONVERSATION);
        }
        long mark = Math.min(upTo, row.value().lastSeq());
        try (Tx tx = ports.store().begin()) {
            Row<Participant> participant = tx.lock(PARTICIPANTS, Tables.pair(conversation, user));
            if (participant == null) {
                return new Reply.Rejected(Code.NOT_A_MEMBER);
            }
            Participant old = participant.value();
            long delivered = Math.max(old.delivered(), mark);
            long read = isRead ? Math.max(old.read(), mark) : old.read();
            if (delivered > old.delivered() || read > old.read()) {
                tx.put(PARTICIPANTS, participant.id(), new Participant(old.stays(), delivered, read));
                tx.commit();
            }
        }
        return new Reply.Done();
    }

    // END SOLUTION
    @Override
    public Tick receipt(String conversation, long seq) {
        requireNames(conversation);
        if (seq < 0) {
            throw new IllegalArgumentException("a seq of " + seq);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Compare seq with the positions of every user who may see the message, except its sender, and
        // STUB: // return the Tick that all of them have reached.
        // STUB: throw new UnsupportedOperationException("ChatServer.receipt");
        Row<Message> message = ports.store().get(MESSAGES, Tables.message(conversation, seq));
        if (message == null) {
            return Tick.NONE;
        }
        boolean isDelivered = true;
        boolean isRead = true;
        String sender = Tables.pair(conversation, message.value().sender());
        String from = conversation + "/";
        List<Row<Participant>> some;
        do {
            some = ports.store().scan(PARTICIPANTS, from, Keys.prefixEnd(conversation + "/"), MOST_ROWS);
            for (Row<Participant> row : some) {
                Participant other = row.value();
                if (!row.id().equals(sender)
                        && other.stays().stream().anyMatch(stay -> stay.from() <= seq && seq <= stay.to())) {
                    isDelivered &= other.delivered() >= seq;
                    isRead &= other.read() >= seq;
                }
                from = Keys.after(row.id());
            }
        } while (some.size() == MOST_ROWS);
        if (isRead) {
            return Tick.READ;
        }
        return isDelivered ? Tick.DELIVERED : Tick.SENT;
        // END SOLUTION
    }

    // ----------------------------------------------------------------------------------------------------- presence

    @Override
    public Reply beat(String user, String device, String connection) {
        if (!areNames(user, device, connection)) {
            return new Reply.Rejected(Code.INVALID);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Record the connection as open with seen(), and return a Head for each conversation that the
        // STUB: // user is or was in. Which of the two must come first?
        // STUB: throw new UnsupportedOperationException("ChatServer.beat");
        seen(user, device, connection, true);
        List<Reply.Head> heads = new ArrayList<>();
        String from = user + "/";
        List<Row<Joined>> some;
        do {
            some = ports.store().scan(JOINED, from, Keys.prefixEnd(user + "/"), MOST_ROWS);
            for (Row<Joined> row : some) {
                String conversation = row.value().conversation();
                long last = ports.store().get(CONVERSATIONS, conversation).value().lastSeq();
                Participant participant = ports.store().get(PARTICIPANTS, Tables.pair(conversation, user)).value();
                long newest = 0;
                for (Stay stay : participant.stays()) {
                    newest = stay.from() > last ? newest : Math.min(stay.to(), last);
                }
                heads.add(new Reply.Head(conversation, newest, participant.read()));
                from = Keys.after(row.id());
            }
        } while (some.size() == MOST_ROWS);
        return new Reply.Heads(heads);
        // END SOLUTION
    }

    /** This method is finished. You do not need to change it. */
    @Override
    public void connected(String user, String device, String connection) {
        requireNames(user, device, connection);
        seen(user, device, connection, true);
    }

    /** This method is finished. You do not need to change it. */
    @Override
    public void disconnected(String user, String device, String connection) {
        requireNames(user, device, connection);
        seen(user, device, connection, false);
    }

    /** Records activity of a connection. Older connections are ignored, and a closed one stays closed. */
    private void seen(String user, String device, String connection, boolean isOpen) {
        String id = Tables.pair(user, device);
        try (Tx tx = ports.store().begin()) {
            Row<Tables.Device> row = tx.lock(DEVICES, id);
            Tables.Device old = row == null ? new Tables.Device("", false, 0) : row.value();
            int age = connection.compareTo(old.connection());
            if (age < 0 || age == 0 && !old.isOpen()) {
                return;
            }
            long seen = isOpen ? Math.max(old.seen(), ports.time().now()) : old.seen();
            tx.put(DEVICES, id, new Tables.Device(connection, isOpen, seen));
            tx.commit();
        }
    }

    /** This method is finished. You do not need to change it. */
    @Override
    public Presence presence(String user) {
        requireNames(user);
        boolean isOnline = false;
        long lastSeen = 0;
        for (Row<Tables.Device> row : devices(user)) {
            Tables.Device device = row.value();
            isOnline |= device.isOpen() && ports.time().now() - device.seen() < ports.config().offlineMillis();
            lastSeen = Math.max(lastSeen, device.seen());
        }
        return new Presence(isOnline, lastSeen);
    }

    private List<Row<Tables.Device>> devices(String user) {
        return ports.store().scan(DEVICES, user + "/", Keys.prefixEnd(user + "/"), MOST_DEVICES);
    }

    // -------------------------------------------------------------------------------------------------------- names

    private static boolean areNames(String... texts) {
        for (String text : texts) {
            if (!Names.isName(text)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPosition(String user, String device, String conversation, long upTo) {
        return areNames(user, device, conversation) && upTo >= 0;
    }

    private static void requireNames(String... texts) {
        if (!areNames(texts)) {
            throw new IllegalArgumentException("not a valid name: " + String.join(", ", texts));
        }
    }
}
