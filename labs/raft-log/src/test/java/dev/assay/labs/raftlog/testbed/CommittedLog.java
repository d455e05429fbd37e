package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.simulator.Mix;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * What is committed, judged by what is on the disks at the moment when a server says so for the first time.
 *
 * <ul>
 *   <li>M11, State Machine Safety: nobody applies another command as an entry than others have.
 *   <li>M12, Leader Completeness: a new leader has every entry that was committed in an earlier term.
 *   <li>M14: an entry is committed when a majority has it on disk with an entry of the leader's own term at it or after
 *       it (Raft paper, section 5.4.2), or when everybody has it.
 *   <li>M15: nobody's commitIndex falls while it runs.
 * </ul>
 */
final class CommittedLog implements Monitor<RaftMessage> {
    private final RaftCluster cluster;
    private final List<LogEntry> entries = new ArrayList<>();
    /** What stands for the state after each entry; the first is that of an empty log. */
    private final List<Long> states = new ArrayList<>(List.of(0L));

    /** For each entry, the term in which it was committed. */
    private final List<Long> commitTerms = new ArrayList<>();
    private final long[] commitIndex;
    /** The term in which a server was last seen to lead, or -1. */
    private final long[] ledTerm;

    private int stateLength;
    private boolean isLengthVaried;

    CommittedLog(RaftCluster cluster) {
        this.cluster = cluster;
        this.commitIndex = new long[cluster.size()];
        this.ledTerm = new long[cluster.size()];
        java.util.Arrays.fill(ledTerm, -1);
    }

    /** How many entries are committed. */
    long size() {
        return entries.size();
    }

    /** A committed entry. */
    LogEntry entry(long index) {
        return entries.get((int) index - 1);
    }

    /** The state of a state machine that was given all committed entries up to one. */
    String stateAfter(long index) {
        long hash = states.get((int) index);
        StringBuilder state = new StringBuilder(index + " commands, " + Long.toHexString(hash));
        int padded = isLengthVaried ? stateLength * (1 + Math.floorMod(hash, 4)) / 4 : stateLength;
        int length = Math.max(state.length(), padded);
        while (state.length() < length) {
            state.append(Long.toHexString(Mix.mix(hash, state.length())));
        }
        return state.substring(0, length);
    }

    void stateLength(int characters) {
        stateLength = characters;
    }

    void varyStateLength() {
        isLengthVaried = true;
    }

    private static String quoted(String text) {
        return text.length() <= 100
                ? '"' + text + '"'
                : '"' + text.substring(0, 40) + "..." + text.substring(text.length() - 20) + "\" (" + text.length()
                        + " characters)";
    }

    @Override
    public void booted(int id) {
        commitIndex[id] = 0;
        ledTerm[id] = -1;
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        if (message instanceof AppendEntries request) {
            leads(from, request.term());
            requireCommitted(from, request.leaderCommit());
        }
    }

    @Override
    public void effect(int id, Object effect) {
        switch (effect) {
            case Delivery.Apply apply -> {
                requireCommitted(id, apply.index());
                if (!entry(apply.index()).command().equals(apply.command())) {
                    throw Violation.of(
                            "M11",
                            "A server applied another command than the one that is committed at that index.",
                            "S" + id + " applied \"" + apply.command() + "\" as entry " + apply.index() + ", but \""
                                    + entry(apply.index()).command() + "\" is committed at that index.")
                            .about("S" + id);
                }
            }
            case Delivery.Restore restore -> requireState(id, restore.snapshot());
            case DiskWrite.Compact compact -> requireState(id, compact.snapshot());
            default -> {}
        }
    }

    @Override
    public void handled(int id) {
        RaftStatus status = cluster.status(id);
        if (status.role() == Role.LEADER) {
            leads(id, status.term());
        }
        if (status.commitIndex() < commitIndex[id]) {
            throw Violation.of(
                    "M15",
                    "The commitIndex of a running server decreased.",
                    "S" + id + "'s commitIndex decreased from " + commitIndex[id] + " to " + status.commitIndex()
                            + ". It must never decrease while the server runs.")
                    .about("S" + id);
        }
        if (status.commitIndex() > commitIndex[id]) {
            requireCommitted(id, status.commitIndex());
            commitIndex[id] = status.commitIndex();
        }
    }

