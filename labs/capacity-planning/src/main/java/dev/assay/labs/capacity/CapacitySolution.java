package dev.assay.labs.capacity;

import dev.assay.kit.Entry;
import dev.assay.kit.SameProcess;

/**
 * Turns workloads into plans. The tests run each plan through a model of 30 minutes, in steps of 10 seconds.
 *
 * <p><b>Traffic.</b> A workload gives today's totals for a day of 86,400 seconds. Requests arrive at the day's average
 * rate, except during the peak, which lasts from minute 5 to minute 15. A server or database machine above
 * 100 % answers nobody in time, and clients then try twice more, which triples the load. A plan within the rules never
 * causes such retries.
 *
 * <p><b>Scenarios.</b> A plan must survive today's peak, and the peak after a year's growth. It must then survive each
 * disturbance that its case names, during the whole of next year's peak. Disturbances never coincide.
 *
 * <p><b>Zones.</b> The machines of each kind are spread evenly over three zones. A lost zone takes a third of them,
 * rounded up, so 7 servers become 4. This also applies to workers, to cache nodes, and to the copies of each shard.
 *
 * <p><b>Rules.</b> {@link Database} and {@link Route} have further rules for the cases that use them.
 *
 * <ul>
 *   <li>No machine or disk is ever more than 80 % used. Only a queue's workers may run at their full capacity.
 *   <li>A plan keeps every promise that its workload states.
 *   <li>A plan costs at most the budget, which is 1.25 times the price of the more expensive of two good
 *       architectures, plus $1,800.
 *   <li>For full points, a plan costs at most the target, which is 1.25 times the price of the cheaper of them, plus
 *       $1,800. An architecture counts only if it can keep the workload's promises.
 *   <li>A method returns within 50,000 instructions. That is enough for formulas, and for comparing a few dozen
 *       candidates, but not for simulating them.
 * </ul>
 *
 * <p>Each workload's Javadoc gives the range of every input. The tests combine values near both ends of these ranges.
 *
 * <p>Conventions: The 1 s that a queue takes without a backlog counts toward the promised delay.
 */
@Entry("capacity.Solution")
@SameProcess
public interface CapacitySolution {
    /** Plans one tier of servers. */
    Website.Plan website(Website.Workload workload);

    /** Plans a game's leaderboard. */
    Leaderboard.Plan leaderboard(Leaderboard.Workload workload);

    /** Plans a payment gateway. */
    Payments.Plan payments(Payments.Workload workload);

    /** Plans hotel search and booking. */
    Hotel.Plan hotel(Hotel.Workload workload);

    /** Plans the counting of ad clicks. */
    AdClicks.Plan adClicks(AdClicks.Workload workload);

    /** Plans the storage of chat messages. */
    Chat.Plan chat(Chat.Workload workload);

    /** Plans the storage of users' files. */
    FileStorage.Plan fileStorage(FileStorage.Workload workload);

    /** Plans the delivery of music. */
    Music.Plan music(Music.Workload workload);
}
