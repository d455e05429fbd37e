package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code .ci/labs} selects, in a small repository whose first commit is the release. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class LabSelectionTest {
    private static final String GIT = "git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false ";
    private static final String COMMIT = "git add -A && " + GIT + "commit -qm change";
    private static final String REFERENCE_ONLY = "[a-z][a-z -]*[a-z] --only reference --only skeleton";

    private Shell shell;

    @BeforeEach
    void release(@TempDir Path folder) throws Exception {
        for (String lab : List.of("chat", "raft-log", "raft-key-value")) {
            JUnitProject.write(
                    folder,
                    Map.of(
                            "labs/" + lab + "/lab.json", "{\n  \"steps\": []\n}",
                            "labs/" + lab + "/pom.xml", "<parent>\n<version>1</version>\n</parent>\n",
                            "solutions/" + lab + "/reference/A.java", lab,
                            "solutions/" + lab + "/flawed/Bug.edit", "",
                            "solutions/" + lab + "/slips/Slip.edit", "",
                            "solutions/" + lab + "/unusual/Other/src/A.java", ""));
        }
        Files.copy(
                Checkout.root().resolve(".ci/labs"),
                Files.createDirectory(folder.resolve(".ci")).resolve("labs"));
        shell = new Shell(folder);
        shell.run(0, "git init -q && " + COMMIT + " && git rev-parse HEAD > .ci/last-release");
    }

    @Test
    void anEditedOrAddedSolutionIsVerifiedInEveryRun() throws Exception {
        shell.run(0, "echo x >> solutions/chat/unusual/Other/src/A.java && " + COMMIT);
        shell.run(0, "echo x >> solutions/chat/slips/Slip.edit && touch solutions/chat/flawed/New.edit");

        for (String line : linesOf("chat", 8)) {
            assertTrue(words(line).containsAll(Set.of("Other", "Slip", "New", "steps", "--strict")), line);
        }
    }

    @Test
    void anUnchangedLabHasItsTurnInEveryThirdRunAndMeetsAllItsSolutions() throws Exception {
        shell.run(0, "sed -i 's/>1</>2</' labs/*/pom.xml && " + COMMIT);

        List<String> lines = linesOf("chat", 24);

        assertEquals(
                16, lines.stream().filter(line -> line.matches(REFERENCE_ONLY)).count());
        assertTrue(words(String.join(" ", lines)).containsAll(Set.of("Bug", "Slip", "Other", "steps", "defaults")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo x >> labs/raft-key-value/pom.xml",
                "echo x >> solutions/raft-log/reference/A.java",
                "rm solutions/raft-key-value/flawed/Bug.edit"
            })
    void anyOtherChangeGivesALabItsTurnInEveryRun(String change) throws Exception {
        shell.run(0, change);

        for (String line : linesOf("raft-key-value", 3)) {
            assertTrue(words(line).containsAll(Set.of("steps", "--strict")), line);
        }
    }

    @Test
    void aReleaseVerifiesEverything() throws Exception {
        assertEquals(
                Set.of("chat --strict", "raft-log --strict", "raft-key-value --strict"),
                shell.run(0, "ALL_SOLUTIONS=yes bash .ci/labs").lines().collect(Collectors.toSet()));
    }

    @Test
    void aCloneWithoutTheReleaseIsToldHowToFetchIt() throws Exception {
        String missing = "1".repeat(40);

        String output = shell.run(1, "echo " + missing + " > .ci/last-release && ROTATION=0 bash .ci/labs");

        assertTrue(output.contains("git fetch origin " + missing), output);
    }

    @Test
    void aShallowCloneIsToldToFetchItsHistory() throws Exception {
        shell.run(0, COMMIT + " && git clone -q --depth 1 \"file://$PWD\" shallow");

        String output = shell.run(1, "ROTATION=0 bash shallow/.ci/labs");

        assertTrue(output.contains("git fetch --unshallow"), output);
        shell.run(0, "cd shallow && git fetch -q --unshallow && ROTATION=0 bash .ci/labs");
    }

    @Test
    void anOddNameStaysOneArgumentAndABackupIsNoSolution() throws Exception {
        shell.run(0, "cd solutions/chat/flawed && touch \"Doesn't save.edit\" Bug.edit~");

        List<String> arguments = shell.run(0, "ROTATION=0 bash .ci/labs | xargs printf '%s\\n'")
                .lines()
                .toList();

        assertTrue(arguments.contains("Doesn't save") && !arguments.contains("Bug.edit~"), arguments::toString);
    }

    private List<String> linesOf(String lab, int runs) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int turn = 0; turn < runs; turn++) {
            lines.add(shell.run(0, "ROTATION=" + turn + " bash .ci/labs")
                    .lines()
                    .filter(line -> words(line).contains(lab))
                    .findFirst()
                    .orElseThrow());
        }
        return lines;
    }

    private static Set<String> words(String line) {
        return new TreeSet<>(List.of(line.split(" ", -1)));
    }
}
