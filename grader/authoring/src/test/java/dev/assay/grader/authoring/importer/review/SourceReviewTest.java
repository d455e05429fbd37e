package dev.assay.grader.authoring.importer.review;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an import concludes from a project's sources alone. */
class SourceReviewTest {
    private static final String LOOP =
            "Iterator<Row> rows = table.iterator(); while (rows.hasNext()) { Row row = rows.next();";
    private static final String LOGIC = "if (row.key() % size == bucket) { counts[bucket] += row.weight() * scale; }"
            + " if (counts[bucket] > limit) { return split(bucket, limit / 2); } } return counts[size - 1] - counts[0];";
    private static final String EQUALS = "public boolean equals(Object o) { if (this == o) return true;"
            + " if (o == null || getClass() != o.getClass()) return false; return true; }";

    @TempDir
    Path project;

    @Test
    void aLeakShowsItsPassageAndBoilerplateIsNoLeak() {
        String solution = "class Calc { int count() { " + LOOP + LOGIC + " } " + EQUALS + " }";
        JUnitSources lab = lab(solution, "void all() { " + LOOP + " check(row); } } " + EQUALS);
        String renamed = LOGIC.replace("bucket", "b");
        assertEquals(
                List.of("notes.md has code of Calc.java:\n    2: " + renamed),
                SolutionLeaks.in(lab, Map.of("notes.md", "Hint\n" + renamed + "\nGood luck")));
    }

    @Test
    void aCopyInAPublicTestIsRefusedUnlessItIsConfirmedOrAlreadyPublic() {
        String solution = "class Calc { int count() { " + LOOP + LOGIC + " } }";
        JUnitSources copying = lab(solution, "int model() { " + LOOP + LOGIC + " }");
        Globs none = new Globs("--public", List.of());

        for (Optional<JUnitSources> earlier : List.of(Optional.<JUnitSources>empty(), Optional.of(lab(solution, "")))) {
            String refusal = assertThrows(
                            InvalidLab.class, () -> SolutionLeaks.requireNoneInTests(copying, earlier, none))
                    .getMessage();
            assertTrue(refusal.contains("has code of Calc.java") && refusal.contains("add --public "), refusal);
        }
        assertDoesNotThrow(() -> SolutionLeaks.requireNoneInTests(copying, Optional.of(copying), none));
        assertDoesNotThrow(() ->
                SolutionLeaks.requireNoneInTests(copying, Optional.empty(), new Globs("--public", List.of("*Test"))));
    }

    @Test
    void commentsDoNotHideACopy() {
        String commented = (LOOP + LOGIC).replace(";", "; // and then the next step\n");
        JUnitSources copying =
                lab("class Calc { int count() { " + LOOP + LOGIC + " } }", "int model() { " + commented + " }");

        assertThrows(
                InvalidLab.class,
                () -> SolutionLeaks.requireNoneInTests(copying, Optional.empty(), new Globs("--public", List.of())));
    }

    @Test
    void onlyAProcessorThatTheTestsNeedIsRefused() {
        String solution = "import org.mapstruct.Mapper;\n@Mapper class Calc {}";
        assertRefused("no annotation processors other than Lombok", lab(solution, "Calc calc;"));
        assertDoesNotThrow(() -> check(lab(solution, "")));
        assertDoesNotThrow(() -> check(lab("/* @org.mapstruct.Mapper */ class Calc {}", "Calc calc;")));
        assertDoesNotThrow(() -> check(lab("import lombok.Data;\n@Data class Calc {}", "Calc calc;")));
    }

    @Test
    void springBootIsRefusedWithoutOptionsThatCannotHelp() {
        String application =
                "import org.springframework.boot.*; class Calc { void main() { SpringApplication.run(); } }";
        JUnitSources lab = lab(application, "@Test void starts() { new Calc().main(); }");

        assertEquals(
                "Assay does not support tests that start a Spring application: Calc.java",
                assertThrows(InvalidLab.class, () -> check(lab)).getMessage());

        Source other = new Source("SumTest.java", "SumTest.java", "class SumTest { @Test void adds() {} }");
        assertRefused(
                "do not need this: SumTest.java",
                lab.with(lab.publicTests(), new JUnitSources.Tests(List.of(other), new TreeMap<>())));
    }

    @Test
    void aGrammarIsRefusedOnlyWithoutItsGeneratedSources() throws IOException {
        Files.writeString(project.resolve("Expr.g4"), "// Sums.\ngrammar Expr;");
        Files.writeString(project.resolve("stages.properties"), "parser=Calc");
        assertRefused("Expr.g4 generates: ExprParser", lab("class Calc { ExprParser parser; }", ""));
        assertDoesNotThrow(() -> check(lab("class Calc { ExprParser parser; } class ExprParser {}", "")));
    }

    private void assertRefused(String part, JUnitSources lab) {
        String message = assertThrows(InvalidLab.class, () -> check(lab)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private void check(JUnitSources lab) throws IOException {
        OutOfScope.check(lab, new ProjectFiles(new ProjectDescription(project, project, List.of())), false);
    }

    private static JUnitSources lab(String solution, String testMembers) {
        Source test = new Source("CalcTest.java", "CalcTest.java", "class CalcTest { " + testMembers + " }");
        return new JUnitSources(
                List.of(new Source("Calc.java", "Calc.java", solution)),
                List.of(new Source("Calc.java", "Calc.java", "class Calc {}")),
                new JUnitSources.Tests(List.of(test), new TreeMap<>()),
                new JUnitSources.Tests(List.of(), new TreeMap<>()),
                List.of(),
                JUnitSetup.DEFAULT);
    }
}
