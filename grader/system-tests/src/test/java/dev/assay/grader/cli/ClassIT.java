package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A class")
class ClassIT {
    private static final String REGRADE = "regrade --lab raft-election";
    private static final SmallLab WITHOUT_A7 = SmallLab.of("P1", "A1");

    @TempDir
    private Path folder;

    private SmallCourse course;

    @BeforeEach
    void aCourse() throws IOException {
        course = SmallCourse.in(folder);
    }

    @Test
    @DisplayName("is graded once, whatever some have handed in, and its grades become marks, a page and evidence")
    void whole() throws Exception {
        Files.createDirectories(folder.resolve("in/carl"));
        Files.writeString(folder.resolve("in/carl/essay.txt"), "I did not finish.");
        Files.writeString(folder.resolve("in/dora.zip"), "no zip at all");
        course.submitHalfCorrect("bob");
        Path roster = Files.writeString(folder.resolve("in/roster.csv"), """
                student,path,submitted_at
                ann,%s,2026-10-09T12:00:00Z
                bob,bob,2026-10-09T12:00:00Z
                carl,carl,
                dora,dora.zip,
                emil,nowhere,
                fay,,
                """.formatted(StudentProject.REFERENCE));
        course.assign(SmallLab.CHEAPEST, "in/roster.csv");
        Program.Result first = course.run(1, "update");
        assertTrue(first.err().contains("raft-election: grading 4 submissions"), first.err());
        assertTrue(first.out().matches("(?s).*files do not exist[^\n]*: emil \\[nowhere].*"), first.out());
        Files.writeString(roster, Files.readString(roster).replace("emil,nowhere,", "emil,,"));
        Program.Result second = course.run(1, "update");
        assertFalse(second.err().contains("grading"), second.err());

        String status = course.run(0, "status --lab raft-election").out();
        assertTrue(status.contains("raft-election: 4 submissions, 2 students without one"), status);
        assertTrue(status.matches("(?s).*ann +100 .*bob +50 .*"), status);
        assertTrue(status.matches("(?s).*carl +- +the submission contains no Java source.*"), status);

        String marks = course.run(1, "export --lab raft-election").out();
        assertTrue(marks.contains("ann,ann,,raft-election,100,100,0,0,"), marks);
        assertTrue(marks.contains("fay,fay,,raft-election,,0,0,0,No submission."), marks);
        course.run(2, "export --format lti");

        Program.Result moodle = course.run(1, "export --lab raft-election --format moodle --out new/moodle.csv");
        assertTrue(moodle.err().contains("2 grades withheld"), moodle.err());
        assertTrue(moodle.err().contains("6 students have no e-mail address"), moodle.err());

        String problem = second.out().replaceFirst("(?s).*?\\[id (\\w+)].*", "$1");
        course.run(0, "update --accept " + problem + " --reason Empty.");
        course.run(0, "export");
        String history = course.run(0, "history").out();
        assertTrue(history.contains("Empty. [by %s]".formatted(System.getProperty("user.name"))), history);

        course.run(0, "report --lab raft-election --anonymous --out pages/class.html");
        assertTrue(Files.readString(folder.resolve("pages/class.html")).contains("Raft leader election"));

        Program.Result dispute = course.run(0, "dispute --lab raft-election bob A7");
        assertEquals("The new result is identical, byte for byte.", dispute.out().strip(), dispute.err());
        try (ZipFile evidence = new ZipFile(folder.resolve("dispute.zip").toFile())) {
            assertNotNull(evidence.getEntry("score-again.json"));
            String summary = new String(
                    evidence.getInputStream(evidence.getEntry("README.md")).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(summary.contains("The two results are identical") && !summary.contains("bob"), summary);
        }
        assertEquals("raft-election: 0 scores changed", course.run(0, REGRADE).out().strip());
    }

    @Test
    @DisplayName("is graded by workers that share nothing but the store")
    void workers() throws Exception {
        course.submitCorrect("ann");
        Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef".repeat(4));
        assertTrue(key.toFile().setReadable(false, false) && key.toFile().setReadable(true, true));
        Program program = new Program(folder);
        Program elsewhere = new Program(Files.createDirectory(folder.resolve("elsewhere")));
        String worker = "worker --store ../class.db --jobs 1 --lab raft-election --overrides ../overrides.json";
        List<Process> running = new ArrayList<>();
        try {
            Process unfit = elsewhere.start(List.of(), (worker + " --course-key ../key").split(" "));
            running.add(unfit);
            awaited(elsewhere, unfit, "ready to grade 1 ");
            Process all = program.start(List.of(), "class", "update", "--workers");
            running.add(all);
            awaited(elsewhere, unfit,
                    "submissions for raft-election are waiting for another worker, because this one differs in: ");
            running.add(elsewhere.start(List.of(), worker.split(" ")));
            assertEquals(0, Await.exit(all), program.errSoFar(all));
            assertTrue(program.outSoFar(all).contains("1 final grade changed"), program.outSoFar(all));
        } finally {
            running.forEach(Process::destroy);
            for (Process one : running) {
                Await.exit(one);
            }
        }
    }

    private static void awaited(Program program, Process process, String words) throws Exception {
        while (!program.errSoFar(process).contains(words)) {
            assertTrue(process.isAlive(), program.errSoFar(process));
            Thread.sleep(100);
        }
    }

    @Test
    @Tag("slow")
    @DisplayName("goes on where it was when grading was cut off, loses nothing and leaves nothing behind")
    void resumes() throws Exception {
        for (int i = 0; i < 4; i++) {
            course.submitCorrect("s" + i);
        }
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow().run(
                System.out, System.err, "--create", "--no-manifest", "--file", folder.resolve("in.zip").toString(), "-C",
                folder.resolve("in").toString(), "."));
        course.assign(SmallLab.CHEAPEST, "in.zip");
        Program program = new Program(folder);
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Process first = program.start(
                List.of("-Djava.io.tmpdir=" + temporary), "class", "update", "--jobs", "1", "--verbose");
        boolean wasUnpacked = false;
        while (first.isAlive() && !program.errSoFar(first).contains("1 of 4")) {
            wasUnpacked |= hasDownload(temporary);
            Thread.sleep(10);
        }
        first.destroy();
        Await.exit(first);
        assertTrue(wasUnpacked && !hasDownload(temporary), program.errSoFar(first));
        String status = course.run(0, "status --lab raft-election").out();
        Matcher waiting = Pattern
                .compile("(?s).* 0 students without one, ([123]) students? whose .* s3 +not graded yet\n")
                .matcher(status);
        assertTrue(waiting.matches(), status);
        String marks = new Program(folder).run("class", "export", "--lab", "raft-election").out();
        assertTrue(marks.contains("s3,s3,,raft-election,,0,0,0,Not graded yet."), marks);
        Program.Result second = course.run(0, "update");
        assertTrue(second.err().contains("grading %s submission".formatted(waiting.group(1))), second.err());
        assertTrue(second.out().contains("4 final grades changed"), second.out());
    }

