package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.junit.PinnedTools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A project with JUnit 6 and Lombok imports as it is, and a submission cannot steer the processor. */
@Tag("slow")
class PinnedToolsIT {
    private static final String PROJECT = """
            //// build.gradle
            dependencies {
                compileOnly 'org.projectlombok:lombok:1.18.30'
                annotationProcessor 'org.projectlombok:lombok:1.18.30'
                testImplementation 'org.junit.jupiter:junit-jupiter:6.0.0'
            }
            //// lombok.config
            lombok.accessors.fluent = true
            //// src/main/java/Bill.java
            import lombok.*;
            @Getter @Builder
            class Bill {
                private final int cents;
                @Builder.Default private boolean paid = true;
                @SneakyThrows int share(int people) {
                    if (people == 0) throw new java.io.IOException("nobody");
                    return cents / people;
                }
            }
            //// src/test/java/BillTest.java
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.*;
            class BillTest {
                @Test @Timeout(1) void shares() { assertEquals(4, Bill.builder().cents(12).build().share(3)); }
                @Nested @TestMethodOrder(MethodOrderer.Default.class) class Empty {
                    @Test void refuses() {
                        assertTrue(Bill.builder().build().paid());
                        assertThrows(java.io.IOException.class, () -> Bill.builder().build().share(0));
                    }
                }
            }
            //// src/test/java/OldTest.java
            public class OldTest {
                @org.junit.Test public void halves() {
                    org.junit.Assert.assertEquals(3, Bill.builder().cents(6).build().share(2));
                }
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void importProject() throws Exception {
        JUnitProject.write(folder.resolve("project"), JUnitProject.files(PROJECT));
        Program.Result result =
                new Program(folder).setUp("new-lab bill --from project --dir pack --public *Test".split(" "));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("3 public tests"), result.out());
    }

    /** Grades the solution after these edits, with further files, and returns what was printed. */
    private static String grade(String name, List<String> edits, Map<String, String> more) throws Exception {
        Path submission = JUnitProject.write(
                folder.resolve(name + "/src/main/java"), JUnitProject.solution(JUnitProject.files(PROJECT), edits));
        JUnitProject.write(submission, more);
        Program.Result result =
                new Program(folder).run("grade", "bill", name, "--labs", "pack", "--out", name + "-out");
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    @Test
    void aSubmissionsSettingsAreIgnoredAndFailuresKeepTheirLines() throws Exception {
        String printed = grade(
                "configured",
                List.of("cents / people => cents / (people - 2) / 3"),
                Map.of("lombok.config", "lombok.accessors.fluent = false"));

        assertTrue(printed.contains("2 of 3") && printed.contains("Bill.java:8"), printed);
    }

    @Test
    void generatedCodeIsCheckedAgainstTheAllowList() throws Exception {
        String printed = grade(
                "cleanup", List.of("return cents => @Cleanup(\"intern\") String text = \"\"; return cents"), Map.of());

        assertTrue(printed.contains("String.intern may not be used"), printed);
    }

    /** Without a sandbox, as on a student's laptop, only the removal of the handler prevents this. */
    @Test
    void noAnnotationWritesAFile() throws Exception {
        Path target = folder.resolve("written.txt");
        String annotation = "@lombok.core.PrintAST(outfile = \"%s\") @Getter"
                .formatted(target.toString().replace('\\', '/'));
        JUnitProject.write(
                folder.resolve("printing"),
                JUnitProject.solution(JUnitProject.files(PROJECT), List.of("@Getter => " + annotation)));

        Program.Result result = new Program(folder)
                .runIn(List.of("-Dassay.isolation=off"), "check bill printing --labs pack".split(" "));

        assertTrue((result.out() + result.err()).contains("lombok.core"), result.out() + result.err());
        assertFalse(Files.exists(target));
    }

    @Test
    void aStudentsProjectHasTheToolsInPlaceOfJUnit5() throws Exception {
        Program.Result result = new Program(folder).run("publish students bill --labs pack --out students".split(" "));
        assertEquals(0, result.exitCode(), result.out() + result.err());

        Map<String, String> files = new TreeMap<>();
        Jars.read(folder.resolve("students/bill"), _ -> true)
                .forEach((path, bytes) ->
                        files.put(path, path.endsWith(".jar") ? "" : new String(bytes, StandardCharsets.UTF_8)));
        assertEquals(
                List.of(".assay/labs/bill/assay-tools/junit-jupiter-api-%s.jar"
                        .formatted(PinnedTools.JUNIT_6.version())),
                files.keySet().stream()
                        .filter(path -> path.contains("junit-jupiter-api"))
                        .toList());
        assertTrue(files.get(".assay/labs/bill/assay-tools/THIRD-PARTY.txt").contains("The Project Lombok Authors"));
        assertTrue(files.get("lombok.config").contains("fluent = true"));
        assertTrue(files.get("src/main/java/Bill.java").contains("private final int cents;"));
        for (String part : List.of("<annotationProcessorPaths>", "junit-vintage-engine", "-Duser.language=en")) {
            assertTrue(files.get("pom.xml").contains(part), part);
        }
    }

    @Test
    void generatedCodeNeedsNoCoverageAndHidesNoBannedMethod() throws Exception {
        Path pack = folder.resolve("strict-pack");
        new Bundle().addAll("", folder.resolve("pack")).writeFolder(pack);
        Path manifest = pack.resolve("labs/bill/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("\\{", """
                { "studentTests": [{"id": "T1", "kind": "branch-coverage", "points": 5}],
                  "codeRules": [{"id": "R1", "kind": "banned", "methods": ["java.lang.String#strip"], "points": 5}],
                """));
        List<String> edits = List.of(
                "@Getter => @EqualsAndHashCode @Getter",
                "class Bill { => class Bill { interface Strips { String strip(); } static class Box {\n"
                        + "@lombok.experimental.Delegate(types = Strips.class) String text = \"\";\n}",
                "return cents => new Box().strip(); return cents");
        JUnitProject.write(
                folder.resolve("strict/src/main/java"), JUnitProject.solution(JUnitProject.files(PROJECT), edits));
        JUnitProject.write(folder.resolve("strict/src/test/java"), Map.of("OwnTest.java", """
                import org.junit.jupiter.api.*;
                class OwnTest {
                    @Test void both() {
                        Bill bill = Bill.builder().cents(4).build();
                        bill.share(2);
                        Assertions.assertThrows(Exception.class, () -> bill.share(0));
                    }
                }
                """));

        Program.Result result =
                new Program(folder).run("grade bill strict --labs strict-pack --out strict-out".split(" "));

        String printed = (result.out() + result.err()).replaceAll("\\s+", " ");
        assertTrue(printed.contains("4 of 5 tests passed") && printed.contains("uses java.lang.String.strip"), printed);
    }
}
