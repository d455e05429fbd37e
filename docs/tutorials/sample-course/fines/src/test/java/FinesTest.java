import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The test that students get. */
class FinesTest {
    @Test
    void oneDay() {
        assertEquals(25, Fines.cents(1));
    }
}
