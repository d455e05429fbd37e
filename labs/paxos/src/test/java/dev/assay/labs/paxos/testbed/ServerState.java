package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.Vote;
import dev.assay.simulator.play.ObjectFields;

/**
 * What a trace shows of a server after each handler.
 *
 * @param role whether it leads, according to the server itself
 * @param ballot the promise on its disk
 * @param vote the vote that it wrote last
 * @param applied the last slot that it has applied
 * @param discarded the last slot that it has discarded
 */
record ServerState(Role role, Ballot ballot, LastVote vote, long applied, long discarded) {
    enum Role {
        FOLLOWER,
        LEADER
    }

    /** Printed briefly, because it must fit beside a step in a diagram. Slot 0 stands for no vote. */
    record LastVote(long slot, Ballot ballot, String command) {
        static final LastVote NONE = new LastVote(0, Ballot.NONE, Vote.NO_OP);

        @Override
        public String toString() {
            String shown = command.equals(Vote.NO_OP) ? "no-op" : ObjectFields.text(command);
            return slot == 0 ? "none" : "%s, slot %d, in %s".formatted(shown, slot, ballot);
        }
    }
}
