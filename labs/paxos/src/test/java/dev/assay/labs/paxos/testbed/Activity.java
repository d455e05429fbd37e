package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.Monitor;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Keeps track of what the servers have done so far, so that tests can wait for it or count it. */
final class Activity implements Monitor<Record> {
    private final Set<String> votedFor = new HashSet<>();
    private final Map<String, BitSet> appliedBy = new HashMap<>();
    private long messages;

    @Override
    public void sent(int from, int to, Record message) {
        messages++;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof DiskWrite.Accept vote) {
            votedFor.add(vote.command());
        } else if (effect instanceof DiskWrite.Apply apply) {
            appliedBy.computeIfAbsent(apply.command(), command -> new BitSet()).set(id);
        }
    }

    long messages() {
        return messages;
    }

    boolean hasVote(String command) {
        return votedFor.contains(command);
    }

    boolean isApplied(String command) {
        return appliedBy.containsKey(command);
    }

    boolean isAppliedBy(int id, String command) {
        return isApplied(command) && appliedBy.get(command).get(id);
    }
}
