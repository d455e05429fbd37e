package dev.assay.grader.course;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Takes uploads through a store as the server does, without reading or grading them. An upload's id is its content. */
public final class Uploads {
    public static final Instant NOON = Instant.parse("2026-10-01T12:00:00.123Z");

    private static final GradeInputs IDENTITY =
            new GradeInputs("lab", "0.1.0+abc", "25", Optional.empty(), Optional.empty());

    private Uploads() {}

    public static byte[] archive(String id) {
        return ("archive of " + id).getBytes(StandardCharsets.UTF_8);
    }

    /** Adds an upload at {@link #NOON}, and returns the stored row. */
    public static ServerUpload add(ClassStore store, String id, String lab, String account, String idempotencyKey) {
        ServerUpload row = new ServerUpload(
                id,
                lab,
                account,
                NOON,
                Sha256.hex(archive(id)),
                "sources of " + id,
                "",
                List.of("kv/Store.java"),
                Optional.of(idempotencyKey),
                Optional.empty(),
                false,
                false,
                Optional.empty());
        return store.uploads().add(row, archive(id));
    }

    public static ServerUpload add(ClassStore store, String id, String account) {
        return add(store, id, FakeCourse.LAB, account, id);
    }

    /** Files uploads of one lab into one run. */
    public static boolean file(ClassStore store, List<ServerUpload> uploads) {
        Reading reading = new Reading(
                Source.of(uploads.getFirst().labId(), Source.Role.UPLOADS, "uploads", Optional.empty()),
                uploads.stream()
                        .flatMap(one -> Fact.of(Student.of(one.account())).stream())
                        .toList(),
                uploads.stream().map(Uploads::submission).toList());
        return store.uploads()
                .file(
                        reading,
                        uploads.stream().collect(Collectors.toMap(ServerUpload::id, ServerUpload::sourceDigest)));
    }

    public static void score(ClassStore store, ServerUpload upload, int points) {
        GradeKey key = new GradeKey(upload.sourceDigest(), IDENTITY);
        store.keep(key, FakeCourse.score(points), new StoredGrade.Cost(1, 1), Map.of());
        store.note(upload.labId(), submission(upload), key, FakeCourse.score(points));
    }

    /** Adds, files and scores an upload. */
    public static ServerUpload attempt(ClassStore store, String id, String account, int points) {
        ServerUpload upload = add(store, id, account);
        file(store, List.of(upload));
        score(store, upload, points);
        return upload;
    }

    public static Submission submission(ServerUpload upload) {
        return new Submission(
                upload.account(), upload.sourceDigest(), Optional.of(upload.receivedAt()), upload.id(), 0, 0);
    }
}
