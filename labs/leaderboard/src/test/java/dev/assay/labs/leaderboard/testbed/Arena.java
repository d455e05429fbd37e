package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.Log;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Topic;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardPorts;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Parts;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.SimulatedLog;
import dev.assay.simulator.service.SimulatedPush;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A store, a log and a channel, and instances of the service that share them. */
public final class Arena {
    /** 2026-01-15T12:00Z: what the clocks show at the beginning, unless said otherwise. */
    public static final long MID_JANUARY = 1_768_478_400_000L;

    /**
     * A snapshot that came out of the channel.
     *
     * @param snapshot what came
     * @param life which start of an instance has sent it, from 0
     * @param calledAt when it was sent, in virtual milliseconds
     */
    public record Frame(Snapshot snapshot, int life, long calledAt) {}

    private final World world;
    private final long clock;
    private final SimulatedStore store;
    private final SimulatedLog log;
    private final SimulatedPush push;
    private final List<Server<LeaderboardService>> servers = new ArrayList<>();
    private final List<Frame> frames = new ArrayList<>();
    private final LeaderboardSolution solution;
    private final Parts parts;
    private final LeaderboardConfig config;
    private int lives;
    private int sender;
    private long calledAt;
    private int batches;
    private int entriesRead;
    private int storedEvents;
    private long skippedMillis;
    private long maxReadWaitMillis;
    private boolean chargesCosts;

    /**
     * Creates an empty store, log and channel. Start instances with {@link #counting} or {@link #publishing}.
     *
     * @param parts supplies ranked sets and codecs; a {@link SortedList} replaces an unwritten ranked set
     * @param clock what all clocks show at the world's time 0
     */
    public Arena(LeaderboardSolution solution, Parts parts, World world, Schedule schedule, LeaderboardConfig config,
            long clock) {
        this.solution = solution;
        this.parts = ListParts.unlessWritten(parts);
        this.world = world;
        this.config = config;
        world.showSettings(config);
        this.clock = clock;
        world.mentionAt(Truth.endOfMonth(clock) - clock, "the month " + Truth.month(clock) + " is over");
        this.store = new SimulatedStore(world, "store");
        this.log = new SimulatedLog(world, "log");
        this.push = new SimulatedPush(world, schedule, Latency.NONE);
        push.connect(Schema.CHANNEL, frame -> frames.add(new Frame((Snapshot) frame, sender, calledAt)));
        store.onCommit(changes -> changes.forEach(change ->
                storedEvents += change.before() == null && change.table().equals(Schema.USER_SCORE.name()) ? 1 : 0));
    }

    /** Adds an instance that counts all partitions, and boots it. */
    public Server<LeaderboardService> counting(String name) {
        return server(name, 0).boot();
    }

    /** Adds an instance that counts all partitions and publishes, and boots it. */
    public Server<LeaderboardService> publishing(String name) {
        return publishing(name, 0);
    }

    /** The same, on a machine whose clock is so far ahead of the others. */
    public Server<LeaderboardService> publishing(String name, long aheadMillis) {
        return server(name, aheadMillis).alongside("publish", LeaderboardService::publish).boot();
    }

    /** Adds an instance that counts at once, and begins to publish this many milliseconds after its start. */
    public Server<LeaderboardService> standby(String name, long delayMillis) {
        Server<LeaderboardService> server = server(name, 0);
        return server.alongside("publish", service -> {
            server.instance().time().sleep(delayMillis);
            service.publish();
        }).boot();
    }

    private Server<LeaderboardService> server(String name, long aheadMillis) {
        Server<LeaderboardService> server = new Server<>(world, name, clock + aheadMillis, this::build);
        for (int partition = 0; partition < Schema.GAME_SCORE.partitions(); partition++) {
            int number = partition;
            server.alongside("consume " + partition, service -> service.consume(number));
        }
        servers.add(server);
        return server;
    }

    private LeaderboardService build(Instance instance) {
        int life = lives++;
        return solution.service(new LeaderboardPorts(store, new MeasuredLog(), (to, frame) -> {
            sender = life;
            calledAt = world.nowMillis();
            push.send(to, frame);
        }, new SkippingClock(instance.clock()), config), parts);
    }

    /** A machine's clock, plus the time that was {@linkplain #skip skipped}. */
    private final class SkippingClock implements Time {
        private final Time machine;

        SkippingClock(Time machine) {
            this.machine = machine;
        }

        @Override
        public long now() {
            return machine.now() + skippedMillis;
        }

        @Override
        public void sleep(long millis) {
            machine.sleep(millis);
        }
    }

    /** Sets all clocks forward, without simulating the idle time. The rules for pushes do not allow for this. */
    public void skip(long millis) {
        skippedMillis += millis;
        world.mentionAt(world.nowMillis(), "all clocks jump forward by " + millis + " ms, into " + Truth.month(now()));
    }

    /** The longest wait that a read of the log has asked for. It delays the timeout of a lost read. */
    public long maxReadWaitMillis() {
        return maxReadWaitMillis;
    }

