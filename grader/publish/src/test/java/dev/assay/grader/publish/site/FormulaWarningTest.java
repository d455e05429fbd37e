package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormulaWarningTest {
    @ParameterizedTest
    @ValueSource(strings = {"With $n$ nodes.", "At most $2f + 1$.", "$$\nn^2\n$$", "```math\nn^2\n```"})
    void aFormulaGetsAWarning(String markdown) {
        String warning = MarkdownDocument.of("a.md", markdown).formulaWarning().orElseThrow();

        assertTrue(warning.startsWith("a.md: formulas such as $"), warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"From $5 to $10, or $5-$10.", "`$n$`", "```sh\necho $$\n```", "Outer$Inner$1"})
    void pricesAndCodeGetNone(String markdown) {
        assertEquals(Optional.empty(), MarkdownDocument.of("a.md", markdown).formulaWarning());
    }
}
