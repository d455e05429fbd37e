package dev.assay.labs.paxos.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import dev.assay.simulator.play.ObjectFields;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks the rules of {@link Stable} on every write. It remembers votes that disks have replaced since, so it reports a
 * dangerous vote at once, usually long before two servers apply different commands.
 */
final class SafetyRules implements Monitor<Record> {
    /** The command of one ballot for one slot, and the servers that have voted for it. */
    private record Tally(String command, BitSet voters) {}

    private final Ballot[] promised;
    private final long[] applied;
    private final Set<String> submitted = new HashSet<>();
    /** By slot and ballot. A slot is removed when all servers have applied it. */
    private final NavigableMap<Long, NavigableMap<Ballot, Tally>> tallies = new TreeMap<>();

    private long appliedByAll;
    /** The lowest ballot that has a vote; null before the first vote. */
    private Ballot lowestVoted;

    private boolean hasSkippedPhaseOne;

    SafetyRules(int size) {
        promised = new Ballot[size];
        Arrays.fill(promised, Ballot.NONE);
        applied = new long[size];
    }

    /** A client is about to offer this command, so servers may vote for it. */
    void submitted(String command) {
        submitted.add(command);
    }

    /** How many slots after this one have a vote. */
    int slotsWithVotesAfter(long slot) {
        return tallies.tailMap(slot, false).size();
    }

    @Override
    public void effect(int id, Object effect) {
        switch ((DiskWrite) effect) {
            case DiskWrite.Promise(Ballot ballot) -> promise(id, ballot);
            case DiskWrite.Accept vote -> vote(id, vote);
            case DiskWrite.Apply(long slot, String command) -> apply(id, slot, command);
            case DiskWrite.Discard(long upTo) -> discard(id, upTo);
        }
    }

    private void promise(int id, Ballot ballot) {
        if (ballot.compareTo(promised[id]) < 0) {
            throw Violation.of(
                            "promise",
                            "A server replaced its promise with a lower ballot.",
                            "Stable.promise: S%d promises ballot %s, but it has already promised ballot %s."
                                    .formatted(id, ballot, promised[id]))
                    .about(PaxosCluster.names(id));
        }
        promised[id] = ballot;
    }

    private void vote(int id, DiskWrite.Accept vote) {
        requirePromises(id, vote);
        if (!vote.command().equals(Vote.NO_OP) && !submitted.contains(vote.command())) {
            throw Violation.of(
                            "command",
                            "A server voted for a command that no client had submitted.",
                            describe(id, vote) + ", but no client has submitted that command.")
                    .about(everybody());
        }
        if (vote.slot() <= appliedByAll) {
            Situation.LATE_VOTE.reached();
            return;
        }
        NavigableMap<Ballot, Tally> ballots = tallies.computeIfAbsent(vote.slot(), slot -> new TreeMap<>());
        Tally tally = ballots.get(vote.ballot());
        if (tally == null) {
            // The first vote decides: afterwards, lower ballots can only lose possible voters.
            ballots.headMap(vote.ballot()).forEach((lower, earlier) -> requireSafe(id, vote, lower, earlier));
            tally = new Tally(vote.command(), new BitSet());
            ballots.put(vote.ballot(), tally);
        } else if (!tally.command().equals(vote.command())) {
            throw Violation.of(
                            "proposal",
                            "Two different commands got votes for the same slot in the same ballot.",
                            "%s, but %s voted for %s in the same slot and ballot."
                                    .formatted(describe(id, vote), names(tally.voters()), quote(tally.command())))
                    .about(involved(id, vote, tally));
        }
        tally.voters().set(id);
    }

    private void requirePromises(int id, DiskWrite.Accept vote) {
        int order = vote.ballot().compareTo(promised[id]);
        if (order != 0) {
            throw Violation.of(
                            "vote",
                            order < 0
                                    ? "A server voted in a ballot that is lower than its promise."
                                    : "A server voted in a ballot that it had not yet promised on its disk.",
                            "%s, but the promise on its disk is %s.".formatted(describe(id, vote), promised[id]))
                    .withHint(
                            order < 0
                                    ? "Refuse a proposal below your promise. A leader that has promised a higher ballot must"
                                            + " stop proposing."
                                    : "A vote in a higher ballot is also a promise. Call promise first, and then accept.")
                    .about(PaxosCluster.names(id, vote.ballot().server()));
        }
        BitSet supporters = new BitSet();
        for (int server = 0; server < promised.length; server++) {
            supporters.set(
                    server, !vote.ballot().equals(Ballot.NONE) && promised[server].compareTo(vote.ballot()) >= 0);
        }
        boolean isLowest = lowestVoted == null || vote.ballot().compareTo(lowestVoted) < 0;
        if (isLowest && hasSkippedPhaseOne) {
            throw Violation.of(
                    "phase1",
                    "A ballot skipped phase one, although a lower ballot could still get votes.",
                    "%s, but the higher ballot %s has skipped phase one.".formatted(describe(id, vote), lowestVoted));
        }
        if (isLowest) {
            lowestVoted = vote.ballot();
        }
        if (!isMajority(supporters)) {
            if (!isFirstBallot(vote.ballot()) || Conventions.areEnforced()) {
                throw Violation.of(
                                "phase1",
                                "A server voted in a ballot before a majority had promised that ballot on their disks.",
                                "%s, but no majority of the %d servers has promised that ballot or a higher one (promised by %s)."
                                        .formatted(describe(id, vote), promised.length, names(supporters)))
                        .about(everybody());
            }
            hasSkippedPhaseOne = true;
        }
    }

