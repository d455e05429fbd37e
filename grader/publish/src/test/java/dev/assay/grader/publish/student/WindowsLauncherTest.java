package dev.assay.grader.publish.student;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.testing.Await;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The batch file, run by the cmd.exe of Wine. The java.exe of its JDKs is a shell script, which Wine starts too: it
 * prints where it lies and its arguments, a line each. What all tests look at comes from one start of Wine.
 */
@DisplayName("A student's launcher on Windows")
@EnabledOnOs(OS.LINUX)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class WindowsLauncherTest {
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();

    /** A title and commands for each test, in a folder with {@code assay.cmd}; ROOT is the folder above. */
    private static final String SESSION = """
            @echo off
            # anywhere on PATH
            set "PATH=%ROOT%\\jdk-17\\bin;%PATH%;%ROOT%\\jdk 25\\bin"
            call assay.cmd check "a b" --out=x
            # quotes
            set JAVA_HOME="%ROOT%\\R&D (x86)"
            call assay.cmd labs
            # usual places
            set "USERPROFILE=%ROOT%\\home"
            set "LOCALAPPDATA="
            set "TEMP=C:\\temporary"
            call assay.cmd labs
            # none fits
            set "PATH=%ROOT%\\jdk-17\\bin;%PATH%;%ROOT%\\jre-25\\bin"
            set "JAVA_HOME=%ROOT%\\jdk-17"
            call assay.cmd labs
            # none at all
            call assay.cmd labs
            # wrong choice
            set "ASSAY_JAVA_HOME=%ROOT%\\jdk-17"
            call assay.cmd labs
            # wrapper
            set "PATH=%PATH%;%ROOT%\\R&D (x86)\\bin"
            call assay.cmd --print-jdk
            # double click
            set "JAVA_HOME=%ROOT%\\jdk 25"
            set "CMDCMDLINE=C:\\windows\\system32\\cmd.exe /c ""%ROOT%\\a project (1) & co\\assay.cmd" ""
            call assay.cmd
            # update
            set "JAVA_HOME=%ROOT%\\jdk 25"
            set "LOCALAPPDATA=%ROOT%\\local"
            call assay.cmd update lab(1).zip
            # interrupted
            echo.> .assay\\updating
            call assay.cmd check
            # not whole
            ren .assay elsewhere
            assay.cmd labs
            """;

    private Path folder;
    private String output;

    @BeforeAll
    void startOnce(@TempDir Path temporary) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(place -> Files.isExecutable(Path.of(place, "wine"))),
                "Wine is installed");
        folder = temporary.toRealPath();
        jdk("jdk 25", "25.0.1", true);
        jdk("R&D (x86)", "25", true);
        jdk("jdk-17", "17.0.2", true);
        jdk("jre-25", "25.0.1", false);
        jdk("home/.jdks/temurin-25", "25.0.3", true);
        Path project = folder.resolve("a project (1) & co");
        Files.createDirectories(project.resolve(".assay/lib"));
        Files.createFile(project.resolve(".assay/lib/cli.jar"));
        String launcher = Files.readString(CHECKOUT.resolve("assay.cmd"));
        Files.writeString(project.resolve("assay.cmd"), Launcher.forStudents("assay.cmd", launcher, "\r\n"));
        Files.writeString(
                project.resolve("session.cmd"),
                SESSION.replaceAll("# (.*)", "endlocal\necho === $1\nsetlocal\nset CASE=$1").replace("\n", "\r\n"));

        ProcessBuilder wine = new ProcessBuilder("wine", "cmd", "/c", "session.cmd")
                .directory(project.toFile())
                .redirectErrorStream(true);
        wine.environment().keySet().removeIf(name -> name.contains("JAVA") || name.equals("DISPLAY"));
        // Made in ten seconds the first time, and kept until Maven cleans.
        wine.environment().put("WINEPREFIX", Path.of("target/wine").toAbsolutePath().toString());
        wine.environment().put("WINEDEBUG", "-all");
        wine.environment().put("ROOT", windows(folder));
        wine.environment().put("CMDCMDLINE", "cmd");
        Process process = wine.start();
        process.getOutputStream().close();
        output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        assertEquals(4, Await.exit(process), "that of the last command: " + output);
    }

    private void jdk(String name, String version, boolean compiler) throws IOException {
        Path bin = Files.createDirectories(folder.resolve(name).resolve("bin"));
        Files.writeString(bin.resolveSibling("release"), "IMPLEMENTOR=\"N\"\nJAVA_VERSION=\"%s\"\n".formatted(version));
        Files.writeString(bin.resolve("java.exe"),
                "#!/bin/sh\nprintf '%s\\n' \"$0\" \"$@\" > \"" + folder + "/$CASE.txt\"\n");
        Files.setPosixFilePermissions(bin.resolve("java.exe"), PosixFilePermissions.fromString("rwxr-xr-x"));
        if (compiler) {
            Files.createFile(bin.resolve("javac.exe"));
        }
    }

    /** How Wine calls a path of Linux. */
    private static String windows(Path path) {
        return "Z:" + path.toString().replace('/', '\\');
    }

    private List<String> linesOf(String title) {
        // Wine does not wait for a shell script, so the script's output would mix with that of the next case.
        Path started = folder.resolve(title + ".txt");
        if (Files.exists(started)) {
            return assertDoesNotThrow(() -> Files.readAllLines(started));
        }
        int start = output.indexOf("=== " + title + "\n");
        assertTrue(start >= 0, output);
        int end = output.indexOf("=== ", start + 1);
        return output.substring(start, end < 0 ? output.length() : end).lines().skip(1).toList();
    }

    private void assertStarts(String jdk, String title, String... last) {
        List<String> lines = linesOf(title);
        assertTrue(lines.getFirst().endsWith(folder.resolve(jdk) + "/bin/java.exe"), lines.toString());
        int main = lines.indexOf("dev.assay.grader.cli.Assay");
        assertEquals(List.of(last), lines.subList(main + 1, main + 1 + last.length), lines.toString());
    }

    @Test
    @DisplayName("finds a JDK 25 anywhere on the PATH, and hands over its arguments as they are")
    void path() {
        assertStarts("jdk 25", "anywhere on PATH", "check", "a b", "--out=x");
        List<String> lines = linesOf("anywhere on PATH");
        String home = windows(folder) + "\\a project (1) & co\\.assay";
        assertTrue(lines.contains("-Dassay.shell=cmd"), lines.toString());
        assertTrue(lines.contains("-Dassay.home=" + home), lines.toString());
        assertTrue(lines.contains("-Dassay.name=.\\assay.cmd"), lines.toString());
    }

    @Test
    @DisplayName("takes a JAVA_HOME in quotes for what is between them")
    void quotes() {
        assertStarts("R&D (x86)", "quotes", "labs");
    }

    /** Wine does not expand a quoted wildcard, so the search for that cache cannot be tested here. */
    @Test
    void namesItsCacheAfterItsJars() {
        List<String> lines = linesOf("quotes");
        assertTrue(lines.contains("-Dassay.cache.name=grader-@program.id@"), lines.toString());
    }

    @Test
    void printsItsJdkForScripts() {
        assertEquals(List.of(windows(folder.resolve("R&D (x86)"))), linesOf("wrapper"));
    }

    @Test
    @DisplayName("looks where editors put their JDKs, and without LOCALAPPDATA keeps its caches with temporary files")
    void usualPlaces() {
        assertStarts("home/.jdks/temurin-25", "usual places", "labs");
        List<String> lines = linesOf("usual places");
        assertTrue(lines.contains("-Dassay.cache=C:\\temporary\\assay\\@lab.id@"), lines.toString());
    }

    @Test
    @DisplayName("says of every JDK that it found why it is not the right one, once")
    void noneFits() {
        assertEquals(
                """
                assay: needs JDK 25. Other versions do not work, nor does a JRE. Found:
                  "ROOT\\jdk-17" is Java 17
                  "ROOT\\jre-25" is Java 25 without a compiler
                To install it for your user, run: .\\assay.cmd install-jdk
                Or, as an administrator: winget install EclipseAdoptium.Temurin.25.JDK
                Download: https://adoptium.net/temurin/releases/?version=25
                If it is already installed elsewhere, set ASSAY_JAVA_HOME to its folder.
                """.replace("ROOT", windows(folder)).lines().toList(),
                linesOf("none fits"));
        assertEquals("  none", linesOf("none at all").get(1));
        assertEquals(
                List.of("assay: \"ASSAY_JAVA_HOME=%s\\jdk-17\" is Java 17. Set it to the folder of a JDK 25, or unset it."
                        .formatted(windows(folder))),
                linesOf("wrong choice"));
    }

    @Test
    @DisplayName("checks the project at a double click, and leaves the window open")
    void doubleClick() {
        assertStarts("jdk 25", "double click", "check");
        assertTrue(output.contains("\nPress any key"), output);
    }

    @Test
    @DisplayName("updates from a copy of the jars, and runs nothing else after an interrupted update")
    void update() {
        assertStarts("jdk 25", "update", "update", "lab(1).zip");
        Path copy = folder.resolve("local/assay/@lab.id@/updater");
        assertTrue(linesOf("update").contains(windows(copy) + "\\*"), linesOf("update").toString());
        assertTrue(Files.exists(copy.resolve("cli.jar")));
        assertEquals(
                List.of("assay: an update was interrupted. Run the same update command again."), linesOf("interrupted"));
    }

    @Test
    @DisplayName("says what to do where Assay itself is missing")
    void notWhole() {
        assertTrue(linesOf("not whole").getFirst().endsWith("and copy its .assay here."), output);
    }
}
