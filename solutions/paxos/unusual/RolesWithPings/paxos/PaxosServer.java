package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Multi-Paxos with separate roles. A server's own acceptor is asked like any other, and can refuse. */
public final class PaxosServer implements PaxosNode {
    private record Ping(long applied, Ballot promised) {}
    private record Proposal(long slot, String command) {}
    private record P1a(Ballot ballot, long firstSlot) {}
    private record P1b(Ballot asked, Ballot promised, Map<Long, Vote> votes) {}
    private record P2a(long slot, Vote vote) {}
    private record P2b(long slot, Ballot asked, Ballot promised) {}
    private record Decisions(Map<Long, String> commands) {}

    private static final long PING_MS = 60;
    private static final long SUSPECT_MS = 400;

    private PaxosContext ctx;
    private Stable disk;
    private final List<Record> local = new ArrayList<>();
    private long[] heardAt;
    private long[] appliedBy;
    private final Replica replica = new Replica();
    private final Leader leader = new Leader();

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = ctx.stable();
        heardAt = new long[ctx.clusterSize()];
        Arrays.fill(heardAt, ctx.now());
        appliedBy = new long[ctx.clusterSize()];
        ctx.setTimer("ping", PING_MS);
    }

    @Override
    public boolean isLeader() {
        return leader.isActive;
    }

    @Override
    public void submit(String command) {
        replica.request(command);
        drain();
    }

    @Override
    public void receive(int from, Record message) {
        heardAt[from] = ctx.now();
        dispatch(from, message);
        drain();
    }

    @Override
    public void timer(String name) {
        ctx.setTimer("ping", PING_MS);
        toAll(new Ping(disk.applied(), disk.promised()));
        leader.tick();
        drain();
    }

    private int highestLiveServer() {
        int server = ctx.clusterSize() - 1;
        while (server > ctx.self() && ctx.now() - heardAt[server] > SUSPECT_MS) {
            server--;
        }
        return server;
    }

    private void drain() {
        while (!local.isEmpty()) {
            dispatch(ctx.self(), local.removeFirst());
        }
    }

    private void dispatch(int from, Record message) {
        switch (message) {
            case P1a request -> {
                promiseAtLeast(request.ballot());
                to(from, new P1b(request.ballot(), disk.promised(), disk.votes(request.firstSlot())));
            }
            case P2a request -> {
                promiseAtLeast(request.vote().ballot());
                if (disk.promised().equals(request.vote().ballot())) {
                    disk.accept(request.slot(), request.vote());
                }
                to(from, new P2b(request.slot(), request.vote().ballot(), disk.promised()));
            }
            case Ping ping -> {
                leader.notice(ping.promised());
                replica.compare(from, ping.applied());
            }
            case Decisions decisions -> replica.learn(decisions.commands());
            case Proposal proposal -> leader.propose(proposal);
            case P1b reply -> leader.scouted(from, reply);
            case P2b reply -> leader.commanded(from, reply);
            default -> throw new IllegalArgumentException();
        }
    }

    private void promiseAtLeast(Ballot ballot) {
        if (ballot.compareTo(disk.promised()) > 0) {
            disk.promise(ballot);
        }
    }

    private void toAll(Record message) {
        for (int server = 0; server < ctx.clusterSize(); server++) {
            to(server, message);
        }
    }

    private void to(int server, Record message) {
        if (server == ctx.self()) {
            local.add(message);
        } else {
            ctx.send(server, message);
        }
    }

    private final class Replica {
        private final TreeMap<Long, String> decisions = new TreeMap<>();

        void request(String command) {
            if (leader.isActive) {
                to(ctx.self(), new Proposal(leader.lastSlot + 1, command));
            }
        }

        void learn(Map<Long, String> commands) {
            decisions.putAll(commands);
            for (long slot = disk.applied() + 1; decisions.containsKey(slot); slot++) {
                disk.apply(slot, decisions.get(slot));
            }
            decisions.headMap(disk.applied(), true).clear();
        }

        void compare(int server, long applied) {
            appliedBy[server] = Math.max(appliedBy[server], applied);
            disk.discard(Arrays.stream(appliedBy).min().orElseThrow());
            Map<Long, String> missing = new HashMap<>();
            for (long slot = Math.max(appliedBy[server], disk.discarded()) + 1; slot <= disk.applied(); slot++) {
                missing.put(slot, disk.command(slot));
            }
            if (!missing.isEmpty()) {
                to(server, new Decisions(missing));
            }
        }
    }

    private record Scout(Set<Integer> adopters, TreeMap<Long, Vote> votes) {}

    private record Commander(Vote vote, Set<Integer> voters) {}

    private final class Leader {
        private Ballot ballot = Ballot.NONE;
        private Ballot highestSeen = Ballot.NONE;
        private Scout scout;
        private final TreeMap<Long, Commander> commanders = new TreeMap<>();
        private boolean isActive;
        private long lastSlot;

        void tick() {
            notice(disk.promised());
            if (isActive) {
                commanders.forEach((slot, commander) -> toAll(new P2a(slot, commander.vote())));
            } else if (highestLiveServer() == ctx.self()) {
                if (scout == null) {
                    ballot = new Ballot(highestSeen.round() + 1, ctx.self());
                    disk.promise(ballot); // so that a restart cannot lead to the same ballot
                    scout = new Scout(new HashSet<>(), new TreeMap<>());
                }
                toAll(new P1a(ballot, disk.applied() + 1));
            }
        }

        void notice(Ballot other) {
            if (other.compareTo(highestSeen) > 0) {
                highestSeen = other;
            }
            if (other.compareTo(ballot) > 0) {
                isActive = false;
                scout = null;
                commanders.clear();
            }
        }

        void scouted(int from, P1b reply) {
            notice(reply.promised());
            if (scout == null || !reply.asked().equals(ballot)) {
                return;
            }
            scout.adopters().add(from);
            reply.votes().forEach((slot, vote) ->
                    scout.votes().merge(slot, vote, (a, b) -> a.ballot().compareTo(b.ballot()) > 0 ? a : b));
            if (scout.adopters().size() > ctx.clusterSize() / 2) {
                TreeMap<Long, Vote> votes = scout.votes();
                scout = null;
                isActive = true;
                lastSlot = disk.applied();
                while (votes.higherKey(lastSlot) != null) {
                    Vote vote = votes.get(lastSlot + 1);
                    propose(new Proposal(lastSlot + 1, vote == null ? Vote.NO_OP : vote.command()));
                }
            }
        }

        void propose(Proposal proposal) {
            if (isActive && proposal.slot() == lastSlot + 1) {
                Vote vote = new Vote(ballot, proposal.command());
                commanders.put(++lastSlot, new Commander(vote, new HashSet<>()));
                toAll(new P2a(lastSlot, vote));
            }
        }

        void commanded(int from, P2b reply) {
            notice(reply.promised());
            Commander commander = commanders.get(reply.slot());
            if (commander != null && reply.asked().equals(ballot)) {
                commander.voters().add(from);
                if (commander.voters().size() > ctx.clusterSize() / 2) {
                    commanders.remove(reply.slot());
                    toAll(new Decisions(Map.of(reply.slot(), commander.vote().command())));
                }
            }
        }
    }
}
