package dev.assay.labs.primarybackup;

import dev.assay.kit.Node;

/**
 * A server, which is primary, backup or idle as the view service decides. Together the servers implement one store.
 *
 * <p><b>Messages.</b> A server sends {@link Ping} or {@link GetView} to the view service, and {@link Reply} or
 * {@link NotPrimary} to clients. To other servers it may send any record that you define. Such a record may contain
 * primitives, strings, enums, other records, and collections that are declared as {@code List}, {@code Set} or
 * {@code Map}. The receiver gets a copy whose collections are unmodifiable.
 *
 * <p><b>Faults.</b> Any message may be lost, or arrive again at any later time. The view service may replace a server at
 * any moment, even if the server has just pinged, and the server may not learn of it for a long time. A crashed server
 * never returns.
 *
 * <p><b>Pings.</b> Ping every {@link #PING_MILLIS} ms from the start, in every role. A primary acknowledges a view only
 * when the backup has the state that it needs to take over. Until then, the primary pings with a lower number.
 *
 * <p><b>Safety.</b> The store is linearizable: each operation takes effect at one instant between its first request and
 * its reply. An operation that was answered is never lost, and no read returns a stale value. An append takes effect at
 * most once, however often and wherever its request arrives. A retried append gets the value that its execution
 * returned. Any server may reply, and a reply must be correct when it is sent, unless its client has already completed
 * that operation.
 *
 * <p><b>Progress.</b> Suppose that messages between the view service, the primary, the backup and the clients arrive
 * within 10 ms, and that waiting clients retry every 100 ms. Then the primary acknowledges its view within 2 s, with or
 * without requests. After that, it answers each request within 2 s, whatever was lost before. The state that
 * a new backup needs may be the result of several hundred operations.
 *
 * <p>Conventions: a server never lets more than 50 ms pass without a ping. The others apply while an acknowledged view
 * stays the same, messages take 1 ms, and operations come one at a time. A request is answered within 100 ms, without a
 * retry. Apart from answering clients, the servers together send at most 8 messages per operation, plus 700 per second.
 * They take at most one snapshot per 50 operations.
 */
public interface ServerNode extends Node<Record, ServerContext> {
    /** The time between two pings of a server, in milliseconds. */
    long PING_MILLIS = 25;
}