    /** The first ballot of S0 has nothing to recover, as long as no lower ballot ever gets a vote. */
    private boolean isFirstBallot(Ballot ballot) {
        return ballot.server() == 0 && ballot.round() <= 1 && ballot.equals(lowestVoted);
    }

    private void requireSafe(int id, DiskWrite.Accept vote, Ballot lower, Tally earlier) {
        if (earlier.command().equals(vote.command())) {
            return;
        }
        Situation.COMPETING_VOTES.reached();
        BitSet possible = (BitSet) earlier.voters().clone();
        for (int server = 0; server < promised.length; server++) {
            if (promised[server].compareTo(lower) <= 0) {
                possible.set(server);
            }
        }
        if (isMajority(possible)) {
            throw Violation.of(
                            "recovery",
                            "A server voted for a command although another command was chosen for that slot in a lower ballot,"
                                    + " or could still be chosen there.",
                            "%s, but %s %s chosen there in ballot %s (votes from %s)."
                                    .formatted(
                                            describe(id, vote),
                                            quote(earlier.command()),
                                            isMajority(earlier.voters()) ? "was" : "can still be",
                                            lower,
                                            names(earlier.voters())))
                    .about(involved(id, vote, earlier));
        }
    }

    private void apply(int id, long slot, String command) {
        if (slot != applied[id] + 1) {
            throw Violation.of(
                            "order",
                            slot <= applied[id]
                                    ? "A server applied a slot again."
                                    : "A server skipped a slot when applying.",
                            "Stable.apply: S%d applies slot %d, but its next slot is %d."
                                    .formatted(id, slot, applied[id] + 1))
                    .about(PaxosCluster.names(id));
        }
        Map<Ballot, Tally> ballots = tallies.getOrDefault(slot, Collections.emptyNavigableMap());
        if (!isChosen(command, ballots)) {
            throw Violation.of(
                            "chosen",
                            "A server applied a command that no majority had voted for in that slot in one ballot.",
                            ("Stable.apply: S%d applies %s in slot %d, but no majority of the %d servers has voted for it in"
                                            + " one ballot. %s")
                                    .formatted(id, quote(command), slot, promised.length, describe(ballots)))
                    .about(everybody());
        }
        applied[id] = slot;
        if (slot == appliedByAll + 1 && firstServerBefore(slot) < 0) {
            appliedByAll = slot;
            tallies.remove(slot);
        }
    }

    private void discard(int id, long upTo) {
        if (upTo > appliedByAll) {
            int behind = firstServerBefore(upTo);
            throw Violation.of(
                            "discard",
                            "A server discarded a slot that not all servers had applied.",
                            "Stable.discard: S%d discards up to slot %d, but S%d has applied only up to slot %d."
                                    .formatted(id, upTo, behind, applied[behind]))
                    .about(PaxosCluster.names(id, behind, promised[id].server()));
        }
    }

    /** The first server that has not applied this slot, or -1. */
    private int firstServerBefore(long slot) {
        for (int id = 0; id < applied.length; id++) {
            if (applied[id] < slot) {
                return id;
            }
        }
        return -1;
    }

    private boolean isChosen(String command, Map<Ballot, Tally> ballots) {
        for (Tally tally : ballots.values()) {
            if (isMajority(tally.voters()) && tally.command().equals(command)) {
                return true;
            }
        }
        return false;
    }

    /** For a rule that any server can break with a false message. */
    private String[] everybody() {
        return PaxosCluster.names(IntStream.range(0, promised.length).toArray());
    }

    private static String[] involved(int id, DiskWrite.Accept vote, Tally other) {
        return PaxosCluster.names(
                IntStream.concat(IntStream.of(id, vote.ballot().server()), other.voters().stream())
                        .toArray());
    }

    private boolean isMajority(BitSet servers) {
        return servers.cardinality() > promised.length / 2;
    }

    private static String describe(int id, DiskWrite.Accept vote) {
        return "Stable.accept: S%d votes for %s in slot %d, ballot %s"
                .formatted(id, quote(vote.command()), vote.slot(), vote.ballot());
    }

    private static String describe(Map<Ballot, Tally> ballots) {
        if (ballots.isEmpty()) {
            return "The slot has no votes.";
        }
        return ballots.entrySet().stream()
                .map(entry -> "%s in ballot %s from %s"
                        .formatted(
                                quote(entry.getValue().command()),
                                entry.getKey(),
                                names(entry.getValue().voters())))
                .collect(Collectors.joining("; ", "Votes: [", "]."));
    }

    private static String names(BitSet servers) {
        return servers.isEmpty()
                ? "nobody"
                : servers.stream().mapToObj(id -> "S" + id).collect(Collectors.joining(", "));
    }

    static String quote(String command) {
        return command.equals(Vote.NO_OP) ? "a no-op" : '"' + ObjectFields.text(command) + '"';
    }
}
