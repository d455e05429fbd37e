import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ExampleTest {
    @Test
    void lightParcel() {
        assertEquals(400, Shipping.cents(200, false));
    }
}
