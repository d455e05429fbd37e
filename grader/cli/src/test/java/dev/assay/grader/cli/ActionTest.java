package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the actions that workflows use, and when the grading action caches. A script stands in for Assay. */
@EnabledOnOs(OS.LINUX)
class ActionTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({".github", "grader/publish/src/main/resources", "docs/how-to/ci.md"})
    void everyOtherActionIsPinnedToACommit(String place) throws Exception {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Checkout.root().resolve(place))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                new String(Files.readAllBytes(file), UTF_8)
                        .lines()
                        .filter(line -> line.matches("[ -]*uses: (?!\\./|OWNER/).*"))
                        .forEach(line -> lines.add(file + line));
            }
        }
        assertFalse(lines.isEmpty());
        lines.forEach(line -> assertTrue(line.matches(".*@[0-9a-f]{40} # v\\d+\\.\\d+\\.\\d+"), line));
    }

    @ParameterizedTest
    @CsvSource({
        "PACK=practice ASSAY_LABS=practice, true",
        "PACK='full pack', false",
        "ASSAY_LABS='full pack', false",
        "ASSAY_LABS='practice::full pack:practice', false",
        "RUNNER_OS=Windows ASSAY_LABS='practice;full pack', false"
    })
    void prebuiltHiddenTestsTurnTheCacheOff(String variables, boolean isCached) throws Exception {
        String outputs = run("""
                mkdir -p a/b/c assay-1-no-labs/bin practice/cart 'full pack/cart'
                touch release 'full pack/cart/hidden.jar'
                printf '<artifactId>assay</artifactId>\\n  <version>1</version>\\n' > pom.xml
                echo 'echo "$RUNNER_TEMP"' > assay-1-no-labs/bin/assay && chmod +x assay-1-no-labs/bin/assay
                tar -czf assay-1-no-labs.tar.gz assay-1-no-labs && sha256sum *.gz > SHA256SUMS
                export GITHUB_ACTION_PATH=a/b/c RELEASE_URL="file://$PWD" SHA256= BUILT_IN_LABS=false CACHE=true
                %s bash "$ACTION/install"
                cat outputs
                """.formatted(variables));
        assertEquals(isCached, outputs.contains("\ncache="), outputs);
    }

    @ParameterizedTest
    @CsvSource({"labs/chat/lab.json, true", "labs/chat/hidden.jar, false"})
    void aLocalArchiveNeedsNoRepositoryAndIsCachedOnlyWithoutHiddenTests(String file, boolean isCached)
            throws Exception {
        String outputs = run("""
                mkdir -p action any/bin any/labs/chat
                touch release any/%s
                echo 'echo "$RUNNER_TEMP"' > any/bin/assay && chmod +x any/bin/assay
                tar -czf 'my assay.tar.gz' any
                export GITHUB_ACTION_PATH=action RELEASE_URL= SHA256= BUILT_IN_LABS=false CACHE=true
                if ARCHIVE= bash "$ACTION/install"; then exit 1; fi
                if ARCHIVE='my assay.tar.gz' SHA256=0 bash "$ACTION/install"; then exit 1; fi
                ARCHIVE='my assay.tar.gz' bash "$ACTION/install"
                cat outputs
                """.formatted(file));
        assertTrue(outputs.matches("(?s).*Set the input archive.*wrong checksum.*\nassay=.*/bin/assay\n.*"), outputs);
        assertEquals(isCached, outputs.contains("\ncache="), outputs);
    }

    @ParameterizedTest
    @CsvSource({
        "CACHE_MODE=, wait",
        "CACHE_MODE=write, wait",
        "CACHE_MODE=write-only, ''",
        "CACHE_MODE=read, ''",
        "ACTIONS_CACHE_MODE=none, ''"
    })
    void buildsCachesOnlyIfTheJobMaySaveThem(String variables, String expected) throws Exception {
        assertEquals(expected + "\n", run("""
                echo 'echo "${ASSAY_CACHES-}"; exit 2' > assay && touch jq && chmod +x assay jq
                export PATH="$PATH:$PWD" ASSAY=./assay SUBMISSION=. PUBLIC=true REQUIRE_ALL_TESTS=true FAIL_UNDER=
                CACHE_FOLDER=cache %s bash "$ACTION/grade" || [ $? = 2 ]
                """.formatted(variables)));
    }

    @Test
    void aReleaseAttestsAndPublishesItsBillOfMaterials() throws Exception {
        String workflow = Files.readString(Checkout.root().resolve(".github/workflows/release.yml"));
        String inOrder = String.join(
                "(?s:.*)",
                "attestations: write",
                "run: .github/bill-of-materials",
                "cdx.json > SHA256SUMS",
                "subject-checksums: handed-out/SHA256SUMS",
                "gh release create .*cdx.json");
        assertTrue(Pattern.compile(inOrder).matcher(workflow).find(), workflow);
    }

    private String run(String script) throws Exception {
        String common = "export RUNNER_TEMP=$PWD GITHUB_OUTPUT=$PWD/outputs LAB=cart PACK=\n";
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", common + script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().keySet().retainAll(List.of("PATH"));
        shell.environment().put("ACTION", Checkout.root().toAbsolutePath() + "/.github/actions/grade");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, Await.exit(process), output);
        return output;
    }
}
