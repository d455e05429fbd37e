package dev.assay.grader.authoring.importer.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LombokImportsTest {
    @ParameterizedTest
    @ValueSource(strings = {"lombok.Data", "lombok.extern.slf4j.Slf4j", "lombok.*", "static lombok.AccessLevel.NONE"})
    void anUnusedImportBecomesAnEmptyLine(String name) {
        String rest =
                "\nimport org.junit.Test;\n/* @Data */ class A { @Test @Override String f() { return \"Data\"; } }";

        assertEquals(rest, LombokImports.withoutUnused("import " + name + ";" + rest));
    }

    @Test
    void theOutputOfDelombokNeedsNoLombok() {
        assertEquals(
                "\nclass A {\n@java.lang.Override\n\nint f() {} }",
                LombokImports.withoutUnused(
                        "import lombok.*;\nclass A {\n@java.lang.Override\n  @lombok.Generated\nint f() {} }"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import lombok.Data;\n@Data class A {}",
                "import lombok.*;\n@Getter class A {}",
                "import lombok.*;\nclass A { void f() { val n = 1; } }"
            })
    void aUsedImportStays(String source) {
        assertEquals(source, LombokImports.withoutUnused(source));
    }
}
