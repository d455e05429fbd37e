package dev.assay.grader.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.pack.JUnitSources.Source;
import java.util.List;
import org.junit.jupiter.api.Test;

class StubsTest {
    @Test
    void anEnumKeepsItsConstantsButNotItsStaticCode() {
        String solution = """
                enum Coin {
                    DIME(10), PENNY(1);
                    // Fills the table.
                    static { LARGEST = DIME; }
                    static final Coin LARGEST;
                    static final Object BY_VALUE = new java.util.TreeMap<>(java.util.Map.of(1, PENNY));
                    final int cents;
                    Coin(int cents) { this.cents = cents; }
                }
                """;
        String starter = """
                enum Coin {
                    DIME(10), PENNY(1);
                    static final Coin LARGEST = null;
                    static final Object BY_VALUE = null /* TODO */;
                    final int cents;
                    Coin(int cents) { this.cents = cents; }
                }
                """;
        assertEquals(
                starter,
                Stubs.of(List.of(new Source("Coin.java", "Coin.java", solution)))
                        .getFirst()
                        .text());
    }
}
