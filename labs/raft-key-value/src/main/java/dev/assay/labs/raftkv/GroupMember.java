package dev.assay.labs.raftkv;

/** A clerk's connection to one server of the group. */
public interface GroupMember {
    /**
     * Makes one request, and waits for the reply.
     *
     * @return never null
     * @throws dev.assay.kit.port.OutcomeUnknown after 400 ms without a reply; the command may have been executed, may
     *     be executed later, or may never be
     * @throws dev.assay.kit.port.Unavailable if the server could not be reached; the request has had no effect
     */
    ServerReply<KeyAnswer> ask(KeyCommand command);
}
