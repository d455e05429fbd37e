package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A class")
class ClassIT {
    @TempDir
    private Path folder;

    private Program.Result run(String... arguments) throws Exception {
        return new Program(folder).run(arguments);
    }

    @Test
    @DisplayName("is graded once, whatever some have handed in, and its grades become marks, a page and evidence")
    void whole() throws Exception {
        Files.createDirectories(folder.resolve("in/carl"));
        Files.writeString(folder.resolve("in/carl/essay.txt"), "I did not finish.");
        Files.writeString(folder.resolve("in/dora.zip"), "no zip at all");
        Files.writeString(folder.resolve("in/roster.csv"), """
                student,path,submitted_at
                ann,%s,2026-10-09T12:00:00Z
                bob,%s,2026-10-09T12:00:00Z
                carl,carl,
                dora,dora.zip,
                emil,nowhere,
                fay,,
                """.formatted(StudentProject.REFERENCE, Checkout.root().resolve("skeletons/raft-election")));
        String[] grade = {"class", "grade", "--lab", "raft-election", "--submissions", "in/roster.csv"};
        Program.Result first = run(grade);
        assertEquals(2, first.exitCode(), "one path is not there: " + first.err());
        assertTrue(first.out().startsWith("raft-election: 5 submissions\n      2 graded\n      2 cannot be graded"),
                first.out());
        assertTrue(first.err().matches("(?s).*emil: [^\n]*nowhere does not exist.*"), first.err());
        Program.Result second = run(grade);
        assertTrue(second.out().contains("    2 already graded"), second.out());

        String status = run("class", "status").out();
        assertTrue(status.contains("raft-election: 4 submissions, 2 students without one"), status);
        assertTrue(status.matches("(?s).*ann +100 .*"), status);
        assertTrue(status.matches("(?s).*carl +- +the submission contains no Java source.*"), status);

        String marks = run("class", "export", "--lab", "raft-election").out();
        assertTrue(marks.contains("ann,ann,,raft-election,100,100,0,0,"), marks);
        assertTrue(marks.contains("fay,fay,,raft-election,,0,0,0,No submission."), marks);
        assertEquals(2, run("class", "export", "--format", "lti").exitCode(), "needs a lab");

        Program.Result moodle =
                run("class", "export", "--lab", "raft-election", "--format", "moodle", "--out", "new/moodle.csv");
        assertEquals(1, moodle.exitCode(), moodle.err());
        assertTrue(moodle.err().contains("2 grades withheld"), moodle.err());
        assertTrue(moodle.err().contains("6 students have no e-mail address"), moodle.err());

        String problem = moodle.err().replaceFirst("(?s).*?\\[incomplete (\\w+)].*", "$1");
        Program.Result accepted = run("class", "update", "--accept", problem, "--reason", "Nothing was submitted.");
        assertEquals(0, accepted.exitCode(), accepted.toString());
        assertEquals(0, run("class", "export").exitCode());
        assertTrue(run("class", "history").out().contains("submitted. [by %s]".formatted(System.getProperty("user.name"))));

        Program.Result report =
                run("class", "report", "--lab", "raft-election", "--anonymous", "--out", "pages/class.html");
        assertEquals(0, report.exitCode(), report.err());
        assertTrue(Files.readString(folder.resolve("pages/class.html")).contains("Raft leader election"));

        Program.Result dispute = run("class", "dispute", "--lab", "raft-election", "bob", "A1");
        assertEquals("The new result is identical, byte for byte.", dispute.out().strip(), dispute.err());
        try (ZipFile evidence = new ZipFile(folder.resolve("dispute.zip").toFile())) {
            assertNotNull(evidence.getEntry("score-again.json"));
            String summary = new String(
                    evidence.getInputStream(evidence.getEntry("README.md")).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(summary.contains("The two results are identical") && !summary.contains("bob"), summary);
        }
        Program.Result regrade = run("class", "regrade", "--lab", "raft-election");
        assertEquals("raft-election: 0 scores changed", regrade.out().strip(), regrade.err());
    }

    @Test
    @DisplayName("is graded by workers that share nothing but the store")
    void workers() throws Exception {
        Files.writeString(folder.resolve("roster.csv"), "student,path\nann,%s\n".formatted(StudentProject.REFERENCE));
        Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef".repeat(4));
        assertTrue(key.toFile().setReadable(false, false) && key.toFile().setReadable(true, true));
        Program program = new Program(folder);
        List<Process> running = new ArrayList<>();
        try {
            Process unfit = program.start(
                    List.of(), "worker", "--store", "shared.db", "--jobs", "1", "--course-key", "key");
            running.add(unfit);
            awaited(program, unfit, "ready to grade 1 ");
            Process all = program.start(
                    List.of(), "class", "grade", "--workers", "--store", "shared.db", "--lab", "raft-election",
                    "--submissions", "roster.csv");
            running.add(all);
            awaited(program, unfit, "submissions for raft-election are waiting for another worker, because this one differs in: ");
            running.add(program.start(List.of(), "worker", "--store", "shared.db", "--jobs", "1"));
            assertEquals(0, Await.exit(all), program.errSoFar(all));
            assertTrue(program.outSoFar(all).contains("    1 graded"), program.outSoFar(all));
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
            StudentProject.in(folder.resolve("in/s" + i))
                    .file("src/main/java/raft/Mine.java", "package raft; class Mine%d {}".formatted(i));
        }
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow().run(
                System.out, System.err, "--create", "--no-manifest", "--file", folder.resolve("in.zip").toString(), "-C",
                folder.resolve("in").toString(), "."));
        String[] grade = {
            "class", "grade", "--lab", "raft-election", "--submissions", "in.zip", "--jobs", "1", "--verbose"
        };
        Program program = new Program(folder);
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Process first = program.start(List.of("-Djava.io.tmpdir=" + temporary), grade);
        boolean wasUnpacked = false;
        while (first.isAlive() && !program.errSoFar(first).contains("2 of 4")) {
            wasUnpacked |= hasDownload(temporary);
            Thread.sleep(20);
        }
        first.destroy();
        Await.exit(first);
        assertTrue(wasUnpacked && !hasDownload(temporary), program.errSoFar(first));
        String status = run("class", "status").out();
        assertTrue(
                status.matches("(?s).* 0 students without one, [12] students? whose .* s3 +not graded yet\n"), status);
        String marks = run("class", "export", "--lab", "raft-election").out();
        assertTrue(marks.contains("s3,s3,,raft-election,,0,0,0,Not graded yet."), marks);
        Program.Result second = run(grade);
        assertEquals(0, second.exitCode(), second.err());
        assertTrue(
                second.out().matches("(?s)raft-election: 4 submissions\\n +\\d graded\\n +[23] already graded.*"), second.out());
    }

