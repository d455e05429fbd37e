package dev.assay.labs.hashing.stress;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.labs.hashing.Arc;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Ring;
import dev.assay.labs.hashing.testbed.ArcRules;
import dev.assay.labs.hashing.testbed.Circle;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Refusals;
import dev.assay.labs.hashing.testbed.RingRules;
import dev.assay.labs.hashing.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LastQuery;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Random changes of a ring, with none, one or many lookups between them. */
final class RingHistory {
    /** The answers that a history checks, so that it needs no code of a later step. */
    enum Subject {
        OWNERS,
        ARCS,
        REPLICAS
    }

    private final Subject subject;
    private final CallLog log;
    private final RandomStream random;
    private final Hasher hasher;
    private final int vnodes;
    private final Ring ring;
    /** Has the same nodes at other positions, which shows state that rings share by mistake. */
    private final Ring twin;

    private final List<String> names;
    private final List<String> keys;
    private final Map<String, Integer> lastWeights = new HashMap<>();
    private final LastQuery lastQuery = new LastQuery();
    private Circle circle = Circle.EMPTY;

    static void run(HashingSolution solution, Schedule schedule, Subject subject) {
        CallLog.run(log -> new RingHistory(solution, schedule, subject, log).run());
    }

    private RingHistory(HashingSolution solution, Schedule schedule, Subject subject, CallLog log) {
        this.subject = subject;
        this.log = log;
        random = schedule.stream("changes");
        boolean isLarge = random.chance(subject == Subject.REPLICAS ? 100 : 20);
        Hasher drawn = isLarge ? Inputs.hasher(schedule) : Hashers.draw(schedule);
        boolean hasOnePosition = !isLarge && schedule.stream("one position").chance(120);
        hasher = RingRules.toleratingTriples(solution, hasOnePosition ? _ -> drawn.hash("") : drawn);
        vnodes = isLarge ? 1 : Draw.oneOf(random, 1, 1, 1, 2, 2, 3, 12);
        names = Inputs.confusable(random, isLarge ? 80 : Draw.oneOf(random, 2, 3, 4, 6, 9));
        keys = Inputs.confusable(random, 6);
        keys.add(names.getFirst() + "#0");
        log.add("a ring with vnodesPerWeight", vnodes);
        ring = solution.ring(hasher, vnodes);
        twin = solution.ring(Inputs.hasher(schedule.part("twin")), 1);
    }

    private void run() {
        names.stream().skip(4).forEach(node -> change(node, false));
        boolean isObserved = true;
        for (int step = 0; step < 16; step++) {
            if (random.chance(200) && !isMisuseRefused()) {
                return;
            }
            change(Inputs.copy(Draw.from(random, names)), subject == Subject.ARCS);
            Situation.UNOBSERVED_CHANGES.reachedIf(!isObserved);
            isObserved = random.chance(600);
            if (isObserved) {
                lookups();
            }
        }
    }

    /** Adds the node if it is absent, and removes it otherwise. */
    private void change(String node, boolean checksArcs) {
        Circle before = circle;
        boolean joins = !before.nodes().contains(node);
        List<Arc> arcs;
        if (joins) {
            int weight =
                    vnodes == 1 && names.size() < 5 && random.chance(15) ? 260 : Draw.oneOf(random, 1, 1, 1, 2, 3, 5);
            Situation.REFILLED.reachedIf(before.points().isEmpty() && !lastWeights.isEmpty());
            Situation.NEW_WEIGHT.reachedIf(lastWeights.getOrDefault(node, weight) != weight);
            lastWeights.put(node, weight);
            log.add("add", node, weight);
            twin.add(node);
            arcs = ring.add(node, weight);
            circle = before.with(node, vnodes * weight, hasher);
        } else {
            log.add("remove", node);
            twin.remove(node);
            arcs = ring.remove(node);
            circle = before.without(node);
            long position = hasher.hash(node + "#0");
            Situation.TRIPLE_COLLISION.reachedIf(circle.points().stream()
                            .filter(point -> point.position() == position)
                            .distinct()
                            .count()
                    > 1);
        }
        if (checksArcs) {
            List<Arc> returned = ArcRules.returned(arcs);
            arcs(
                    ArcRules.withoutRepeats(returned, hasher, node, vnodes * lastWeights.get(node)),
                    joins,
                    before,
                    circle);
        }
    }

