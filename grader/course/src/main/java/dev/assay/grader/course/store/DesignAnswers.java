package dev.assay.grader.course.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import dev.assay.grader.course.ProcessEnd;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.store.StoreDatabase.Batch;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.io.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The students' design answers. They are stored, so that markers can read them after a download has been deleted. */
public final class DesignAnswers {
    private static final Gson JSON = new Gson();
    private static final TypeToken<TreeMap<String, String>> OMITTED = new TypeToken<>() {};

    private final StoreDatabase database;

    DesignAnswers(StoreDatabase database) {
        this.database = database;
    }

    /**
     * Stores the answer in an upload or a commit, and returns its digest; empty if it has none. An answer that cannot be
     * read is stored as the reason for that, so that markers do not take it for a missing one.
     */
    public String keep(Intake intake, String path) {
        try {
            return keep(intake.design(path));
        } catch (Rejected unreadable) {
            DiskFailure.throwIfCauseOf(unreadable);
            ProcessEnd.stopIfNear();
            String why = "it cannot be read: " + unreadable.getMessage();
            return keep(new Documents("", new TreeMap<>(), new TreeMap<>(Map.of("the answer", why))));
        }
    }

    /** Stores an answer that has been read, and returns its digest; empty if there is nothing in it. */
    public String keep(Documents answer) {
        // Any hidden folder of a project is omitted, which alone does not make an answer.
        boolean hasOmittedPart =
                answer.omitted().keySet().stream().anyMatch(one -> !one.endsWith("/") || one.contains("src/design/"));
        if (answer.files().isEmpty() && !hasOmittedPart) {
            return "";
        }
        Map<String, byte[]> files = answer.files();
        Map<String, String> hashes = new TreeMap<>();
        files.forEach((path, bytes) -> hashes.put(path, Sha256.hex(bytes)));
        String omitted = JSON.toJson(answer.omitted());
        String digest = Sha256.hex((JSON.toJson(hashes) + omitted).getBytes(UTF_8));
        database.updateAside(
                "insert into design_answer values (?, ?, ?) on conflict do nothing",
                digest,
                Zips.pack(files.keySet(), path -> path, files::get),
                omitted);
        return digest;
    }

    /** Records the answers of uploads or pushes, unless they are known. */
    public void add(String labId, List<DesignVersion> versions) {
        if (!versions.isEmpty()) {
            database.transaction(List.of(insertion(labId, versions)));
        }
    }

    /** Replaces the history of an account's clones. The commits are in the order of that history, oldest first. */
    public void replaceCommits(String labId, String account, List<DesignVersion> commits) {
        database.transaction(List.of(
                Batch.of(
                        "delete from design_version where lab = ? and account = ? and committed_at <> ?",
                        labId,
                        Identifier.bounded(account),
                        StoreDatabase.millis(Optional.empty())),
                insertion(labId, commits)));
    }

    private static Batch insertion(String labId, List<DesignVersion> versions) {
        List<List<Object>> rows = new ArrayList<>();
        for (DesignVersion one : versions) {
            long time = StoreDatabase.millis(one.committedAt());
            rows.add(List.of(labId, Identifier.bounded(one.account()), one.origin(), time, rows.size(), one.digest()));
        }
        return new Batch("insert into design_version values (?, ?, ?, ?, ?, ?) on conflict do nothing", rows);
    }

    /** A lab's versions. The commits of each clone are oldest first. */
    List<DesignVersion> versions(String labId) {
        return database.query(
                "select account, origin, committed_at, digest from design_version where lab = ? order by ordinal",
                row -> new DesignVersion(
                        row.getString(1), row.getString(2), StoreDatabase.time(row.getLong(3)), row.getString(4)),
                labId);
    }

    /** The answer with this digest; empty if none is stored. */
    public Optional<Documents> find(String digest) {
        return database
                .query(
                        "select files, omitted from design_answer where digest = ?",
                        row -> new Documents(
                                digest,
                                new TreeMap<>(Zips.unpack(row.getBytes(1))),
                                JSON.fromJson(row.getString(2), OMITTED)),
                        digest)
                .stream()
                .findFirst();
    }
}
