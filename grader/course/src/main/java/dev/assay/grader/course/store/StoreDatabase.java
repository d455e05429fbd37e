package dev.assay.grader.course.store;

import com.github.kagkarlsson.shaded.jdbc.SQLRuntimeException;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.SQLiteJDBCLoader;

/**
 * The database that has a class store: a file (SQLite), or a PostgreSQL server by its URL. Opens it, and runs
 * statements, which both understand. Outside this package, only the conversion of older databases uses it.
 */
public final class StoreDatabase implements AutoCloseable {
    /** Rises whenever store.sql or the meaning of a stored value changes, so that earlier programs refuse the database. */
    public static final int VERSION = 13;

    private static final String SQLITE = "jdbc:sqlite:";
    private static final String POSTGRES = "jdbc:postgresql:";
    private static final int PATIENCE_MILLIS = 30_000;
    private static final int RETRY_MILLIS = 20;
    private static final int SOCKET_TIMEOUT_SECONDS = 60;
    private static final int MAX_NUMBERING_TRIES = 100;
    private static final long UNKNOWN_TIME = -1;
    private static final Pattern NETWORK_FILE_SYSTEM = Pattern.compile("(?i)nfs\\d?|cifs|smb.*|afs|fuse\\.sshfs|lustre");
    /** Names the lock of a PostgreSQL database under which its tables are made: "assay" in ASCII. */
    private static final long PREPARING = 0x61_73_73_61_79L;
    /** Overrides a PostgreSQL server's setting for one transaction, unless that setting already waits for the disk. */
    private static final String FLUSHED_COMMIT =
            "select set_config('synchronous_commit', 'on', true) where current_setting('synchronous_commit') = 'off'";

    private final String place;
    private final HikariDataSource connections;
    private final Optional<Path> file;
    private final AtomicLong writes = new AtomicLong();
    private volatile Runnable beforeWrite = () -> {};

    /** The connection of the {@linkplain #atomically transaction} that all statements belong to; empty if there is none. */
    private final Optional<Connection> pinned;

    /** The connection of the calling thread's {@linkplain #reading read transaction}. */
    private final ScopedValue<Connection> reader = ScopedValue.newInstance();

    private StoreDatabase(String place, HikariDataSource connections, Optional<Path> file, Optional<Connection> pinned) {
        this.file = file;
        this.place = place;
        this.connections = connections;
        this.pinned = pinned;
    }

    /**
     * Opens a database; makes it where there is none. One of an older {@link #version} stays as it is.
     *
     * @param place see {@link ClassStore#open}
     * @throws StoreException if it cannot be opened, or a newer Assay has made it
     */
    public static StoreDatabase open(String place) {
        return open(place, true);
    }

    /** Opens a database without creating or upgrading it; empty if it is a file that does not exist. */
    static Optional<StoreDatabase> openUnchanged(String place) {
        return fileOf(place).filter(Files::notExists).isPresent() ? Optional.empty() : Optional.of(open(place, false));
    }

    /** A place for messages: without the parts of a URL that may have a password. */
    public static String shown(String place) {
        return place.replaceAll("\\?.*", "").replaceAll("//[^/]*@", "//");
    }

    private static StoreDatabase open(String place, boolean creates) {
        String url = url(place);
        String shown = shown(place);
        HikariDataSource connections = null;
        try {
            Optional<Path> file = Optional.empty();
            if (url.startsWith(SQLITE)) {
                file = Optional.of(Path.of(url.substring(SQLITE.length())).toAbsolutePath());
                Files.createDirectories(file.get().getParent());
                // SQLite gives its other files the permissions of this one.
                Readers.STAFF.createIfMissing(file.get());
            }
            HikariConfig few = new HikariConfig();
            few.setDataSource(url.startsWith(SQLITE) ? file(url) : server(url));
            few.setMinimumIdle(1);
            connections = new HikariDataSource(few);
            StoreDatabase database = new StoreDatabase(shown, connections, file, Optional.empty());
            database.prepare(creates);
            return database;
        } catch (SQLException | IOException | StoreException | HikariPool.PoolInitializationException e) {
            if (connections != null) {
                connections.close();
            }
            Throwable why = e instanceof RuntimeException && e.getCause() != null ? e.getCause() : e;
            throw new StoreException("cannot open the grade database %s: %s".formatted(shown, explain(why)), e);
        }
    }

