package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.OwnTests;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.input.lab.SuppliedTests;
import dev.assay.grader.publish.student.StudentPackage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab of input and expected output, whose three folders each have a case named 1. */
class ConsoleCasesIT {
    private static final String PROGRAM = "void main() { IO.println(Double.parseDouble(IO.readln()) / %s); }";

    @TempDir
    static Path folder;

    @BeforeAll
    static void importLab() throws Exception {
        JUnitProject.write(
                folder,
                Map.of(
                        "half/Half.java", PROGRAM.formatted(2),
                        "half/cases/1.in", "1\n",
                        "half/cases/1.out", "0.5\n",
                        "half/cases/hidden/1.in", "3\n",
                        "half/cases/hidden/1.out", "1.5\n",
                        "half/cases/secret/1.in", "5\n",
                        "half/cases/secret/1.out", "2.5\n"));
        Program.Result imported = new Program(folder)
                .run("new-lab half --from half --cases half/cases --compare tokens --tolerance 1e-4 --dir pack"
                        .split(" ", -1));
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        Path manifest = folder.resolve("pack/labs/half/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("\\{", "{\"closed\": [\"C\"],"));
        assertEquals(0, new Program(folder).run("labs", "--labs", "pack").exitCode());
    }

    @Test
    void aNumberOutsideTheToleranceFailsAndTheMessageGivesTheTolerance() throws Exception {
        JUnitProject.write(folder, Map.of("student/Half.java", PROGRAM.formatted("2.001")));

        Program.Result graded = new Program(folder).run("grade", "half", "student", "--labs", "pack");

        String text = graded.out().replaceAll("\\s+", " ");
        assertTrue(text.contains("The tolerance is 0.0001.") && text.contains("0 of 3 tests passed"), graded.out());
        assertTrue(text.contains("input: \"1\"") && !text.contains("input: \"3\""), graded.out());
        assertTrue(text.contains("output differs from the expected output"), graded.out());
    }

    @Test
    void aProgramMayHaveAnotherNameMakeGarbageAndExitInACatchAll() throws Exception {
        JUnitProject.write(folder, Map.of("other/App.java", """
                package org.example;
                class App {
                    public static void main(String[] args) {
                        for (int i = 0; i < 10_000; i++) args = new String[10_000];
                        IO.println(Double.parseDouble(IO.readln()) / 2);
                        while (true) {
                            try { System.exit(0); } catch (Throwable e) { IO.println("caught"); }
                        }
                    }
                }
                """));

        Program.Result graded =
                new Program(folder).run("grade", "half", "other", "--labs", "pack", "--fail-under", "100");

        assertEquals(0, graded.exitCode(), graded.out() + graded.err());
    }

    @Test
    void aProgramMayWriteToTheFileDescriptors() throws Exception {
        JUnitProject.write(folder, Map.of("fast/Half.java", """
                void main() throws IOException {
                    new FileOutputStream(FileDescriptor.err).write("debug".getBytes());
                    try (var out = new PrintWriter(new BufferedWriter(new FileWriter(FileDescriptor.out)))) {
                        out.print(Double.parseDouble(IO.readln()) / 2);
                    }
                }
                """));

        Program.Result graded =
                new Program(folder).run("grade", "half", "fast", "--labs", "pack", "--fail-under", "100");

        assertEquals(0, graded.exitCode(), graded.out() + graded.err());
    }

    @Test
    void onlyAVerdictNearTheHeapLimitDependsOnTheMachine() throws Exception {
        JUnitProject.write(folder, Map.of("large/Half.java", """
                void main() {
                    int n = Integer.parseInt(IO.readln());
                    List<byte[]> kept = new ArrayList<>();
                    while (n > 1 || kept.size() < 300) kept.add(new byte[n == 5 ? 1 << 30 : 1 << 20]);
                    IO.println(n / 2.0);
                }
                """));

        new Program(folder).run("grade", "half", "large", "--labs", "pack", "--out", "large-out");

        String score = Files.readString(folder.resolve("large-out/score.json"));
        assertEquals(1, score.lines().filter(line -> line.contains("\"HEAP\"")).count(), score);
        assertTrue(score.contains("\"dependsOnMachine\": true"), score);
    }

    @Test
    @FreshProcesses
    void aHiddenTestThatCameWithTheProjectIsNotTheStudentsOwn() throws Exception {
        String list = SuppliedTests.list(Map.of("HiddenTest.java", "class HiddenTest {}", "Aid.java", "class Aid {}"));
        JUnitProject.write(
                folder.resolve("started"),
                Map.of(
                        ".assay/labs/half/supplied-tests.txt", list,
                        "src/test/java/HiddenTest.java", "class HiddenTest {}",
                        "src/test/java/Aid.java", "class Aid {}",
                        "src/test/java/MyTest.java", "class MyTest extends Aid {}"));
        Installation installation = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));

        OwnTests own = OwnTests.in(
                folder.resolve("started").toString(),
                installation,
                installation.labFolders().lab("half"));

        assertEquals(
                List.of("MyTest.java", "Aid.java"),
                own.sources().stream().map(source -> source.path()).toList());
    }

    @Test
    void openTestsDoNotPublishAClosedCaseOfTheSameName() throws Exception {
        Installation installation = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));

        StudentPackage published = new StudentPackage(
                installation, installation.labFolders().lab("half"), new StudentPackage.Contents(true, true));

        assertEquals(
                List.of("src/test/resources/cases/1.out", "src/test/resources/cases/hidden/1.out"),
                published.bundle().items().keySet().stream()
                        .filter(path -> path.endsWith("1.out"))
                        .sorted()
                        .toList());
    }
}