    @Test
    @Tag("slow")
    @DisplayName("is graded again when the lab has changed, and is told whose grade that changes, by which test, and why")
    void changedLab() throws Exception {
        String save = "            ctx.stable().save(new HardState(term, votedFor));\n";
        StudentProject.in(folder.resolve("in/ann"));
        StudentProject.in(folder.resolve("in/bob"))
                .edited(save, save.replace("(term", "(ctx.stable().hardState().term()") + save);
        assertEquals(0, run("class", "grade", "--lab", "raft-election", "--submissions", "in").exitCode());
        Files.writeString(folder.resolve("overrides.json"), """
                { "schema": "assay/overrides/v1", "lab": "raft-election", "off": ["D2"] }
                """);
        String[] regrade = {"class", "regrade", "--lab", "raft-election", "--overrides", "overrides.json"};
        Program.Result first = run(regrade);
        assertEquals(
                "bob: 86 -> 87.2, because of the lab: D2 failed -> removed\nraft-election: 1 score changed\n",
                first.out(), first.err());
        assertEquals(1, first.exitCode());
        assertEquals("raft-election: 0 scores changed", run(regrade).out().strip());
    }

    @Test
    @Tag("slow")
    @DisplayName("gets the whole list of changes when grading again was cut off, and is told who has no new grade")
    void changedLabCutOff() throws Exception {
        String save = "            ctx.stable().save(new HardState(term, votedFor));\n";
        for (int i = 0; i < 5; i++) {
            StudentProject.in(folder.resolve("in/s" + i))
                    .edited(save, save.replace("(term", "(ctx.stable().hardState().term()") + save)
                    .file("src/main/java/raft/Mine.java", "package raft; class Mine%d {}".formatted(i));
        }
        assertEquals(0, run("class", "grade", "--lab", "raft-election", "--submissions", "in").exitCode());
        try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("class.db"));
                Statement statement = store.createStatement()) {
            statement.execute(
                    "delete from submission where digest in (select submission from handin where student = 's4')");
        }
        Files.writeString(folder.resolve("overrides.json"), """
                { "schema": "assay/overrides/v1", "lab": "raft-election", "off": ["D2"] }
                """);
        String[] regrade = {
            "class", "regrade", "--lab", "raft-election", "--overrides", "overrides.json", "--verbose"
        };
        Program program = new Program(folder);
        Process first = program.start(List.of(), regrade);
        while (first.isAlive() && !program.errSoFar(first).contains("1 regraded")) {
            Thread.sleep(20);
        }
        first.destroy();
        Await.exit(first);
        Program.Result second = run(regrade);
        for (int i = 0; i < 4; i++) {
            assertTrue(second.out().contains("s%d: 86 -> 87.2, because of the lab".formatted(i)), second.out());
        }
        assertTrue(second.err().matches("(?s).*s4: submission \\w+ is not in the grade database.*"), second.err());
        assertEquals(4, second.exitCode(), second.out());
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    @DisplayName("gets its other grades when the system ends the compiler over one submission")
    void compilerEnded() throws Exception {
        for (int i = 0; i < 3; i++) {
            StudentProject.in(folder.resolve("in/s" + i))
                    .file("src/main/java/raft/Mine.java", "package raft; class Mine%d {}".formatted(i));
        }
        Program program = new Program(folder);
        Process all = program.start(
                List.of(), "class", "grade", "--lab", "raft-election", "--submissions", "in", "--jobs", "1",
                "--verbose");
        while (all.isAlive() && !program.errSoFar(all).contains("1 of 3")) {
            all.descendants()
                    .filter(one -> one.info().commandLine().orElse("").contains("CompilerMain"))
                    .forEach(ProcessHandle::destroyForcibly);
        }
        assertEquals(4, Await.exit(all), program.errSoFar(all));
        assertTrue(program.outSoFar(all).contains("    2 graded\n      1 not graded"), program.outSoFar(all));
    }

    private static boolean hasDownload(Path temporary) throws Exception {
        try (Stream<Path> files = Files.list(temporary)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("assay-class-"));
        }
    }
}
