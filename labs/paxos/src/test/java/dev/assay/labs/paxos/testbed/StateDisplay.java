package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.testbed.ServerState.LastVote;
import dev.assay.labs.paxos.testbed.ServerState.Role;
import dev.assay.simulator.Monitor;
import java.util.Arrays;

/** Adds a server's state to the trace after each of its handlers. */
final class StateDisplay implements Monitor<Record> {
    private final PaxosCluster cluster;
    private final LastVote[] lastVotes;

    StateDisplay(PaxosCluster cluster) {
        this.cluster = cluster;
        lastVotes = new LastVote[cluster.size()];
        Arrays.fill(lastVotes, LastVote.NONE);
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof DiskWrite.Accept(long slot, Ballot ballot, String command)) {
            lastVotes[id] = new LastVote(slot, ballot, command);
        }
    }

    @Override
    public void handled(int id) {
        Role role = cluster.world().ask(id, PaxosNode::isLeader) ? Role.LEADER : Role.FOLLOWER;
        Disk disk = cluster.disk(id);
        cluster.world()
                .show(id, new ServerState(role, disk.promised(), lastVotes[id], disk.applied(), disk.discarded()));
    }
}
