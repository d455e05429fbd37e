package dev.assay.labs.chat;

/**
 * A message of a conversation.
 *
 * @param conversation the conversation's name
 * @param seq its sequence number in the conversation: 1, 2, 3 ... without gaps
 * @param sender who wrote it; for {@link Kind#JOINED} and {@link Kind#LEFT}: who added or removed the user
 * @param senderDevice the sender's device; unused for {@link Kind#JOINED} and {@link Kind#LEFT}
 * @param clientMessageId the id that the device chose; unused for {@link Kind#JOINED} and {@link Kind#LEFT}
 * @param kind text or a change of membership
 * @param body the text; for {@link Kind#JOINED} and {@link Kind#LEFT}: the user who was added or removed
 * @param at when it was accepted, milliseconds on the server's clock
 */
public record Message(
        String conversation,
        long seq,
        String sender,
        String senderDevice,
        String clientMessageId,
        Kind kind,
        String body,
        long at) {}
