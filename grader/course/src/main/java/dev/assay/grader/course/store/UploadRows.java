package dev.assay.grader.course.store;

import com.google.gson.Gson;
import dev.assay.grader.course.model.Outage;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.store.StoreDatabase.Batch;
import dev.assay.grader.input.io.Sha256;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The uploads that the course's server has accepted, and the times at which it was running. Lists are oldest first.
 * Every method throws a {@link StoreException} if the database fails.
 */
public final class UploadRows {
    /** A longer gap between two {@linkplain #beat beats} is an outage. */
    public static final Duration MAX_GAP = Outage.MAX_GAP;

    private static final Gson GSON = new Gson();

    private final StoreDatabase database;

    /** Ends a filing that another process has overtaken. */
    private static final class Overtaken extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    UploadRows(StoreDatabase database) {
        this.database = database;
    }

    /**
     * Stores an upload with its archive, or nothing. Once this returns, even a power cut does not lose it.
     *
     * @return the stored row, which is an earlier one if the account has used its idempotency key for this lab before
     * @throws IllegalArgumentException if the row is filed, or its digest is not that of the archive
     */
    public ServerUpload add(ServerUpload row, byte[] archive) {
        if (row.isFiled() || !Sha256.hex(archive).equals(row.sha256())) {
            throw new IllegalArgumentException("upload %s is filed, or does not match its archive".formatted(row.id()));
        }
        Optional<ServerUpload.ByStaff> staff = row.byStaff();
        database.durableTransaction(List.of(
                Batch.of(
                        """
                        insert into upload values (
                            ?, (select coalesce(max(number), 0) + 1 from upload),
                            ?, ?, ?, ?, ?, ?, ?, nullif(?, ''), ?, ?, ?, ?, 0, '')
                        on conflict do nothing""",
                        row.id(),
                        row.labId(),
                        row.account(),
                        row.receivedAt().toEpochMilli(),
                        row.sha256(),
                        row.sourceDigest(),
                        row.designDigest(),
                        GSON.toJson(row.files()),
                        row.idempotencyKey().orElse(""),
                        staff.map(ServerUpload.ByStaff::who).orElse(""),
                        staff.map(ServerUpload.ByStaff::reason).orElse(""),
                        StoreDatabase.millis(staff.map(ServerUpload.ByStaff::storedAt)),
                        row.isTrial() ? 1 : 0),
                Batch.of(
                        "insert into upload_archive select id, ? from upload where id = ? on conflict do nothing",
                        archive,
                        row.id())));
        return find(row.id())
                .or(() -> row.idempotencyKey().flatMap(key -> withKey(row.labId(), row.account(), key)))
                .orElseThrow(() -> new StoreException("the upload was erased while it was being stored", null));
    }

    /** The upload with an id. Any text may be passed. */
    public Optional<ServerUpload> find(String id) {
        if (id.indexOf('\0') >= 0) {
            return Optional.empty(); // PostgreSQL refuses to compare such a text.
        }
        return where("id = ?", id).stream().findFirst();
    }

    /** The upload that an account has made for a lab with an idempotency key. */
    public Optional<ServerUpload> withKey(String labId, String account, String idempotencyKey) {
        String key = ServerUpload.storedKey(idempotencyKey);
        return where("account = ? and lab = ? and idempotency_key = ?", account, labId, key).stream()
                .findFirst();
    }

    /** An upload's bytes. Throws a {@link StoreException} if they are missing or do not match its digest. */
    public byte[] archive(String id) {
        List<byte[]> intact = new ArrayList<>();
        database.forEach(
                "select archive, sha256 from upload join upload_archive using (id) where id = ?",
                row -> {
                    byte[] archive = row.getBytes(1);
                    if (Sha256.hex(archive).equals(row.getString(2))) {
                        intact.add(archive);
                    }
                },
                id);
        if (intact.isEmpty()) {
            throw database.damaged("upload %s is missing or does not match its digest".formatted(id));
        }
        return intact.getFirst();
    }

    /** The uploads of some accounts for a lab, such as those of one group. */
    public List<ServerUpload> of(String labId, Collection<String> accounts) {
        if (accounts.isEmpty()) {
            return List.of();
        }
        return where(
                "lab = ? and account in (%s)".formatted(String.join(", ", Collections.nCopies(accounts.size(), "?"))),
                Stream.concat(Stream.of(labId), accounts.stream()).toArray());
    }

    /** All uploads for a lab, including trials. */
    public List<ServerUpload> of(String labId) {
        return where("lab = ?", labId);
    }

    /** The ids of the labs for which any of these accounts has uploaded. */
    public Set<String> labsOf(Collection<String> accounts) {
        return accounts.stream()
                .flatMap(account -> where("account = ?", account).stream())
                .map(ServerUpload::labId)
                .collect(Collectors.toSet());
    }

