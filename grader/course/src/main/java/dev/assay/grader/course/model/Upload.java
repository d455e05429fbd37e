package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * A submission's files as a download, a roster or a push delivers them, before they are stored.
 *
 * @param student its id is the key of an account
 * @param path a folder, an archive, or {@code git:DIR@REF}
 * @param submittedAt empty if the source does not say
 * @param origin the file or path as the source names it
 * @param sequence the platform's upload number, which orders submissions without a time; 0 if there is none
 * @param line its row in a roster; 0 in a download
 */
public record Upload(
        Student student, String path, Optional<Instant> submittedAt, String origin, long sequence, long line) {
    /** What is stored of it, given the digest of its sources. */
    public Submission stored(String digest) {
        return new Submission(student.id(), digest, submittedAt, origin, sequence, line);
    }
}
