package dev.assay.labs.hashing.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.labs.hashing.Hasher;
import dev.assay.labs.hashing.HashingSolution;
import dev.assay.labs.hashing.Jump;
import dev.assay.labs.hashing.Maglev;
import dev.assay.labs.hashing.Partitioner;
import dev.assay.labs.hashing.Rendezvous;
import dev.assay.labs.hashing.testbed.Costs;
import dev.assay.labs.hashing.testbed.Counting;
import dev.assay.labs.hashing.testbed.Inputs;
import dev.assay.labs.hashing.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Modulo, rendezvous hashing, Maglev and jump hash on random inputs. */
@Part(id = Part.STRESS, title = "Stress")
final class PartitionerStress {
    /** The buckets of the keys -3 to 4 among 2^31 - 1, where any other arithmetic shows. */
    private static final List<Integer> KNOWN_BUCKETS =
            List.of(234280382, 1696996329, 699554662, 0, 262355607, 736532115, 1315363102, 1713570006);

    /** Makes a partitioner of a list that its caller changes afterwards. */
    private static <P extends Partitioner> P made(
            BiFunction<Hasher, List<String>, P> make, Hasher hasher, List<String> nodes) {
        List<String> passed = new ArrayList<>(nodes);
        P made = make.apply(hasher, passed);
        Require.matches(
                "list",
                "modulo(), rendezvous() or maglev() changed the caller's list of nodes. It must work on a copy.",
                "The caller's list of nodes after the call",
                nodes,
                passed);
        passed.replaceAll(_ -> "changed by the caller");
        return made;
    }

    /** The bids as the hasher has returned them, which is how the calls of a report show them. */
    private static Map<String, Long> asLongs(Map<String, BigInteger> bids) {
        Map<String, Long> longs = new TreeMap<>();
        bids.forEach((node, bid) -> longs.put(node, bid.longValue()));
        return longs;
    }

    private static void requireOwners(Partitioner partitioner, List<String> table, Hasher hasher, List<String> keys) {
        for (String key : keys) {
            BigInteger position = new BigInteger(Long.toUnsignedString(hasher.hash(key)));
            int index = position.mod(BigInteger.valueOf(table.size())).intValue();
            Require.matches(
                    "owner",
                    "owner() of a modulo partitioner or a Maglev table did not return the entry at the key's unsigned"
                            + " hash modulo the number of entries.",
                    "owner() of the key at " + hasher.hash(key) + ", which read as unsigned is entry " + index + " of "
                            + table.size() + ",",
                    table.get(index),
                    partitioner.owner(key));
        }
    }

