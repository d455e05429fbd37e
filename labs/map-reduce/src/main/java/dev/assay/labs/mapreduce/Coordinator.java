package dev.assay.labs.mapreduce;

import java.util.List;

/**
 * Hands out the tasks of one job. It never crashes, and handles one call at a time.
 *
 * <p>A worker calls it through this same interface, over a network. Both methods can then throw
 * {@link dev.assay.kit.port.Unavailable} (the call had no effect) or, after 200 ms,
 * {@link dev.assay.kit.port.OutcomeUnknown} (the call has taken effect, will take effect within a second, or is lost).
 *
 * <p>Conventions: the timeout of an attempt is between 5,000 and 10,000 ms, and may vary within that range. The
 * coordinator answers without sleeping. The report of a reduce has an empty list of files.
 */
public interface Coordinator {
    /**
     * What the caller is to do next.
     *
     * <ul>
     *   <li>No reduce is handed out until all maps are done.
     *   <li>A task that is done is never handed out again.
     *   <li>Any other task is due if it was never handed out, or if its latest attempt is older than the timeout.
     *       Only tasks that are due are handed out.
     *   <li>While a task is due, the answer is a task; which one is your choice.
     *   <li>Once all reduces are done, and no sooner, the answer is {@link Task.Exit}, for every caller.
     *   <li>Otherwise it is {@link Task.Wait}.
     * </ul>
     *
     * <p>If several attempts of a map were reported, all attempts of all reduces get the files of the same map attempt.
     */
    Task next();

    /**
     * A worker's report. A task is done as soon as any of its attempts is reported, however old that attempt is. A
     * report may arrive several times, after that of another attempt, or after the end of the job; none of these is an
     * error.
     *
     * @param id of an attempt that was handed out
     * @param files for a map, one file for each partition, in the order of the partitions, under names that the worker
     *     has chosen (empty partitions may share a file); unused for a reduce. The coordinator may keep the list,
     *     and cannot change it
     */
    void finished(long id, List<String> files);
}
