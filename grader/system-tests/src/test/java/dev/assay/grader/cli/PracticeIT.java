package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How students find their own bugs: stress, tests of their own, open tests, and full feedback. */
class PracticeIT {
    private static final String LAB = "key-value-server";
    private static final Installation BUILT =
            new Installation(Path.of(System.getProperty("assay.home")), Optional.of(Checkout.root()));

    @TempDir
    Path folder;

    private static Bundle bundle(String lab, StudentPackage.Contents contents) throws IOException {
        return new StudentPackage(BUILT, BUILT.labFolders().lab(lab), contents).bundle();
    }

    /** Unpacks a package into the folder and completes it with the reference solution. */
    private void solved(StudentPackage.Contents contents) throws IOException {
        bundle(LAB, contents).writeFolder(folder);
        new Bundle()
                .addAll("", Checkout.root().resolve("solutions/" + LAB + "/reference"))
                .writeFolder(folder);
    }

    /** Makes the clerk report a write as refused when it may have been applied. */
    private void addBug() throws IOException {
        Path clerk = folder.resolve("src/main/java/keyvalue/Clerk.java");
        String source = Files.readString(clerk);
        assertTrue(source.contains("PutResult.MAYBE"));
        Files.writeString(clerk, source.replace("PutResult.MAYBE", "PutResult.REFUSED"));
    }

    /** Runs the package's own program, on the caches of the built one. */
    private Program.Result assay(String... arguments) throws Exception {
        List<String> options = List.of(
                "-Dassay.home=" + folder.resolve(StudentPackage.HOME),
                "-Dassay.cache=" + BUILT.cache(),
                "-Dassay.aot=off");
        return new Program(folder).runIn(options, arguments);
    }

    @Test
    void stressFindsABugThatReplaysAndNoneInTheReference() throws Exception {
        solved(StudentPackage.Contents.DEFAULT);
        assertEquals(0, assay("stress", "--runs", "2").exitCode());
        addBug();
        Program.Result found = assay("stress");
        assertEquals(1, found.exitCode(), found.out() + found.err());
        Matcher again = Pattern.compile("rerun assay (replay \\S+)").matcher(found.out());
        assertTrue(again.find(), found.out());
        assertTrue(Files.exists(folder.resolve("assay-out/stress.html")));
        Program.Result replay = assay(again.group(1).split(" "));
        assertTrue(replay.out().contains("REPRODUCED") && replay.err().isEmpty(), replay.out() + replay.err());
    }

    @Test
    @FreshProcesses
    void checkRunsOwnTestsReplaysThemAndReportsEditsWhileAGradeIgnoresThem() throws Exception {
        solved(StudentPackage.Contents.DEFAULT);
        String example = Files.readString(folder.resolve("docs/how-to/writing-tests.md"))
                .replaceFirst("(?s).*```java\n(.*?)```.*", "$1");
        Path tests = Files.createDirectories(folder.resolve("src/test/java/keyvalue"));
        Files.writeString(tests.resolve("MyTest.java"), example);
        Files.writeString(
                tests.resolve("Failing.java"),
                example.replace("MyTest", "Failing")
                        .replace("threeRequests", "simulated")
                        .replace(
                                "clients.runChecks();",
                                "clients.runChecks(); dev.assay.exam.Require.that(\"mine\", false, \"As planned.\");"));
        Files.writeString(tests.resolve("Plain.java"), """
                package keyvalue;
                class Plain {
                    @org.junit.jupiter.api.Test
                    void plain() {
                        org.junit.jupiter.api.Assertions.assertEquals(7, new VersionedStore().get("k").version());
                    }
                }
                """);
        Files.writeString(
                folder.resolve("src/test/java/dev/assay/labs/keyvalue/open/KeyValueTest.java"),
                "// mine",
                StandardOpenOption.APPEND);

        Program.Result check = assay("check", "--all");
        String out = check.out();
        assertEquals(1, check.exitCode(), out + check.err());
        assertFalse(out.contains("own.threeRequests"), out);
        for (String expected : List.of(
                "expected: <7> but was: <0>",
                "keyvalue/Plain.java:5",
                "check --test own.plain",
                "replay assay-out/traces/own.simulated.json",
                "This supplied test differs")) {
            assertTrue(out.contains(expected), expected + " in " + out);
        }
        assertTrue(assay("replay", "assay-out/traces/own.simulated.json").out().contains("REPRODUCED"));
        assertTrue(assay("check", "--test", "own.threeRequests").out().contains("1 of 1 passed"));
        assertEquals(
                0,
                new Program(folder)
                        .run("grade", LAB, ".", "--fail-under", "100")
                        .exitCode());
    }

