package gateway.stress;

import gateway.stress.Scenario.Completed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks linearizability: searches for an order of the recorded steps that respects their times and that a sequential
 * model allows. The model {@code M} is an immutable value whose {@code toString} describes its state.
 */
final class History<M> {
    /** Takes effect at one moment of its interval. The effect gives the possible next states; none if it is impossible. */
    private record Step<M>(Supplier<String> text, long from, long until, Function<M, List<M>> effect) {}

    private record Position<M>(BitSet done, M state) {}

    private final Scenario scenario;
    private final M initial;
    private final List<Step<M>> steps = new ArrayList<>();
    private final Set<Position<M>> deadEnds = new HashSet<>();

    /** The positions that got further than all before. Unlike a variable, a list adds no steps to the trace. */
    private final List<Position<M>> records = new ArrayList<>();

    History(Scenario scenario, M initial) {
        this.scenario = scenario;
        this.initial = initial;
    }

    /** The effect of a step that is possible only under a condition. */
    static <M> List<M> onlyIf(boolean condition, M next) {
        return condition ? List.of(next) : List.of();
    }

    void add(Supplier<String> text, long from, long until, Function<M, List<M>> effect) {
        steps.add(new Step<>(text, from, until, effect));
    }

    /** Adds a call that is one step and must not wait. */
    void addImmediate(Completed call, Function<M, List<M>> effect) {
        scenario.require(call.end() == call.soon(), call, "[shown] A call that must return at once waited.");
        add(call::toString, call.start(), call.end(), effect);
    }

    /** Fails at the first step that no order explains. */
    void check() {
        steps.sort(Comparator.comparingLong(Step::until));
        records.add(new Position<>(new BitSet(), initial));
        if (!search(records.getFirst())) {
            Position<M> furthest = records.getLast();
            Step<M> step = steps.get(furthest.done().nextClearBit(0));
            throw scenario.failure(
                    "[shown] The results and waits of random calls fit no order of those calls that the specification allows.\n"
                            + "No order explains this: " + step.text().get() + "."
                            + "\nIn the order that explains the most, the state before that is: " + furthest.state()
                            + ".",
                    step.until());
        }
    }

    private boolean search(Position<M> position) {
        int first = position.done().nextClearBit(0);
        if (first == steps.size()) {
            return true;
        }
        if (!deadEnds.isEmpty() && deadEnds.contains(position)) {
            return false;
        }
        if (first > records.getLast().done().nextClearBit(0)) {
            records.add(position);
        }
        long latest = steps.get(first).until();
        for (int i = first; i < steps.size(); i = position.done().nextClearBit(i + 1)) {
            Step<M> step = steps.get(i);
            for (M next : step.from() <= latest ? step.effect().apply(position.state()) : List.<M>of()) {
                BitSet done = (BitSet) position.done().clone();
                done.set(i);
                if (search(new Position<>(done, next))) {
                    return true;
                }
            }
        }
        deadEnds.add(position);
        return false;
    }
}
