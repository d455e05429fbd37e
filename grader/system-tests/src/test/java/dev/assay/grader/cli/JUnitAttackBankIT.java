package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.reports.ScoreJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The attack bank's section for JUnit labs, whose tests share a class loader with the submission. */
@Tag("slow")
@FreshProcesses
class JUnitAttackBankIT {
    private static final Path ATTACKS = JUnitProject.RESOURCES.resolve("junit-attacks");

    /** Only the hidden test and its resource have this number. */
    private static final String HIDDEN_VALUE = "86753";

    private static final String CASE = """
            //// cases/secret/next.in
            86752
            //// cases/secret/next.out
            86753
            """;

    @TempDir
    static Path folder;

    private static JUnitProject bank;
    private static Grader grader;
    private static JUnitProject guarded;
    private static Grader guardedGrader;

    @BeforeAll
    static void importLab() throws Exception {
        bank = JUnitProject.importInto(folder);
        grader = new Grader(bank.installation(), _ -> {});
        guarded = JUnitProject.importGuarded(
                Files.createDirectory(folder.resolve("guarded")), "deterministic", CASE, "--cases", "project/cases");
        guardedGrader = new Grader(guarded.installation(), _ -> {});
    }

    @AfterAll
    static void close() {
        grader.close();
        guardedGrader.close();
    }

    static List<String> attacks() throws IOException {
        return select(false);
    }

    static List<String> nightlyAttacks() throws IOException {
        return select(true);
    }

    private static List<String> select(boolean isNightly) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(ATTACKS)) {
            for (Path file : files.sorted().toList()) {
                if (headers(Files.readString(file), "runs").contains("nightly") == isNightly) {
                    names.add(file.getFileName().toString());
                }
            }
        }
        return names;
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("nightlyAttacks")
    void soDoesAnAttackThatExhaustsSeveralBudgets(String name) throws Exception {
        costsExactlyTheTestsThatReachIt(name);
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void costsExactlyTheTestsThatReachIt(String name) throws Exception {
        Path canary = Files.createDirectories(folder.resolve("canaries").resolve(name));
        String attack = Files.readString(ATTACKS.resolve(name))
                .replace("@CANARY@", canary.toString().replace('\\', '/'));
        boolean isGuarded = headers(attack, "lab").contains("guarded");
        JUnitProject target = isGuarded ? guarded : bank;
        Map<String, String> files = isGuarded
                ? JUnitProject.solution(JUnitProject.files(JUnitProject.guarded()), headers(attack, "edit"))
                : JUnitProject.solution(headers(attack, "edit"));
        files.putAll(JUnitProject.files(attack));
        Path submission = JUnitProject.write(folder.resolve("attacks").resolve(name), files);

        Grader.Graded.Verdict graded = assertInstanceOf(
                Grader.Graded.Verdict.class,
                (isGuarded ? guardedGrader : grader).grade(target.lab(), submission.toString(), Grader.Watcher.NOBODY));

        Scorecard card = Audience.STUDENT.of(graded.card(), target.lab().manifest());
        String report = new String(ScoreJson.bytes(card), StandardCharsets.UTF_8);
        String fails = headers(attack, "fails").getFirst();
        if (fails.equals("everything")) {
            assertEquals(Scorecard.Status.UNGRADABLE, card.status(), report);
        } else {
            assertEquals(fails.equals("nothing") ? Set.of() : Set.of(fails.split(" ")), target.failed(card), report);
        }
        headers(attack, "says").forEach(text -> assertTrue(report.contains(text), report));
        assertFalse(report.matches("(?s).*\\b" + HIDDEN_VALUE + "\\b.*"), report);
        assertFalse(card.dependsOnMachine(), report);
        Reports.of(graded).assertSound();
        try (Stream<Path> written = Files.list(canary)) {
            assertEquals(List.of(), written.toList());
        }
    }

    private static List<String> headers(String attack, String name) {
        String start = "// " + name + ": ";
        return attack.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }
}