    @Test
    void anInstalledAssayChecksTheProjectsAssignmentButNeverGradesWithIt() throws Exception {
        Lab whole = BUILT.labFolders().lab(LAB);
        Overrides firstStep = new Overrides(
                whole.manifest(), new TreeMap<>(), new TreeSet<>(), Optional.of(List.of("A")), Optional.empty());
        Path project = folder.resolve("in/ada");
        new StudentPackage(BUILT, whole.with(firstStep)).bundle().writeFolder(project);
        Program inside = new Program(project.resolve("src/main"));
        String store = "src/main/java/keyvalue/VersionedStore.java";
        Path reference = Checkout.root().resolve("solutions/" + LAB + "/reference");
        Files.writeString(project.resolve(store), Files.readString(reference.resolve(store)));
        Files.writeString(project.resolve("contract/Mine.java"), "class Mine {}");

        Program.Result stress = inside.run("stress", "--runs", "1");
        assertEquals(0, stress.exitCode(), stress.toString());
        assertNotice(stress);

        // Any command that uses the project's copy of the tests now fails.
        Files.write(project.resolve(".assay/labs/" + LAB + "/public.jar"), new Bundle().zipped());
        assertNotEquals(0, inside.run("check").exitCode());
        Program installed = new Program(folder);
        Program.Result check = installed.run("check", "in/ada", "--no-own-tests");
        assertTrue(check.out().contains("1 of 1 passed") && !check.out().contains("differ"), check.toString());
        assertTrue(check.out().matches("(?s).*did\\s+not\\s+run:\\s+P2, .*"), check.out());
        assertTrue(check.err().contains("added contract/Mine.java"), check.err());

        // Step A is worth 8 points in the whole lab, and 100 in the project's manifest.
        Program.Result grade = new Program(project).run("grade", LAB, ".");
        assertTrue(grade.out().contains(" 8 / 100"), grade.toString());
        assertTrue(grade.err().contains("added contract/Mine.java"), grade.err());
        installed.run("class", "init", "--lab", LAB, "--submissions", "in");
        installed.run("class", "update");
        Program.Result export = installed.run("class", "export", "--lab", LAB);
        assertTrue(export.out().contains(LAB + ",8,8,"), export.toString());
    }

    @Test
    void anInstalledAssaySaysWhenTheProjectsCopyOfTheLabDiffers() throws Exception {
        solved(StudentPackage.Contents.DEFAULT);
        addBug();
        Program installed = new Program(folder);
        assertNoNotice(installed.run("check", "--test", "P1"));

        try (var jar = FileSystems.newFileSystem(folder.resolve(".assay/labs/" + LAB + "/public.jar"))) {
            Files.writeString(jar.getPath("added.txt"), "mine");
        }

        assertNotice(installed.run("check", "--test", "P1"));
        Program.Result stress = installed.run("stress");
        assertNotice(stress);
        Matcher trace = Pattern.compile("rerun assay replay (\\S+)").matcher(stress.out());
        assertTrue(trace.find(), stress.out());
        assertNotice(installed.run("replay", trace.group(1)));
        assertNoNotice(installed.run("check", "--test", "P1", "--no-own-tests"));
    }

