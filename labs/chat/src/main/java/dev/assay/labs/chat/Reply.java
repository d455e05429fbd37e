package dev.assay.labs.chat;

import java.util.List;

/** What a server answers. */
public sealed interface Reply {
    /**
     * Why a request is refused. It has had no effect and is not remembered, so it may succeed after the cause has gone.
     */
    enum Code {
        /** A name, a number or a text is out of its range. */
        INVALID,
        /** There is no conversation of this name. */
        NO_SUCH_CONVERSATION,
        /**
         * The user is not a member. For {@code ack} and {@code read}, it means that the user never was one.
         * {@code sync} never gives this reason: it returns an empty page.
         */
        NOT_A_MEMBER,
        /** The conversation would have more members than {@link ChatConfig#maxMembers}. */
        TOO_MANY_MEMBERS,
        /** This id was used before, for something else. */
        ID_REUSED
    }

    /**
     * The message or the conversation is stored durably.
     *
     * @param seq the message's sequence number; 0 for a conversation
     * @param at when it was accepted, milliseconds on the server's clock; the same whenever the request is repeated
     */
    record Accepted(long seq, long at) implements Reply {}

    /** The request was refused. */
    record Rejected(Code code) implements Reply {}

    /**
     * All messages that the asking user may see, after the requested seq and up to {@code coveredUpTo}.
     *
     * @param messages ascending, at most {@link ChatConfig#pageSize}
     * @param coveredUpTo the page has every message that the user may see after the requested seq, up to and including
     *     this one. It is at least the requested seq, and larger if {@code more} is true. It exceeds the newest seq
     *     only if the requested seq does
     * @param more whether there are later messages that the user may see
     */
    record Page(List<Message> messages, long coveredUpTo, boolean more) implements Reply {}

    /** All conversations that a user is or was in, in any order. */
    record Heads(List<Head> heads) implements Reply {}

    /**
     * A user's position in a conversation.
     *
     * @param conversation the conversation's name
     * @param lastSeq the newest message that the user may see; 0 if there is none
     * @param readUpTo how far the user has read, on any device; 0 if not at all
     */
    record Head(String conversation, long lastSeq, long readUpTo) {}

    /** The request has taken effect, now or earlier. */
    record Done() implements Reply {}
}
