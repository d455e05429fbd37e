package dev.assay.kit.port;

/**
 * Notifies the listeners of a topic that something has happened. Delivery is best effort: a notification may be lost,
 * arrive twice or arrive out of order, and you cannot count on an error to tell you. Publishing is one round trip.
 *
 * <p><b>Failures.</b> {@link Unavailable} means that no listener was notified. <b>Misuse.</b> A {@code null} or an
 * event that is not plain data causes an {@link IllegalArgumentException}.
 */
public interface Notifier {
    /** Publishes an event to the listeners of a topic. */
    void publish(String topic, Record event);
}
