package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/**
 * Everything that final grades are calculated from, as the store has it. No rule has been applied to it. Lists are oldest first, and include what was undone, withdrawn or replaced.
 *
 * @param revisions the latest of each field of the course file
 * @param course empty if no course file was ever recorded
 * @param rubrics by lab id
 * @param students those that were stored before there were runs
 * @param facts by the number of the run that stated them
 * @param labs by id
 * @param releases by lab id and then by account
 * @param uploads what the course's server has recorded besides runs
 * @param loadedAt when it was read, which decides whether a deadline has passed
 */
public record Snapshot(
        List<Entry> history,
        List<Revision> revisions,
        Origins origins,
        Optional<CourseFile> course,
        Map<String, Rubric> rubrics,
        Map<Setting, String> settings,
        List<Student> students,
        List<Run> runs,
        Map<Long, List<Fact>> facts,
        Map<String, Lab> labs,
        Map<String, Map<String, List<Release>>> releases,
        Uploads uploads,
        Instant loadedAt) {
    /** The same data, as if it had been read at another time. */
    public Snapshot at(Instant time) {
        return new Snapshot(
                history, revisions, origins, course, rubrics, settings, students, runs, facts, labs, releases, uploads,
                time);
    }

    /**
     * What the course's server has recorded besides runs.
     *
     * @param unfiled the students' uploads for all labs that are in no run yet, without trials
     * @param outages those that have ended
     * @param receivedUntil when the server last worked; empty if it has never run
     */
    public record Uploads(List<ServerUpload> unfiled, List<Outage> outages, Optional<Instant> receivedUntil) {}

    /**
     * What earlier revisions say about the latest ones.
     *
     * @param oldCopies the outdated copies that are in force, or that later edits were based on, each with the entries
     *     that it has reverted
     * @param gradeScales the lab's maximum when a grade was set, if it has changed since; by the student's key in the
     *     course file
     * @param courses every version of the course file, by the time when it was recorded, with the assignments' current names
     */
    public record Origins(
            Map<Revision, List<String>> oldCopies,
            Map<ReportedGrade.Key, Integer> gradeScales,
            NavigableMap<Instant, CourseFile> courses) {
        /** Whether one version of the course file had both assignments, so that neither is the other's new name. */
        public boolean wereListedTogether(String one, String other) {
            return courses.values().stream()
                    .anyMatch(course -> course.labs().keySet().containsAll(List.of(one, other)));
        }
    }

    /**
     * What was submitted for one lab.
     *
     * @param grades the one that counts for each graded submission
     * @param markedLatest which of a student's submissions is the last, where neither times nor ordinals tell
     * @param loweredScores the scores that regrades have lowered, oldest first, by the digest of their sources
     */
    public record Lab(
            List<Delivery> deliveries,
            Map<Submission.Key, StoredGrade> grades,
            Set<Submission.Key> markedLatest,
            List<Push.Repository> repositories,
            List<Push> pushes,
            Map<String, List<LoweredScore>> loweredScores,
            List<DesignVersion> designVersions) {}
}