    /** The uploads of all labs that instructors have made for students. */
    public List<ServerUpload> byStaff() {
        return where("staff <> ''");
    }

    /** How many uploads an account has for all labs that were received at this time or later. */
    public int countSince(String account, Instant time) {
        return database.query(
                        "select count(*) from upload where account = ? and received_at >= ?",
                        row -> row.getInt(1),
                        account,
                        time.toEpochMilli())
                .getFirst();
    }

    /** The uploads of all labs that are in no run. They include the trials, which are never filed. */
    public List<ServerUpload> unfiled() {
        return where("run = 0");
    }

    /**
     * Stores a reading as one run, and marks its uploads as filed, in one transaction.
     *
     * @param submissionById the digest of each upload's submission; empty for an upload that is no attempt
     * @return false if nothing was stored, because one of the uploads has been filed, erased or moved to another lab
     *     meanwhile. The caller then starts again from {@link #unfiled}
     */
    public boolean file(Reading reading, Map<String, String> submissionById) {
        try {
            database.append("run", run -> {
                // A process that files them after this check takes this run's number, and the check is then repeated.
                List<String> open = database.query(
                        "select id from upload where run = 0 and lab = ?",
                        row -> row.getString(1),
                        reading.source().labId());
                if (!Set.copyOf(open).containsAll(submissionById.keySet())) {
                    throw new Overtaken();
                }
                List<Batch> batches = new ArrayList<>(Readings.standalone(run, 0, reading));
                batches.add(new Batch(
                        "update upload set run = ?, submission = ? where id = ?",
                        submissionById.entrySet().stream()
                                .map(one -> List.<Object>of(run, one.getValue(), one.getKey()))
                                .toList()));
                return batches;
            });
            return true;
        } catch (Overtaken e) {
            return false;
        }
    }

    /**
     * Records that the server accepts uploads, and has stored those that it received before this time. If the previous
     * beat was more than {@link #MAX_GAP} ago, the time between them is stored as an outage.
     */
    public void beat(Instant now) {
        Batch beat = Batch.of("""
                insert into heartbeat values (1, ?, 1) on conflict (id) do update set is_running = 1,
                beat_at = case when excluded.beat_at > heartbeat.beat_at then excluded.beat_at else heartbeat.beat_at end""", now.toEpochMilli());
        Optional<Instant> beforeOutage = lastBeat("true").filter(last -> isTooLongAgo(last, now));
        if (beforeOutage.isPresent()) {
            database.transaction(List.of(
                    Batch.of(
                            "insert into outage values (?, ?) on conflict do nothing",
                            beforeOutage.get().toEpochMilli(),
                            now.toEpochMilli()),
                    beat));
        } else {
            database.updateAside(beat.sql(), now.toEpochMilli());
        }
    }

    /** Records that the server has stopped, so that other commands do not wait for it. */
    public void stop() {
        database.updateAside("update heartbeat set is_running = 0");
    }

    /** Whether a server has beaten within {@link #MAX_GAP} before this time, and has not stopped since. */
    public boolean isServed(Instant now) {
        return lastBeat("is_running = 1")
                .filter(last -> !isTooLongAgo(last, now))
                .isPresent();
    }

    private static boolean isTooLongAgo(Instant beat, Instant now) {
        return beat.plus(MAX_GAP).isBefore(now);
    }

    private Optional<Instant> lastBeat(String condition) {
        return database
                .query("select beat_at from heartbeat where " + condition, row -> Instant.ofEpochMilli(row.getLong(1)))
                .stream()
                .findFirst();
    }

    Snapshot.Uploads forSnapshot() {
        return new Snapshot.Uploads(
                where("run = 0 and is_trial = 0"),
                database.query(
                        "select began_at, ended_at from outage order by began_at",
                        row -> new Outage(Instant.ofEpochMilli(row.getLong(1)), Instant.ofEpochMilli(row.getLong(2)))),
                lastBeat("true"));
    }

    private List<ServerUpload> where(String condition, Object... values) {
        return database.query(
                "select * from upload where " + condition + " order by received_at, number, id",
                UploadRows::read,
                values);
    }

    private static ServerUpload read(ResultSet row) throws SQLException {
        String who = row.getString("staff");
        String reason = row.getString("reason");
        return new ServerUpload(
                row.getString("id"),
                row.getString("lab"),
                row.getString("account"),
                Instant.ofEpochMilli(row.getLong("received_at")),
                row.getString("sha256"),
                row.getString("source_digest"),
                row.getString("design_digest"),
                Arrays.asList(GSON.fromJson(row.getString("files"), String[].class)),
                Optional.ofNullable(row.getString("idempotency_key")),
                StoreDatabase.time(row.getLong("stored_at")).map(time -> new ServerUpload.ByStaff(who, reason, time)),
                row.getInt("is_trial") == 1,
                row.getLong("run") > 0,
                Optional.of(row.getString("submission")).filter(digest -> !digest.isEmpty()));
    }
}
