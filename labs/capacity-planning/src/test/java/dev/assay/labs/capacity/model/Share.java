package dev.assay.labs.capacity.model;

/**
 * The part of some work that the busiest machine of a group gets.
 *
 * @param hot the share of the work that is for one key, from 0 to 1
 * @param hotMachines how many machines that key is spread over
 * @param machines how many machines the rest is spread over
 */
record Share(double hot, int hotMachines, int machines) {
    /** Every shard gets all of the work. */
    static final Share EVERY_SHARD = new Share(1, 1, 1);

    static Share even(int machines) {
        return new Share(0, 1, machines);
    }

    static Share withHotKey(double hot, int machines) {
        return new Share(hot, 1, machines);
    }

    /** Infinite if no machine is left. */
    double value() {
        return hot / hotMachines + (1 - hot) / machines;
    }

    @Override
    public String toString() {
        if (equals(EVERY_SHARD)) {
            return "1 (asks every shard)";
        }
        if (hot == 0) {
            return "1/" + machines;
        }
        return "(%.3f%s + %.3f/%d)".formatted(hot, hotMachines == 1 ? "" : "/" + hotMachines, 1 - hot, machines);
    }
}