    /** Makes a call that must be refused and change nothing. Other tests charge for accepting it. */
    private boolean isMisuseRefused() {
        String node = Draw.from(random, names);
        boolean isPresent = circle.nodes().contains(node);
        if (isPresent || random.chance(500)) {
            int weight = isPresent ? Draw.oneOf(random, 0, 1, 4) : 0;
            log.add("an invalid add", node, weight);
            return Refusals.isRefused(() -> ring.add(node, weight));
        }
        log.add("an invalid remove", node);
        return Refusals.isRefused(() -> ring.remove(node));
    }

    private void lookups() {
        if (!circle.points().isEmpty()) {
            lastQuery.repeat();
            for (int i = Draw.oneOf(random, 1, 2, 6); i > 0; i--) {
                String key = Draw.from(random, keys);
                int count = Draw.oneOf(random, 1, 2, 3, 3, 5, circle.nodes().size(), 100);
                String firstOwner = circle.ownerAt(hasher.hash(key));
                twin.owner(key);
                lastQuery.ask(() -> lookup(key, count, firstOwner));
            }
        }
        if (subject == Subject.OWNERS && random.chance(500)) {
            Require.matches(
                    "nodes",
                    "After calls of add() and remove(), nodes() did not return exactly the nodes on the ring, in"
                            + " ascending order.",
                    "The result of nodes()",
                    circle.nodes(),
                    RingRules.nodes(ring));
        }
    }

    private void lookup(String key, int count, String firstOwner) {
        long position = hasher.hash(key);
        String owner = circle.ownerAt(position);
        String where = " of \"" + key + "\" at " + position;
        Situation.STALE_ANSWER.reachedIf(subject != Subject.ARCS && !owner.equals(firstOwner));
        if (subject == Subject.OWNERS) {
            Require.matches(
                    "owner",
                    "After calls of add() and remove(), owner() did not return the node of the first point at or"
                            + " after the key, among the nodes that are now on the ring.",
                    "With " + circle.shown() + ", owner()" + where,
                    owner,
                    ring.owner(key));
        } else if (random.chance(300)) {
            ring.owner(key); // may fill a cache that the other methods use
        }
        if (subject == Subject.REPLICAS) {
            List<String> walk = circle.walkFrom(position);
            Situation.HIDDEN_NODE.reachedIf(
                    count == 100 && walk.size() < circle.nodes().size());
            Situation.LONG_LIST.reachedIf(Math.min(count, walk.size()) > 64);
            Require.matches(
                    "replicas",
                    "replicas() did not return the owners of the points from the first point at or after the"
                            + " key onwards, clockwise and each node once.",
                    "With " + circle.shown() + ", replicas(key, " + count + ")" + where,
                    walk.subList(0, Math.min(count, walk.size())),
                    Returned.list("replicas()", String.class, ring.replicas(key, count)));
        }
    }

    private static void arcs(List<Arc> arcs, boolean joins, Circle before, Circle after) {
        boolean isOnlyNode = before.points().isEmpty() || after.points().isEmpty();
        ArcRules.requireCount(
                arcs, Math.abs(after.points().size() - before.points().size()), isOnlyNode);
        if (isOnlyNode) {
            return;
        }
        Set<Long> edges = new TreeSet<>(List.of(-1L));
        (joins ? after : before).points().forEach(point -> edges.add(point.position()));
        arcs.forEach(arc -> edges.addAll(List.of(arc.fromExclusive(), arc.toInclusive())));
        for (long edge : edges) {
            for (long position : new long[] {edge, edge + 1}) {
                ArcRules.requireAt(position, joins, arcs, before.ownerAt(position), after.ownerAt(position));
            }
        }
    }
}
