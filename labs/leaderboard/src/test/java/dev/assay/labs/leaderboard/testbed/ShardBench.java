package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.SortedSets;
import dev.assay.kit.port.SortedSets.Scored;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.ShardedBoard;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.SimulatedSortedSets;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Servers, a process that moves and asks, and what it should find. */
public final class ShardBench {
    private static final String KEY = "lb";

    private final List<Long> bounds;
    private final World world;
    private final Instance mover;
    private final Instance reader;
    private final List<SimulatedSortedSets> shards = new ArrayList<>();
    private final Map<String, Long> totals = new TreeMap<>();
    private final boolean isHashed;
    private final LeaderboardSolution solution;
    private ShardedBoard board;
    private boolean chargesCosts;

    /** A board on as many shards as there are lower bounds of bands. A hash board uses only their number. */
    public ShardBench(
            LeaderboardSolution solution,
            Schedule schedule,
            boolean isHashed,
            List<Long> bounds,
            Latency latency,
            Faults faults) {
        World.Setup setup = World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(latency)
                .withFaults(faults);
        this.bounds = bounds;
        this.solution = solution;
        this.isHashed = isHashed;
        this.world = new World(setup);
        world.summarizeFailures();
        for (int i = 0; i < bounds.size(); i++) {
            this.shards.add(new SimulatedSortedSets(world, "shard " + i));
        }
        this.mover = world.instance("mover");
        this.reader = world.instance("reader");
        mover.whenDead(() -> board = newBoard());
        this.board = newBoard();
    }

    /** The board of another process on the same shards. */
    public ShardedBoard newBoard() {
        List<SortedSets> all = List.copyOf(shards);
        return isHashed ? solution.hashed(all) : solution.bands(all, bounds);
    }

    /** Makes a graded test fail for far too many calls or requested members. Other graded tests tolerate them. */
    public void chargeCosts() {
        chargesCosts = true;
    }

    private boolean exceedsBudget(long used, long budget) {
        return Conventions.exceeds(used, budget, chargesCosts ? 2 * budget + shards.size() : Long.MAX_VALUE);
    }

    /** The band of a total, by the definition. */
    int band(long total) {
        return (int) bounds.stream().filter(bound -> bound <= total).count() - 1;
    }

    /** Asks the board something when nothing else happens. */
    public <R> R ask(String what, Function<ShardedBoard, R> question) {
        return world.await(mover.begin(what, () -> question.apply(board)), 60_000);
    }

    /** The same, and it may make so many calls. */
    public <R> R ask(String what, int mostCalls, Function<ShardedBoard, R> question) {
        int before = mover.calls();
        R answer = ask(what, question);
        int calls = mover.calls() - before;
        Require.that(
                "budget",
                !exceedsBudget(calls, mostCalls),
                FixedText.of(
                        isHashed ? "A hash board" : "A board of bands",
                        " made more calls for one operation than the contract allows."),
                "On a " + (isHashed ? "hash board" : "board of bands") + ", the number of calls to shards for " + what
                        + " must be at most " + mostCalls + ", but was " + calls + ".");
        return answer;
    }

    /** Gives a user a new total while no call fails. */
    public void move(String user, long total) {
        long old = totals.getOrDefault(user, -1L);
        ask("move(" + user + ", " + old + ", " + total + ")", isHashed ? 1 : 2, one -> {
            one.move(user, old, total);
            return true;
        });
        totals.put(user, total);
    }

    /** On how many shards a user is. */
    public long copies(String user) {
        return shards.stream()
                .filter(shard ->
                        shard.members(KEY).stream().anyMatch(one -> one.member().equals(user)))
                .count();
    }

    /** At rest each user is once there, with the right total, in the right band. */
    public void requireContent() {
        int members = 0;
        for (int i = 0; i < shards.size(); i++) {
            for (Scored one : shards.get(i).members(KEY)) {
                members++;
                Long total = totals.get(one.member());
                Require.about(one.member())
                        .that(
                                "content",
                                total != null && total == one.score(),
                                "After every move() had succeeded, a shard held a total other than the user's latest.",
                                "The last move() gave '" + one.member() + "' the total " + total + ", but shard " + i
                                        + " of the " + (isHashed ? "hash board" : "bands " + bounds) + " holds "
                                        + one.score()
                                        + " for that user.");
                Require.about(one.member())
                        .that(
                                "content",
                                isHashed || band(total) == i,
                                "After all moves had succeeded, a user was in a band that does not contain the user's"
                                        + " total.",
                                "With the lower bounds " + bounds + ", move() must put '" + one.member()
                                        + "' with the total " + total + " into band " + band(total)
                                        + ", but put that user into band " + i + ".");
            }
        }
        for (String user : totals.keySet()) {
            long copies = copies(user);
            Require.about(user)
                    .that(
                            "content",
                            copies == 1,
                            "After all moves had succeeded, a user was not on exactly one shard.",
                            "After move() has succeeded, '" + user + "' must be on exactly one shard, but was on "
                                    + copies + ".");
        }
        Require.matches(
                "content",
                "After all calls of move() had succeeded, the shards did not hold each user exactly once.",
                "The number of members on all shards",
                totals.size(),
                members);
    }

