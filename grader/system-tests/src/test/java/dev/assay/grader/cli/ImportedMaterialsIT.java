package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data, the handout and the heap of an imported project reach its lab, and stay there after an update. */
@Tag("slow")
class ImportedMaterialsIT {
    private static final String PROJECT = """
            //// pom.xml
            <project/>
            //// src/main/java/Tables.java
            import lombok.Data;
            public class Tables {
                // static int old(String path) { return path.length(); }
                public static int rows(String path) throws Exception { return java.nio.file.Files.readAllLines(java.nio.file.Path.of(path)).size(); }
            }
            //// src/main/java/Broken.java
            class Broken { Missing get() { return null; } }
            //// src/main/resources/names.txt
            names
            //// src/test/java/OpenTest.java
            class OpenTest {
                @org.junit.jupiter.api.Test void birds() throws Exception { assert Tables.rows("db/birds.csv") == 1; }
                @org.junit.jupiter.api.Test void heap() throws Exception {
                    birds();
                    long[][] kept = new long[1024 * 1024 * 9 / 10][];
                    java.util.Arrays.setAll(kept, i -> new long[126]);
                }
            }
            //// src/test/java/SecretTest.java
            class SecretTest {
                @org.junit.jupiter.api.Test void both() throws Exception { assert Tables.rows("db/secret.csv") == Tables.rows("exam/in.csv"); }
            }
            //// db/birds.csv
            1
            //// db/trees.csv
            1
            //// db/secret.csv
            1
            //// db/build.gradle
            // nothing
            //// exam/in.csv
            1
            //// exam/out.csv
            1
            //// hw 1.pdf
            %PDF
            //// course.json
            { "schema": "assay/course/v1", "timeZone": "UTC", "packs": ["../pack"], "labs": { "tables": { "due": "2026-10-06 23:59" } } }
            """;

    @TempDir
    Path folder;

    @BeforeAll
    static void requireSandbox() {
        Assumptions.assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
    }

