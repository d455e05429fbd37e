package chat;

import dev.assay.labs.chat.ChatDevice;
import dev.assay.labs.chat.DeviceContext;
import dev.assay.labs.chat.Frame;
import dev.assay.labs.chat.Message;
import dev.assay.labs.chat.Names;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Request;
import java.util.HashMap;
import java.util.Map;

/**
 * The messenger on one device. Frames are only notifications. The cursor of each conversation records how far its
 * messages have been fetched.
 */
final class Handset implements ChatDevice {
    private DeviceContext ctx;
    private boolean isOnline;
    /** Calls that have no answer yet. */
    private final Map<Long, Request> calls = new HashMap<>();
    // -------------------------------------------------------------------------------------------------------- events

    @Override
    public void boot(DeviceContext context) {
        ctx = context;
        // TODO Load the messages that the user wrote before a crash and that no server has answered.
    }

    @Override
    public void onOnline() {
        isOnline = true;
        calls.clear(); // replies to calls on the previous connection are ignored
        // TODO Send a heartbeat now and set a timer for the next one. Then repeat every request that still has
        // no answer, since replies to the previous connection are ignored.
    }

    @Override
    public void onOffline() {
        isOnline = false;
    }

    @Override
    public void onFrame(Frame frame) {
        // TODO Show a delivered message if it is the next in its conversation, and ignore it if it is old. If
        // it reveals a gap, fetch the missing messages with Request.Sync. In step 6, acknowledge what you show.
        throw new UnsupportedOperationException("Handset.onFrame");
    }

    /** This method is finished. You do not need to change it. */
    @Override
    public void onReply(long id, Reply reply) {
        switch (calls.remove(id)) {
            case null -> {} // a call on the previous connection
            case Request.Send send -> sent(send, reply);
            case Request.Sync sync -> synced(sync, reply);
            case Request.Ack ack -> acked(ack, reply);
            case Request.Read read -> told(read, reply);
            case Request.Beat beat -> beaten(reply);
        }
    }

    @Override
    public void onFailed(long id) {
        Request failed = calls.remove(id);
        if (failed == null || !isOnline) {
            return;
        }
        // TODO Retry the failed request. It may have taken effect already, so a message must keep its id.
    }

    @Override
    public void onTimer(String name) {
        // TODO Send the next heartbeat if the device is online, and set the timer again.
        // In step 6, also handle any timers that you use to delay receipts.
    }

    @Override
    public void userSends(String conversation, String text) {
        if (!Names.isName(conversation) || text == null || text.isEmpty() || text.length() > ctx.config().maxBody()) {
            throw new IllegalArgumentException("a message to " + conversation + ": " + text);
        }
        // TODO Give the message an id from ctx.newId(), save it to disk, and send it with ask(). Keep at most
        // one message per conversation in flight.
        throw new UnsupportedOperationException("Handset.userSends");
    }

    @Override
    public void userReads(String conversation, long upTo) {
        if (!Names.isName(conversation) || upTo < 0) {
            throw new IllegalArgumentException(conversation + " is read up to " + upTo);
        }
        // TODO Remember how far the user has read, and report it with Request.Read: now if the device is
        // online, and otherwise when it reconnects.
        throw new UnsupportedOperationException("Handset.userReads");
    }

    /** Sends a request to a server, and remembers it for onReply and onFailed. */
    private void ask(Request request) {
        calls.put(ctx.call(request), request);
    }

    // ------------------------------------------------------------------------------------------------------- sending

    private void sent(Request.Send send, Reply reply) {
        // TODO The server accepted or rejected this message. Remove it from the disk in both cases, and send
        // the next one of its conversation.
    }

    // ----------------------------------------------------------------------------------------------------- receiving

    private void synced(Request.Sync sync, Reply reply) {
        // TODO Show the messages of the page that are new. If the page has more, fetch the next one from its
        // coveredUpTo. In step 6, acknowledge what you show.
    }

    private void acked(Request.Ack ack, Reply reply) {
        // A server has received this acknowledgement. If you track which ones to repeat, record that here.
    }

    private void told(Request.Read read, Reply reply) {
        // A server has received this read position. If you track which ones to repeat, record that here.
    }

    private void beaten(Reply reply) {
        // TODO Compare each head with what the device has shown, and fetch the messages that are missing.
        // In step 6, also acknowledge what was shown before a crash.
    }
}
