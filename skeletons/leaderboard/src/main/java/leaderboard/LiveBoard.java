package leaderboard;

import dev.assay.kit.port.Keys;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Table;
import dev.assay.kit.port.Tx;
import dev.assay.kit.port.TxAborted;
import dev.assay.labs.leaderboard.LeaderboardPorts;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.Parts;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.labs.leaderboard.SnapshotRow;
import dev.assay.labs.leaderboard.UserScoreRow;
import java.util.List;
import java.util.Set;

/** One instance of the service. */
final class LiveBoard implements LeaderboardService {
    /** The next offset to read from a partition. The row's id is the partition's number. */
    record Position(long next) {}

    /** The last version that was assigned to a snapshot. The row's id is {@code last}. */
    record Version(long last) {}

    private static final Table<Position> POSITION = new Table<>("position", Position.class);
    private static final Table<Version> VERSION = new Table<>("version", Version.class);

    private final LeaderboardPorts ports;
    private final Parts parts;
    private final Nicknames nicknames;

    LiveBoard(LeaderboardPorts ports, Parts parts) {
        this.ports = ports;
        this.parts = parts;
        this.nicknames = new Nicknames(ports.store(), ports.time(), ports.config().nicknameTtlMillis());
    }

    @Override
    public void start() {
        // TODO Load each partition's position, and rebuild the boards from USER_SCORE in pages of at most
        // 1,000 rows. Which must you read first if another instance keeps writing? If a port throws, start()
        // is called again on this object.
        throw new UnsupportedOperationException("LiveBoard.start");
    }

    @Override
    public void consume(int partition) {
        // TODO Loop forever: read a batch from the log, store its valid events and the new position in one
        // transaction, and then count the events in memory. After a PortException or TxAborted, sleep briefly
        // and retry from the same offset.
        throw new UnsupportedOperationException("LiveBoard.consume");
    }

    @Override
    public void publish() {
        // TODO Loop forever: build this month's top rows, and push them with a new, stored version if they
        // differ from the last push. Leave at least config().throttleMillis() between pushes, and keep going
        // after a PortException or TxAborted.
        throw new UnsupportedOperationException("LiveBoard.publish");
    }

    @Override
    public List<Ranked> top(String period, int k) {
        Ranges.given(period);
        Ranges.count(k);
        // TODO Return the month's top k users from the boards in memory, for example with Standings.top.
        throw new UnsupportedOperationException("LiveBoard.top");
    }

    @Override
    public long rank(String period, String userId) {
        Ranges.given(period);
        Ranges.given(userId);
        // TODO Return the user's rank from the boards in memory, for example with Standings.rank.
        throw new UnsupportedOperationException("LiveBoard.rank");
    }

    @Override
    public List<Ranked> around(String period, String userId, int above, int below) {
        Ranges.given(period);
        Ranges.given(userId);
        Ranges.count(above);
        Ranges.count(below);
        // TODO Return the user and the neighbours from the boards in memory, for example with
        // Standings.around.
        throw new UnsupportedOperationException("LiveBoard.around");
    }

    @Override
    public List<Ranked> friends(String period, Set<String> userIds, int k) {
        Ranges.given(period);
        Ranges.given(userIds);
        Ranges.count(k);
        // TODO Return the top k of these users from the boards in memory, for example with Standings.friends.
        throw new UnsupportedOperationException("LiveBoard.friends");
    }

    @Override
    public Snapshot current() {
        // TODO Return the newest snapshot that publish() has built. Before the first one, return version 0,
        // the current month and no rows.
        throw new UnsupportedOperationException("LiveBoard.current");
    }
}