    @Test
    @Check(
            id = "X5",
            title = "Modulo on random nodes and keys",
            schedules = 8,
            hint = "The owner is the node whose index in the given list is the key's hash modulo the list's size. Use"
                    + " the given hasher and Long.remainderUnsigned, and keep an unchanged copy of the list.",
            hintFor = "owner")
    void modulo(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("nodes");
            Hasher hasher = Hashers.draw(schedule);
            List<String> names = Inputs.confusable(random, 9);
            List<String> nodes = Stream.generate(() -> Draw.from(random, names))
                    .limit(Draw.scaled(random, 1, 300))
                    .toList();
            List<String> keys = Inputs.confusable(random, random.nextInt(40));
            Partitioner modulo = made(solution::modulo, hasher, nodes);
            requireOwners(modulo, nodes, hasher, keys);
            Set<String> moving = keys.stream().filter(_ -> random.chance(300)).collect(Collectors.toSet());
            Partitioner after = key -> moving.contains(key)
                    ? Draw.from(
                            schedule.stream(key),
                            Draw.confusables(modulo.owner(key).isEmpty() ? "new" : modulo.owner(key), ""))
                    : Inputs.copy(modulo.owner(key));
            Require.matches(
                    "moved",
                    "moved() did not return the number of keys whose owners before and after are not equal.",
                    "moved() for " + keys.size() + " keys",
                    moving.size(),
                    solution.moved(modulo, after, keys));
        });
    }

    @Test
    @Check(id = "X6", title = "Rendezvous hashing on random nodes and keys", schedules = 8)
    void rendezvous(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("nodes");
            Counting hasher = new Counting(Hashers.draw(schedule));
            List<String> nodes = Inputs.confusable(random, random.chance(50) ? 70 : 1 + random.nextInt(9));
            List<String> keys = Inputs.confusable(random, Draw.oneOf(random, 2, 5, 12));
            Rendezvous rendezvous = made(solution::rendezvous, hasher, nodes);
            for (int step = 0; step < 16; step++) {
                String key = Draw.from(random, keys);
                int count = Draw.oneOf(random, 1, 2, 3, nodes.size(), 100);
                Map<String, BigInteger> bids = new TreeMap<>();
                nodes.forEach(
                        node -> bids.put(node, new BigInteger(Long.toUnsignedString(hasher.hash(node + "/" + key)))));
                List<String> top = Returned.list("top()", String.class, rendezvous.top(key, count));
                boolean isRight = top.size() == Math.min(count, nodes.size())
                        && IntStream.range(0, top.size()).allMatch(rank -> hasRank(top.get(rank), rank, bids));
                Require.that(
                        "rendezvous",
                        isRight,
                        "The winners were not the highest bidders, best first.",
                        "With the bids " + asLongs(bids) + ", read as unsigned, top(key, " + count
                                + ") must list the highest bidders, best first, but is " + top + ".");
                Require.matches(
                        "rendezvous",
                        "Rendezvous.owner() did not return the node with the highest bid for the key, which is the"
                                + " first node of top().",
                        "With the bids " + bids + ", owner()",
                        top.getFirst(),
                        rendezvous.owner(key));
                Situation.TIED_BIDS.reachedIf(Set.copyOf(bids.values()).size() < bids.size());
                if (Conventions.areEnforced()) { // of the graded tests, only F3 charges for hashes
                    Costs.ofBids(rendezvous, hasher, nodes.size(), key, count);
                }
            }
        });
    }

    /** Whether exactly so many nodes beat this one. */
    private static boolean hasRank(String node, int rank, Map<String, BigInteger> bids) {
        return bids.containsKey(node)
                && rank
                        == bids.keySet().stream()
                                .filter(other -> {
                                    int order = bids.get(other).compareTo(bids.get(node));
                                    return order > 0 || (order == 0 && other.compareTo(node) < 0);
                                })
                                .count();
    }

    @Test
    @Check(
            id = "X7",
            title = "Maglev tables of random sizes",
            schedules = 6,
            hint = "A key's owner is the table's entry at the key's unsigned hash modulo the size of the table.",
            hintFor = "owner")
    void maglev(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("table");
            Hasher hasher = Hashers.draw(schedule);
            int size = Draw.oneOf(random, 2, 3, 5, 7, 13, 31, 263);
            List<String> backends = Inputs.confusable(random, Draw.scaled(random, 1, size));
            Situation.FULL_TABLE.reachedIf(backends.size() == size);
            Maglev maglev = made((one, nodes) -> solution.maglev(one, nodes, size), hasher, backends);
            List<String> table = Returned.list("table()", String.class, maglev.table());
            Require.matches(
                    "maglev",
                    "table() did not return a list with as many entries as the size that was passed to maglev().",
                    "The size of the table",
                    size,
                    table.size());
            requireTurns(table, backends.stream().sorted().toList(), hasher);
            requireOwners(maglev, table, hasher, Inputs.confusable(random, 30));
        });
    }

    /** Reads from a finished table in which turn each entry was taken; nobody may have passed over a free entry. */
    static void requireTurns(List<String> table, List<String> backends, Hasher hasher) {
        int size = table.size();
        int[] takenIn = new int[size];
        int[] firstPassedIn = new int[size];
        Arrays.fill(takenIn, size);
        Arrays.fill(firstPassedIn, size);
        for (int rank = 0; rank < backends.size(); rank++) {
            String backend = backends.get(rank);
            int entry = (int) Long.remainderUnsigned(hasher.hash(backend + "#offset"), size);
            int skip = (int) Long.remainderUnsigned(hasher.hash(backend + "#skip"), size - 1) + 1;
            for (int step = 0, turn = rank; step < size && turn < size; step++, entry = (entry + skip) % size) {
                if (table.get(entry).equals(backend)) {
                    takenIn[entry] = turn;
                    turn += backends.size();
                } else {
                    firstPassedIn[entry] = Math.min(firstPassedIn[entry], turn);
                }
            }
        }
        Optional<Integer> wrong = IntStream.range(0, size)
                .filter(entry -> takenIn[entry] >= firstPassedIn[entry])
                .boxed()
                .min(Comparator.comparingInt(entry -> firstPassedIn[entry]));
        wrong.ifPresent(entry -> {
            throw Violation.of(
                    "maglev",
                    "A backend did not get the next free entry of its permutation in its turn.",
                    "In a table of " + size + " for " + backends + ", entry " + entry + " is \"" + table.get(entry)
                            + "\", but it is the next free entry of \""
                            + backends.get(firstPassedIn[entry] % backends.size())
                            + "\" in turn " + firstPassedIn[entry] + ", counted from 0.");
        });
    }

    @Test
    @Check(id = "X8", title = "Jump hash on random keys and numbers of buckets")
    void jump(HashingSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("keys");
            Jump jump = solution.jump();
            Require.refused("bucket(1, 0)", IllegalArgumentException.class, () -> jump.bucket(1, 0));
            Require.refused("bucket(1, -1)", IllegalArgumentException.class, () -> jump.bucket(1, -1));
            for (int round = 1; round <= 500; round++) {
                long key = random.chance(100) ? Draw.from(random, Inputs.EXTREME_JUMP_KEYS) : random.nextBits();
                int fewer = Draw.scaled(random, 1, round < 400 ? round : Integer.MAX_VALUE - 1);
                int more = Draw.scaled(random, fewer + 1, (int) Math.min(Integer.MAX_VALUE, 2L * fewer));
                int before = jump.bucket(key, fewer);
                int after = jump.bucket(key, more);
                Require.that(
                        "jump",
                        before >= 0 && before < fewer && (after == before || (after >= fewer && after < more)),
                        "A bucket was out of range, or a key moved to a bucket that is not new.",
                        "Key " + key + " is in bucket " + before + " of " + fewer + ", and in bucket " + after + " of "
                                + more + ". Its bucket must exist, and it may only move to a new one.");
            }
            Require.matches(
                    "jump",
                    "For negative and small keys among 2^31 - 1 buckets, bucket() did not return what the published"
                            + " jump hash algorithm gives.",
                    "The list of buckets for the keys -3 to 4 among 2^31 - 1",
                    KNOWN_BUCKETS,
                    LongStream.rangeClosed(-3, 4)
                            .mapToObj(key -> jump.bucket(key, Integer.MAX_VALUE))
                            .toList());
            Costs.ofJumps(jump);
        });
    }
}
