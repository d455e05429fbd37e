package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayReady;
import dev.assay.exam.protocol.PlayView;
import java.io.IOException;

/** Runs plays on one version of a student's code. The same order always gets the same answer. */
public interface PlayRunner extends AutoCloseable {
    /** What the lab offers. */
    PlayReady ready();

    /**
     * Runs a play.
     *
     * @throws IOException if nothing can be said, through no fault of the code
     */
    PlayView run(PlayOrder order) throws IOException;

    @Override
    void close();
}
