package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a project that has what real assignments have: a course jar, supplied and unused files, and an old Java release. */
class RealProjectsIT {
    private static final String PROJECT = """
            //// campus/Tally.java
            package campus;
            public class Tally { public static int of(java.util.ArrayList<?> all) { return all.size(); } }
            //// common/Checks.java
            import org.junit.Assert;
            class Checks { static void same(Object a, Object b) { Assert.assertEquals(a, b); } }
            //// project/pom.xml
            <project><properties><maven.compiler.source>1.8</maven.compiler.source></properties></project>
            //// project/table/Record.java
            package table;
            public class Record { public static int twice(int n) { return 2 * Math.abs(n); } }
            //// project/Kiosk.java
            class Kiosk extends javax.swing.JFrame { static final int SIZE = 10_000; }
            //// project/Demo.java
            class Demo { org.example.Chart chart; }
            //// project/Menu.java
            class Menu { int choice() { return 1; } }
            //// project/Series.java
            import table.*;
            class Series {
                String text = "";
                static int sum(int n) { int half = Record.twice(n) / 2; return half == 0 ? campus.Tally.of(new java.util.ArrayList<>()) : half + sum(n - 1); }
                String list(int n) { for (int i = 0; i < n; i++) text += i + " and more"; return text; }
            }
            //// project/README.md
            static int total(int k) { int h = Record.twice(k) / 2; return h == 0 ? campus.Tally.of(new java.util.ArrayList<>()) : 1; }
            //// project/SeriesContract.java
            import org.junit.Test;
            public abstract class SeriesContract {
                @Test public void sums() { Checks.same(50_005_000, Series.sum(Kiosk.SIZE)); }
                @Test public void lists() { Checks.same(128_890, new Series().list(Kiosk.SIZE).length()); }
            }
            //// project/Inherited.java
            public class Inherited extends SeriesContract {}
            """;

    @TempDir
    Path folder;

    @Test
    void aProjectImportsAsItIsAndAnUpdateLosesNothing() throws Exception {
        JUnitProject.write(folder, JUnitProject.files(PROJECT));
        JUnitProject.run("javac", "-d", folder + "/classes", folder + "/campus/Tally.java");
        Files.createDirectory(folder.resolve("project/lib"));
        JUnitProject.run("jar", "-cf", folder + "/project/lib/campus.jar", "-C", folder + "/classes", ".");
        String command = "new-lab series --from project --dir pack --shared common --runtime deterministic";
        assertPrints(
                command + " --supplied Record --hidden Inherited --handout README.md",
                "2 hidden tests",
                "its selection was not applied",
                "Demo.java:1",
                "series.md has code of Series.java");

        edit("pack/labs/series/src/hidden/java/Inherited.java", "{}", "{ /* mine */ }");
        assertPrints(command + " --update", "2 hidden tests", "overwrote these edits", "Inherited.java");
        assertTrue(Files.readString(folder.resolve("pack/replaced/series-1/labs/series/src/hidden/java/Inherited.java"))
                .contains("mine"));

        // An update that was interrupted after it had deleted the old sources.
        Files.move(
                folder.resolve("pack/labs/series/src"),
                Files.createDirectories(folder.resolve("pack/.import/series.ready/labs/series"))
                        .resolve("src"));
        edit("project/table/Record.java", "2 *", "3 *");
        edit("project/Menu.java", "return 1;", "return 1");
        String grade = "grade series project --labs pack";
        assertPrints(grade, "100 / 100", "the course supplies this file", "no test needs it");

        // Strings that are kept are no garbage.
        edit(
                "project/Series.java",
                "for (int i = 0; i < n; i++) text",
                "String[] all = new String[n]; for (int i = 0; i < n; all[i++] = text) text");
        assertPrints(grade, "50 / 100", "used up its memory");

        edit("project/Series.java", "String text", "int day = java.time.LocalDate.MIN; String text");
        assertPrints(grade, "java.time.LocalDate");
    }

    @Test
    void aTestWithoutCasesEarnsNothing() throws Exception {
        JUnitProject.write(folder, JUnitProject.files("""
                //// project/Words.java
                class Words { static Object[] all() { return new Object[] {"a"}; } }
                //// project/WordsTest.java
                import org.junit.runners.Parameterized;
                @org.junit.runner.RunWith(Parameterized.class)
                public class WordsTest {
                    @Parameterized.Parameter public Object word;
                    @Parameterized.Parameters public static Object[] cases() { return new Object[0]; }
                    @org.junit.Test public void known() { Words.all(); }
                }
                """));
        assertPrints("new-lab words --from project --dir pack", "was not imported");
    }

    @Test
    void anImportIsRefusedUntilStudentsCouldUseTheLab() throws Exception {
        JUnitProject.write(folder, JUnitProject.files("""
                //// project/Sum.java
                class Sum { static int of(int a, int b) { return a + b; } }
                //// project/Same.java
                class Same { static void check(int a, int b) { if (a != b) throw new AssertionError("not " + a); } }
                //// project/SumTest.java
                class SumTest { @org.junit.jupiter.api.Test void adds() { Same.check(3, Sum.of(1, 2)); } }
                //// starter/Sum.java
                class Sum { static int of(int a, int b) {} }
                """));
        String command = "new-lab sum --from project --dir pack";
        assertPrints(command, "assertions through Same.java", "add --supplied Same.java", "nothing was written");
        command += " --supplied Same.java";
        assertPrints(
                command + " --starter starter", "skeleton does not compile", "missing return", "nothing was written");
        edit("starter/Sum.java", "{}", "{ return 0; }");
        assertPrints(command + " --starter starter --hidden SumTest", "all checks passed");
        assertPrints("check sum starter --labs pack", "No tests were run");
        String graded = new Program(folder)
                .run("grade sum starter --labs pack --audience instructor".split(" "))
                .out();
        assertTrue(graded.contains("not 3") && !graded.contains("Your code threw"), graded);
    }

    @Test
    void parameterNamesAreKeptAndNoUntrueWarningIsPrinted() throws Exception {
        JUnitProject.write(folder, JUnitProject.files("""
                //// project/build.gradle
                dependencies { annotationProcessor 'g:unneeded:1' }
                compileJava.options.compilerArgs << '-parameters'
                //// project/Level.java
                record Level(int litres) {}
                //// project/Tank.java
                class Tank { static Level fill(int litres) { return new Level(litres); } }
                //// project/TankTest.java
                import static org.junit.jupiter.api.Assertions.assertEquals;
                class TankTest {
                    @org.junit.jupiter.api.Test void fills() { assertEquals(new Level(2), Tank.fill(2)); }
                    @org.junit.jupiter.api.Test void names() throws Exception {
                        assertEquals("litres", Tank.class.getDeclaredMethod("fill", int.class).getParameters()[0].getName());
                    }
                }
                """));
        Program.Result result = new Program(folder)
                .run("new-lab tank --from project --dir pack --supplied Level --runtime deterministic".split(" "));
        String printed = (result.out() + result.err()).replaceAll("\\s+", " ");
        assertTrue(printed.contains("all checks passed"), printed);
        assertTrue(Stream.of("equals methods", "delombok", "-parameters").noneMatch(printed::contains), printed);
    }

    private void edit(String path, String old, String replacement) throws IOException {
        Files.writeString(
                folder.resolve(path), Files.readString(folder.resolve(path)).replace(old, replacement));
    }

    private void assertPrints(String command, String... texts) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        String printed = (result.out() + result.err()).replaceAll("\\s+", " ");
        Stream.of(texts).forEach(text -> assertTrue(printed.contains(text), text + " is not in: " + printed));
    }
}
