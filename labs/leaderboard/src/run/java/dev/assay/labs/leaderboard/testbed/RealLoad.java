package dev.assay.labs.leaderboard.testbed;

import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.Topic;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.runner.Environment;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCaller;
import dev.assay.simulator.Violation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Wins, some of them sent twice, and queries. In the end every view of the board must agree with the log. */
final class RealLoad implements Workload {
    private static final int PLAYERS = 50;

    private final Environment environment;
    private final HttpCaller http;

    RealLoad(Environment environment) {
        this.environment = environment;
        this.http = new HttpCaller(environment);
    }

    @Override
    public void send(int number) throws IOException, InterruptedException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int process = number % environment.processes().size();
        if (random.nextInt(5) == 0) {
            http.get(process, "/top", RealRun.Board.class);
            return;
        }
        int event = random.nextInt(10) == 0 ? random.nextInt(number + 1) : number;
        RealRun.Win win = new RealRun.Win("load-" + event, "player-" + event % PLAYERS, random.nextInt(1, 101));
        http.post(process, "/win", win, RealRun.Appended.class);
    }

    @Override
    public void checkSettled() throws IOException, InterruptedException {
        String month = RealRun.month(environment);
        List<Ranked> expected =
                Truth.of(partition -> entries(Schema.GAME_SCORE, partition)).board(month);
        String all = "?k=" + RealRun.MAX_ROWS;
        for (int process = 0; process < environment.processes().size(); process++) {
            String name = "the board of " + environment.processes().get(process);
            require(
                    name,
                    expected,
                    http.get(process, "/top" + all, RealRun.Board.class).rows());
        }
        List<LogEntry<Snapshot>> pushes = entries(RealRun.PUSHES, 0);
        require(
                "the last push",
                expected.stream().limit(LeaderboardConfig.standard().topK()).toList(),
                pushes.isEmpty()
                        ? List.of()
                        : pushes.getLast().value().rows().stream()
                                .map(row -> new Ranked(row.userId(), row.score(), row.rank()))
                                .toList());
        require(
                "the hash board",
                byTotal(expected),
                http.get(0, "/sharded-top" + all, RealRun.Board.class).rows());
    }

    /** A sharded board knows nothing of when a total was reached. */
    private static List<Ranked> byTotal(List<Ranked> board) {
        return board.stream()
                .sorted(Comparator.comparingLong(Ranked::score)
                        .thenComparing(Ranked::userId)
                        .reversed())
                .map(row -> new Ranked(
                        row.userId(),
                        row.score(),
                        1
                                + board.stream()
                                        .filter(other -> other.score() > row.score())
                                        .count()))
                .toList();
    }

    private static void require(String view, List<Ranked> expected, List<Ranked> actual) {
        for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
            if (!describe(expected, i).equals(describe(actual, i))) {
                throw Violation.of(
                        "board",
                        "A board did not agree with the log.",
                        "Row %d of %s has %s, but the log gives %s."
                                .formatted(i + 1, view, describe(actual, i), describe(expected, i)));
            }
        }
    }

    private static String describe(List<Ranked> board, int index) {
        Ranked row = index < board.size() ? board.get(index) : null;
        return row == null
                ? "nobody"
                : "%s with %d points and rank %d".formatted(row.userId(), row.score(), row.rank());
    }

    @Override
    public String checkHistory() {
        List<LogEntry<Snapshot>> pushes = entries(RealRun.PUSHES, 0);
        long previous = 0;
        for (LogEntry<Snapshot> push : pushes) {
            if (push.value().version() <= previous) {
                throw Violation.of(
                        "version",
                        "The version of a push was not larger than those of all earlier pushes.",
                        "A push has version %d, after version %d."
                                .formatted(push.value().version(), previous));
            }
            previous = push.value().version();
        }
        return "Both instances, the last of %d pushes and the hash board agree with the log of wins."
                .formatted(pushes.size());
    }

    private <V> List<LogEntry<V>> entries(Topic<V> topic, int partition) {
        return environment.log().read(topic, partition, 0, Integer.MAX_VALUE, 0);
    }
}
