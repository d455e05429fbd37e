package dev.assay.labs.mapreduce;

/**
 * A process that runs tasks. It shares nothing with other workers except the coordinator and the files.
 *
 * <p>Conventions: a worker sleeps at least 100 ms after {@link Task.Wait}. It sleeps at most 1,000 ms in total before
 * its first call to the coordinator, and between any two such calls. It asks for no task after {@link Task.Exit}.
 */
public interface Worker {
    /**
     * Asks for a task, does it, reports it, and so on. It returns when it is told {@link Task.Exit}, and only then.
     *
     * <ul>
     *   <li>It reports an attempt only when all of its files are complete and have their final names. A map's files
     *       need no rename: the name that it reports is final.
     *   <li>It reports every attempt, however long it took, and asks for the next task only when the report was
     *       answered.
     *   <li>It retries a call to the coordinator until it is answered, however often it fails. It does not repeat the
     *       work.
     * </ul>
     */
    void run();
}
