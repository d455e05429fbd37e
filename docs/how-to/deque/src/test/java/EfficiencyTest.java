import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.efficiency.Efficiency;
import dev.assay.efficiency.Growth;
import org.junit.jupiter.api.Test;

class EfficiencyTest {
    @Test
    void addFirstTakesAmortizedConstantTime() {
        Efficiency.assertAmortizedWork(Growth.CONSTANT, (n, meter) -> {
            Deque<String> deque = new Deque<>();
            for (int i = 0; i < n; i++) {
                meter.measure(() -> deque.addFirst("x"));
            }
            assertEquals(n, deque.size());
        });
    }

    @Test
    void removeFirstTakesAmortizedConstantTime() {
        Efficiency.assertAmortizedWork(Growth.CONSTANT, (n, meter) -> {
            Deque<Integer> deque = filled(n);
            for (int i = 0; i < n; i++) {
                assertEquals(i, meter.measureAndGet(deque::removeFirst));
            }
        });
    }

    @Test
    void getTakesConstantTime() {
        Efficiency.assertWork(Growth.CONSTANT, (n, meter) -> {
            Deque<Integer> deque = filled(n);
            assertEquals(n / 2, meter.measureAndGet(() -> deque.get(n / 2)));
        });
    }

    @Test
    void toListTakesLinearTime() {
        Efficiency.assertWork(Growth.LINEAR, (n, meter) -> {
            Deque<Integer> deque = filled(n);
            assertEquals(n, meter.measureAndGet(deque::toList).size());
        });
    }

    @Test
    void removingItemsFreesTheirMemory() {
        Efficiency.assertMemory(Growth.CONSTANT, n -> {
            Deque<Integer> deque = filled(n);
            for (int i = 1; i < n; i++) {
                deque.removeFirst();
            }
            assertEquals(n - 1, deque.get(0));
            return deque;
        });
    }

    private static Deque<Integer> filled(int n) {
        Deque<Integer> deque = new Deque<>();
        for (int i = 0; i < n; i++) {
            deque.addLast(i);
        }
        return deque;
    }
}
