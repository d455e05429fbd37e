package dev.assay.labs.chat;

import java.util.List;

/**
 * What a device can do. None of these methods blocks. A crash cancels all timers and all calls in flight, but keeps
 * what was saved and shown. A crash can come between any two of these calls.
 *
 * <p><b>Misuse.</b> A {@code null} or a negative number is an {@link IllegalArgumentException}.
 */
public interface DeviceContext {
    /** Limits and intervals. */
    ChatConfig config();

    /**
     * Sends a request to a server. Later, either {@link ChatDevice#onReply} is called with this id, or
     * {@link ChatDevice#onFailed} is called 5,000 ms from now. After a failure, the request may or may not have taken
     * effect. The servers may also execute a request twice.
     *
     * @return the call's id: 1, 2, 3 ...
     */
    long call(Request request);

    /**
     * Appends a message to this device's history of the message's conversation: the user sees it, and it cannot be
     * removed. Its seq must be larger than {@link #shown}, or the test fails.
     */
    void show(Message message);

    /** The seq of the last message in this device's history of a conversation; 0 if there is none. */
    long shown(String conversation);

    /** What was last saved under a key; an empty list if nothing was. */
    List<String> load(String key);

    /**
     * Saves strings under a key, atomically: a crash leaves either all of them or none. Each string is loaded unchanged,
     * even if it contains line breaks.
     */
    void save(String key, List<String> lines);

    /**
     * Sets a timer that calls {@link ChatDevice#onTimer} after this many milliseconds. Setting the same timer again
     * replaces its earlier deadline.
     */
    void timer(String name, long millis);

    /** A new id that is unique across all devices. */
    String newId();
}
