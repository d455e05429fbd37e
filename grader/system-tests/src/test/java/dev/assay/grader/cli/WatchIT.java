package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.lab.Installation;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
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
        Await.exit(terminal.destroyForcibly());
    }

    @Test
    void aStudentFindsAndFixesABugWithoutLeavingTheSession() throws Exception {
        start("exec %s");
        String first = readUntil(MENU);
        assertContains("Step 3 is unfinished", first);
        assertTrue(first.lines().anyMatch(line -> line.matches(" +4 .*not run *")), first);
        assertFalse(first.replace("[h] hint", "").contains("hint"), first);
        assertContains("explains all failures", type("help", MENU));
        assertContains("hint", type("h", MENU).replace("[h] hint", ""));
        List<ProcessHandle> warm = terminal.descendants().sorted().toList();
        assertContains("REPRODUCED", type("r", MENU));
        assertContains("Step 3 is unfinished: 1 passed, 2 failing.", type("c", MENU));
        assertTrue(
                type("a", MENU).lines().filter(line -> line.contains("rerun ")).count() > 1);
        assertContains("Each save runs X", type("s", MENU));
        assertContains("REPRODUCED", type("R", MENU));
        assertTrue(warm.stream().allMatch(ProcessHandle::isAlive), "the processes are kept");

        project.edited(ALL, MAJORITY);
        String fixed = readUntil(MENU);
        assertContains("passed the failing run and", fixed);
        assertContains("[a] all  [s] stress  [p] pick step  [c] check all", fixed);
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
        assertContains("the search was interrupted", readUntil("Step 3 is unfinished"));
        type("quit", "quit");
        assertEquals(1, Await.exit(terminal));
    }

    @Test
    void aStressFailureSurvivesAnInterruptionAPrintAndACompileErrorUntilItIsDismissed() throws Exception {
        // This lab has stress tests in several steps, so the search continues after a failure.
        Path reference = Checkout.root().resolve("solutions/key-value-server/reference");
        String clerk = "src/main/java/keyvalue/Clerk.java";
        String buggy = Files.readString(reference.resolve(clerk)).replace(".MAYBE", ".REFUSED");
        project = StudentProject.copyOf(reference, folder.resolve("key-value")).file(clerk, buggy);
        start("exec %s");
        readUntil(MENU);
        type("s", "Searching the earlier steps");
        assertContains("Each save runs X", type("", MENU));
        assertTrue(Files.exists(folder.resolve("assay-out/stress.html")));

        project.file(clerk, buggy + "broken");
        assertContains("could not be run again", readUntil(MENU));
        project.file(clerk, buggy.replaceAll("(?m)^( +)while \\(", "$1System.out.println(\"my print\");$0"));
        String again = readUntil(MENU);
        assertContains(" still fails.", again);
        assertContains("my print", again);
        String replay = type("r", MENU);
        assertContains("REPRODUCED", replay);
        assertContains("prints \"my print\"", replay);
        assertFalse(replay.contains("Output of this run"), replay);
        assertFalse(type("d", MENU).contains("[d]"));
    }

    @Test
    void aSaveOrACommandCancelsACheckAndAnUncheckedSaveNeverPasses() throws Exception {
        project.edited(ALL, MAJORITY);
        start("exec %s");
        readUntil(MENU);
        String endless = "java.util.stream.LongStream.iterate(0, i -> i + 1).anyMatch(i -> i < 0)";
        project.edited(MAJORITY, endless);
        readUntil("saved ");
        project.edited(endless, MAJORITY);
        String next = readUntil(MENU);
        assertContains("All 19 public tests passed.", next);
        assertFalse(next.contains("why "), next);

        project.edited(MAJORITY, endless);
        readUntil("saved ");
        String stale = type("a", MENU);
        assertContains("has not been checked; press Enter", stale);
        assertFalse(stale.contains("tests passed"), stale);
        type("q", "q");
        assertEquals(1, Await.exit(terminal));
    }

    @Test
    void theScreenFollowsTheWindowAndTheMenuExplainsWhatItOmits() throws Exception {
        start("tty > tty; stty rows 40 cols 100; exec %s");
        assertContains("[r] replay P8", readUntil(MENU));
        String device = Files.readString(folder.resolve("tty")).strip();
        assertEquals(0, Await.exit(new ProcessBuilder("stty", "-F", device, "rows", "10", "cols", "70").start()));
        String small = readUntil(MENU).replaceAll("\\e\\[[0-9;]*[A-Za-z]", "");
        assertContains("why ", small);
        assertTrue(small.lines().count() < 10 && small.lines().allMatch(line -> line.length() <= 70), small);

        project.edited(ALL, "undefined");
        readUntil(MENU);
        assertContains("could not run your code", type("s", MENU));
        type("p", "for all tests:");
        type("q", "q");
        assertEquals(3, Await.exit(terminal));
    }

    @Test
    void aSaveThatBreaksAFinishedStepShowsThatFailureFirst() throws Exception {
        Path reference = Checkout.root().resolve("solutions/consistent-hashing/reference");
        String modulo = "src/main/java/hashing/ModuloPartitioner.java";
        String bounded = "src/main/java/hashing/BoundedRing.java";
        String correct = Files.readString(reference.resolve(modulo));
        String unfinished = Files.readString(reference.resolve(bounded)).replace("100L + epsilonPercent", "100L");
        project = StudentProject.copyOf(reference, folder.resolve("hashing")).file(bounded, unfinished);
        start("stty rows 40 cols 100; exec %s");
        assertContains("Step E is unfinished", readUntil(MENU));

        project.file(bounded, unfinished + "\n");
        assertContains("passed (earlier)", row("Modulo", readUntil(MENU)));

        project.file(modulo, correct.replace("nodes.size()));", "1));") + "broken");
        readUntil(MENU);
        project.file(bounded, unfinished);
        readUntil(MENU);
        project.file(modulo, correct.replace("nodes.size()));", "1));"));
        assertContains("Step A is unfinished", readUntil(MENU));

        project.file(modulo, correct);
        assertContains("Step E is unfinished", readUntil(MENU));
    }

    @Test
    @Tag("nightly")
    void aStepLosesItsPointsIfItsGradedTestsRanTheSavedCodeOfALaterStep() throws Exception {
        assertEquals(0, new Program(folder).run("start", "chat", "chat").exitCode());
        Path reference = Checkout.root().resolve("solutions/chat/reference/src/main/java/chat");
        Path sources = folder.resolve("chat/src/main/java/chat");
        for (String file : List.of("ChatServer.java", "Handset.java")) {
            Files.writeString(sources.resolve(file), Files.readString(reference.resolve(file)));
        }
        start("cd chat; stty rows 40 cols 100; CI=true XDG_CACHE_HOME=$PWD/../cache exec ./assay check --watch");
        readUntil(MENU);

        Files.writeString(sources.resolve("Ratchet.java"), "\n", StandardOpenOption.APPEND);
        assertContains("passed (earlier)", row("Receipts", readUntil(MENU)));
        Files.writeString(sources.resolve("Handset.java"), "\n", StandardOpenOption.APPEND);
        String row = row("Receipts", readUntil(MENU));
        assertTrue(row.contains("not run") && !row.contains(" / "), row);
    }

    private static String row(String title, String screen) {
        return screen.lines()
                .filter(line -> line.contains("  " + title + "  "))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void unwrittenCodeOffersNoReplay() throws Exception {
        project = StudentProject.copyOf(Checkout.root().resolve("skeletons/primary-backup"), folder.resolve("backup"));
        start("exec %s");
        assertFalse(readUntil(MENU).contains("[r]"));
        assertFalse(type("c", MENU).contains("[r]"));
        assertContains("there is no failure to show", type("r", MENU));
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
        assertEquals(2, Await.exit(terminal));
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
        String command = Stream.of(Program.java().stream(), Program.cacheFlags().stream(), arguments)
                .flatMap(words -> words)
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
