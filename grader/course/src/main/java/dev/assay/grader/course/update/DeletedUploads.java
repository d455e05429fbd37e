package dev.assay.grader.course.update;

import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.read.submissions.ContentDigest;
import dev.assay.grader.course.store.Readings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a row of a submission list keep its stored code after the instructor has deleted the upload. A row that cannot be
 * read although its upload is still there, such as one whose tag is gone, keeps its code too, but is put in doubt.
 */
final class DeletedUploads {
    private static final String GIT = "git:";

    private DeletedUploads() {}

    /**
     * The reading to store for a submission list.
     *
     * @param found the result of each upload, in the same order
     * @param read the reading with the rows as they were found
     * @param runs the lab's earlier runs
     */
    static Reading restore(
            Path list, List<Upload> uploads, List<Result> found, Reading read, List<Run> runs, Readings readings)
            throws IOException {
        Map<String, List<Submission>> stored = storedByOrigin(runs, readings);
        Set<String> lostBefore = lostOrigins(read.source().ofSameFile(runs), readings);
        List<Fact> facts = new ArrayList<>(read.facts());
        List<Submission> rows = new ArrayList<>();
        for (int i = 0; i < uploads.size(); i++) {
            Submission row = found.get(i).submission();
            List<Submission> earlier = stored.getOrDefault(row.origin(), List.of());
            String path = uploads.get(i).path();
            boolean isUnreadable = found.get(i).status() == Status.MISSING;
            if (earlier.isEmpty() || !(isUnreadable || isEmptied(path))) {
                rows.add(row);
                continue;
            }
            rows.addAll(withStoredCode(row, earlier));
            // Deleting the clone afterwards does not settle the doubt.
            if (lostBefore.contains(row.origin()) || !isDeleted(path, list)) {
                var lost =
                        new CloneFinding(CloneFinding.Kind.LOST, rows.getLast().digest(), Instant.EPOCH, row.origin());
                facts.add(new Fact(row.account(), Fact.Kind.UNMERGED_BRANCHES, lost.line()));
            }
        }
        return new Reading(read.source(), facts, rows);
    }

    private static boolean isEmptied(String upload) throws IOException {
        return !upload.startsWith(GIT) && ContentDigest.isEmpty(Path.of(upload));
    }

    /** A repository around the list itself is the course's own, and says nothing about a student's clone. */
    private static boolean isDeleted(String upload, Path list) throws IOException {
        if (!upload.startsWith(GIT)) {
            return isEmptied(upload);
        }
        String folder = upload.substring(GIT.length()).replaceFirst("@[^@]*$", "");
        Path own = list.toAbsolutePath().normalize();
        Path path = own.resolveSibling(folder).normalize();
        return ContentDigest.isEmpty(path)
                && Stream.iterate(path, top -> top != null && !own.startsWith(top), Path::getParent)
                        .noneMatch(top -> Files.exists(top.resolve(".git")));
    }

    private static Set<String> lostOrigins(List<Run> runsOfList, Readings readings) {
        return runsOfList.reversed().stream()
                .limit(1)
                .flatMap(run -> CloneFinding.among(readings.facts(run)))
                .filter(finding -> finding.kind() == CloneFinding.Kind.LOST)
                .map(CloneFinding::name)
                .collect(Collectors.toSet());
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
