package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who loops, hoards, recurses, waits or stops time is told so, with the line, the whole way through the grader. */
@FreshProcesses
class VerdictsTeachIT {
    private static final String CALLERS = " / at RaftServer.start (raft/RaftServer.java)";
    private static final String PATH = " / at Trap.spring (raft/Trap.java:5)" + CALLERS;

    @TempDir
    static Path folder;

    private static Grader grader;
    private static Lab lab;

    @BeforeAll
    static void open() {
        Installation stage = Installation.fromSystemProperties();
        Lab whole = new LabFolders(List.of(stage.labs())).lab("raft-election");
        LabManifest manifest = whole.manifest();
        lab = new Lab(
                manifest.withTests(manifest.tests().stream().filter(test -> test.id().equals("A1")).toList()),
                whole.folder());
        grader = new Grader(stage, text -> {});
    }

    @AfterAll
    static void close() {
        grader.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "while (true) {} | SPENT | FUEL | Your code used up its instruction budget and was stopped at"
                        + " raft/Trap.java:5. One call to your code"
                        + " ran for a long time and was still running when the budget ended. The cause may be a slow"
                        + " algorithm or an infinite loop."
                        + " / Your most expensive line is raft/Trap.java:5, with about 100% of the budget's second half."
                        + PATH,
                "var hoard = new java.util.ArrayList<int[]>(); while (true) hoard.add(new int[1000]); | SPENT |"
                        + " MEMORY | Your code used up its memory and was stopped at raft/Trap.java:5. The limit is"
                        + " 256 MB for one run. Every allocation counts, even if it later becomes garbage. Look for a"
                        + " collection or string that keeps growing, and for objects or strings that are created in a"
                        + " loop. / Your most expensive line is raft/Trap.java:5, with about 100% of the budget's"
                        + " second half." + PATH,
                "spring(context); | SPENT | DEPTH | Your code recursed too deeply. Look for infinite recursion."
                        + " / at Trap.spring (raft/Trap.java:5), recursively" + CALLERS,
                "String name = null; name.length(); | FAILED | API | S0 threw java.lang.NullPointerException: Cannot"
                        + " invoke \"String.length()\" because \"name\" is null." + PATH,
                "class Cache { static String name; } Cache.name.length(); | FAILED | API | S0 threw"
                        + " java.lang.NullPointerException: Cannot invoke \"String.length()\" because \"name\" is null."
                        + PATH,
                "context.send(context.self(), new dev.assay.labs.raft.AppendEntries(1)); | FAILED | API | S0 sent"
                        + " a message to itself; it can only send to other servers." + PATH,
                "synchronized (context) { try { context.wait(); } catch (InterruptedException e) { return; } } |"
                        + " FAILED | DEADLOCK | Your code waits at raft/Trap.java:5, which is a deadlock: no other"
                        + " code runs while it waits, so nothing can call notify. Return from the handler, and"
                        + " continue when a message arrives or a timer expires.",
                "for (int i = 0; i < 1_000_000; i++) context.send(1, null);"
                        + " | FAILED | API | S0 sent null; a message must not be null." + PATH
            })
    void theSentenceNamesTheLine(String statement, Scorecard.TestStatus status, String rule, String message)
            throws Exception {
        Path project = StudentProject.in(Files.createTempDirectory(folder, rule))
                .edited("ctx = context;", "ctx = context; Trap.spring(context);")
                .file("src/main/java/raft/Trap.java", """
                    package raft;

                    final class Trap {
                        static void spring(dev.assay.labs.raft.RaftContext context) {
                            %s
                        }
                    }
                    """.formatted(statement))
                .folder();
        Scorecard card = assertInstanceOf(
                Grader.Graded.Verdict.class, grader.grade(lab, project.toString(), Grader.Watcher.NOBODY)).card();
        Scorecard.TestScore test = card.tests().getFirst();
        assertEquals(List.of(status, rule, message),
                List.of(test.status(), test.rule().orElse(""), test.message().orElse("")
                        .replaceAll("\n *", " / ")
                        .replaceAll("(RaftServer)\\.java:\\d+", "$1.java")));
    }
}
