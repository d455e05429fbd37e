package dev.assay.labs.raftkv;

/** A clerk's way to one server of the group. */
public interface GroupMember {
    /**
     * Makes one request, and waits for the reply.
     *
     * @return never null
     * @throws dev.assay.kit.port.OutcomeUnknown after 400 ms without a reply; the command has been executed, or will be
     *     later, or never
     * @throws dev.assay.kit.port.Unavailable if the server was not there; the request has had no effect
     */
    ServerReply<KeyAnswer> ask(KeyCommand command);
}
