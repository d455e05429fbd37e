package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.Vote;
import dev.assay.simulator.play.Situation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The contents of a server's disk. It stores whatever it is given; {@link SafetyRules} judges the writes. */
public final class Disk {
    private Ballot promised = Ballot.NONE;
    private final NavigableMap<Long, Vote> votes = new TreeMap<>();
    private final NavigableMap<Long, String> log = new TreeMap<>();
    private long applied;
    private long discarded;

    void write(DiskWrite write) {
        switch (write) {
            case DiskWrite.Promise(Ballot ballot) -> promised = ballot;
            case DiskWrite.Accept(long slot, Ballot ballot, String command) -> {
                if (slot > discarded) {
                    votes.put(slot, new Vote(ballot, command));
                }
            }
            case DiskWrite.Apply(long slot, String command) -> {
                log.put(slot, command);
                applied = slot;
            }
            case DiskWrite.Discard(long upTo) -> {
                discarded = Math.max(discarded, upTo);
                votes.headMap(discarded, true).clear();
                log.headMap(discarded, true).clear();
            }
        }
    }

    /** The ballot that was promised last. */
    public Ballot promised() {
        return promised;
    }

    /** A copy of the votes from this slot on, in the order of the slots. */
    public Map<Long, Vote> votes(long fromSlot) {
        return Collections.unmodifiableMap(new TreeMap<>(votes.tailMap(fromSlot, true)));
    }

    /** The last slot that was applied, or 0. */
    public long applied() {
        return applied;
    }

    /** The command that was applied in a slot; null if the slot is discarded or not applied. */
    public String command(long slot) {
        return log.get(slot);
    }

    /** The last slot that was discarded, or 0. */
    public long discarded() {
        return discarded;
    }

    /** The slots as {@code assay explore} draws them: the applied command, or else the vote, with the vote's round. */
    Situation.Log shownLog() {
        NavigableMap<Long, Situation.Entry> slots = new TreeMap<>();
        votes.forEach((slot, vote) ->
                slots.put(slot, new Situation.Entry(slot, vote.ballot().round(), vote.command(), false)));
        log.forEach((slot, command) -> {
            Vote vote = votes.get(slot);
            long round = vote != null && vote.command().equals(command)
                    ? vote.ballot().round()
                    : -1;
            slots.put(slot, new Situation.Entry(slot, round, command, true));
        });
        return new Situation.Log("round", "discarded", discarded, List.copyOf(slots.values()));
    }
}
