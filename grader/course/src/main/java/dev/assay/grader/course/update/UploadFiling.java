package dev.assay.grader.course.update;

import dev.assay.grader.core.Grader;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.UploadRows;
import dev.assay.grader.input.intake.Intake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes attempts of the uploads that the course's server has accepted. The server and {@code class update} may both do
 * this at the same time, and each upload still becomes exactly one attempt, with the time of its receipt.
 */
public final class UploadFiling {
    /** The most uploads in one run, which bounds the size of its transaction. */
    private static final int MAX_PER_RUN = 200;

    private UploadFiling() {}

    /**
     * Files an assignment's unfiled uploads, except trials. One that this machine fails to read stays unfiled for the
     * next call, and does not hold up the others.
     *
     * @return the submissions that now need a score, which have the status {@code RECEIVED}, and a result with another
     *     status and a message for each upload that could not be read
     * @throws IOException if no temporary file can be written
     * @throws dev.assay.grader.course.store.StoreException if the database fails
     */
    public static List<Result> file(Assignment assignment, Grader grader, Gradebook book) throws IOException {
        UploadRows rows = book.store().uploads();
        List<Result> results = new ArrayList<>();
        List<ServerUpload> left = unfiled(rows, assignment.name());
        Intake intake = grader.intake(assignment.lab());
        if (!left.isEmpty()) {
            String assigned = String.join(" ", intake.expected().assigned());
            book.history().record(assignment.name(), Setting.ASSIGNED_CLASSES, assigned);
        }
        while (!left.isEmpty()) {
            List<ServerUpload> batch = left.subList(0, Math.min(MAX_PER_RUN, left.size()));
            List<Result> received = receive(batch, new ClassGrading(assignment, grader, book.store()), intake, rows);
            if (store(assignment.name(), batch, received, rows)) {
                results.addAll(received);
                left = left.subList(batch.size(), left.size());
            } else {
                left = unfiled(rows, assignment.name());
            }
        }
        return results;
    }

    private static List<ServerUpload> unfiled(UploadRows rows, String labId) {
        return rows.unfiled().stream()
                .filter(one -> one.labId().equals(labId) && !one.isTrial())
                .toList();
    }

    private static List<Result> receive(
            List<ServerUpload> uploads, ClassGrading grading, Intake intake, UploadRows rows) throws IOException {
        List<Result> results = new ArrayList<>();
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            for (ServerUpload one : uploads) {
                Path archive = unpack(one.id(), rows, temporary);
                Upload upload = new Upload(
                        Student.of(one.account()),
                        archive.toString(),
                        Optional.of(one.receivedAt()),
                        Submission.originOfUpload(one.id()),
                        0,
                        0);
                grading.receive(List.of(upload), 1)
                        .forEach(result -> results.add(withAbsentClasses(result, intake, archive)));
                Files.delete(archive);
            }
        }
        return results;
    }

    /**
     * A receipt lists a class as unwritten only if the upload has no trace of it, and an empty file with its name is one.
     * If the sources declare no assigned class at all, the student has to fix that, so all are listed.
     */
    private static Result withAbsentClasses(Result result, Intake intake, Path archive) {
        if (!result.submission().wasRead()
                || result.receipt().filter(one -> !one.doubts().isEmpty()).isEmpty()) {
            return result;
        }
        Set<String> declared = intake.classesIn(archive.toString());
        List<String> assigned = List.copyOf(intake.expected().assigned());
        if (assigned.stream().anyMatch(type -> declared.contains(type.substring(type.lastIndexOf('.') + 1)))) {
            return result;
        }
        return new Result(
                result.student(),
                result.submission(),
                result.status(),
                result.message(),
                result.receipt().map(one -> one.withUnwritten(assigned)));
    }

    /** Writes an upload's bytes to a file, whose path has nothing that the student chose. */
    static Path unpack(String id, UploadRows rows, TemporaryFolder temporary) throws IOException {
        return Files.write(temporary.folder().resolve("upload.zip"), rows.archive(id));
    }

    /** Returns false if another process has filed one of the uploads, so that nothing was stored. */
    private static boolean store(String labId, List<ServerUpload> uploads, List<Result> received, UploadRows rows) {
        Map<String, String> digests = new HashMap<>();
        List<Fact> facts = new ArrayList<>();
        List<Submission> submissions = new ArrayList<>();
        for (int i = 0; i < uploads.size(); i++) {
            Result one = received.get(i);
            if (one.status() == ClassGrading.Status.RECEIVED) {
                digests.put(uploads.get(i).id(), one.submission().digest());
                facts.addAll(Fact.of(one.student()));
                facts.add(one.receipt().orElseThrow().fact(one.submission().account()));
                submissions.add(one.submission());
            }
        }
        Source source = Source.of(labId, Source.Role.UPLOADS, "the course's server", Optional.empty());
        return digests.isEmpty()
                || rows.file(new Reading(source, facts.stream().distinct().toList(), submissions), digests);
    }
}
