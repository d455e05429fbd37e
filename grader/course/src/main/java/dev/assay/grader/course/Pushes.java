package dev.assay.grader.course;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a grade database knows about the students' repositories on GitHub, and which results it has posted there. */
public final class Pushes {
    private final StoreDatabase database;

    Pushes(StoreDatabase database) {
        this.database = database;
    }

    /**
     * A student's repository.
     *
     * @param id GitHub's number for it, which survives a rename
     * @param account the key of the account that its name stands for, or last stood for
     * @param readVersion what GitHub's listing said when it was last read completely; empty if it never was
     * @param failure why some of its pushes are not stored; empty if all are
     */
    public record Repository(long id, String account, String readVersion, String failure) {}

    /**
     * A push to a repository's default branch.
     *
     * @param pushedAt by GitHub's clock
     * @param isRecorded false if GitHub had no record of it, so that its time is that of the last push to any branch
     * @param sequence orders the pushes of one second
     * @param submission the digest of its sources
     * @param posted the description of the last status that was posted for it; empty if none was
     */
    public record Push(
            long repository,
            String account,
            String commit,
            Instant pushedAt,
            boolean isRecorded,
            int sequence,
            String submission,
            String posted) {}

    /** A lab's repositories, including deleted ones. */
    public List<Repository> repositories(String labId) {
        return database.query(
                "select id, account, read_version, failure from github_repository where lab = ? order by id",
                row -> new Repository(row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
                labId);
    }

    /** A repository that has pushes from the time when its name stood for another account. */
    public record Rename(String earlierAccount, String account) {}

    /** The renames among a lab's repositories. */
    public List<Rename> renames(String labId) {
        return database.query("""
                select distinct p.account, r.account from github_push p
                join github_repository r on r.lab = p.lab and r.id = p.repository
                where p.lab = ? and p.account <> r.account order by 1, 2""", row -> new Rename(row.getString(1), row.getString(2)), labId);
    }

    /** A lab's pushes, oldest first. */
    public List<Push> all(String labId) {
        return database.query(
                """
                select repository, account, commit_id, pushed_at, sequence, submission, posted, is_recorded from github_push
                where lab = ? order by pushed_at, repository, sequence""",
                row -> new Push(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        Instant.ofEpochMilli(row.getLong(4)),
                        row.getInt(8) == 1,
                        row.getInt(5),
                        row.getString(6),
                        row.getString(7)),
                labId);
    }

    /** Stores repositories, their new pushes and the attempts among them in one transaction. */
    public void add(String labId, List<Repository> repositories, List<Push> pushes, List<Reading.Row> attempts) {
        List<StoreDatabase.Batch> own = new ArrayList<>();
        repositories.forEach(one ->
                own.add(StoreDatabase.Batch.of("""
                insert into github_repository values (?, ?, ?, ?, ?)
                on conflict (lab, id) do update
                set account = excluded.account, read_version = excluded.read_version, failure = excluded.failure""", labId, one.id(), one.account(), one.readVersion(), one.failure())));
        pushes.forEach(one -> own.add(StoreDatabase.Batch.of(
                "insert into github_push values (?, ?, ?, ?, ?, ?, ?, '', ?) on conflict do nothing",
                labId,
                one.repository(),
                one.account(),
                one.commit(),
                one.pushedAt().toEpochMilli(),
                one.sequence(),
                one.submission(),
                one.isRecorded() ? 1 : 0)));
        List<Fact> accounts = repositories.stream()
                .flatMap(one -> Fact.of(Student.of(one.account())).stream())
                .toList();
        Reading reading =
                new Reading(Source.of(labId, Source.Role.PUSHES, "GitHub", Optional.empty()), accounts, attempts);
        database.append("run", number -> {
            List<StoreDatabase.Batch> batches = new ArrayList<>(own);
            batches.addAll(Readings.inserts(number, 0, reading));
            return batches;
        });
    }

    /** Records that a push's status and feedback are on GitHub. */
    public void recordPosted(String labId, Push push, String description) {
        database.update(
                "update github_push set posted = ? where lab = ? and repository = ? and commit_id = ? and pushed_at = ?",
                description,
                labId,
                push.repository(),
                push.commit(),
                push.pushedAt().toEpochMilli());
    }
}
