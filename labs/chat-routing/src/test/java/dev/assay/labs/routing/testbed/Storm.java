package dev.assay.labs.routing.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.fuel.Fuel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A thousand devices that lose their connections at the same moment. The contract limits averages, so each check allows
 * at least five standard deviations more.
 */
public final class Storm {
    private static final int DEVICES = 1_000;
    private static final int MAX_IN_WINDOW = DEVICES / 3;
    private static final long MINUTE_MILLIS = 60_000;
    private static final int OUTAGE_MINUTES = 4;
    private static final int MAX_LATER_ATTEMPTS = 6;

    private final List<DeviceBench> devices;

    /** Devices that have not connected yet. */
    public Storm(RoutingSolution solution, Schedule schedule) {
        devices = IntStream.range(0, DEVICES)
                .mapToObj(number -> new DeviceBench(solution, schedule, number))
                .toList();
    }

    /** Checks that the first attempts after a crash are spread out. */
    public void checkFirstAttempts() {
        long[] first = devices.stream()
                .mapToLong(device -> device.connect(5_000, DeviceBench.Failure.REFUSED, DeviceBench.STABLE_MILLIS)
                        .getFirst())
                .sorted()
                .toArray();
        int peak = peak(first, 100);
        Require.that(
                "jitter",
                peak <= MAX_IN_WINDOW,
                "More than a quarter of the devices made their first attempt within the same 100 ms.",
                peak + " of 1,000 devices made their first attempt within the same 100 ms. A quarter may do so.");
    }

    /** Checks that the devices make few attempts in each minute of a long outage. */
    public void checkRate(DeviceBench.Failure failure) {
        long[] attempts = attemptsInOutage(failure);
        for (int minute = 0; minute < OUTAGE_MINUTES; minute++) {
            long fromMillis = minute * MINUTE_MILLIS;
            long count = Arrays.stream(attempts)
                    .filter(at -> at >= fromMillis && at < fromMillis + MINUTE_MILLIS)
                    .count();
            int limit = minute == 0 ? 20 : MAX_LATER_ATTEMPTS;
            Require.that(
                    "backoff",
                    count <= 11L * limit * DEVICES / 10,
                    "During an outage, the devices made more attempts in a minute than the contract allows.",
                    "In minute " + (minute + 1) + " of an outage, 1,000 devices made " + count
                            + " attempts. The limit is " + limit + " for each device.");
        }
    }

    /** Checks that the devices do not retry in waves during a long outage. */
    public void checkRetries(DeviceBench.Failure failure) {
        long[] late = Arrays.stream(attemptsInOutage(failure))
                .filter(at -> at >= MINUTE_MILLIS)
                .toArray();
        int peak = peak(late, 1_000);
        Require.that(
                "jitter",
                peak <= MAX_IN_WINDOW,
                "After the first minute of an outage, more than a quarter of the devices retried within one second.",
                "After the first minute of an outage, 1,000 devices made " + peak + " attempts within one second."
                        + " The limit is one for every four devices.");
    }

    /**
     * Checks the limits after the first minute of much longer outages, in which a backoff can overflow. Fewer devices go
     * through a longer outage, and their attempts are counted over longer periods.
     */
    public static void checkLongOutages(RoutingSolution solution, Schedule schedule) {
        int peak = peak(checkLongOutage(solution, schedule, 200, 1, 30), 1_000);
        Require.that(
                "jitter",
                peak <= 100,
                "Late in a long outage, more than a quarter of the devices retried within one second.",
                "During an outage of half an hour, 200 devices made " + peak + " attempts within one second."
                        + " The limit is one for every four devices.");
        checkLongOutage(solution, schedule, 20, 60, 24);
    }

    /** Checks the rate in each period, and returns the times of the attempts in these periods, in ascending order. */
    private static long[] checkLongOutage(
            RoutingSolution solution, Schedule schedule, int devices, int periodMinutes, int periods) {
        long periodMillis = periodMinutes * MINUTE_MILLIS;
        long endMillis = MINUTE_MILLIS + periods * periodMillis;
        long limit = (long) MAX_LATER_ATTEMPTS * periodMinutes * devices;
        long tolerated = limit + (long) (7 * Math.sqrt((double) limit));
        long[] counts = new long[periods];
        LongStream.Builder times = LongStream.builder();
        for (int number = 0; number < devices; number++) {
            // Each device is a run of its own. Together, their exceptions would use up the memory budget.
            Fuel.refillMemory(Fuel.DEFAULT_BYTES);
            DeviceBench device = new DeviceBench(solution, schedule, number);
            for (long atMillis : device.connect(endMillis, DeviceBench.Failure.BOTH, 0)) {
                if (atMillis < MINUTE_MILLIS || atMillis >= endMillis) {
                    continue;
                }
                times.add(atMillis);
                int period = (int) ((atMillis - MINUTE_MILLIS) / periodMillis);
                if (++counts[period] > tolerated) {
                    double rate = (double) counts[period] / (number + 1) / periodMinutes;
                    throw Violation.of(
                                    "backoff",
                                    "Late in a long outage, the devices made more attempts than the contract allows.",
                                    "From minute %d to minute %d of an outage, a device made %.1f attempts a minute on average. The limit is 6."
                                            .formatted(
                                                    1 + period * periodMinutes, 1 + (period + 1) * periodMinutes, rate))
                            .withHint("The pauses must average 10 s or more, however many attempts have failed. A shift"
                                    + " or a product overflows after some dozen doublings, so cap the window first.");
                }
            }
        }
        return times.build().sorted().toArray();
    }

    /** The times of all failed attempts, in ascending order. */
    private long[] attemptsInOutage(DeviceBench.Failure failure) {
        long outageMillis = OUTAGE_MINUTES * MINUTE_MILLIS;
        return devices.stream()
                .flatMap(device -> device.connect(outageMillis, failure, DeviceBench.STABLE_MILLIS).stream())
                .mapToLong(Long::longValue)
                .filter(at -> at < outageMillis)
                .sorted()
                .toArray();
    }

    /** The largest number of these ascending times in one window. */
    private static int peak(long[] timesMillis, long windowMillis) {
        int peak = 0;
        int first = 0;
        for (int last = 0; last < timesMillis.length; last++) {
            while (timesMillis[last] - timesMillis[first] >= windowMillis) {
                first++;
            }
            peak = Math.max(peak, last - first + 1);
        }
        return peak;
    }
}
