import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class HiddenTest {
    @Test
    void limit() {
        assertEquals(400, Shipping.cents(1000, false));
        assertEquals(900, Shipping.cents(1001, false));
    }

    @Test
    void express() {
        assertEquals(1800, Shipping.cents(5000, true));
    }

    @Test
    void noWeight() {
        assertThrows(IllegalArgumentException.class, () -> Shipping.cents(0, false));
    }
}
