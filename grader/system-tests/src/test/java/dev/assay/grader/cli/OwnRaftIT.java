package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The key/value service on a student's own Raft")
class OwnRaftIT {
    private static final String LAB = "raft-key-value";
    private static final String SERVICE = reference(LAB).toString();
    private static final String COMPACT = "public void compact(long index, String state) {";

    @TempDir
    Path folder;

    @Test
    @DisplayName("runs in a published project only if the instructor allows it, and no Raft's source is published")
    void published() throws Exception {
        raftThatBeginsCompactWith("");
        List<String> atHome = List.of(
                "-Dassay.home=" + folder.resolve(LAB).resolve(".assay"),
                "-Dassay.cache=" + Path.of(System.getProperty("assay.home"), "cache"));
        String[] check = {"check", LAB, SERVICE, "--on", "mine"};

        Published.project(LAB, folder);
        assertSays(2, "--allow-own", new Program(folder).runIn(atHome, check));

        assertSays(0, ".zip", run("publish", "students", LAB, "--allow-own", "--out", "."));
        assertSays(0, "using your own raft-log solution in mine", new Program(folder).runIn(atHome, check));
        try (Stream<Path> files = Files.walk(folder.resolve(LAB))) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.endsWith("RaftServer.java") || file.endsWith("hidden.jar")).toList());
        }
    }

    @Test
    @DisplayName("names the Raft's line when it throws, and the failure can be replayed")
    void replayed() throws Exception {
        raftThatBeginsCompactWith("state.charAt(-1);");
        Program.Result result = run("check", LAB, SERVICE, "--on", "mine");
        assertSays(1, "runs a Raft that threw", result);
        assertSays(1, "raftlog/RaftServer.java:", result);
        assertSays(1, "--on mine", result);
        assertSays(1, "REPRODUCED", run("replay", "assay-out/traces/P4.json", SERVICE, "--on", "mine"));
    }

    @Test
    @DisplayName("is admitted and metered like a submission")
    @FreshProcesses
    void guarded() throws Exception {
        raftThatBeginsCompactWith("new java.io.File(state).exists();");
        assertSays(1, "not allowed raftlog/RaftServer.java", run("check", LAB, SERVICE, "--on", "mine"));

        raftThatBeginsCompactWith("while (index > 0) {}");
        assertSays(1, "instruction budget", run("check", LAB, SERVICE, "--on", "mine"));
    }

    @Test
    @DisplayName("never gets into a grade, and the given Raft is out of a submission's reach")
    void noPoints() throws Exception {
        assertSays(2, "--on", run("grade", LAB, SERVICE, "--on", "mine"));

        Path project = copy(LAB);
        Path reach = Files.writeString(project.resolve("src/main/java/raftkv/Reach.java"),
                "package raftkv; class Reach { Object raft = new dev.assay.labs.raftkv.testbed.RaftServer(); }");
        assertSays(3, "is not public", run("grade", LAB, "mine"));

        Files.delete(reach);
        copy("raft-log");
        assertSays(0, "only package raftkv is graded", run("grade", LAB, "mine"));
    }

    @Test
    @DisplayName("is refused where there is no such folder, or no earlier lab")
    void usage() throws Exception {
        assertSays(2, "nowhere does not exist", run("check", LAB, SERVICE, "--on", "nowhere"));
        assertSays(2, "builds on an earlier lab", run("publish", "students", "raft-log", "--allow-own", "--out", "."));
    }

    private static Path reference(String lab) {
        return Checkout.root().resolve("solutions").resolve(lab).resolve("reference");
    }

    /** Writes a lab's reference solution into the folder "mine". */
    private Path copy(String lab) throws IOException {
        Path mine = folder.resolve("mine");
        try (Stream<Path> files = Files.walk(reference(lab))) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                Path target = mine.resolve(reference(lab).relativize(source));
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(source));
            }
        }
        return mine;
    }

    private void raftThatBeginsCompactWith(String statement) throws IOException {
        Path server = copy("raft-log").resolve("src/main/java/raftlog/RaftServer.java");
        Files.writeString(server, Files.readString(server).replace(COMPACT, COMPACT + statement));
    }

    private Program.Result run(String... arguments) throws Exception {
        return new Program(folder).runWithoutTraining(arguments);
    }

    private static void assertSays(int exitCode, String words, Program.Result result) {
        String said = result.out() + result.err();
        assertEquals(exitCode, result.exitCode(), said);
        assertTrue(said.replaceAll("\\s+", " ").contains(words), said);
    }
}