    @Test
    @Tag("slow")
    @DisplayName("is graded again when the lab has changed, and is told whose grade that changes, by which test, and why")
    void changedLab() throws Exception {
        course.submitCorrect("ann");
        course.submitHalfCorrect("bob");
        course.run(0, "update");
        course.assign(WITHOUT_A7, "in");
        Program.Result first = course.run(1, REGRADE);
        assertEquals(
                "bob: 50 -> 100, because of the lab: A7 failed -> removed\nraft-election: 1 score changed\n",
                first.out(), first.err());
        assertEquals("raft-election: 0 scores changed", course.run(0, REGRADE).out().strip());
    }

    @Test
    @Tag("slow")
    @DisplayName("gets the whole list of changes when grading again was cut off, and is told who has no new grade")
    void changedLabCutOff() throws Exception {
        for (int i = 0; i < 5; i++) {
            course.submitHalfCorrect("s" + i);
        }
        course.run(0, "update");
        try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("class.db"));
                Statement statement = store.createStatement()) {
            statement.execute(
                    "delete from submission where digest in (select submission from handin where student = 's4')");
        }
        course.assign(WITHOUT_A7, "in");
        Program program = new Program(folder);
        Process first = program.start(List.of(), ("class " + REGRADE + " --verbose").split(" "));
        while (first.isAlive() && !program.errSoFar(first).contains("1 regraded")) {
            Thread.sleep(10);
        }
        first.destroy();
        Await.exit(first);
        Program.Result second = course.run(4, REGRADE + " --verbose");
        for (int i = 0; i < 4; i++) {
            assertTrue(second.out().contains("s%d: 50 -> 100, because of the lab".formatted(i)), second.out());
        }
        assertTrue(second.err().matches("(?s).*s4: submission \\w+ is not in the grade database.*"), second.err());
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    @DisplayName("gets its other grades when the system ends the compiler over one submission")
    void compilerEnded() throws Exception {
        for (int i = 0; i < 3; i++) {
            course.submitCorrect("s" + i);
        }
        Program program = new Program(folder);
        Process all = program.start(List.of(), "class", "update", "--jobs", "1", "--verbose");
        while (all.isAlive() && !program.errSoFar(all).contains("1 of 3")) {
            all.descendants()
                    .filter(one -> one.info().commandLine().orElse("").contains("CompilerMain"))
                    .forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(10);
        }
        assertEquals(4, Await.exit(all), program.errSoFar(all));
        String status = course.run(0, "status --lab raft-election").out();
        assertTrue(status.matches("(?s).* s1 +100 .* s2 +100 .* s0 +not graded yet\n"), status);
    }

    private static boolean hasDownload(Path temporary) throws Exception {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("assay-class-"));
        }
    }
}
