package capacity;

import dev.assay.labs.capacity.Priced;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Enumerates the plans that a function can build, and gives each the fewest machines with which it survives. The
 * function asks {@link #of} for each decision of the architecture, and {@link #count} for each number of machines.
 */
final class Choices {
    private static final int MAX_COUNT = 1 << 15;

    private final List<Integer> picks = new ArrayList<>();
    private final List<Integer> bounds = new ArrayList<>();
    private final List<Integer> counts = new ArrayList<>();
    private int nextPick;
    private int nextCount;

    private Choices() {}

    /** The cheapest plan that survives, if there is one. */
    static <P extends Priced> Optional<P> cheapest(Function<Choices, P> design, Predicate<P> survives) {
        Choices choices = new Choices();
        List<P> plans = new ArrayList<>();
        do {
            choices.counts.clear();
            if (survives.test(choices.build(design))) {
                choices.shrink(design, survives);
                plans.add(choices.build(design));
            }
        } while (choices.advance());
        return plans.stream().min(Comparator.comparingDouble(Priced::dollarsPerMonth));
    }

    <T> T of(List<T> options) {
        if (nextPick == picks.size()) {
            picks.add(0);
            bounds.add(options.size());
        }
        return options.get(picks.get(nextPick++));
    }

    boolean flag() {
        return of(List.of(false, true));
    }

    int count() {
        if (nextCount == counts.size()) {
            counts.add(MAX_COUNT);
        }
        return counts.get(nextCount++);
    }

    private <P> P build(Function<Choices, P> design) {
        nextPick = 0;
        nextCount = 0;
        return design.apply(this);
    }

    /** Bisects each count in turn, on a logarithmic scale and to within 2 %. */
    private <P> void shrink(Function<Choices, P> design, Predicate<P> survives) {
        for (int i = 0; i < counts.size(); i++) {
            int fails = 0;
            int holds = counts.get(i);
            while (holds - fails > Math.max(1, holds / 50)) {
                int middle = Math.max(fails + 1, (int) Math.sqrt(Math.max(1.0, fails) * holds));
                counts.set(i, middle);
                if (survives.test(build(design))) {
                    holds = middle;
                } else {
                    fails = middle;
                }
            }
            counts.set(i, holds);
        }
    }

    private boolean advance() {
        while (!picks.isEmpty() && picks.getLast() + 1 == bounds.getLast()) {
            picks.removeLast();
            bounds.removeLast();
        }
        if (picks.isEmpty()) {
            return false;
        }
        picks.add(picks.removeLast() + 1);
        return true;
    }
}
