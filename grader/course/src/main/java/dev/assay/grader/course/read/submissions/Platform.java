package dev.assay.grader.course.read.submissions;

import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;

/** Knows how one learning platform names what it gives to instructors. */
interface Platform {
    /**
     * Takes out of a folder what this platform has put there, and leaves the rest.
     *
     * @throws UnusableDataException if it is this platform's, and damaged
     */
    void read(DownloadFolder folder) throws IOException, UnusableDataException;
}