    /** Every answer is that of a sorted list, and as cheap as it has to be. */
    public void requireAnswers() {
        requireTop(0);
        requireOrdinaryAnswers();
    }

    /** Like {@link #requireAnswers}, but without {@code top(0)}. */
    public void requireOrdinaryAnswers() {
        SortedList list = sorted();
        for (int k : new int[] {1, 2, 5, totals.size(), totals.size() + 3}) {
            requireTop(k);
        }
        totals.forEach((user, total) -> {
            int calls = isHashed ? shards.size() : shards.size() - band(total);
            Require.matches(
                    "rank",
                    "rank() did not return 1 plus the number of users with a higher total.",
                    "rank(" + user + ", " + total + ")",
                    list.rank(user),
                    ask("rank(" + user + ", " + total + ")", calls, one -> one.rank(user, total)));
        });
    }

    /** Requires that {@code top(k)} is right, and as cheap as it has to be. */
    public void requireTop(int k) {
        List<Ranked> expected = sorted().range(0, k);
        int bands = 0;
        for (long seen = 0; bands < shards.size() && seen < k; bands++) {
            int band = shards.size() - 1 - bands;
            seen += totals.values().stream()
                    .filter(total -> band(total) == band)
                    .count();
        }
        int before = world.calls().size();
        List<Ranked> actual = ask("top(" + k + ")", isHashed ? shards.size() : bands, one -> one.top(k));
        requireFewMembers(k, before);
        requireNobodyMissing(k, expected, actual);
        Require.matches(
                "top",
                "top() did not return the k highest totals with their ranks, and the larger id first among"
                        + " equal totals.",
                "top(" + k + ")",
                expected,
                actual);
    }

    /** No shard is asked for more than k members. */
    private void requireFewMembers(int k, int from) {
        world.calls().stream()
                .skip(k == 0 ? Long.MAX_VALUE : from)
                .map(PortCall::operation)
                .filter(operation -> operation.startsWith("zrevrange "))
                .forEach(operation -> {
                    String[] words = operation.split(" ", -1);
                    long last = Long.parseLong(words[3]);
                    boolean asksForAll = last < 0 || last == Long.MAX_VALUE;
                    long members = asksForAll ? Long.MAX_VALUE : last - Long.parseLong(words[2]) + 1;
                    Require.that(
                            "budget",
                            !exceedsBudget(members, k),
                            "top(k) asked a shard for more than k members.",
                            "top(" + k + ") may ask a shard for the ranks 0 to " + (k - 1) + " at most, but it called "
                                    + operation + ".");
                });
    }

    /** The best user is still in the lowest band, too, because whoever has moved her is about to take her out. */
    public void requireNobodyBehindGhost() {
        SortedList list = sorted();
        List<Ranked> expected = list.range(0, totals.size());
        String best = expected.getFirst().userId();
        if (band(expected.getFirst().score()) > 0) {
            ask("zadd", one -> shards.getFirst().zadd(KEY, 0, best));
            List<Ranked> actual = ask("top", one -> one.top(totals.size()));
            Require.matches(
                    "top",
                    "While one user was in two bands, top() did not list every user exactly once.",
                    "While " + best + " is in two bands, the number of users in top(" + totals.size() + ")",
                    totals.size(),
                    actual.size());
            requireNobodyMissing(totals.size(), expected, actual);
        }
    }

    /** Requires that every expected user is in the answer to {@code top(k)}. */
    public void requireNobodyMissing(int k, List<Ranked> expected, List<Ranked> actual) {
        List<String> there = actual.stream().map(Ranked::userId).toList();
        for (Ranked one : expected) {
            Require.that(
                    "top",
                    there.contains(one.userId()),
                    "One of the best k users was missing from top(k).",
                    "top(" + k + ") of the " + (isHashed ? "hash board" : "board of bands") + " must include '"
                            + one.userId() + "', who has rank " + one.rank() + ", but it listed " + there + ".");
        }
    }

    /** The users by their totals. */
    public SortedList sorted() {
        SortedList list = new SortedList();
        totals.forEach(list::set);
        return list;
    }

    /** The world that the shards are in. */
    public World world() {
        return world;
    }

    /** The process that moves users. It builds a new board when it dies. */
    public Instance mover() {
        return mover;
    }

    /** A second process, which only reads. */
    public Instance reader() {
        return reader;
    }

    /** The mover's board. */
    public ShardedBoard board() {
        return board;
    }

    /** The shards, in the order in which the board knows them. */
    public List<SimulatedSortedSets> shards() {
        return shards;
    }

    /** The total of each user. A test that moves a user by itself records the new total here. */
    public Map<String, Long> totals() {
        return totals;
    }
}
