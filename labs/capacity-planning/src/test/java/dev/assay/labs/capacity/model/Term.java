package dev.assay.labs.capacity.model;

/**
 * One line in the arithmetic of a machine's load: {@code amount * share / (copies * capacity)}.
 *
 * @param copies how many copies of the machine divide this work
 * @param unit follows the amount and the capacity
 */
record Term(String label, double amount, Share share, int copies, double capacity, String unit) {
    Term(String label, double amount, Share share, double capacity, String unit) {
        this(label, amount, share, 1, capacity, unit);
    }

    double load() {
        return amount == 0 ? 0 : amount * share.value() / (copies * capacity);
    }

    @Override
    public String toString() {
        if (share.machines() == 0 || copies == 0) {
            return "%s: %s, but no machine is left".formatted(label, quantity(amount));
        }
        String divisor = copies == 1 ? quantity(capacity) : "(%d x %s)".formatted(copies, quantity(capacity));
        return "%s: %s x %s / %s = %,.1f %%".formatted(label, quantity(amount), share, divisor, 100 * load());
    }

    private String quantity(double value) {
        return (value < 100 && value != Math.rint(value) ? "%.2f%s" : "%,.0f%s").formatted(value, unit);
    }
}