    private void leads(int id, long term) {
        if (ledTerm[id] == term) {
            return;
        }
        ledTerm[id] = term;
        Disk disk = cluster.disk(id);
        for (long index = disk.firstLogIndex(); index <= size(); index++) {
            // Late votes can elect a server after a later term has begun without its knowledge.
            if (commitTerms.get((int) index - 1) <= term && !disk.has(index, entry(index).term())) {
                throw Violation.of(
                        "M12",
                        "A server became leader although its log lacks a committed entry.",
                        "S" + id + " leads term " + term + " and does not have entry " + index
                                + ", which is committed.")
                        .about("S" + id);
            }
        }
    }

    private void requireState(int id, Snapshot snapshot) {
        long index = snapshot.index();
        if (index > size() || index < 1) {
            throw Violation.of(
                    "M14",
                    "A server saved or restored a snapshot of an entry that is not committed.",
                    "S" + id + " has a snapshot of entry " + index + ", but only " + size()
                                    + " entries are committed.")
                    .withHint("A snapshot's index is that of the last entry that was applied to its state.")
                    .about("S" + id);
        }
        if (snapshot.term() != entry(index).term()) {
            throw Violation.of(
                    "M11",
                    "A server saved or restored a snapshot whose term is not the term of its last entry.",
                    "S" + id + " has a snapshot of entry " + index + " with term " + snapshot.term()
                            + "; that entry has term " + entry(index).term() + ".")
                    .about("S" + id);
        }
        if (!snapshot.state().equals(stateAfter(index))) {
            throw Violation.of(
                    "M11",
                    "A server saved or restored a snapshot whose state is not the state after its last entry.",
                    "S" + id + " has a snapshot of entry " + index + " with the state " + quoted(snapshot.state())
                            + ", but the state after that entry is " + quoted(stateAfter(index)) + ".")
                    .about("S" + id);
        }
    }

    /** Requires that an entry and all before it are committed, from the view of a server that says so. */
    private void requireCommitted(int id, long index) {
        Disk disk = cluster.disk(id);
        if (index <= size()) {
            if (index >= disk.firstLogIndex() && !disk.has(index, entry(index).term())) {
                throw Violation.of(
                        "M14",
                        "A server considered an entry committed, although its own log has no entry or a different"
                                + " entry at that index.",
                        "S" + id + " treats entry " + index + " as committed, but its log has "
                                + (index > disk.lastLogIndex() ? "no entry" : "a different entry")
                                + " at that index.")
                        .about("S" + id);
            }
            return;
        }
        if (index > disk.lastLogIndex()) {
            throw Violation.of(
                    "M14",
                    "A server considered an entry committed that is beyond the end of its log.",
                    "S" + id + " treats entry " + index + " as committed, but its log ends with entry "
                            + disk.lastLogIndex() + ".")
                    .about("S" + id);
        }
        long term = disk.hardState().term();
        int most = holders(index, disk.termAt(index));
        long last = disk.lastLogIndex();
        while (last >= index && disk.termAt(last) == term && holders(last, term) <= cluster.size() / 2) {
            last--;
        }
        if (last >= index && disk.termAt(last) == term) {
            commit(disk, last);
        } else if (most == cluster.size()) {
            commit(disk, index);
        } else if (most > cluster.size() / 2) {
            throw Violation.of(
                            "M14",
                            "A server considered an entry of an older term committed because a majority has it. No"
                                    + " later entry of the current term was on a majority, which Raft requires.",
                            "S" + id + " treats entry " + index + " of term " + disk.termAt(index)
                                    + " as committed in term " + term + ". A majority has it, but no entry of term "
                                    + term + " after it. Raft commits an older entry only through a newer one.")
                    .withHint("Count copies only for entries of the leader's own term (figure 8 of the Raft paper),"
                            + " even if you append an empty entry after each election.")
                    .about("S" + id);
        } else {
            throw Violation.of(
                    "M14",
                    "A server considered an entry committed that is not on the disks of a majority.",
                    "S" + id + " treats entry " + index + " as committed, but it is on only " + most + " of "
                            + cluster.size() + " disks. It must be on a majority.")
                    .about("S" + id);
        }
    }

    private int holders(long index, long term) {
        int holders = 0;
        for (int id = 0; id < cluster.size(); id++) {
            holders += cluster.disk(id).has(index, term) ? 1 : 0;
        }
        return holders;
    }

    private void commit(Disk disk, long last) {
        for (long index = size() + 1; index <= last; index++) {
            LogEntry entry = disk.entry(index);
            entries.add(entry);
            commitTerms.add(disk.hardState().term());
            states.add(Mix.mix(states.getLast(), entry.command().hashCode()));
        }
    }
}
