package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.SentMessages;
import dev.assay.simulator.SentMessages.Sent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Steers a cluster into a chosen situation without reading its messages. It cuts links, delays timers, delivers old
 * messages again and watches the disks. All of these are faults that the contract allows.
 *
 * <p>Steering never fails a test. If a design does not reach the situation, the run goes on, and the safety rules are
 * still checked.
 */
public final class Steering {
    /** Slightly longer than the slowest link of {@link dev.assay.simulator.LinkOptions#LAN}. */
    static final long HOP_MILLIS = 11;

    /** Long enough for a heartbeat of most designs. No rule depends on it. */
    static final long HEARTBEAT_MILLIS = 220;

    private static final long CAMPAIGN_MILLIS = 1_200;
    private static final int CAMPAIGN_ATTEMPTS = 3;
    private static final long PROPOSAL_MILLIS = 300;
    private static final int MAX_REPEATS = 30;

    private final PaxosCluster cluster;
    private final Cluster<Record, ?, ?> world;
    private final SentMessages<Record> sent;
    /** For each server, how many messages had been sent to it when the last campaign began. */
    private final int[] sentBeforeCampaign;

    private int candidate;

    /** Steers a cluster whose links have the default delays. */
    public Steering(PaxosCluster cluster) {
        this.cluster = cluster;
        world = cluster.world();
        sent = world.keepMessages();
        sentBeforeCampaign = new int[cluster.size()];
    }

    /** Delays the timers of all servers except one. */
    public static void runOnlyTimersOf(PaxosCluster cluster, int id) {
        IntStream.of(cluster.allBut(id)).forEach(cluster.world()::holdTimers);
        cluster.world().releaseTimers(id);
    }

    /**
     * Lets only one server time out, and connects it only to its supporters. Returns when they have promised a new
     * ballot, so their last answer is still in flight. The other methods then refer to this candidate.
     */
    public Steering campaign(int id, int... supporters) {
        cluster.partition(
                IntStream.concat(IntStream.of(id), IntStream.of(supporters)).toArray());
        tellOfHighestBallot(id);
        candidate = id;
        for (int server : cluster.everybody()) {
            sentBeforeCampaign[server] = sent.to(server).size();
        }
        runOnlyTimersOf(cluster, id);
        int[] witnesses = supporters.length == 0 ? new int[] {id} : supporters;
        Ballot before = cluster.highestPromise(witnesses);
        BooleanSupplier isOver = () -> !world.isAlive(id)
                || PaxosCluster.firstExcept(witnesses, witness -> !world.isAlive(witness) || isAbove(witness, before))
                        < 0;
        for (int attempt = 0; attempt < CAMPAIGN_ATTEMPTS && !world.runUntil(isOver, CAMPAIGN_MILLIS); attempt++) {
            cluster.submit(id, cluster.newCommand()); // some designs campaign only when there is work
        }
        return this;
    }

    private boolean isAbove(int id, Ballot ballot) {
        return cluster.disk(id).promised().compareTo(ballot) > 0;
    }

    /**
     * A former leader would never campaign again, so it gets its successor's first messages after all. A follower with
     * a higher id than the leader is not told, so that two ballots can have the same round.
     */
    private void tellOfHighestBallot(int id) {
        int owner = cluster.presumedLeader();
        if (id > owner && cluster.disk(id).promised().server() != id) {
            return;
        }
        List<Sent<Record>> messages = sent.to(id);
        for (Sent<Record> message : messages.subList(sentBeforeCampaign[id], messages.size())) {
            if (message.from() == owner && isAbove(owner, cluster.disk(id).promised())) {
                sent.deliverAgain(message);
            }
        }
    }

    /** From now on, the candidate's messages reach only these servers. It hears everybody. One network delay passes. */
    public Steering reachOnly(int... receivers) {
        cluster.network().heal();
        for (int id : cluster.allBut(candidate)) {
            if (IntStream.of(receivers).noneMatch(receiver -> receiver == id)) {
                cluster.network().cut(candidate, id);
            }
        }
        world.runFor(HOP_MILLIS);
        return this;
    }

    /** From now on, no message reaches the candidate. A command can then be chosen without its leader knowing. */
    public Steering loseAnswers() {
        for (int id : cluster.allBut(candidate)) {
            cluster.network().cut(id, candidate);
        }
        return this;
    }

    /** Submits a new command to the candidate, waits for the first vote for it, and lets a round trip pass. */
    public Steering propose() {
        return propose(cluster.newCommand());
    }

    /** The same for a command that may have been submitted before, as by a client that retries. */
    public Steering propose(String command) {
        int votes = cluster.activity().votes(command);
        cluster.submit(candidate, command);
        world.runUntil(() -> cluster.activity().votes(command) > votes, PROPOSAL_MILLIS);
        world.runFor(2 * HOP_MILLIS);
        return this;
    }

    /** Delivers to a server all messages that were sent to it so far, lost ones included, in their original order. */
    public Steering repeatAll(int id) {
        sent.to(id).forEach(sent::deliverAgain);
        return this;
    }

    /** Delivers to every server the messages from before the last campaign, and waits for the answers. */
    public Steering repeatEarlierBallots() {
        for (int id : cluster.everybody()) {
            int end = sentBeforeCampaign[id];
            sent.to(id).subList(Math.max(0, end - MAX_REPEATS), end).forEach(sent::deliverAgain);
        }
        world.runFor(HOP_MILLIS);
        return this;
    }

    /**
     * Delivers to a server one kind of the messages that were sent to it since the last campaign began, lost ones
     * included. For example, a server can then hear of a decision without having seen its proposal.
     *
     * @param kind counts the record classes of these messages from 0, in the order of their first use
     * @return whether there is such a kind
     */
    public boolean repeatOneKind(int id, int kind) {
        List<Sent<Record>> messages = sent.to(id);
        Map<Class<?>, List<Sent<Record>>> byClass = new LinkedHashMap<>();
        for (Sent<Record> message : messages.subList(sentBeforeCampaign[id], messages.size())) {
            byClass.computeIfAbsent(message.message().getClass(), type -> new ArrayList<>())
                    .add(message);
        }
        byClass.values().stream().skip(kind).limit(1).flatMap(List::stream).forEach(sent::deliverAgain);
        return kind < byClass.size();
    }

    /** Delivers to a server the recent messages of each record class for which the choice is true. */
    Steering repeatSome(int id, BooleanSupplier choice) {
        for (List<Sent<Record>> ofType : sent.byType(id)) {
            if (choice.getAsBoolean()) {
                List.copyOf(ofType.subList(Math.max(0, ofType.size() - MAX_REPEATS), ofType.size()))
                        .forEach(sent::deliverAgain);
            }
        }
        return this;
    }
}
