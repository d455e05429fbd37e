package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.publish.student.StudentPackage;
import dev.assay.grader.reports.ScoreJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing secret of an imported project reaches students unless the instructor has said so. */
@Tag("slow")
class ImportedSecretsIT {
    private static final String FEE = """
            public static int of(int days) {
                if (days < 0) { return course.Limits.refund(); }
                int total = 25 * days;
                return Math.min(total, Integer.MAX_VALUE - 500);
            }
            """;
    private static final String RANDOM = "assertEquals(25 * days, Fee.of(days), \"%d\".formatted(days));";
    private static final String PROJECT = """
            //// library/Limits.java
            package course;
            public class Limits { public static int refund() { return -1; } }
            //// library/ReferenceFee.java
            package course;
            public class ReferenceFee { public static int of(int days) { return 25 * days; } }
            //// library/Expected.java
            package course;
            public class Expected { public static int forOneDay() { return 25; } }
            //// project/README.md
            # Fees
            %1$s
            //// project/src/main/java/Fee.java
            public class Fee { %1$s }
            """.formatted(FEE);

    @TempDir
    Path folder;

    @Test
    void studentsGetNoSolutionNoHiddenTestAndNoHintAtOne() throws Exception {
        writeProject();
        Program program = new Program(folder);
        Program.Result guessed = program.run("new-lab", "fee", "--from", "project", "--dir", "pack");
        assertEquals(1, guessed.exitCode(), guessed.out());
        assertTrue(guessed.err().contains("README.md has code of"), guessed.err());

        Files.writeString(folder.resolve("project/README.md"), "# Fees\n");
        Program.Result imported = program.run("new-lab", "fee", "--from", "project", "--dir", "pack");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertDifferentRandomNumbers(program);
        assertOnlyAnExamIsPublished(program);

        String description = "pack/imports/fee.import.json";
        Program.Result declared = program.run(
                "new-lab", "fee", "--from", description, "--dir", "pack", "--update", "--hidden", "*Staff*");
        assertEquals(0, declared.exitCode(), declared.out() + declared.err());
        Program.Result published = program.run("publish", "students", "fee", "--labs", "pack", "--out", "out");
        assertEquals(0, published.exitCode(), published.err());
        Path project = folder.resolve("out/fee");
        assertEquals(
                Set.of("FeeTest.java"),
                Jars.read(project.resolve("src/test/java"), _ -> true).keySet());
        for (String jar : List.of("lib/course.jar", ".assay/labs/fee/libraries.jar")) {
            assertEquals(
                    Set.of("course/Expected.class", "course/Limits.class"),
                    Jars.read(project.resolve(jar), name -> name.endsWith(".class"))
                            .keySet());
        }
        JUnitProject.write(project, Map.of("src/main/java/Fee.java", "public class Fee { %s }".formatted(FEE)));
        Program.Result checked = new Program(project)
                .run("check", "--labs", folder.resolve("pack").toString());
        assertEquals(0, checked.exitCode(), checked.out() + checked.err());
        assertFalse(checked.err().contains("differs"), checked.err());
    }

    private void assertDifferentRandomNumbers(Program program) throws Exception {
        JUnitProject.write(
                folder.resolve("zero"), Map.of("Fee.java", "class Fee { static int of(int days) { return 0; } }"));
        program.run("grade", "fee", "zero", "--labs", "pack", "--out", "graded");
        List<String> inputs = ScoreJson.read(Files.readAllBytes(folder.resolve("graded/score.json"))).tests().stream()
                .filter(test -> test.title().equals("random"))
                .map(Scorecard.TestScore::message)
                .map(message -> message.orElseThrow().replaceFirst("(?s) ==>.*", ""))
                .toList();
        assertEquals(2, inputs.size());
        assertNotEquals(inputs.getFirst(), inputs.getLast());
    }

    private void assertOnlyAnExamIsPublished(Program program) throws Exception {
        for (String kind : List.of("students", "practice")) {
            Program.Result stopped = program.run("publish", kind, "fee", "--labs", "pack", "--out", "out");
            assertNotEquals(0, stopped.exitCode());
            String choice = "--public src/test/java/FeeStaffTest.java --public src/test/java/FeeTest.java";
            assertTrue(stopped.err().contains(choice) && stopped.err().contains("--hidden FILE"), stopped.err());
            assertFalse(Files.exists(folder.resolve("out/fee")));
        }
        Installation withPack = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));
        var exam = new StudentPackage.Contents(false, true, true);
        assertEquals(
                Set.of("src/test/java/FeeStaffTest.java", "src/test/java/FeeTest.java"),
                new StudentPackage(withPack, withPack.labFolders().lab("fee"), exam)
                        .bundle().items().keySet().stream()
                                .filter(path -> path.startsWith("src/test/java/"))
                                .collect(Collectors.toSet()));
    }

    private void writeProject() throws Exception {
        JUnitProject.write(folder, JUnitProject.files(PROJECT));
        String random = "@Test void random() { int days = 1 + new java.util.Random().nextInt(1_000_000); %s }"
                .formatted(RANDOM);
        String plain = "@Test void twoDays() { assertEquals(course.ReferenceFee.of(2), Fee.of(2)); }";
        writeTest("FeeTest", random + "@Test void oneDay() { assertEquals(course.Expected.forOneDay(), Fee.of(1)); }");
        writeTest("FeeStaffTest", "@Test void refund() { assertEquals(-1, Fee.of(-3)); }");
        writeTest("FeePrivateTest", random);
        writeTest("LimitsTest", "static final String KIND = \"hidden\"; @Tag(KIND) " + plain);
        writeTest("GroupsTest", "@Nested class HiddenCases { %s }".formatted(plain));
        String classes = folder.resolve("classes").toString();
        try (Stream<Path> sources = Files.list(folder.resolve("library"))) {
            JUnitProject.run(
                    "javac",
                    Stream.concat(Stream.of("-d", classes), sources.map(Path::toString))
                            .toArray(String[]::new));
        }
        Path jar = Files.createDirectories(folder.resolve("project/lib")).resolve("course.jar");
        JUnitProject.run("jar", "--create", "--file", jar.toString(), "-C", classes, ".");
    }

    private void writeTest(String name, String members) throws Exception {
        String source = """
                import static org.junit.jupiter.api.Assertions.*;
                import org.junit.jupiter.api.*;
                class %s { %s }
                """.formatted(name, members);
        JUnitProject.write(folder, Map.of("project/src/test/java/" + name + ".java", source));
    }
}
