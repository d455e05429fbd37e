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
 * <p><b>Views.</b> A client remembers the newest view that it has received, and sends each new operation to that view's
 * primary at once.
 *
 * <p><b>Retries.</b> After a {@link NotPrimary} or a timeout, the client asks for the view and tries again. It may also
 * treat a refusal as silence. It never gives up.
 *
 * <p>Conventions: a client sends requests only to the primary, and never goes back to an older view. It retries after 50
 * to 500 ms of silence, with one request, and sends at most 200 messages per second while it waits without being refused.
 * Once the view service and the primary both answer, the operation completes within 2 s. While the primary answers in
 * 2 ms, an operation takes at most 10 ms, and the client asks for the view at most 40 times per second.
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
