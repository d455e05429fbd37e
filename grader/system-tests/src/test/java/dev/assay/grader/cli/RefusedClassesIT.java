package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a class with refused calls from the import to released grades, with the commands that Assay prints. */
@FreshProcesses
class RefusedClassesIT {
    private static final String COURSE = """
            //// library/Steps.java
            package steps;
            public class Steps {
                public static Object call(Object target) throws Exception {
                    for (var method : target.getClass().getDeclaredMethods()) {
                        if (method.isAnnotationPresent(Deprecated.class)) return method.invoke(target);
                    }
                    return 0;
                }
            }
            //// project/src/main/resources/steps.properties
            first=1
            //// project/src/main/java/Counter.java
            public class Counter { public int first() throws Exception { return 1; } }
            //// project/src/test/java/CounterTest.java
            class CounterTest {
                @org.junit.jupiter.api.Test void first() throws Exception {
                    assert getClass().getResourceAsStream("/steps.properties").read() > 0 && new Counter().first() == 1;
                }
            }
            //// uploads/library/Counter.java
            public class Counter {
                @Deprecated public int one() { return 1; }
                public int first() throws Exception { return (int) steps.Steps.call(this); }
            }
            //// uploads/bundle/Counter.java
            public class Counter {
                public int first() { return Integer.parseInt(java.util.ResourceBundle.getBundle("steps").getString("first")); }
            }
            //// uploads/several/Counter.java
            import java.util.jar.*;
            public class Counter {
                public int first() { return new Manifest().getMainAttributes().size() + new java.util.prefs.BackingStoreException("x").getMessage().length(); }
            }
            //// uploads/classbundle/Counter.java
            public class Counter {
                public static class Texts extends java.util.ListResourceBundle {
                    protected Object[][] getContents() { return new Object[][] {{"first", 1}}; }
                }
                public int first() { return (int) java.util.ResourceBundle.getBundle("Counter$Texts").getObject("first"); }
            }
            //// uploads/exits/Counter.java
            public class Counter {
                @Deprecated public int one() throws Exception { System.exit(new ProcessBuilder("true").start().waitFor()); return 1; }
                public int first() throws Exception { return (int) steps.Steps.call(this); }
            }
            //// uploads/reflects/Counter.java
            public class Counter {
                public int one() { return 1; }
                public int first() throws Exception { return (int) getClass().getMethod("one").invoke(this); }
            }
            //// course.json
            {"schema": "assay/course/v1", "packs": ["pack"], "timeZone": "UTC", "labs": {"counter": {"submissions": "uploads"}}}
            """;

    private static final String GOAL = """
            "studentTests": [{"id": "T1", "kind": "line-coverage", "atLeast": 90, "points": 100}],
            """;

    @TempDir
    Path folder;

    @BeforeAll
    static void requireSandbox() {
        Assumptions.assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
    }

    @Test
    void aJarThatOnlyAHiddenTestLoadsByNameIsNotGivenToStudents() throws Exception {
        JUnitProject.write(folder, JUnitProject.files(COURSE + """
                //// project/src/test/java/GradingTest.java
                class GradingTest {
                    @org.junit.jupiter.api.Test void loads() throws Exception { Class.forName("steps.".concat("Steps")); }
                }
                """));
        buildLibrary();

        String imported = run(
                0,
                "new-lab",
                "counter",
                "--from",
                "project",
                "--dir",
                "pack",
                "--runtime",
                "standard",
                "--hidden",
                "Grading*",
                "--skip-failing");

        assertTrue(imported.contains("(only hidden tests may use it): steps.jar"), imported);
        assertFalse(Files.exists(folder.resolve("pack/target/labs/counter/libraries.jar")));
    }

