package paxos;

import dev.assay.labs.paxos.Ballot;
import dev.assay.labs.paxos.PaxosContext;
import dev.assay.labs.paxos.PaxosNode;
import dev.assay.labs.paxos.Stable;
import dev.assay.labs.paxos.Vote;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Multi-Paxos in which every server is a full learner. */
public final class PaxosServer implements PaxosNode {
    private record Prepare(Ballot ballot, long after) {}
    private record Promise(Ballot ballot, Map<Long, Vote> votes) {}
    private record Accept(long slot, Vote vote) {}
    private record Accepted(long slot, Vote vote) {}
    private record Gossip(Ballot promised, boolean leads, long applied) {}
    private record Repair(Map<Long, String> commands) {}

    private PaxosContext ctx;
    private Stable disk;
    private long[] progress;
    private final TreeMap<Long, Map<Vote, BitSet>> heard = new TreeMap<>();
    private final TreeMap<Long, String> chosen = new TreeMap<>();
    private final TreeMap<Long, String> open = new TreeMap<>();
    private Map<Integer, Map<Long, Vote>> promises; // null unless this server campaigns
    private boolean leads;
    private long lastSlot;

    @Override
    public void start(PaxosContext context) {
        ctx = context;
        disk = context.stable();
        progress = new long[ctx.clusterSize()];
        ctx.setTimer("gossip", 80);
        postponeCampaign();
    }

    @Override
    public boolean isLeader() {
        return leads;
    }

    @Override
    public void submit(String command) {
        if (leads && !open.containsValue(command)) {
            propose(++lastSlot, command);
        }
    }

    @Override
    public void timer(String name) {
        if (name.equals("gossip")) {
            ctx.setTimer("gossip", 80);
            toAll(new Gossip(disk.promised(), leads, disk.applied()));
            new TreeMap<>(open).forEach(this::propose);
        } else if (!leads) {
            Ballot ballot = new Ballot(disk.promised().round() + 1, ctx.self());
            raise(ballot);
            promises = new HashMap<>();
            toAll(new Prepare(ballot, disk.applied()));
        }
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            case Prepare(Ballot ballot, long after) -> {
                if (raise(ballot)) {
                    to(from, new Promise(ballot, disk.votes(after + 1)));
                }
            }
            case Promise(Ballot ballot, Map<Long, Vote> votes) -> {
                if (promises != null && ballot.equals(disk.promised())) {
                    promises.put(from, votes);
                    if (promises.size() * 2 > ctx.clusterSize()) {
                        lead();
                    }
                }
            }
            case Accept(long slot, Vote vote) -> {
                if (raise(vote.ballot())) {
                    disk.accept(slot, vote);
                    toAll(new Accepted(slot, vote));
                }
            }
            case Accepted(long slot, Vote vote) -> count(from, slot, vote);
            case Gossip gossip -> hear(from, gossip);
            case Repair(Map<Long, String> commands) -> {
                chosen.putAll(commands);
                applyChosen();
            }
            default -> throw new IllegalArgumentException();
        }
    }

    private boolean raise(Ballot ballot) {
        int order = ballot.compareTo(disk.promised());
        if (order > 0) {
            disk.promise(ballot);
            leads = false;
            promises = null;
            open.clear();
            postponeCampaign();
        }
        return order >= 0;
    }

    private void postponeCampaign() {
        ctx.setTimer("campaign", 250 + ctx.random().nextInt(400));
    }

    private void lead() {
        TreeMap<Long, Vote> best = new TreeMap<>();
        for (Map<Long, Vote> votes : promises.values()) {
            votes.forEach((slot, vote) -> best.merge(slot, vote, (a, b) -> a.ballot().compareTo(b.ballot()) < 0 ? b : a));
        }
        promises = null;
        leads = true;
        lastSlot = Math.max(disk.applied(), best.isEmpty() ? 0 : best.lastKey());
        for (long slot = lastSlot, applied = disk.applied(); slot > applied; slot--) {
            propose(slot, best.containsKey(slot) ? best.get(slot).command() : Vote.NO_OP);
        }
    }

    private void propose(long slot, String command) {
        open.put(slot, command);
        toAll(new Accept(slot, new Vote(disk.promised(), command)));
    }

    private void count(int from, long slot, Vote vote) {
        BitSet voters = heard.computeIfAbsent(slot, key -> new HashMap<>()).computeIfAbsent(vote, key -> new BitSet());
        voters.set(from);
        if (voters.cardinality() * 2 > ctx.clusterSize()) {
            chosen.put(slot, vote.command());
        }
        applyChosen();
    }

    private void applyChosen() {
        while (chosen.containsKey(disk.applied() + 1)) {
            disk.apply(disk.applied() + 1, chosen.get(disk.applied() + 1));
        }
        chosen.headMap(disk.applied(), true).clear();
        heard.headMap(disk.applied(), true).clear();
        open.headMap(disk.applied(), true).clear();
    }

    private void hear(int from, Gossip gossip) {
        if (raise(gossip.promised()) && gossip.leads()) {
            postponeCampaign();
        }
        progress[from] = Math.max(progress[from], gossip.applied());
        long everywhere = Arrays.stream(progress).min().orElseThrow();
        if (everywhere > disk.discarded()) {
            disk.discard(everywhere);
        }
        Map<Long, String> missing = new TreeMap<>();
        for (long slot = Math.max(progress[from], disk.discarded()) + 1; slot <= disk.applied() && missing.size() < 16; slot++) {
            missing.put(slot, disk.command(slot));
        }
        if (from != ctx.self() && !missing.isEmpty()) {
            ctx.send(from, new Repair(missing));
        }
    }

    private void toAll(Record message) {
        for (int i = 1; i <= ctx.clusterSize(); i++) {
            to((ctx.self() + i) % ctx.clusterSize(), message);
        }
    }

    private void to(int server, Record message) {
        if (server == ctx.self()) {
            receive(server, message);
        } else {
            ctx.send(server, message);
        }
    }
}