    /** A driver's message, with the remedy if there is a known one. */
    private static String explain(Throwable failure) {
        return failure.getMessage() + switch (SQLiteErrorCode.getErrorCode(
                failure instanceof SQLiteException sqlite ? sqlite.getErrorCode() : 0)) {
            case SQLITE_CORRUPT, SQLITE_NOTADB -> ". It is damaged. " + StoreCheck.REMEDY;
            case SQLITE_FULL, SQLITE_IOERR -> "; check the free space on its disk, and run the command again";
            default -> "";
        };
    }

    /** The exception for data that is not what was stored. */
    StoreException damaged(String finding) {
        return new StoreException(
                "the grade database %s is damaged: %s. %s".formatted(place, finding, StoreCheck.REMEDY), null);
    }

    /** Connects to a database without creating or upgrading it; empty if it is a file that does not exist. */
    static Optional<Connection> connectUnchanged(String place) throws SQLException {
        String url = url(place);
        if (url.startsWith(SQLITE) && !Files.exists(Path.of(url.substring(SQLITE.length())))) {
            return Optional.empty();
        }
        return Optional.of((url.startsWith(SQLITE) ? file(url) : server(url)).getConnection());
    }

    /** The file of a SQLite database; empty for a server. */
    static Optional<Path> fileOf(String place) {
        return Optional.of(url(place)).filter(url -> url.startsWith(SQLITE)).map(url -> Path.of(url.substring(SQLITE.length())));
    }

    private static String url(String place) {
        return place.startsWith("jdbc:") ? place
                : place.startsWith("postgresql:") || place.startsWith("postgres:")
                        ? POSTGRES + place.substring(place.indexOf(':') + 1)
                        : SQLITE + Path.of(place).toAbsolutePath();
    }

    private static DataSource server(String url) throws SQLException {
        PGSimpleDataSource server = new PGSimpleDataSource();
        // The driver prints all of a URL that it does not understand.
        if (url.matches(POSTGRES + "(//[^/@?]*/)?[^/?]*(\\?.*)?")) {
            try {
                server.setURL(url);
                // Without these a call can hang for hours after the server has silently gone away.
                if (!url.contains("socketTimeout=")) {
                    server.setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
                }
                if (!url.contains("tcpKeepAlive=")) {
                    server.setTcpKeepAlive(true);
                }
                // Behind a pooler, the next transaction may get a session that lacks this one's named statements.
                if (!url.contains("prepareThreshold=")) {
                    server.setPrepareThreshold(0);
                }
                return ServerWarnings.reporting(
                        server, warning -> System.getLogger(StoreDatabase.class.getName())
                                .log(System.Logger.Level.WARNING, "the grade database warns: " + warning));
            } catch (IllegalArgumentException e) {
                // So does this.
            }
        }
        throw new SQLException("write it as postgresql://HOST/DATABASE?user=...&password=..., and percent-encode"
                + " special characters in the password (% as %25, & as %26)");
    }

    private static DataSource file(String url) {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (Exception e) {
            throw new StoreException(
                    ("cannot load SQLite's library from the temporary folder %s; check that the folder has free space"
                            + " and allows programs to run").formatted(System.getProperty("java.io.tmpdir")),
                    e);
        }
        SQLiteConfig config = new SQLiteConfig();
        // Writers wait for each other instead of giving up.
        config.setBusyTimeout(PATIENCE_MILLIS);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        SQLiteDataSource file = new SQLiteDataSource(config);
        file.setUrl(url);
        return file;
    }

    /** The same store for those who have statements of their own, see {@link #use}. */
    DataSource source() {
        return connections;
    }

    private void prepare(boolean creates) throws SQLException {
        if (creates && file.isPresent()) {
            try (Connection connection = connections.getConnection();
                    Statement statement = connection.createStatement()) {
                letReadersRead(statement);
            }
        }
        // Reading the version first lets a role without the right to create tables open a current store.
        int version = version();
        if (creates && version == 0) {
            atomically(database -> {
                if (database.version() == 0) {
                    database.addTables();
                    database.update("insert into assay_store values (?)", VERSION);
                }
            });
        } else if (version > VERSION) {
            throw new SQLException(
                    "it was created by a newer version of Assay (schema version %d); upgrade Assay to use it"
                            .formatted(version));
        }
    }

