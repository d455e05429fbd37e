package dev.assay.labs.mapreduce;

/** A process that does tasks. It shares nothing with other workers but the coordinator and the files. */
public interface Worker {
    /**
     * Asks for a task, does it, reports it, and so on. It returns when it is told {@link Task.Exit}, and only then.
     *
     * <ul>
     *   <li>It reports an attempt only when all of its files are complete and have their final names.
     *   <li>It reports every attempt, however long it took, and asks for the next task only when the report was
     *       answered.
     *   <li>It repeats a call of the coordinator until it is answered, however often it fails. It does not repeat the
     *       work.
     *   <li>From its start or one call of the coordinator to the next, it sleeps at most 1,000 ms in all.
     * </ul>
     */
    void run();
}
