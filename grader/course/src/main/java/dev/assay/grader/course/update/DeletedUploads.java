package dev.assay.grader.course.update;

import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.read.submissions.ContentDigest;
import dev.assay.grader.course.store.Readings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lets a roster's row keep its stored code after the instructor has deleted the upload. */
final class DeletedUploads {
    private DeletedUploads() {}

    /**
     * The rows to store for a roster.
     *
     * @param received the result of each upload, in the same order
     * @param runs the lab's earlier runs
     */
    static List<Submission> restore(List<Upload> uploads, List<Result> received, List<Run> runs, Readings readings)
            throws IOException {
        Map<String, List<Submission>> stored = storedByOrigin(runs, readings);
        List<Submission> rows = new ArrayList<>();
        for (int i = 0; i < uploads.size(); i++) {
            Submission row = received.get(i).submission();
            List<Submission> earlier = stored.getOrDefault(row.origin(), List.of());
            boolean isDeleted = !earlier.isEmpty()
                    && (received.get(i).status() == Status.MISSING
                            || isEmptied(uploads.get(i).path()));
            rows.addAll(isDeleted ? withStoredCode(row, earlier) : List.of(row));
        }
        return rows;
    }

    private static boolean isEmptied(String upload) throws IOException {
        return !upload.startsWith("git:") && ContentDigest.isEmpty(Path.of(upload));
    }

    /** The rows of the latest revision that received each path. */
    private static Map<String, List<Submission>> storedByOrigin(List<Run> runs, Readings readings) {
        Map<String, List<Submission>> stored = new HashMap<>();
        runs.stream()
                .filter(run -> !run.is(Source.Role.DOWNLOAD))
                .collect(Collectors.groupingBy(Run::revision, TreeMap::new, Collectors.toList()))
                .values()
                .forEach(same -> stored.putAll(same.stream()
                        .flatMap(run -> readings.rows(run, Set.of()).stream())
                        .filter(Submission::isReceived)
                        .collect(Collectors.groupingBy(Submission::origin))));
        return stored;
    }

    /** A row whose upload is gone keeps its code, provided that it is clear which code that was. */
    private static List<Submission> withStoredCode(Submission row, List<Submission> earlier) {
        List<Submission> own = earlier.stream()
                .filter(old -> old.account().equals(row.account()))
                .toList();
        List<Submission> candidates = own.isEmpty() ? earlier : own;
        boolean areCommits =
                row.origin().startsWith("git:") && row.submittedAt().isEmpty();
        if (candidates.isEmpty()
                || (!areCommits
                        && candidates.stream()
                                        .map(Submission::digest)
                                        .distinct()
                                        .count()
                                > 1)) {
            return List.of(row);
        }
        return candidates.stream()
                .map(old -> new Submission(
                        row.account(),
                        old.digest(),
                        areCommits ? old.submittedAt() : row.submittedAt(),
                        row.origin(),
                        old.sequence(),
                        row.line()))
                .toList();
    }
}
