package dev.assay.grader.questions.recording;

/**
 * A line of the submission.
 *
 * @param file the source's path, such as {@code raft/RaftServer.java}
 * @param number counted from 1
 */
public record Line(String file, int number) {
    /** The name of the file, without folders. */
    public String fileName() {
        return file.substring(file.lastIndexOf('/') + 1);
    }
}
