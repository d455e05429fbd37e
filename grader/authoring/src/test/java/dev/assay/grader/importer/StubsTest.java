package dev.assay.grader.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    @Test
    void codeInTheArgumentsOfEnumConstantsIsRemoved() {
        String solution =
                "enum Op { PLUS(\"+\", (a, b) -> a + b); Op(String sign, java.util.function.IntBinaryOperator f) {} }";
        String stub = Stubs.of(List.of(new Source("Op.java", "Op.java", solution)))
                .getFirst()
                .text();
        assertTrue(stub.contains("PLUS(\"+\", null /* TODO */)"), stub);
    }

    @Test
    void aSyntaxErrorOrOldSyntaxInOneFileRevealsNoSolution() {
        List<Source> stubs = Stubs.of(List.of(
                new Source("Junk.java", "Junk.java", "class Junk { oops"),
                new Source(
                        "Old.java",
                        "Old.java",
                        "import java.util.*;;\nimport java.io.*;\nclass Old { int f() { return 42; } }")));
        assertEquals(-1, stubs.getLast().text().indexOf("42"));
    }
}