    /** How many rows have been added to {@link Schema#USER_SCORE}. */
    public int storedEvents() {
        return storedEvents;
    }

    /** The log, and how it is read. */
    private final class MeasuredLog implements Log {
        @Override
        public <V> long append(Topic<V> topic, String key, V value) {
            return log.append(topic, key, value);
        }

        @Override
        public <V> long append(Topic<V> topic, int partition, V value) {
            return log.append(topic, partition, value);
        }

        @Override
        public <V> List<LogEntry<V>> read(Topic<V> topic, int partition, long from, int max, long waitMillis) {
            maxReadWaitMillis = Math.max(maxReadWaitMillis, waitMillis);
            List<LogEntry<V>> read = log.read(topic, partition, from, max, waitMillis);
            batches += read.isEmpty() ? 0 : 1;
            entriesRead += read.size();
            return read;
        }

        @Override
        public long begin(Topic<?> topic, int partition) {
            return log.begin(topic, partition);
        }

        @Override
        public long end(Topic<?> topic, int partition) {
            return log.end(topic, partition);
        }
    }

    /** Appends a score event with the current time to the log. */
    public void win(String eventId, String userId, long points) {
        append(new ScoreEvent(eventId, userId, points, now()));
    }

    /** Appends an event, to its user's partition. */
    public void append(ScoreEvent event) {
        log.write(Schema.GAME_SCORE, event.userId() == null ? "nobody" : event.userId(), event);
    }

    /** Makes a graded test fail for queries that wait and for needless pushes. Other graded tests tolerate them. */
    public void chargeCosts() {
        chargesCosts = true;
    }

    boolean chargesCosts() {
        return chargesCosts;
    }

    /** Runs a check. If it fails, the failure lists the kinds of the faults that have been injected. */
    public void namingFaults(Runnable check) {
        try {
            check.run();
        } catch (Violation violation) {
            String kinds = Fault.kinds(world.injectedFaults());
            throw kinds.isEmpty() ? violation : violation.during(kinds, kinds);
        }
    }

    /** Requires that the only instance has worked off a backlog of at least 240 events in batches. */
    public void requireBatches() {
        long statements = world.calls().stream().filter(call -> call.port().equals("store")).count();
        // Reads of 25 average at least 18 even so: each partition's last read takes what is left.
        Require.that(
                "batches",
                !Conventions.fallsBelow(entriesRead, 18L * batches, 6L * batches),
                "With a large backlog in the log, consume() read far fewer than 25 entries at a time.",
                "With a large backlog in the log, consume() must read at least 25 entries at a time, but it read "
                        + entriesRead / Math.max(1, batches) + " on average.");
        // 100 more statements cover start() and lookups of a position while there is nothing to read.
        long allowed = entriesRead + 4L * batches + 100;
        if (Conventions.exceeds(statements, allowed, allowed + entriesRead)) {
            throw Violation.of(
                            "budget",
                            "consume() used more than n + 4 store statements for batches of n entries.",
                            "consume() may use n + 4 store statements for a batch of n entries, which makes "
                                    + (allowed - 100) + " for " + entriesRead + " entries in " + batches
                                    + " batches, but it used " + statements + ".")
                    .withHint("Use one transaction per batch and one insert per event. insert() keeps an existing row,"
                            + " so you need not read it first.");
        }
    }

    /** Requires that the instance a, which has started since the call {@code from}, read over 1,200 rows in pages. */
    public void requirePages(int from) {
        long pages = world.calls().stream()
                .skip(from)
                .filter(call -> call.instance().equals("a") && call.operation().contains("scan user_score "))
                .count();
        Require.that(
                "pages",
                pages >= 2,
                "start() read more than 1,000 rows of USER_SCORE in one scan.",
                "start() must read more than 1,200 rows of USER_SCORE in pages of at most 1,000, but the number of its"
                        + " scans was " + pages + ".");
    }

    /** What the clocks show. */
    public long now() {
        return clock + skippedMillis + world.nowMillis();
    }

    /** The world that all this is in. */
    public World world() {
        return world;
    }

    /** The numbers of all instances. */
    public LeaderboardConfig config() {
        return config;
    }

    /** The store. */
    public SimulatedStore store() {
        return store;
    }

    /** The log. */
    public SimulatedLog log() {
        return log;
    }

    /** The instances, in the order in which they were added. */
    public List<Server<LeaderboardService>> servers() {
        return List.copyOf(servers);
    }

    /** What has come out of the channel. */
    public List<Frame> frames() {
        return List.copyOf(frames);
    }

    /** The last snapshot that has come out of the channel. */
    Optional<Snapshot> lastPush() {
        return frames.isEmpty() ? Optional.empty() : Optional.of(frames.getLast().snapshot());
    }

    /** How many starts there were, of all instances. */
    public int lives() {
        return lives;
    }

    /** How many reads of the log have given something. */
    public int batches() {
        return batches;
    }

    /** How many entries reads of the log have given. */
    public int entriesRead() {
        return entriesRead;
    }
}
