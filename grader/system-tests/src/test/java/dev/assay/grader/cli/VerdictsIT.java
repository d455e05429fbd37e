package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unusual submissions, each an overlay in {@code verdicts/} on a reference solution, and the verdicts they must get. */
class VerdictsIT {
    private static final Path SAMPLES = JUnitProject.RESOURCES.resolve("verdicts");

    @TempDir
    static Path folder;

    private static Installation program;
    private static Grader grader;

    /** Keeps its test process, so it is only for correct solutions. */
    private static Grader reusingGrader;

    @BeforeAll
    static void importLabs() throws Exception {
        Program assay = new Program(folder);
        for (Program.Result result : List.of(
                assay.run(
                        "new-lab",
                        "lru",
                        "--from",
                        SAMPLES + "/junit-labs/lru",
                        "--dir",
                        "pack",
                        "--hidden",
                        "*Grading*",
                        "--runtime",
                        JUnitProject.RUNTIME),
                assay.run(
                        "new-lab",
                        "ledger",
                        "--from",
                        SAMPLES + "/junit-labs/ledger",
                        "--accept-weak-tests",
                        "--dir",
                        "pack",
                        "--runtime",
                        JUnitProject.RUNTIME))) {
            assertEquals(0, result.exitCode(), result.out() + result.err());
        }
        program = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));
        AotCaches caches = PreparedCache.existing();
        Compiler compiler = PreparedCache.compiler();
        Examiner examiner = Examiner.on(program, caches, _ -> {});
        grader = new Grader(program, caches, compiler, examiner);
        reusingGrader = new Grader(program, caches, compiler, examiner.keepingChildren());
    }

    @AfterAll
    static void end() {
        reusingGrader.close();
        grader.close();
    }

    @ParameterizedTest
    @CsvSource({
        "concurrent-collections, key-value-server, 100",
        "enum-registers, key-value-server, 100",
        "static-table, key-value-server, 100",
        "switch-on-forbidden-enum, key-value-server, 100",
        "unused-token-helper, key-value-server, 100",
        "recursive-comparison, ledger, 100",
        "full-heap-passes, lru, 0"
    })
    void scores(String sample, String lab, int points) throws Exception {
        Grader chosen = points == 100 ? reusingGrader : grader;
        Scorecard card = grade(chosen, sample, program.labFolders().lab(lab));

        assertEquals(
                points * 100,
                card.score(),
                () -> card.tests().stream()
                        .flatMap(test -> test.message().stream())
                        .toList()
                        .toString());
    }

    @ParameterizedTest
    @CsvSource({
        "deep-library-exception, key-value-server, A1, (?s)IllegalStateException.*keyvalue/VersionedStore.java:\\d",
        "line-minus-one, key-value-server, P2, Clerk.java:\\d",
        "real-monitor, key-value-server, D3, deadlock",
        "solution-is-a-set, key-value-server, C2, lock",
        "exception-carries-state, key-value-server, P2, cannot be sent to another process",
        "list-inherits-equals, lru, B1, (?i)expect",
        "list-copies-expected, lru, B1, changed one of the objects"
    })
    void fails(String sample, String lab, String testId, String message) throws Exception {
        Lab whole = program.labFolders().lab(lab);
        LabManifest.Test only = whole.manifest().test(testId).orElseThrow().withoutNeeds();
        Lab reduced = new Lab(whole.manifest().withTests(List.of(only)), whole.folder());
        Scorecard.TestScore test = grade(grader, sample, reduced).tests().stream()
                .filter(one -> one.id().equals(testId))
                .findFirst()
                .orElseThrow();

        assertEquals(Scorecard.TestStatus.FAILED, test.status(), test::toString);
        assertTrue(
                Pattern.compile(message).matcher(test.message().orElseThrow()).find(), test::toString);
    }

    @Test
    @FreshProcesses
    void ownTestsCannotReadHiddenResources() throws Exception {
        String out = new Program(folder)
                .run("check", "lru", project("own-test-reads-hidden", "lru"), "--labs", "pack")
                .out();

        assertTrue(out.contains("5 of 6 tests passed") && !out.contains("CANARY"), out);
    }

    @Test
    void stressListsForbiddenUsesAndNamesCauses() throws Exception {
        String out = new Program(folder)
                .run("stress", project("stress-omits-traps", "key-value-server"), "--runs", "1", "--all")
                .out();

        assertTrue(out.contains("may not be used") && out.contains("NumberFormatException"), out);
    }

    @Test
    void debugOutputAndAnUnusedTableCostNoPoints() throws Exception {
        StudentProject.in(folder.resolve("chatty")).edited("switch (message) {", """
        class Tables {
            static final Object ALL = new java.util.HashSet<>(java.util.stream.IntStream.range(0, 65_536).boxed().toList());
        }
        new Tables();
        System.out.printf("%d S%d %s got %s from %d votes %s%n", ctx.now(), ctx.self(), role, message, from, votes);
        switch (message) {""");
        String out = new Program(folder).run("grade", "raft-election", "chatty").out();
        assertTrue(out.contains("100 / 100"), out);
    }

    @Test
    void aRaftServerMaySendWhileItStarts() throws Exception {
        StudentProject.in(folder.resolve("eager")).edited("votedFor = kept.votedFor();", "campaign();");

        Program.Result result = new Program(folder).run("stress", "eager", "--runs", "1");

        assertTrue(
                result.exitCode() <= 1 && !result.out().contains("NullPointerException"), result.out() + result.err());
    }

    private static Scorecard grade(Grader chosen, String sample, Lab lab) throws Exception {
        Grader.Graded graded = chosen.grade(lab, project(sample, lab.manifest().id()), Grader.Watcher.NOBODY);
        Scorecard card = assertInstanceOf(Grader.Graded.Verdict.class, graded, graded::toString)
                .card();
        assertFalse(card.dependsOnMachine());
        return card;
    }

    private static String project(String sample, String lab) throws IOException {
        for (Path layer :
                List.of(program.checkout(lab).resolve("solutions/" + lab + "/reference"), SAMPLES.resolve(sample))) {
            try (Stream<Path> files = Files.walk(layer)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    JUnitProject.write(
                            folder.resolve(sample),
                            Map.of(layer.relativize(file).toString(), Files.readString(file)));
                }
            }
        }
        return folder.resolve(sample).toString();
    }
}
