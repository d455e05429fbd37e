import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ShippingTest {
    @Test
    void express() {
        assertEquals(800, Shipping.cents(500, true));
    }

    @Test
    void negativeWeight() {
        Exception e = assertThrows(IllegalArgumentException.class, () -> Shipping.cents(-1, false));
        assertEquals("too light", e.getMessage());
    }
}
