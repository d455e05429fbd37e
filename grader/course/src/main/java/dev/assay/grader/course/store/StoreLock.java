package dev.assay.grader.course.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Admits one process at a time to a grade database. The lock ends with its process, so a crash never leaves it behind. */
public final class StoreLock implements AutoCloseable {
    private static final int POLL_MILLIS = 500;

    /**
     * The databases whose lock file this process has open. The operating system frees a process's lock as soon as that
     * process closes any channel to the file, so a second attempt must fail without opening one.
     */
    private static final Map<Path, Object> CLAIMS = new ConcurrentHashMap<>();

    private final AutoCloseable holder;

    private StoreLock(AutoCloseable holder) {
        this.holder = holder;
    }

    /**
     * Takes the lock without waiting.
     *
     * @param place an existing database; see {@link ClassStore#open}
     * @return empty if this or another process has it
     * @throws StoreException if the database cannot be reached
     */
    public static Optional<StoreLock> tryTake(String place) {
        try {
            Optional<Path> file = StoreDatabase.fileOf(place);
            return file.isPresent() ? onFile(file.get().toRealPath()) : onServer(place);
        } catch (IOException | SQLException e) {
            throw new StoreException("cannot lock the grade database: " + e.getMessage(), e);
        }
    }

    /** Like {@link #tryTake}, but waits for the process that has the lock. */
    public static StoreLock take(String place) throws InterruptedException {
        Optional<StoreLock> lock = tryTake(place);
        while (lock.isEmpty()) {
            Thread.sleep(POLL_MILLIS);
            lock = tryTake(place);
        }
        return lock.get();
    }

    private static Optional<StoreLock> onFile(Path database) throws IOException {
        Object claim = new Object();
        if (CLAIMS.putIfAbsent(database, claim) != null) {
            return Optional.empty();
        }
        boolean isTaken = false;
        try {
            FileChannel channel =
                    FileChannel.open(Path.of(database + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                isTaken = channel.tryLock() != null;
            } finally {
                if (!isTaken) {
                    channel.close();
                }
            }
            return isTaken ? Optional.of(new StoreLock(() -> release(channel, database, claim))) : Optional.empty();
        } finally {
            if (!isTaken) {
                CLAIMS.remove(database, claim);
            }
        }
    }

    private static void release(FileChannel channel, Path database, Object claim) throws IOException {
        try {
            channel.close();
        } finally {
            CLAIMS.remove(database, claim);
        }
    }

    /** A pooler keeps a session after its client has gone, so the lock belongs to a transaction that stays open. */
    private static Optional<StoreLock> onServer(String place) throws SQLException {
        Connection session = StoreDatabase.connectUnchanged(place).orElseThrow();
        boolean isTaken;
        try (Statement statement = session.createStatement()) {
            session.setAutoCommit(false);
            try (ResultSet row =
                    statement.executeQuery("select pg_try_advisory_xact_lock('assay_store'::regclass::oid::bigint)")) {
                isTaken = row.next() && row.getBoolean(1);
            }
            statement.execute("set local idle_in_transaction_session_timeout = 0");
        } catch (SQLException e) {
            session.close();
            throw e;
        }
        return new StoreLock(session).keepIf(isTaken);
    }

    /** Whether the server or a pooler has ended the lock's connection, so that another process could take the lock. */
    public boolean isLost() {
        try {
            return holder instanceof Connection session && !session.isValid(0);
        } catch (SQLException e) {
            throw new StoreException("cannot check the lock on the grade database: " + e.getMessage(), e);
        }
    }

    private Optional<StoreLock> keepIf(boolean isTaken) {
        if (!isTaken) {
            close();
        }
        return Optional.of(this).filter(_ -> isTaken);
    }

    @Override
    public void close() {
        try (holder) {
            if (holder instanceof Connection session && !isLost()) {
                session.rollback();
            }
        } catch (Exception e) {
            throw new StoreException("cannot unlock the grade database: " + e.getMessage(), e);
        }
    }
}
