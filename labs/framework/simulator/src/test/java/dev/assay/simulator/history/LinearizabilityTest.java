package dev.assay.simulator.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.simulator.history.VersionedValue.Answer;
import dev.assay.simulator.history.VersionedValue.Done;
import dev.assay.simulator.history.VersionedValue.Read;
import dev.assay.simulator.history.VersionedValue.Refused;
import dev.assay.simulator.history.VersionedValue.Request;
import dev.assay.simulator.history.VersionedValue.State;
import dev.assay.simulator.history.VersionedValue.Value;
import dev.assay.simulator.history.VersionedValue.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A history of a shared object")
class LinearizabilityTest {
    private static final VersionedValue MODEL = new VersionedValue();

    @Test
    @DisplayName("is linearizable exactly if one of all orders explains its answers, and a contradiction is one by itself")
    @Tag("slow")
    void agreesWithAllOrders() {
        SplittableRandom random = new SplittableRandom(20_261_221);
        int linearizable = 0;
        int histories = 60_000;
        for (int run = 0; run < histories; run++) {
            List<Operation<Request, Answer>> history = anyHistory(random);
            boolean expected = someOrderExplains(history);
            assertEquals(expected, Linearizability.holds(MODEL, history), () -> "" + history);
            linearizable += expected ? 1 : 0;
            if (run % 10 == 0) {
                List<Operation<Request, Answer>> contradiction = Linearizability.contradiction(MODEL, history);
                assertEquals(expected, contradiction.isEmpty(), () -> "" + history);
                if (!expected) {
                    assertFalse(someOrderExplains(withOthersUnanswered(history, contradiction)), () -> "" + history);
                }
            }
        }
        assertTrue(linearizable > histories / 20 && linearizable < histories / 2, "of both kinds, but " + linearizable);
    }

    @Test
    @DisplayName("of a thousand operations is judged, and one stale read in it is told by the two answers that show it")
    void findsOneStaleRead() {
        List<Operation<Request, Answer>> history = longHistory(new SplittableRandom(7), 10, 1_000);
        assertTrue(Linearizability.holds(MODEL, history));
        assertEquals(Optional.empty(), Linearizability.firstUnexplained(MODEL, history));

        int place = history.size() / 2;
        while (!(history.get(place).output().orElse(null) instanceof Value value) || value.state().version() < 5) {
            place++;
        }
        Operation<Request, Answer> read = history.get(place);
        Operation<Request, Answer> stale = Operation.answered(
                read.client(), read.calledAt(), read.answeredAt(), read.input(), new Value(new State(2, valueOf(history, 2))));
        history.set(place, stale);

        List<Operation<Request, Answer>> contradiction = Linearizability.contradiction(MODEL, history);
        assertEquals(2, contradiction.size(), () -> "" + contradiction);
        assertTrue(contradiction.contains(stale));
        assertEquals(Optional.of(stale), Linearizability.firstUnexplained(MODEL, history));
    }

    @Test
    @DisplayName("may have a write without an answer take effect late, or never")
    void allowsLateWrites() {
        Operation<Request, Answer> lost = Operation.unanswered("a", 0, new Write(5, 0));
        Operation<Request, Answer> before = Operation.answered("b", 10, 11, new Read(), new Value(new State(0, 0)));
        Operation<Request, Answer> after = Operation.answered("b", 20, 21, new Read(), new Value(new State(1, 5)));
        Operation<Request, Answer> again = Operation.answered("b", 30, 31, new Read(), new Value(new State(0, 0)));
        assertTrue(Linearizability.holds(MODEL, List.of(lost, before)));
        assertTrue(Linearizability.holds(MODEL, List.of(lost, before, after)));
        assertEquals(List.of(after, again), Linearizability.contradiction(MODEL, List.of(lost, before, after, again)));
    }

    @Test
    @DisplayName("needs answers that come after their calls, and times only for answers")
    void refusesImpossibleTimes() {
        assertThrows(IllegalArgumentException.class, () -> Operation.answered("a", 5, 4, new Read(), new Done()));
        assertThrows(
                IllegalArgumentException.class, () -> new Operation<>("a", 5, 9, new Read(), Optional.<Answer>empty()));
    }

