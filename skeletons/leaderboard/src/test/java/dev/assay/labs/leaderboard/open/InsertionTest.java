package dev.assay.labs.leaderboard.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.RankedSet;
import dev.assay.labs.leaderboard.testbed.SortedList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests for the early tasks of step A. No member is removed or gets a new score. */
@Part(id = "P", title = "Public tests")
final class InsertionTest {
    private static final int MEMBERS = 40;

    /** Inserts members out of order and with ties, and runs a check after each one. */
    private static void afterEachInsertion(RankedSet set, SortedList model, Consumer<String> check) {
        for (int i = 0; i < MEMBERS; i++) {
            long score = (i * 7L) % 17;
            set.set("u" + i, score);
            model.set("u" + i, score);
            check.accept("After insertion " + (i + 1) + ", set(u" + i + ", " + score + "), ");
        }
    }

    private static void returns(String rule, String call, Object expected, Object actual) {
        Require.matches(rule, "A query's result differed from that of a sorted list.", call, expected, actual);
    }

    @Test
    @Check(id = "P24", title = "Ranked set: scores and ranks after insertions")
    void ranks(LeaderboardSolution solution) {
        RankedSet set = solution.rankedSet();
        SortedList model = new SortedList();
        afterEachInsertion(set, model, after -> {
            returns("size", after + "size()", model.size(), set.size());
            returns("above", after + "countAbove(7)", model.countAbove(7), set.countAbove(7));
            for (String member : model.members()) {
                returns("score", after + "score(" + member + ")", model.score(member), set.score(member));
                returns("rank", after + "rank(" + member + ")", model.rank(member), set.rank(member));
            }
        });
    }

    @Test
    @Check(id = "P25", title = "Ranked set: ranges and neighbours after insertions")
    void ranges(LeaderboardSolution solution) {
        RankedSet set = solution.rankedSet();
        SortedList model = new SortedList();
        afterEachInsertion(set, model, after -> {
            int middle = model.size() / 2;
            returns("range", after + "range(" + middle + ", 3)", model.range(middle, 3), set.range(middle, 3));
            returns("around", after + "around(u1, 2, 1)", model.around("u1", 2, 1), set.around("u1", 2, 1));
        });
    }
}
