package dev.assay.grader.course.serving;

import java.io.IOException;

/** The server's own process that grades. Checking one submission may take gigabytes, so the server never does it. */
public interface Worker {

    /** Starts workers. */
    interface Starter {
        /** Starts a worker for the course file with this text, which may differ from the file on disk. */
        Worker start(String courseText) throws IOException;
    }

    /** False once it has ended, for whatever reason. */
    boolean isAlive();

    /** Ends it, and its child processes. Other workers take over its jobs. */
    void stop();
}
