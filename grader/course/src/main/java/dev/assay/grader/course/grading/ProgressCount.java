package dev.assay.grader.course.grading;

import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Watcher;

/** Tells a watcher of results from several threads, one after the other, and how many there are by then. */
final class ProgressCount {
    private final Watcher watcher;
    private int count;

    ProgressCount(Watcher watcher) {
        this.watcher = watcher;
    }

    /** @return the same result */
    synchronized Result tell(Result result) {
        watcher.done(result, ++count);
        return result;
    }
}
