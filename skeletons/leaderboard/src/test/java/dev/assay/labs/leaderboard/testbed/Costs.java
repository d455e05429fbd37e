package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Require;
import dev.assay.exam.Work;
import dev.assay.labs.leaderboard.RankedSet;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Mix;
import java.util.function.IntConsumer;

/** What each kind of operation costs in a set of n, by the grader's counters. */
public record Costs(Work set, Work add, Work remove, Work rank, Work above, Work range, Work around) {
    private static final int OPERATIONS = 400;
    private static final int LITTLE = 150;

    /** Measures a set whose n members are called n0, n1 and so on. New scores are below {@code scores}. */
    public static Costs of(RankedSet set, int n, int scores) {
        return new Costs(
                many(i -> set.set("n" + any(i, 1, n), any(i, 2, scores))),
                many(i -> set.add("n" + any(i, 3, n), 1 + any(i, 4, 50))),
                many(i -> {
                    String member = "n" + any(i, 9, n);
                    set.remove(member);
                    set.set(member, any(i, 2, scores));
                }),
                many(i -> set.rank("n" + any(i, 5, n))),
                many(i -> set.countAbove(any(i, 6, scores))),
                many(i -> set.range(any(i, 7, n), 5)),
                many(i -> set.around("n" + any(i, 8, n), 3, 3)));
    }

    private static Work many(IntConsumer operation) {
        return Work.of(() -> {
            for (int i = 0; i < OPERATIONS; i++) {
                operation.accept(i);
            }
        });
    }

    /** Requires logarithmic growth from a set with 1/{@code times} of the members; {@code where} is fixed text. */
    public void requireGrowth(Costs few, int times, String where) {
        grown("set()", set, few.set, times, where);
        grown("add()", add, few.add, times, where);
        grown("remove() and set()", remove, few.remove, times, where);
        grown("rank()", rank, few.rank, times, where);
        grown("countAbove()", above, few.above, times, where);
        grown("range()", range, few.range, times, where);
        grown("around()", around, few.around, times, where);
    }

    private static void grown(String what, Work many, Work few, int members, String where) {
        // Where an operation is very cheap, as of a set of which all have the same score, a few levels more are not
        // growth.
        Require.that(
                "cost",
                !few.isCounted() || many.steps() <= 3 * few.steps() + LITTLE * OPERATIONS,
                FixedText.of("The cost of ", what, " grew faster than O(log n) with more members", where, "."),
                what + " must take O(log n) time. With " + members + " times as many members" + where
                        + ", it may cost about 3 times as many instructions, but it cost "
                        + Math.round(10 * many.stepsPerStepOf(few)) / 10.0 + " times as many.");
    }

    private static int any(int i, int what, int bound) {
        return (int) Mix.bounded(Mix.of(7, "cost", i, what), bound);
    }
}
