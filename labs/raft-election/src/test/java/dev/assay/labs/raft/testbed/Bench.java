package dev.assay.labs.raft.testbed;

import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.PreVoteReply;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RaftStatus;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.raft.SingleServer;
import java.util.List;
import java.util.function.Predicate;

/**
 * Runs one server, S0, while the test scripts all the others. Messages take no time here. Pre-votes are answered with
 * yes at once, so a server that asks for them campaigns like one that does not.
 */
public final class Bench {
    private final RaftCluster cluster;
    private final SingleServer<RaftMessage> server;

    /**
     * A message of S0.
     *
     * @param atMillis when it left
     * @param to for whom
     * @param message what it says
     */
    public record Sent(long atMillis, int to, RaftMessage message) {}

    /** A bench for a cluster of this size; S0 has this disk and does not run yet. */
    public Bench(RaftSolution solution, int size, Schedule schedule, HardState kept, long... logTerms) {
        cluster = new RaftCluster(solution, size, schedule).links(LinkOptions.delay(0, 0)).disk(0, kept, logTerms);
        for (int id = 1; id < size; id++) {
            int puppet = id;
            cluster.world().puppet(puppet, (from, message) -> {
                if (message instanceof PreVote ask) {
                    cluster.world().sendAs(puppet, 0, new PreVoteReply(ask.term(), true));
                }
            });
        }
        server = new SingleServer<>(cluster.world(), cluster.view());
    }

    /** The cluster whose other servers are puppets. */
    public RaftCluster cluster() {
        return cluster;
    }

    /** Boots S0, for the first time or after a crash. */
    public Bench boot() {
        cluster.world().boot(0);
        return this;
    }

    /** Crashes S0 and boots it again. */
    public Bench restart() {
        cluster.world().crash(0);
        return boot();
    }

    /** Virtual milliseconds since the beginning. */
    public long now() {
        return cluster.world().nowMillis();
    }

    /** S0's status; it must be running. */
    public RaftStatus status() {
        return cluster.status(0);
    }

    /** Everything that S0 has sent so far, in order. */
    public List<Sent> sent() {
        return server.sent().stream()
                .map(one -> new Sent(one.atMillis(), one.to(), one.message()))
                .toList();
    }

    /** Whether S0 has sent a message like this since it had sent {@code since} messages. */
    public boolean hasSent(int since, Predicate<RaftMessage> like) {
        return server.hasSent(since, like);
    }

    /** How many messages S0 has sent so far. */
    public int sentCount() {
        return server.sentCount();
    }

    /** Lets virtual milliseconds pass. */
    public Bench runFor(long millis) {
        cluster.runFor(millis);
        return this;
    }

    /** Hands S0 a message of a puppet; its handler has run when this returns. */
    public Bench deliver(int from, RaftMessage message) {
        cluster.world().deliver(from, 0, message);
        return this;
    }

    /**
     * Hands S0 a message that it must answer.
     *
     * @param answer the kind of answer
     * @return the first answer of that kind to the sender
     * @throws Violation if none leaves within 20 ms
     */
    public <A extends RaftMessage> A ask(int from, RaftMessage message, Class<A> answer) {
        return server.requireAnswer(from, message, answer);
    }

    /** Like {@link #ask}, but gives null if a graded test lets S0 ignore the request because its term is old. */
    public RequestVoteReply askForVote(int from, RequestVote request) {
        return server.requireAnswerUnlessOld(from, request, RequestVoteReply.class);
    }

    /** Hands S0 a message, and gives its answer to the sender within 20 ms, or null if there is none. */
    public <A extends RaftMessage> A askQuietly(int from, RaftMessage message, Class<A> answer) {
        return server.ask(from, message, answer);
    }

    /**
     * Lets S0 run into its election timeout.
     *
     * @param since what it waits after, completing "S0 did not campaign within ... ms of ..."
     * @return the term of its campaign
     * @throws Violation if it sends no RequestVote of a new term in time
     */
    public long awaitCampaign(String since, long withinMillis) {
        return server.awaitCampaign(since, withinMillis);
    }

    /** Like {@link #awaitCampaign(String, long)}, when {@code elapsedMillis} of that time have already passed. */
    public long awaitCampaign(String since, long withinMillis, long elapsedMillis) {
        return server.awaitCampaign(since, withinMillis, elapsedMillis);
    }

    /** Lets S0 campaign and gives it votes until it leads; returns the term that it leads. */
    public long makeLeader() {
        awaitCampaign("its boot", 1_200);
        return elect();
    }

    /** Gives a candidate the votes of its term until it leads; returns that term. */
    public long elect() {
        long term = status().term();
        for (int voter = 1; voter <= cluster.size() / 2; voter++) {
            deliver(voter, new RequestVoteReply(term, true));
        }
        requireRole(Role.LEADER, term, "a majority voted for it");
        return term;
    }

    /** Requires S0's role and term. */
    public void requireRole(Role role, long term, String because) {
        if (status().role() != role || status().term() != term) {
            throw Violation.of(
                    "role",
                    FixedText.of(
                            "A server had the wrong role or term. It had to be a ",
                            word(role),
                            ", because ",
                            because,
                            "."),
                    "S0 must be a " + word(role) + " in term " + term + ", because " + because + ". Its status() says"
                            + " that it is a " + word(status().role()) + " in term " + status().term() + ".");
        }
    }

    private static String word(Role role) {
        return switch (role) {
            case FOLLOWER -> "follower";
            case CANDIDATE -> "candidate";
            case LEADER -> "leader";
        };
    }
}
