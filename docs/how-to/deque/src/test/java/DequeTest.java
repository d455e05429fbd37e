import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

class DequeTest {
    private final Deque<String> deque = new Deque<>();

    @Test
    void addsAtBothEnds() {
        deque.addLast("b");
        deque.addFirst("a");
        deque.addLast("c");
        assertEquals(List.of("a", "b", "c"), deque.toList());
    }

    @Test
    void removesInOrder() {
        deque.addLast("a");
        deque.addLast("b");
        assertEquals("a", deque.removeFirst());
        assertEquals(1, deque.size());
    }

    @Test
    void getsByIndex() {
        deque.addFirst("b");
        deque.addFirst("a");
        assertEquals("b", deque.get(1));
    }

    @Test
    void findsTheFirstEqualItem() {
        List.of("a", "b", "b").forEach(deque::addLast);
        assertEquals(1, deque.indexOf("b"));
        assertEquals(-1, deque.indexOf("c"));
    }

    @Test
    void anEmptyDequeHasNothingToRemove() {
        assertThrows(NoSuchElementException.class, deque::removeFirst);
    }
}
