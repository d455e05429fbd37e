package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.List;

/** A Multi-Paxos server: proposer, acceptor and learner in one. */
public final class PaxosServer implements PaxosNode {
    // TODO Declare a record for each message that your servers send each other, for example:
    // private record Hello(Ballot ballot, List<String> commands) {}

    private PaxosContext ctx;
    private Stable disk;

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        // TODO Call ctx.setTimer with a random delay, so that this server campaigns if it hears from no leader.
    }

    @Override
    public void submit(String command) {
        // TODO Step 2: if this server leads, propose the command for the next free slot. Otherwise you may ignore it.
    }

    @Override
    public void receive(int from, Record message) {
        // TODO Handle each of your messages: switch (message) { case Hello hello -> ...; default -> ...; }
        // Begin with phase one: promise a ballot unless you have promised a higher one, and count the answers.
        throw new UnsupportedOperationException("PaxosServer.receive");
    }

    @Override
    public void timer(String name) {
        // TODO If this server does not lead, start phase one with a higher ballot. If it leads, send heartbeats,
        // and from step 3 on, resend the open proposals. Then set the timer again.
        throw new UnsupportedOperationException("PaxosServer.timer");
    }

    @Override
    public boolean isLeader() {
        return false; // TODO Return true once a majority has promised your current ballot. Traces show it.
    }
}
