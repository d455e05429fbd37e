package dev.assay.labs.leaderboard.testbed;

import dev.assay.kit.port.Log;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Push;
import dev.assay.kit.port.Topic;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardPorts;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.ShardedBoard;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.runner.Backend;
import dev.assay.runner.Deployment;
import dev.assay.runner.Environment;
import dev.assay.runner.Host;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCall;
import dev.assay.runner.http.HttpCaller;
import dev.assay.runner.http.HttpEndpoint;
import dev.assay.runner.http.HttpReply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Two instances of the service, with their rows in PostgreSQL and the log of wins in Redis streams. The first instance
 * also publishes snapshots, and copies its totals into the student's hash board on Redis sorted sets.
 */
public final class RealRun implements Deployment<LeaderboardSolution> {
    /** What was pushed. Browsers follow it through either instance. */
    static final Topic<Snapshot> PUSHES = new Topic<>("pushes", Snapshot.class, 1);

    static final int MAX_ROWS = 100_000;

    private static final int PUBLISHER = 0;
    private static final int MAX_POINTS = 100;
    private static final long COPY_MILLIS = 500;
    private static final long LONG_POLL_MILLIS = 2_000;

    record Win(String eventId, String userId, long points) {}

    record Appended(long offset) {}

    record Board(List<Ranked> rows) {}

    private record Pushed(long next, Snapshot snapshot) {}

    static String month(Environment environment) {
        return Truth.month(environment.time().now());
    }

    @Override
    public List<String> processes() {
        return List.of("a", "b");
    }

    @Override
    public Set<Backend> backends() {
        return Set.of(Backend.POSTGRES, Backend.REDIS);
    }

    @Override
    public void start(LeaderboardSolution solution, Host host) throws IOException {
        Log log = host.log();
        Push push = (_, frame) -> {
            try {
                log.append(PUSHES, 0, (Snapshot) frame);
            } catch (OutcomeUnknown e) {
                host.notice("a push may have been lost: " + e.getMessage()); // Push delivers at most once
            }
        };
        LeaderboardService service = solution.service(
                new LeaderboardPorts(host.store(), log, push, host.time(), LeaderboardConfig.standard()), solution);
        host.start(service, 0);
        for (int i = 0; i < Schema.GAME_SCORE.partitions(); i++) {
            int partition = i;
            host.runForever("consume()", () -> service.consume(partition));
        }
        if (host.self() == PUBLISHER) {
            host.setRole("publisher", true);
            host.runForever("publish()", service::publish);
            host.newThread(() -> copyTotals(solution, service, host)).start();
        }
        new HttpEndpoint(host)
                .get("/", _ -> HttpReply.file("text/html", RealPage.HTML))
                .get("/board.css", _ -> HttpReply.file("text/css", RealPage.STYLE))
                .get("/board.js", _ -> HttpReply.file("text/javascript", RealPage.SCRIPT))
                .get("/pushes", call -> HttpReply.json(nextPush(log, call.number("from", 0, 0, Integer.MAX_VALUE))))
                .post("/win", call -> HttpReply.json(append(host, call.json(Win.class))))
                .get("/top", call -> HttpReply.json(new Board(service.top(period(host, call), rows(call)))))
                .get(
                        "/rank",
                        call -> HttpReply.json(
                                Map.of("rank", service.rank(period(host, call), call.parameter("user")))))
                .get(
                        "/sharded-top",
                        call -> HttpReply.json(
                                new Board(shards(solution, host, month(host)).top(rows(call)))))
                .start();
    }

    private static String period(Host host, HttpCall call) {
        return call.parameter("period", month(host));
    }

    private static int rows(HttpCall call) {
        return call.number("k", 10, 0, MAX_ROWS);
    }

    /** Plays the game server, which the contract trusts to append only well-formed ids and names. */
    private static Appended append(Host host, Win win) {
        if (!win.eventId().matches("\\p{Graph}{1,100}")) {
            throw new IllegalArgumentException("eventId must be 1 to 100 ASCII letters, digits and punctuation marks");
        }
        if (!win.userId().matches("[\\w-]{1,64}")) {
            throw new IllegalArgumentException("userId must be 1 to 64 ASCII letters, digits, underscores and hyphens");
        }
        if (win.points() < 1 || win.points() > MAX_POINTS) {
            throw new IllegalArgumentException("points must be from 1 to " + MAX_POINTS);
        }
        ScoreEvent event = new ScoreEvent(
                win.eventId(), win.userId(), win.points(), host.time().now());
        return new Appended(host.log().append(Schema.GAME_SCORE, win.userId(), event));
    }

    /** The newest push at or after an offset. If none comes in time, the result has no snapshot. */
    private static Pushed nextPush(Log log, long from) {
        List<LogEntry<Snapshot>> read =
                log.read(PUSHES, 0, Math.max(from, log.end(PUSHES, 0) - 1), 1, LONG_POLL_MILLIS);
        return read.isEmpty()
                ? new Pushed(from, null)
                : new Pushed(read.getFirst().offset() + 1, read.getFirst().value());
    }

    private static ShardedBoard shards(LeaderboardSolution solution, Host host, String month) {
        return solution.hashed(List.of(host.sortedSets(month + ":shard-0"), host.sortedSets(month + ":shard-1")));
    }

    /** Sharding is the lab's last part. If it is unfinished, the rest should still run. */
    private static void copyTotals(LeaderboardSolution solution, LeaderboardService service, Host host) {
        while (true) {
            try {
                String month = month(host);
                ShardedBoard board = shards(solution, host, month);
                Map<String, Long> copied = new HashMap<>();
                board.top(MAX_ROWS).forEach(row -> copied.put(row.userId(), row.score()));
                while (month.equals(month(host))) {
                    for (Ranked row : List.copyOf(service.top(month, MAX_ROWS))) {
                        long old = copied.getOrDefault(row.userId(), -1L);
                        if (old != row.score()) {
                            board.move(row.userId(), old, row.score());
                            copied.put(row.userId(), row.score());
                        }
                    }
                    host.time().sleep(COPY_MILLIS);
                }
            } catch (PortException e) {
                host.time().sleep(COPY_MILLIS);
            } catch (RuntimeException e) {
                host.reportError(e);
                return;
            }
        }
    }

    @Override
    public List<String> examples(Environment environment) {
        return List.of(
                "# Open %s in a browser to watch the top ten.".formatted(HttpCaller.url(environment, 1, "/")),
                "curl %s -d '{\"eventId\":\"e1\",\"userId\":\"student-1\",\"points\":10}'"
                        .formatted(HttpCaller.url(environment, 0, "/win")),
                "curl " + HttpCaller.url(environment, 1, "/top"),
                "curl " + HttpCaller.url(environment, 1, "/sharded-top"));
    }

    @Override
    public Workload workload(Environment environment) {
        return new RealLoad(environment);
    }
}
