package dev.assay.labs.primarybackup;

import dev.assay.kit.Node;

/**
 * A client, which finds the primary and retries an operation until it has a result. It sends {@link GetView} to the view
 * service and {@link Request} to servers, and no other kind of message.
 *
 * <p><b>Requests.</b> Every request carries the operation in progress. All tries of one operation have the same number,
 * and the next operation has a higher one. Replies, refusals and views may arrive late or more than once, even while no
 * operation is in progress.
 *
 * <p><b>Views.</b> A client sends requests only to the primary of a view that it has received, and never goes back to an
 * older view. It remembers the view: while the primary answers and a round trip takes 2 ms, an operation takes at most
 * 10 ms, and the client asks for the view at most 40 times per second.
 *
 * <p><b>Retries.</b> After a {@link NotPrimary} or after 50 to 500 ms of silence, the client asks for the view and tries
 * again. It may also treat a refusal as silence. It never gives up. Once the view service and the primary both answer,
 * the operation completes within 2 s. A client that gets no answers at all sends at most 20 requests per second. While
 * it waits for one operation and is not refused, it sends at most 200 messages per second in total.
 */
public interface ClientNode extends Node<Record, ClientContext> {
    /**
     * Begins an operation. This is a handler like the others, and must not block. It is called only when the previous
     * operation is complete.
     *
     * @param operation not null; pass its result to {@link ClientContext#complete}
     */
    void begin(Operation operation);
}
