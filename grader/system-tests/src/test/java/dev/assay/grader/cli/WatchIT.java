package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.io.Shell;
import dev.assay.grader.lab.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code check --watch}, typed at a terminal that util-linux's {@code script} provides. */
@EnabledOnOs(OS.LINUX)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchIT {
    private static final String MAJORITY = "votes.size() > ctx.clusterSize() / 2";
    private static final String ALL = "votes.size() == ctx.clusterSize()";
    private static final String MENU = "[q] quit";

    @TempDir
    Path folder;

    private StudentProject project;
    private Process terminal;

    @BeforeEach
    void aProjectWithABug() throws IOException {
        project = StudentProject.in(Files.createDirectory(folder.resolve("project")));
        project.edited(MAJORITY, ALL);
    }

    @AfterEach
    void closeTerminal() throws InterruptedException {
        terminal.descendants().forEach(ProcessHandle::destroyForcibly);
        terminal.destroyForcibly().waitFor();
    }

    @Test
    void aStudentFindsAndFixesABugWithoutLeavingTheSession() throws Exception {
        start("exec %s");
        String first = readUntil(MENU);
        assertContains("5 more tests; type a for the details.", first);
        assertContains("type r", first);
        assertFalse(first.contains("same failure as"), first);
        assertContains("explains all failures", type("help", MENU));
        List<ProcessHandle> warm = terminal.descendants().sorted().toList();
        assertContains("REPRODUCED", type("r", MENU));
        assertTrue(
                type("a", MENU).lines().filter(line -> line.contains("rerun ")).count() > 1);
        assertContains("found this failure", type("s", MENU));
        assertContains("REPRODUCED", type("R", MENU));
        assertTrue(warm.stream().allMatch(ProcessHandle::isAlive), "the processes are kept");

        project.edited(ALL, MAJORITY);
        assertContains("\n[s] stress  [p] pick step  [c] check", readUntil(MENU));
        assertContains("there is no failure to show", type("replay", MENU));
        assertContains("not a command", type("x", MENU));
        type("p", "for all tests:");
        assertContains("selection is unchanged", type("nothing", MENU));
        type("p", "for all tests:");
        String firstStep = type("1", MENU);
        assertContains("selected tests passed", firstStep);
        assertContains("continue with step 2 (Voting): type p, then 2", firstStep);
        type("p", "for all tests:");
        String passed = type("", MENU);
        assertContains("All 19 public tests passed.", passed);
        assertContains("these examples miss: type s", passed);

        type("s", "searching with seed 1");
        project.edited(MAJORITY, ALL);
        assertContains("the search was interrupted", readUntil("13 of 19 tests passed."));
        type("quit", "quit");
        assertEquals(1, terminal.waitFor());
    }

    @Test
    void anInterruptedSearchKeepsTheBugThatItFound() throws Exception {
        // This lab has stress tests in several steps, so the search continues after a failure.
        Path reference = Checkout.root().resolve("solutions/key-value-server/reference");
        String clerk = "src/main/java/keyvalue/Clerk.java";
        project = StudentProject.copyOf(reference, folder.resolve("key-value"))
                .file(clerk, Files.readString(reference.resolve(clerk)).replace(".MAYBE", ".REFUSED"));
        start("exec %s");
        readUntil(MENU);
        type("s", "Searching the earlier steps");
        assertContains("found this failure. Type s", type("", MENU));
        assertTrue(Files.exists(folder.resolve("assay-out/stress.html")));
        assertContains("REPRODUCED", type("r", "More detail"));
    }

    @Test
    void aNarrowMenuWrapsBetweenCommandsAndExplainsThoseThatItOmits() throws Exception {
        start("JDK_JAVA_OPTIONS=-Dassay.columns=72 exec %s");
        assertContains("[c] check\n" + MENU, readUntil(MENU));
        project.edited(ALL, "undefined");
        readUntil(MENU);
        assertContains("could not run your code", type("s", MENU));
        type("p", "for all tests:");
        type("q", "q");
        assertEquals(3, terminal.waitFor());
    }

    @Test
    void unwrittenCodeOffersNoReplay() throws Exception {
        project = StudentProject.copyOf(Checkout.root().resolve("skeletons/hotel-booking"), folder.resolve("hotel"));
        start("exec %s");
        assertFalse(readUntil(MENU).contains("[r]"));
        assertContains("type c to see what to do next", type("r", MENU));
    }

    @Test
    void itKeepsWatchingInTheBackgroundAndAfterTheEndOfItsInput() throws Exception {
        start("set -m; %s & read line; fg");
        assertContains("--all shows the details", readUntil("Ctrl-C to stop"));
        project.edited(ALL, MAJORITY);
        assertFalse(readUntil("All 19 public tests passed.").contains(MENU));

        type("", MENU);
        String ctrlD = "\004";
        type(ctrlD, "the input has ended");
        project.edited(MAJORITY, ALL);
        assertFalse(readUntil("13 of 19 tests passed.").contains(MENU));
    }

    @Test
    void anUpdateEndsTheSessionEvenIfItChangesNoSource() throws Exception {
        Path home = project.folder().resolve(".assay");
        Path manifest = Path.of("labs/raft-election/lab.json");
        Files.createDirectories(home.resolve(manifest).getParent());
        Files.copy(Installation.fromSystemProperties().home().resolve(manifest), home.resolve(manifest));
        start("exec %s");
        readUntil(MENU);
        Files.writeString(home.resolve("edition.json"), "{}");
        readUntil("start check --watch again");
        assertEquals(2, terminal.waitFor());
    }

    /** Runs a shell script, in which {@code %s} stands for the command. */
    private void start(String script) throws IOException {
        Stream<String> arguments = Stream.of(
                "-cp",
                Program.classPath(),
                "dev.assay.grader.cli.Assay",
                "check",
                project.folder().toString(),
                "--watch");
        String command = Stream.concat(Program.java().stream(), arguments)
                .map(Shell.SH::quote)
                .collect(Collectors.joining(" "));
        ProcessBuilder builder = new ProcessBuilder("script", "-qec", script.replace("%s", command), "/dev/null");
        builder.environment().put("SHELL", "/bin/sh");
        terminal = builder.directory(folder.toFile()).redirectErrorStream(true).start();
    }

    private String type(String line, String awaited) throws IOException {
        terminal.outputWriter().append(line).append('\n').flush();
        return readUntil(awaited);
    }

    private String readUntil(String awaited) throws IOException {
        StringBuilder output = new StringBuilder();
        while (output.indexOf(awaited) < 0) {
            String line = terminal.inputReader().readLine();
            assertTrue(line != null, () -> "the output ended without \"%s\":%n%s".formatted(awaited, output));
            output.append(line).append('\n');
        }
        return output.toString();
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }
}
