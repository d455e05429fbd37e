import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The hidden tests. The tutorial corrects a mistake in the last one. */
class GradingTest {
    @Test
    void oneWeek() {
        assertEquals(175, Fines.cents(7), "[shown] Each day must cost 25 cents.");
    }

    @Test
    void earlyReturn() {
        assertEquals(0, Fines.cents(-3), "[shown] An early return must cost nothing.");
        assertEquals(75, Fines.cents(3), "[shown] Only an early or punctual return is free.");
    }

    @Test
    void upperLimit() {
        assertEquals(500, Fines.cents(20), "[shown] A fine must stop at the limit.");
    }
}
