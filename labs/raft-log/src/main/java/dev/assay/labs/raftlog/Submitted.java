package dev.assay.labs.raftlog;

/**
 * A server's response to a client that has submitted a command.
 *
 * @param accepted whether this server leads and has put the command into its log; it may still be lost
 * @param index the index that the command will have in the log if it is ever committed; 0 if it was not accepted
 * @param term the server's term
 */
public record Submitted(boolean accepted, long index, long term) {
    /** The answer of a server that does not lead. */
    public static Submitted refused(long term) {
        return new Submitted(false, 0, term);
    }
}