    private String run(String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private void write(String name, String files) throws IOException {
        JUnitProject.write(folder.resolve(name), JUnitProject.files(files));
    }

    @Test
    void materialsReachStudentsUnlessTheyAreHidden() throws Exception {
        write("project", PROJECT);
        String first =
                importProject("--hidden", "SecretTest", "--hidden", "db/secret*", "--heap", "1024", "--data", "db/*");
        for (String part : List.of(
                "db/trees.csv (public)",
                "--data GLOB:\n  exam/out.csv\n",
                "Students do not get hw 1.pdf",
                "solution: src/main/java/Tables.java:3",
                "NAME: src/main/java/Tables.java\n")) {
            assertTrue(first.contains(part), part + "\n" + first);
        }

        // Filling the heap is slow, and the last update can only keep the heap that this one has kept.
        Path openTest = folder.resolve("project/src/test/java/OpenTest.java");
        String fillingHeap = Files.readString(openTest);
        Files.writeString(openTest, fillingHeap.replace("1024 * 1024 * 9 / 10", "1"));
        importProject("--update", "--data", "exam/*", "--handout", "hw 1.pdf");
        Files.writeString(openTest, fillingHeap);
        write("project", "//// db/secret2.csv\n1\n");
        importProject("--update");

        Path lab = folder.resolve("pack/labs/tables");
        assertEquals(
                List.of(
                        "hidden/files/db/secret.csv",
                        "hidden/files/db/secret2.csv",
                        "hidden/files/exam/in.csv",
                        "hidden/files/exam/out.csv",
                        "test/files/db/birds.csv",
                        "test/files/db/trees.csv"),
                ProjectFiles.in(lab.resolve("src")).stream()
                        .map(file -> lab.resolve("src").relativize(file).toString())
                        .filter(path -> path.contains("/files/") && !path.contains(ExaminationOrder.FOLDER_MARK))
                        .toList());
        assertEquals(
                1024,
                LabManifest.read(lab.resolve("lab.json")).setup().project().heapMegabytes());

        write("project", "//// src/main/resources/names.txt\nother names\n");
        Files.delete(folder.resolve("project/src/main/java/Broken.java"));
        run("grade", "tables", "project", "--labs", "pack", "--out", "out");
        assertTrue(Files.readString(folder.resolve("out/score.json")).contains("are not in it: names.txt"));

        write("pack", "//// handouts/style guide.txt\nTidy.\n");
        Files.writeString(
                folder.resolve("pack/handouts/tables.md"),
                "[style](style%20guide.txt) [lab](../labs/tables/lab.json)\n",
                StandardOpenOption.APPEND);
        Program.Result published =
                new Program(folder).run("publish", "handouts", "--course", "project/course.json", "--out", "site");
        assertEquals(0, published.exitCode(), published.err());
        assertTrue(
                (published.out() + published.err()).contains("the link to ../labs/tables/lab.json was removed"),
                published.err());
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("site/downloads/tables.zip"))) {
            for (String path : List.of("handouts/style guide.txt", "handouts/figures/tables/handout.pdf")) {
                assertTrue(Files.exists(folder.resolve("site").resolve(path)), path);
                assertTrue(Files.exists(zip.getPath("tables", path)), path);
            }
            assertTrue(Files.exists(zip.getPath("tables/src/main/resources/names.txt")));
            assertTrue(Files.readString(zip.getPath("tables/docs/reference/submissions.md"))
                    .contains("](what-you-may-use-junit.md)"));
            assertFalse(Files.readString(zip.getPath("tables/src/main/java/Tables.java"))
                    .contains("path.length"));
        }
        assertTrue(
                Files.readString(folder.resolve("site/what-you-may-use.html")).contains("1024 MB"));
        String index = Files.readString(folder.resolve("site/assets/search-index.js"))
                + Files.readString(folder.resolve("site/index.html"));
        assertFalse(
                Pattern.compile("(?i)raft|simulat|API reference|Reading a failure")
                        .matcher(index)
                        .find(),
                index);
    }

    @Test
    void anUpdatePublishesNoHiddenFileAndNoEarlierHandout() throws Exception {
        write("project", """
                //// src/main/java/Sums.java
                class Sums { static int twice(int n) { return 2 * n; } }
                //// src/test/java/SumsTest.java
                class SumsTest { @org.junit.jupiter.api.Test void one() { assert Sums.twice(1) == 2; } }
                //// src/test/resources/answers.txt
                first
                //// annotated.pdf
                %PDF
                //// spec.md
                Write it.
                """);
        importProject("--hidden", "*answers*", "--handout", "annotated.pdf");
        Path pdf = folder.resolve("pack/handouts/figures/tables/handout.pdf");
        assertTrue(Files.exists(pdf));
        Files.delete(folder.resolve("pack/handouts/tables.md"));
        String resources = "project/src/test/resources";

        write(resources, "//// answers2.txt\nsecond\n//// copy.txt\nfirst\n//// input.txt\nopen\n");
        String second = importProject("--update", "--handout", "spec.md");
        Files.delete(folder.resolve(resources).resolve("answers2.txt"));
        write(resources, "//// renamed.txt\nedited\n//// chosen.txt\nchosen\n");
        String third = importProject("--update", "--public", "chosen.txt");

        assertFalse(Files.exists(pdf));
        assertTrue(second.contains("resources/answers2.txt") && second.contains("resources/copy.txt"), second);
        assertTrue(third.contains("resources/renamed.txt"), third);
        assertEquals(
                Set.of("chosen.txt", "input.txt"),
                Set.of(folder.resolve("pack/labs/tables/src/test/resources")
                        .toFile()
                        .list()));
    }

    @Test
    void anUpdateSavesAnEditedPdfAndWarnsAboutDataThatOnlyHiddenTestsRead() throws Exception {
        write("project", """
                //// src/main/java/Sums.java
                class Sums { static int twice(int n) { return 2 * n; } }
                //// src/test/java/SumsTest.java
                class SumsTest { @org.junit.jupiter.api.Test void one() { assert Sums.twice(1) == 2; } }
                //// src/test/resources/answers.txt
                4
                //// spec.pdf
                %PDF
                //// spec.md
                Write it.
                """);
        importProject("--handout", "spec.pdf");
        String pdf = "handouts/figures/tables/handout.pdf";
        Files.writeString(folder.resolve("pack").resolve(pdf), "corrected");
        Files.writeString(folder.resolve("pack/handouts/tables.md"), "Start early.", StandardOpenOption.APPEND);
        write("project", """
                //// src/test/java/SecretTest.java
                class SecretTest {
                    @org.junit.jupiter.api.Test void two() throws Exception {
                        assert Sums.twice(2) + '0' == getClass().getResourceAsStream("answers.txt").read();
                    }
                }
                """);

        String second = importProject("--update", "--hidden", "SecretTest");
        String third = importProject("--update", "--handout", "spec.md", "--hidden", "*answers*");

        assertEquals(
                "corrected",
                Files.readString(folder.resolve("pack/replaced/tables-1").resolve(pdf)));
        assertTrue(second.contains(pdf) && second.contains("--hidden FILE:\n  src/test/resources/answers.txt"), second);
        assertFalse(third.contains("Warning"), third);
        assertTrue(Files.exists(folder.resolve("pack").resolve(pdf)), "the edited handout still links to it");
    }

    @Test
    void aLabWithoutARecordFollowsNewCasesAndARenamedTest() throws Exception {
        String project = """
                //// src/main/java/Sums.java
                class Sums { static int twice(int n) { return 2 * n; } }
                //// src/test/java/GradedTest.java
                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME) @interface GradedTest { double max_score(); }
                //// src/test/java/SumsTest.java
                import org.junit.jupiter.params.*;
                class SumsTest {
                    @org.junit.jupiter.api.Test @GradedTest(max_score = 4) void one() { assert Sums.twice(1) == 2; }
                    @org.junit.jupiter.api.Test @GradedTest(max_score = 2) void two() { assert Sums.twice(2) == 4; }
                    @ParameterizedTest @org.junit.jupiter.params.provider.ValueSource(ints = {1, 2}) @GradedTest(max_score = 1)
                    void many(int n) { assert Sums.twice(n) == n + n; }
                }
                """;
        write("project", project);
        importProject();
        Files.delete(folder.resolve("pack/labs/tables/imported.json"));
        Path manifest = folder.resolve("pack/labs/tables/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replace("#two", "#second"));
        write("project", project.replace("{1, 2}", "{1, 2, 3, 4}").replace("2) void two", "12) void second"));

        String out = importProject("--update");

        assertTrue(out.contains("#many: from 25 to 20") && out.contains("#second: from 25 to 60"), out);
    }

    @Test
    void aRefusalSaysHowToSupplyJavaFx() throws Exception {
        write("project", PROJECT.replace("public class Tables {", "import javafx.scene.Node;\npublic class Tables {"));

        Program.Result refused = new Program(folder).run("new-lab", "tables", "--from", "project", "--dir", "pack");

        assertTrue(
                refused.err().contains("SecretTest.java. Add --dependency org.openjfx:javafx-controls:"),
                refused.err());
    }

    private String importProject(String... options) throws Exception {
        return run(
                Stream.concat(Stream.of("new-lab", "tables", "--from", "project", "--dir", "pack"), Stream.of(options))
                        .toArray(String[]::new));
    }
}
