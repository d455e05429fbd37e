package dev.assay.labs.paxos;

/**
 * A proposal that a server has accepted for one slot.
 *
 * @param ballot the ballot in which the command was proposed, not null
 * @param command a client's command or {@link #NO_OP}, not null
 */
public record Vote(Ballot ballot, String command) {
    /** The command that fills a slot and does nothing. No client submits it. */
    public static final String NO_OP = "";
}