    /** The schema version; 0 if there are no tables yet. */
    public int version() {
        return hasTable("assay_store")
                ? query("select max(version) from assay_store", row -> row.getInt(1)).getFirst()
                : 0;
    }

    /** Whether the database has a table with this name. */
    public boolean hasTable(String name) {
        String sql = file.isPresent()
                ? "select 1 from sqlite_master where name = ?"
                : "select 1 from pg_tables where tablename = ? and schemaname = any (current_schemas(false))";
        return !query(sql, _ -> true, name).isEmpty();
    }

    /** The file of a SQLite database; empty for a server. */
    public Optional<Path> file() {
        return file;
    }

    /** Adds those of today's tables that are missing. */
    public void addTables() {
        runScript(Resources.text(StoreDatabase.class, "store.sql"));
    }

    /** Runs statements that each end with a semicolon at the end of a line. */
    public void runScript(String script) {
        for (String one : script.replaceAll("(?m)^--.*\\n", "").split(";\\s*(\\n|$)")) {
            if (!one.isBlank()) {
                update(one);
            }
        }
    }

    /**
     * Runs a change of the schema in one transaction, after any other such change has ended. The change must use only
     * the database that it is given, from one thread, and must not close it. Any exception rolls it back.
     */
    public void atomically(Consumer<StoreDatabase> change) {
        try {
            inTransaction(connection -> {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(file.isPresent() ? "begin immediate" : "begin");
                    if (file.isEmpty()) {
                        // Who makes a table that another session is just making fails, whether or not it may be there.
                        statement.execute("select pg_advisory_xact_lock(" + PREPARING + ")");
                    }
                    change.accept(new StoreDatabase(place, connections, file, Optional.of(connection)));
                    return statement.execute("commit");
                }
            });
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /**
     * Readers need not wait for writers in a file with a log, and a file remembers that it has one. While others look at
     * the file, SQLite refuses to give it one, without the patience that it has otherwise.
     */
    private static void letReadersRead(Statement statement) throws SQLException {
        for (int waited = 0; ; waited += RETRY_MILLIS) {
            try {
                statement.execute("pragma journal_mode = wal");
                return;
            } catch (SQLiteException e) {
                if (e.getResultCode() != SQLiteErrorCode.SQLITE_BUSY || waited >= PATIENCE_MILLIS) {
                    throw e;
                }
                LockSupport.parkNanos(Duration.ofMillis(RETRY_MILLIS).toNanos());
            }
        }
    }

    /** Reads one row. */
    public interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** A use of the database that may be repeated. */
    interface Use<T> {
        T once() throws SQLException;
    }

    private interface OnConnection<T> {
        T run(Connection connection) throws SQLException;
    }

    /** Carries a failed query out of a read transaction, which can only be repeated as a whole. */
    private static final class FailedRead extends RuntimeException {
        private static final long serialVersionUID = 1;

        FailedRead(SQLException cause) {
            super(cause);
        }
    }

    /**
     * Runs work whose queries all see the database as it was at the first of them, while others go on writing. The work
     * must stay on the calling thread and must not write. It runs again if the connection is lost.
     */
    <T> T reading(Supplier<T> work) {
        if (pinned.isPresent()) {
            return work.get();
        }
        return use(() -> inTransaction(connection -> {
            connection.setAutoCommit(false);
            if (file.isEmpty()) {
                // The driver would set the level for the session, which a pooler passes on to other clients.
                execute("set transaction isolation level repeatable read, read only", connection);
            }
            try {
                T result = ScopedValue.where(reader, connection).call(work::get);
                connection.setAutoCommit(true); // This ends the transaction.
                return result;
            } catch (FailedRead e) {
                throw (SQLException) e.getCause();
            }
        }));
    }

    private <T> T connected(OnConnection<T> work) {
        if (reader.isBound()) {
            try {
                return work.run(reader.get());
            } catch (SQLException e) {
                throw new FailedRead(e);
            }
        }
        return use(() -> {
            if (pinned.isPresent()) {
                return work.run(pinned.get());
            }
            try (Connection connection = connections.getConnection()) {
                return work.run(connection);
            }
        });
    }

    /** Lends a connection to work that begins and commits a transaction. */
    private <T> T inTransaction(OnConnection<T> work) throws SQLException {
        Connection connection = connections.getConnection();
        T result;
        try {
            result = work.run(connection);
        } catch (SQLException | RuntimeException | Error e) {
            // SQLite may have rolled back without the driver's knowledge. This connection would then commit each
            // statement of the next transaction separately, so it is closed, which also rolls back.
            connections.evictConnection(connection);
            throw e;
        }
        connection.close();
        return result;
    }

    private StoreException failure(Exception cause) {
        return new StoreException(
                "an operation on the grade database %s failed: %s".formatted(place, explain(cause)), cause);
    }

    /** Does it again if it fails: a server may have been started anew since somebody last spoke with it. */
    <T> T use(Use<T> use) {
        try {
            return use.once();
        } catch (SQLException | SQLRuntimeException lost) {
            if (pinned.isPresent()) {
                throw failure(lost);
            }
            if (file.isEmpty()) {
                // The pool's other connections are lost too, and it hands out recently used ones unchecked.
                connections.getHikariPoolMXBean().softEvictConnections();
            }
            try {
                return use.once();
            } catch (SQLException | SQLRuntimeException e) {
                e.addSuppressed(lost);
                throw failure(e);
            }
        }
    }

    /** The rows that a statement finds; {@code values} stand for its question marks. */
    public <T> List<T> query(String sql, Row<T> reader, Object... values) {
        return connected(connection -> {
            try (PreparedStatement statement = prepared(connection, sql, values);
                    ResultSet rows = statement.executeQuery()) {
                List<T> found = new ArrayList<>();
                while (rows.next()) {
                    found.add(reader.read(rows));
                }
                return found;
            }
        });
    }

    /** Runs a statement that changes something. It may run twice, so it must not matter if it does. */
    public void update(String sql, Object... values) {
        if (pinned.isPresent()) {
            updateAside(sql, values);
        } else {
            transaction(List.of(new Batch(sql, List.of(Arrays.asList(values)))));
        }
    }

    /** Like {@link #update}, outside a transaction, for a change that is no reason to load a new snapshot. */
    public void updateAside(String sql, Object... values) {
        beforeWrite.run();
        connected(connection -> {
            try (PreparedStatement statement = prepared(connection, sql, values)) {
                return statement.executeUpdate();
            }
        });
        writes.incrementAndGet();
    }

    /** Receives one row. */
    interface RowConsumer {
        void accept(ResultSet row) throws SQLException;
    }

    /** Passes each row of a query to a consumer, which must tolerate seeing rows again after a lost connection. */
    void forEach(String sql, RowConsumer consumer, Object... values) {
        query(
                sql,
                row -> {
                    consumer.accept(row);
                    return true;
                },
                values);
    }

    /** A statement and the values for each of its executions. */
    record Batch(String sql, List<List<Object>> rows) {
        static Batch of(String sql, Object... values) {
            return new Batch(sql, List.of(List.of(values)));
        }
    }

    /** Runs all statements or none. */
    void transaction(List<Batch> batches) {
        transaction(batches, false);
    }

    /** Like {@link #transaction}, but returns only once the changes are on the disk. Others may be lost in a power cut. */
    void durableTransaction(List<Batch> batches) {
        transaction(batches, true);
    }

    private void transaction(List<Batch> batches, boolean isDurable) {
        beforeWrite.run();
        use(() -> {
            if (pinned.isPresent()) {
                execute(batches, pinned.get());
                return true;
            }
            inTransaction(connection -> {
                if (isDurable && file.isPresent()) {
                    execute("pragma synchronous = full", connection);
                }
                connection.setAutoCommit(false);
                if (isDurable && file.isEmpty()) {
                    execute(FLUSHED_COMMIT, connection);
                }
                execute(batches, connection);
                // Last, because every writer needs this row: the writer that has its lock then waits for no other.
                execute(List.of(ChangeCount.ANY.increment()), connection);
                connection.commit();
                connection.setAutoCommit(true);
                if (isDurable && file.isPresent()) {
                    execute("pragma synchronous = normal", connection);
                }
                return true;
            });
            return true;
        });
        writes.incrementAndGet();
    }

    private static void execute(String sql, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void execute(List<Batch> batches, Connection connection) throws SQLException {
        for (Batch batch : batches) {
            try (PreparedStatement statement = connection.prepareStatement(batch.sql())) {
                for (List<Object> row : batch.rows()) {
                    for (int i = 0; i < row.size(); i++) {
                        statement.setObject(i + 1, row.get(i));
                    }
                    statement.addBatch();
                }
                statement.executeBatch();
            }
        }
    }

    /**
     * Adds numbered rows to a table in one transaction, exactly once. The transaction stores a token, which makes its
     * repetition fail, and shows that it was committed even if the reply was lost.
     *
     * @param statements gets the next free number, and is called again if another process takes that number
     * @return the number that was used
     */
    long append(String table, LongFunction<List<Batch>> statements) {
        return append(table, false, statements);
    }

    /** The same, if necessary in a {@linkplain #durableTransaction durable transaction}. */
    long append(String table, boolean isDurable, LongFunction<List<Batch>> statements) {
        String token = UUID.randomUUID().toString();
        for (int tries = 1; ; tries++) {
            long number = nextNumber(table);
            List<Batch> batches = new ArrayList<>(List.of(Batch.of("insert into append_token values (?, ?)", token, number)));
            batches.addAll(statements.apply(number));
            batches.add(Batch.of(
                    "insert into author values (?, ?, ?) on conflict do nothing", table, number, Author.current()));
            try {
                transaction(batches, isDurable);
                return number;
            } catch (StoreException e) {
                List<Long> committed = query("select id from append_token where token = ?", row -> row.getLong(1), token);
                if (!committed.isEmpty()) {
                    writes.incrementAndGet();
                    return committed.getFirst();
                }
                if (tries == MAX_NUMBERING_TRIES || !isDuplicateKey(e.getCause())) {
                    throw e;
                }
            }
        }
    }

    private static boolean isDuplicateKey(Throwable failure) {
        return failure instanceof SQLException sql
                && (sql.getErrorCode() == SQLiteErrorCode.SQLITE_CONSTRAINT.code || "23505".equals(sql.getSQLState()));
    }

    void beforeWrite(Runnable action) {
        beforeWrite = action;
    }

    long nextNumber(String table) {
        return query("select coalesce(max(id), 0) + 1 from " + table, row -> row.getLong(1)).getFirst();
    }

    /** Counts the writes through this object. */
    long writes() {
        return writes.get();
    }

    /**
     * Rewrites at least these tables, so that deleted rows do not remain in free pages, statistics or SQLite's log.
     *
     * @return what remains, each with its remedy
     */
    List<String> compact(List<String> tables) {
        if (file.isEmpty()) {
            return new ServerCompaction(this).run(tables);
        }
        updateAside("vacuum");
        if (query("pragma wal_checkpoint(truncate)", row -> row.getInt(1)).getFirst() != 0) {
            throw new StoreException(
                    ("the data is deleted, but a copy remains in %s-wal until all other commands close the grade"
                            + " database").formatted(place),
                    null);
        }
        return List.of();
    }

    /** The type of the network file system that a SQLite store is on; empty if it is local or on a server. */
    Optional<String> networkFileSystem() {
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Files.getFileStore(file.get()).type()).filter(NETWORK_FILE_SYSTEM.asMatchPredicate());
        } catch (IOException e) {
            return Optional.empty(); // Some containers do not list their mounts, and the store works without this.
        }
    }

    /** A time as the tables have it. */
    static long millis(Optional<Instant> time) {
        return time.map(Instant::toEpochMilli).orElse(UNKNOWN_TIME);
    }

    /** The inverse of {@link #millis}. */
    static Optional<Instant> time(long millis) {
        return millis == UNKNOWN_TIME ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private static PreparedStatement prepared(Connection connection, String sql, Object... values)
            throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            if (values[i] instanceof byte[] bytes) {
                statement.setBytes(i + 1, bytes);
            } else {
                statement.setObject(i + 1, values[i]);
            }
        }
        return statement;
    }

    boolean isClosed() {
        return connections.isClosed();
    }

    @Override
    public void close() {
        connections.close();
    }
}
