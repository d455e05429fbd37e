package dev.assay.labs.capacity.model;

import dev.assay.simulator.FixedText;

/** Chooses the advice for an overloaded machine. The tests try the milder scenarios first, so this one is the cause. */
final class OverloadHints {
    private OverloadHints() {}

    /** @param largest the work that loads the machine most */
    static String of(Moment now, Gauge gauge, Term largest, boolean hasQueue) {
        if (gauge == Gauge.DISK) {
            return "Next year's data must fit into 80 % of the room. Count every time that a byte is stored.";
        }
        if (gauge == Gauge.CALLS) {
            return "The calls in flight are the rate times the duration of a call, which is Little's law. Size the"
                    + " servers for the slow provider too.";
        }
        if (gauge == Gauge.DATABASE && now.isAfterPeak()) {
            return "After the peak, the workers take their backlog as fast as they can. Limit the drain rate to what"
                    + " the database can take.";
        }
        if (largest.share().equals(Share.EVERY_SHARD)) {
            return "More shards do not relieve a request that asks them all. Divide it among the copies that a lost"
                    + " zone leaves, or choose a key that it knows.";
        }
        String queue = "The workers pass requests on as fast as they can, up to the queue's drain limit. ";
        return FixedText.of(gauge == Gauge.DATABASE && hasQueue ? queue : "", inScenario(now.scenario()));
    }

    private static String inScenario(Scenario scenario) {
        return switch (scenario) {
            case PEAK ->
                "Size for the peak instead of the daily average. Add up all the work that a machine does, use at most"
                        + " 80 % of its capacity, and round up.";
            case YEAR, SLOW ->
                "Size for next year's peak. Add up all the work that a machine does, use at most 80 % of its"
                        + " capacity, and round up.";
            case ZONE ->
                "A lost zone takes a third of the machines, rounded up. The rest must carry all the work of the peak,"
                        + " so this is also where work that your formula has left out shows first.";
            case HOT ->
                "A hot key stays on one machine, however many there are. Add its share to that machine's load, or"
                        + " spread the work by another key or by salts.";
            case COLD ->
                "An empty cache misses every request. The machines behind it must have room for all the misses that"
                        + " it passes on.";
            case REPAIR ->
                "A repair reads several bytes for each byte that it writes, and it runs beside the peak's uploads and"
                        + " downloads.";
        };
    }
}
