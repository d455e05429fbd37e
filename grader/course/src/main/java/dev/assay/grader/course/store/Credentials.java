package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Credential;
import dev.assay.grader.course.store.StoreDatabase.Batch;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The tables {@code credential} and {@code identity}: who can sign in to the course's server, and with what. No grade
 * depends on them, so the frequent writes do not make other processes load a new snapshot.
 */
public final class Credentials {
    private static final String SELECT = "select digest, kind, account, label, created_at, expires_at from credential";
    private static final String INSERT = "insert into credential values (?, ?, ?, ?, ?, ?, '') on conflict do nothing";

    private final StoreDatabase database;

    Credentials(StoreDatabase database) {
        this.database = database;
    }

    /** The credential whose secret has this digest, even if it has expired or was spent. */
    public Optional<Credential> find(String digest) {
        return database.query(SELECT + " where digest = ?", Credentials::read, digest).stream()
                .findFirst();
    }

    /** An account's credentials of one kind. */
    public List<Credential> of(String account, Credential.Kind kind) {
        return database.query(SELECT + " where account = ? and kind = ?", Credentials::read, account, kind.name());
    }

    /** The accounts that have had a link from an invitation. */
    public Set<String> invitedAccounts() {
        return Set.copyOf(database.query(
                "select account from credential where kind in ('LINK', 'STAFF_LINK')", row -> row.getString(1)));
    }

    /** Stores a credential. */
    public void add(Credential credential) {
        database.updateAside(INSERT, values(credential).toArray());
    }

    /** In one transaction, deletes all credentials and identities of some accounts, and stores new credentials. */
    public void replace(Collection<String> accounts, List<Credential> added) {
        List<List<Object>> keys = accounts.stream().map(List::<Object>of).toList();
        database.durableTransaction(List.of(
                new Batch("delete from credential where account = ?", keys),
                new Batch("delete from identity where account = ?", keys),
                new Batch(INSERT, added.stream().map(Credentials::values).toList())));
    }

    /**
     * Stores a session if its link is still stored and unspent. Of two requests that race for a link that works once,
     * only one gets its session.
     *
     * @return whether the session was stored
     */
    public boolean redeem(Credential link, Credential session) {
        // The session comes first, so that a failure never spends a link for nothing. Nobody has its secret yet.
        database.updateAside(
                """
                insert into credential select ?, 'SESSION', account, '', ?, ?, '' from credential
                where digest = ? and spent_by = '' on conflict do nothing""",
                session.digest(),
                session.createdAt().toEpochMilli(),
                StoreDatabase.millis(session.expiresAt()),
                link.digest());
        database.updateAside(
                "update credential set spent_by = ? where digest = ? and spent_by = '' and kind <> 'LINK'",
                session.digest(),
                link.digest());
        database.updateAside("""
                delete from credential where digest = ?
                and not exists (select 1 from credential where digest = ? and spent_by in ('', ?))""", session.digest(), link.digest(), session.digest());
        return find(session.digest()).isPresent();
    }

    /** Deletes a credential so that not even a power cut brings it back. */
    public void revoke(String digest) {
        database.durableTransaction(List.of(Batch.of("delete from credential where digest = ?", digest)));
    }

    /** Deletes a credential, if it exists. */
    public void remove(String digest) {
        database.updateAside("delete from credential where digest = ?", digest);
    }

    /** Deletes the expired credentials of a new session's owner, and all but the newest of their other sessions. */
    public void prune(Credential session, int maxOthers) {
        database.updateAside(
                """
                delete from credential where account = ? and digest <> ? and (expires_at between 0 and ?
                or kind = 'SESSION' and digest not in (select digest from credential
                where account = ? and digest <> ? and kind = 'SESSION' order by created_at desc limit ?))""",
                session.account(),
                session.digest(),
                session.createdAt().toEpochMilli(),
                session.account(),
                session.digest(),
                maxOthers);
    }

    /** The account to which a user of an identity provider is bound. */
    public Optional<String> boundAccount(String issuer, String subject) {
        return database
                .query(
                        "select account from identity where issuer = ? and subject = ?",
                        row -> row.getString(1),
                        digest(issuer),
                        digest(subject))
                .stream()
                .findFirst();
    }

    /** Whether any user of an identity provider is bound to an account. */
    public boolean isBound(String issuer, String account) {
        return !database.query(
                        "select 1 from identity where issuer = ? and account = ?", _ -> true, digest(issuer), account)
                .isEmpty();
    }

    /** Binds a provider's user to an account instead of any earlier one, unless the account has another such user. */
    public void bind(String issuer, String subject, String account) {
        database.durableTransaction(List.of(
                Batch.of("delete from identity where issuer = ? and subject = ?", digest(issuer), digest(subject)),
                Batch.of(
                        "insert into identity values (?, ?, ?) on conflict do nothing",
                        digest(issuer),
                        digest(subject),
                        account)));
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<Object> values(Credential one) {
        return List.of(
                one.digest(),
                one.kind().name(),
                one.account(),
                one.label(),
                one.createdAt().toEpochMilli(),
                StoreDatabase.millis(one.expiresAt()));
    }

    private static Credential read(ResultSet row) throws SQLException {
        return new Credential(
                row.getString(1),
                Credential.Kind.valueOf(row.getString(2)),
                row.getString(3),
                row.getString(4),
                Instant.ofEpochMilli(row.getLong(5)),
                StoreDatabase.time(row.getLong(6)));
    }
}