    /** Up to six operations of three clients with answers that are right by chance only. */
    private static List<Operation<Request, Answer>> anyHistory(SplittableRandom random) {
        List<Operation<Request, Answer>> history = new ArrayList<>();
        long[] free = new long[3];
        int count = random.nextInt(2, 7);
        for (int one = 0; one < count; one++) {
            int client = random.nextInt(free.length);
            long called = free[client] + random.nextInt(4);
            long answered = called + random.nextInt(6);
            free[client] = answered;
            Request request = random.nextInt(5) < 2 ? new Read() : new Write(random.nextInt(1, 3), random.nextInt(3));
            if (random.nextInt(6) == 0) {
                history.add(Operation.unanswered("C" + client, called, request));
            } else {
                Answer answer = request instanceof Read
                        ? anyValue(random)
                        : random.nextInt(3) > 0 ? new Done() : new Refused();
                history.add(Operation.answered("C" + client, called, answered, request, answer));
            }
        }
        return history;
    }

    private static Value anyValue(SplittableRandom random) {
        int version = random.nextInt(3);
        return new Value(new State(version, version == 0 ? 0 : random.nextInt(1, 3)));
    }

    private static List<Operation<Request, Answer>> withOthersUnanswered(
            List<Operation<Request, Answer>> history, List<Operation<Request, Answer>> contradiction) {
        Set<Operation<Request, Answer>> kept = new HashSet<>(contradiction);
        return history.stream()
                .map(one -> kept.contains(one) ? one : one.withoutAnswer())
                .toList();
    }

    /** By trying all orders, of all subsets that have every answered operation. */
    private static boolean someOrderExplains(List<Operation<Request, Answer>> history) {
        return someOrderExplains(history, new boolean[history.size()], MODEL.initialState());
    }

    private static boolean someOrderExplains(
            List<Operation<Request, Answer>> history, boolean[] isPlaced, State state) {
        boolean isDone = true;
        long firstAnswer = Operation.NEVER;
        for (int one = 0; one < isPlaced.length; one++) {
            if (!isPlaced[one] && history.get(one).output().isPresent()) {
                isDone = false;
                firstAnswer = Math.min(firstAnswer, history.get(one).answeredAt());
            }
        }
        if (isDone) {
            return true;
        }
        for (int one = 0; one < isPlaced.length; one++) {
            Operation<Request, Answer> operation = history.get(one);
            if (isPlaced[one] || operation.calledAt() > firstAnswer || awaitsOwnAnswer(operation, history, isPlaced)) {
                continue;
            }
            boolean fits = operation.output()
                    .filter(answer -> !answer.equals(VersionedValue.answer(state, operation.input())))
                    .isEmpty();
            if (fits) {
                isPlaced[one] = true;
                if (someOrderExplains(history, isPlaced, VersionedValue.apply(state, operation.input()))) {
                    isPlaced[one] = false;
                    return true;
                }
                isPlaced[one] = false;
            }
        }
        return false;
    }

    private static boolean awaitsOwnAnswer(
            Operation<Request, Answer> call, List<Operation<Request, Answer>> history, boolean[] isPlaced) {
        return IntStream.range(0, isPlaced.length).filter(one -> !isPlaced[one]).mapToObj(history::get)
                .anyMatch(earlier -> earlier.client().equals(call.client())
                        && earlier.calledAt() < call.calledAt() && earlier.answeredAt() == call.calledAt());
    }

    /** What clients see of a correct object: each operation takes effect at a moment between its call and its answer. */
    private static List<Operation<Request, Answer>> longHistory(SplittableRandom random, int clients, int count) {
        record Moment(int client, long called, long effect, long answered) {}
        List<Moment> moments = new ArrayList<>();
        long[] free = new long[clients];
        for (int one = 0; one < count; one++) {
            int client = one % clients;
            long called = free[client] + random.nextInt(20);
            long effect = called + random.nextInt(1, 20);
            long answered = effect + random.nextInt(1, 20);
            free[client] = answered + 1;
            moments.add(new Moment(client, called, effect, answered));
        }
        moments.sort(Comparator.comparingLong(Moment::effect));
        List<Operation<Request, Answer>> history = new ArrayList<>();
        State state = MODEL.initialState();
        for (Moment moment : moments) {
            long version = state.version() - (random.nextInt(4) == 0 ? 1 : 0);
            Request request = random.nextBoolean() ? new Read() : new Write(random.nextInt(1_000_000), version);
            history.add(Operation.answered(
                    "C" + moment.client(), moment.called(), moment.answered(), request, VersionedValue.answer(state, request)));
            state = VersionedValue.apply(state, request);
        }
        return history;
    }

    private static int valueOf(List<Operation<Request, Answer>> history, long version) {
        return history.stream()
                .filter(one -> one.output().equals(Optional.of(new Done())))
                .map(one -> (Write) one.input())
                .filter(write -> write.version() == version - 1)
                .findFirst()
                .orElseThrow()
                .value();
    }
}
