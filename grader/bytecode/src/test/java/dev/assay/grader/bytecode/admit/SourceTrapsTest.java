package dev.assay.grader.bytecode.admit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.intake.Diagnostic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a test's source that has an error at the word "gone". */
class SourceTrapsTest {
    private static final String TRAP = "throw dev.assay.simulator.fuel.junit.RunningTest.stop(\"no \\\"it\\\"\");";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            void t() { a(); int n = gone(); b(n); } void u() { c(); } | void t() { a(); TRAP } void u() { c(); }
            void t() { if (x) { gone(); } b(); }                      | void t() { if (x) { TRAP } b(); }
            void t() { run(() -> gone()); b(); }                      | void t() { run(() -> {TRAP}); b(); }
            void t() { try { a(); } catch (gone e) {} b(); }          | void t() { TRAP }
            void t() throws gone {}                                   | void t() throws java.lang.RuntimeException {}
            int n; gone field; int m;                                 | int n;  int m;
            int n; void helper(gone it) { a(); } int m;               | int n;  int m;
            int n = gone();                                           |
            @BeforeEach void start(gone it) {}                        |
            """)
    void onlyCodeThatCannotRunIsReplaced(String members, String expected) {
        Optional<String> result = replaced(members, 2);

        assertEquals(Optional.ofNullable(expected).map(text -> source(text.replace("TRAP", TRAP))), result);
        result.ifPresent(text -> assertTrue(ParsedSource.of(text).isPresent(), text));
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void aStatementWithoutAnObstacleIsNeverReplaced(int obstacleLine) {
        assertEquals(Optional.empty(), replaced("void t() { gone(); }", obstacleLine));
    }

    private static Optional<String> replaced(String members, int obstacleLine) {
        // The compiler counts a tab as eight columns.
        var error = new Diagnostic("T.java", 2, members.indexOf("gone") + 9, Diagnostic.Severity.ERROR, "");
        var place = new TestLinkage.Place("t", obstacleLine, new TestLinkage.Obstacle("no \"it\"", false));
        return SourceTraps.replacing(source(members), List.of(error), List.of(place));
    }

    private static String source(String members) {
        return "class T {\n\t" + members + "\n}";
    }
}