    @Test
    void openTestsAreNoDifferenceUntilOneIsHiddenAgain() throws Exception {
        solved(new StudentPackage.Contents(true, false));
        Program installed = new Program(folder);
        assertNoNotice(installed.run("check", "--test", "P1"));

        Path manifest = folder.resolve(".assay/labs/" + LAB + "/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("\"open\"", "\"hidden\""));

        assertNotice(installed.run("check", "--test", "P1"));
    }

    @Test
    void oneProjectsLabNeverChecksAnotherFolder() throws Exception {
        Path ada = folder.resolve("ada");
        bundle(LAB, StudentPackage.Contents.DEFAULT).writeFolder(ada);
        Files.write(ada.resolve(".assay/labs/" + LAB + "/public.jar"), new Bundle().zipped());
        new Bundle()
                .addAll("", Checkout.root().resolve("solutions/" + LAB + "/reference"))
                .writeFolder(folder.resolve("bob"));

        assertNoNotice(new Program(ada).run("check", "../bob"));
        Files.move(folder.resolve("bob"), ada.resolve("bob"));
        assertNoNotice(new Program(ada).run("check", "bob"));
    }

    private static void assertNotice(Program.Result result) {
        for (String text : List.of(result.err(), result.out())) {
            assertTrue(text.contains("project's copy") && text.contains("--no-own-tests"), result.toString());
        }
    }

    private static void assertNoNotice(Program.Result result) {
        assertEquals(0, result.exitCode(), result.toString());
        assertFalse(result.toString().contains("project's copy"), result.toString());
    }

    @Test
    void openTestsShowPointsAndFullFeedbackShowsDrawingsWithoutSeeds() throws Exception {
        solved(new StudentPackage.Contents(true, false));
        assertEquals(2, assay("stress").exitCode());
        addBug();
        Program.Result check = assay("check");
        Program.Result grade = new Program(folder).run("grade", LAB, ".", "--feedback", "full", "--out", "graded");
        assertEquals(1, check.exitCode(), check.err());
        assertTrue(check.out().lines().findFirst().orElseThrow().matches(".* [1-9]\\d / 100"), check.out());
        Matcher hidden = Pattern.compile("steps assay replay (\\S+)").matcher(grade.out());
        assertTrue(hidden.find(), grade.out());
        assertFalse(Files.readString(folder.resolve(hidden.group(1))).contains("seed"));
    }

    @Test
    void aPackageWithOpenTestsHasNeitherClosedTestsNorUnwantedStressTestsNorUnusedPorts() throws IOException {
        Bundle hotel = bundle("hotel-booking", new StudentPackage.Contents(true, false));
        String names = String.join("\n", hotel.items().keySet())
                + new String(
                        hotel.items()
                                .get(".assay/labs/hotel-booking/public.jar")
                                .bytes(),
                        StandardCharsets.ISO_8859_1);
        assertTrue(names.contains("/hotel/hidden/") && names.contains("port/Store.java"));
        for (String absent : List.of("hidden/Capacity", "/stress/", "reference.jar", "port/SortedSets.java")) {
            assertFalse(names.contains(absent), absent);
        }
    }

    @Test
    void startCreatesAProjectWithOpenTestsAndNeverOverwritesOne() throws Exception {
        assertEquals(0, new Program(folder).run("start", LAB).exitCode());
        Path project = folder.resolve("my-" + LAB);
        assertTrue(Files.readString(project.resolve(".assay/labs/" + LAB + "/lab.json"))
                .contains("\"visibility\": \"open\""));
        Path clerk = Files.writeString(project.resolve("src/main/java/keyvalue/Clerk.java"), "my work");
        assertEquals(2, new Program(folder).run("start", LAB).exitCode());
        assertEquals("my work", Files.readString(clerk));
    }
}
