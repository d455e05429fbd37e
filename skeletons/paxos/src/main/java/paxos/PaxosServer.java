package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.List;

/** A Multi-Paxos server: proposer, acceptor and learner in one. */
public final class PaxosServer implements PaxosNode {
    // TODO Design your messages. Any record will do, for example:
    // private record Hello(Ballot ballot, List<String> commands) {}

    private PaxosContext ctx;
    private Stable disk;

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        // TODO Call ctx.setTimer, so that this server campaigns if it hears from no leader.
    }

    @Override
    public void submit(String command) {
        // TODO If this server leads, propose the command for the next free slot.
    }

    @Override
    public void receive(int from, Record message) {
        // TODO Switch over your records: switch (message) { case Hello hello -> ...; default -> ...; }
    }

    @Override
    public void timer(String name) {
        // TODO Start phase one, or as the leader send heartbeats and repeat what has not been answered.
    }

    @Override
    public boolean isLeader() {
        return false; // TODO Traces show this.
    }
}
