package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.simulator.Monitor;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Keeps track of what the servers have done so far, so that tests can wait for it or count it. */
final class Activity implements Monitor<Record> {
    private final Map<Ballot, BitSet> promisedBy = new HashMap<>();
    private final Map<String, Integer> voteCounts = new HashMap<>();
    private final Map<String, BitSet> appliedBy = new HashMap<>();
    private final long[] deliveries;
    private long messages;

    Activity(int size) {
        deliveries = new long[size];
    }

    @Override
    public void delivered(int from, int to, Record message) {
        deliveries[from]++;
        deliveries[to]++;
    }

    @Override
    public void sent(int from, int to, Record message) {
        messages++;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof DiskWrite.Promise(Ballot ballot) && !ballot.equals(Ballot.NONE)) {
            promisedBy.computeIfAbsent(ballot, promised -> new BitSet()).set(id);
        } else if (effect instanceof DiskWrite.Accept vote) {
            voteCounts.merge(vote.command(), 1, Integer::sum);
        } else if (effect instanceof DiskWrite.Apply apply) {
            appliedBy.computeIfAbsent(apply.command(), command -> new BitSet()).set(id);
        }
    }

    /** How many messages from or to a server have arrived. */
    long deliveries(int id) {
        return deliveries[id];
    }

    long messages() {
        return messages;
    }

    /** The largest number of servers that have ever promised one and the same ballot. */
    int mostPromisesOfOneBallot() {
        return promisedBy.values().stream().mapToInt(BitSet::cardinality).max().orElse(0);
    }

    /** How often servers have written a vote for a command, in any slot. */
    int votes(String command) {
        return voteCounts.getOrDefault(command, 0);
    }

    boolean isApplied(String command) {
        return appliedBy.containsKey(command);
    }

    boolean isAppliedBy(int id, String command) {
        return isApplied(command) && appliedBy.get(command).get(id);
    }
}
