package dev.assay.labs.chat;

/**
 * The messenger on one device. It is an event handler: it gets one call at a time, and no call blocks. A crash erases
 * its memory, and a new object is then created and booted.
 *
 * <p><b>History.</b> The device shows the messages of a conversation in increasing order of seq. Eventually it shows
 * every message that its user may see, once. This includes the messages that it sent itself, exactly as the server
 * stored them. Messages that the user may not see leave permanent gaps, which {@link Reply.Page#coveredUpTo} lets the
 * device skip.
 *
 * <p><b>Sending.</b> A message that the user sent survives a crash, reaches the server in the user's order within each
 * conversation, and keeps one clientMessageId forever. An offline device sends when it is online again. Its text may
 * contain any character. A message that the server rejects must not hold up other messages.
 *
 * <p><b>Sizes.</b> Nothing limits the number of conversations, of missed messages or of unsent messages. Tests use
 * about 1,000, 10,000 and 600 of them, and seqs that do not fit an {@code int}.
 *
 * <p><b>Recovery.</b> While it is online it sends a heartbeat every beatMillis. It fetches missing messages when it
 * comes online, and when a push or a heartbeat's reply reveals them. It may limit its calls in flight, but leaves no
 * work for the next heartbeat: without faults, it makes progress at least every 10 s until it has sent, fetched and
 * reported all that it knows of. It retries every failed call. It may back off or use a circuit breaker, if it retries
 * within 2,000 ms. Once no call has failed for 60 s and three further calls have been made, every rule for runs without
 * faults applies again, however many faults came before. The same work, or an idle period, may then take at most twice
 * as many calls of each kind as on a new device, plus 10.
 *
 * <p><b>Receipts.</b> It acknowledges what it has shown, and reports what its user has read, however busy it is. It
 * repeats this until a server has received it, also after a reconnect. Acknowledgements must also survive a crash. The
 * device never acknowledges a message that it has yet to show.
 *
 * <p>Conventions: Receipts and retries are sent within 2,000 ms. Without other faults, an online device shows a message
 * within 500 ms after it was accepted. If its push is lost, it does so within 2,000 ms after the conversation's next
 * push, or within beatMillis + 5,000 ms if none comes. It shows up to 200 missed messages within 5,000 ms after
 * {@link #onOnline}, in however many conversations they are.
 */
public interface ChatDevice {
    /** Called before any other method. The device is offline. */
    void boot(DeviceContext context);

    /** A new connection is open, and any older one is closed. Servers may not know yet. */
    void onOnline();

    /** There is no connection. Calls that are made now fail. */
    void onOffline();

    /** A server has pushed a frame. Frames can be duplicated, reordered and lost. */
    void onFrame(Frame frame);

    /** The reply to a call has arrived. */
    void onReply(long id, Reply reply);

    /** A call has timed out: no reply arrived within 5,000 ms. */
    void onFailed(long id);

    /** A timer has fired. */
    void onTimer(String name);

    /**
     * The user sends a message. This can also happen while the device is offline.
     *
     * @throws IllegalArgumentException if the conversation's name is not valid, or the text does not have 1 to
     *     {@link ChatConfig#maxBody} characters
     */
    void userSends(String conversation, String text);

    /**
     * The user has read a conversation up to a message. This can also happen while the device is offline. The device
     * reports it to the servers, but the report may be lost if the device crashes first.
     *
     * @throws IllegalArgumentException if the conversation's name is not valid, or the seq is negative
     */
    void userReads(String conversation, long upTo);
}
