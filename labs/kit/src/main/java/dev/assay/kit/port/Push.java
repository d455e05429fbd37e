package dev.assay.kit.port;

/**
 * Sends frames to connected clients, as WebSockets do. A frame is delivered at most once. Frames for a destination
 * arrive in order while it stays connected, and are silently dropped while it is not. A send is one round trip to the
 * machine that holds the connection, not to the client.
 *
 * <p><b>Failures.</b> {@link Unavailable} means that nothing was sent. <b>Misuse.</b> A {@code null} or a frame that is
 * not plain data causes an {@link IllegalArgumentException}.
 */
public interface Push {
    /** Sends a frame to a destination: a connection or a channel, as the lab says. */
    void send(String to, Record frame);
}