    @Test
    void aForbiddenCallCountsInAThreadThatTheTestWaitsForAndInAStudentsOwnTest() throws Exception {
        JUnitProject.write(folder, JUnitProject.files("""
                //// project/src/main/java/Counter.java
                public class Counter { public int first() throws Exception { return 1; } }
                //// project/src/test/java/CounterTest.java
                import org.junit.jupiter.api.*;
                class CounterTest { @Test @Timeout(1) void first() throws Exception { assert new Counter().first() == 1; } }
                //// uploads/waits/src/main/java/Counter.java
                public class Counter {
                    public int first() throws Exception {
                        var result = new java.util.concurrent.SynchronousQueue<Integer>();
                        new Thread(() -> { new java.util.jar.Manifest(); result.offer(1); }).start();
                        return result.take();
                    }
                }
                //// uploads/tests/src/main/java/Counter.java
                public class Counter { public int first() { return 1; } }
                //// uploads/tests/src/test/java/OwnTest.java
                class OwnTest {
                    @org.junit.jupiter.api.Test void first() {
                        org.junit.jupiter.api.Assertions.assertEquals(1, new Counter().first() + new java.util.jar.Attributes().size());
                    }
                }
                //// course.json
                {"schema": "assay/course/v1", "packs": ["pack"], "timeZone": "UTC", "labs": {"counter": {"submissions": "uploads"}}}
                """));
        importLab();
        Path manifest = folder.resolve("pack/labs/counter/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("\"runtime\":", GOAL + "\"runtime\":"));

        String update = run(1, "class", "update");

        assertTrue(update.contains("waits [java.util.jar.Manifest]"), update);
        assertTrue(update.contains("tests [java.util.jar.Attributes]"), update);
        assertFalse(update.contains("exceeded"), update);
    }

    @Test
    void oneRoundAllowsWhatHelpsAndOneCommandAcceptsTheRest() throws Exception {
        JUnitProject.write(folder, JUnitProject.files(COURSE));
        buildLibrary();

        String imported = importLab();
        assertTrue(imported.indexOf("use reflection") > imported.indexOf("all checks passed"), imported);

        String update = run(1, "class", "update");
        assertTrue(update.contains("4 grades withheld"), update);
        assertTrue(
                update.contains("exits [java.lang.Process, java.lang.ProcessBuilder, java.lang.System.exit]"), update);
        assertTrue(
                update.contains(
                        "risk: \"java.lang.Class\", \"java.lang.reflect.Method\", \"java.util.ResourceBundle\""),
                update);
        String summary = Files.readString(folder.resolve("feedback/counter/students/reflects/feedback.txt"));
        assertTrue(summary.replace('\n', ' ').contains("java.lang.Class, java.lang.reflect.Method."), summary);
        String line = find("\"libraryClasses\": .*", update);
        assertFalse(line.contains("java.lang."), line);

        Path manifest = folder.resolve("pack/labs/counter/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("(?s)\"libraryClasses\": .*?],", line));
        String regrade = run(1, "class", "update", "--regrade");
        assertTrue(regrade.contains("3 grades withheld"), regrade);
        assertFalse(regrade.contains("put this line"), regrade);

        run(0, "class", "update", "--accept", find("(?<=--accept )\\w+", regrade), "--reason", "Not allowed.");
        String grades = run(0, "class", "export", "--lab", "counter");
        for (String student : new String[] {"library", "bundle", "several"}) {
            assertTrue(grades.contains(student + ",,counter,100,"), grades);
        }
        assertTrue(grades.contains("exits,,counter,0,"), grades);
    }

    /** The import runs only trusted code, so it may reuse test processes. */
    private String importLab() throws Exception {
        Program.Result result = new Program(folder)
                .setUp("new-lab", "counter", "--from", "project", "--dir", "pack", "--runtime", "standard");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private void buildLibrary() throws Exception {
        String classes = folder.resolve("classes").toString();
        String jar = Files.createDirectory(folder.resolve("project/lib"))
                .resolve("steps.jar")
                .toString();
        JUnitProject.run(
                "javac", "-d", classes, folder.resolve("library/Steps.java").toString());
        JUnitProject.run("jar", "--create", "--file", jar, "-C", classes, ".");
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), text);
        return found.group();
    }

    private String run(int exitCode, String... arguments) throws Exception {
        Program.Result result = new Program(folder).runWithoutTraining(arguments);
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        return result.out();
    }
}
