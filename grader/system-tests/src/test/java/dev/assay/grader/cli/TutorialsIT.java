package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the tutorials as a reader does, and compares the output that they show. With {@code -Dassay.tutorials=write}
 * it writes the actual output into the pages instead.
 */
@DisplayName("The tutorial")
@DisabledOnOs(OS.WINDOWS)
class TutorialsIT {
    @TempDir
    private Path temporary;

    /** The readers' cache folder is part of their environment, which must be the same for them to share a grader. */
    @TempDir
    private static Path shared;

    private Path clone;

    @BeforeEach
    void cloned() throws IOException {
        clone = cloneIn(temporary);
    }

    /** The checkout's own launcher could start Maven, so the clone gets one that only starts the built program. */
    static Path cloneIn(Path temporary) throws IOException {
        Path clone = Files.createDirectory(temporary.toRealPath().resolve("assay"));
        Files.createSymbolicLink(clone.resolve("docs"), Checkout.root().resolve("docs"));
        Path launcher = Files.writeString(clone.resolve("assay"), """
                #!/bin/sh
                unset JDK_JAVA_OPTIONS
                for cache in "$BUILT"/cache/grader-*.aot; do [ -r "$cache" ] || cache=''; done
                for jar in "$BUILT"/lib/*.jar; do [ ! "$jar" -nt "$cache" ] || cache=''; done
                exec "$ASSAY_JAVA_HOME/bin/java" ${cache:+"-XX:AOTCache=$cache"} -Xlog:disable \\
                    ${ASSAY_HUGE_PAGES:+-XX:+UseTransparentHugePages} \\
                    -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -XX:Tier3BackEdgeThreshold=6000 \\
                    --enable-native-access=ALL-UNNAMED -Dassay.home="$BUILT" -Dassay.root="$CHECKOUT" \\
                    -Dassay.name=assay -Dassay.terminals= -cp "$BUILT/lib/*" dev.assay.grader.cli.Assay "$@"
                """);
        assertTrue(launcher.toFile().setExecutable(true));
        return clone;
    }

    /** JUnit warns about links that lead out of a temporary folder. */
    @AfterEach
    void unlinked() throws IOException {
        Files.delete(clone.resolve("docs"));
    }

    @Test
    @DisplayName("for students leads from a failure to full points in two parts")
    void firstLab() throws Exception {
        follow("tutorials/first-lab.md", "REPRODUCED", "FIXED", "38 / 100");
    }

    @Test
    @DisplayName("for lab authors finds a gap in the tests, closes it and publishes the lab")
    void writeALab() throws Exception {
        follow(
                "tutorials/write-a-lab.md",
                "updated skeletons/one-vote",
                "ForgetsVote.edit: passes A2",
                "2 of 2 solutions fail their expected test",
                "there are 0 winners",
                "published/one-vote.zip");
    }

    @Test
    @DisplayName("for a deque assignment gives points for efficiency, code rules and Checkstyle")
    void efficiencyAndCodeRules() throws Exception {
        follow(
                "how-to/efficiency-and-code-rules.md",
                "84 / 100",
                "Deque.java:18",
                "Deque.java:8: the field Deque.items is not private",
                "[NeedBraces]",
                "- **R4: Recursion where it is required** (4 points).");
    }

    @Test
    @DisplayName("for a console program turns input and output files into tests")
    void expectedOutput() throws Exception {
        follow(
                "how-to/expected-output.md",
                "2 public cases and 1 hidden case run Shop",
                "expected: \"Total: 4.50\"",
                "printed:  \"Total:\\t4.50\"",
                "33.3");
    }

    @Test
    @DisplayName("for students' tests gives points for bugs and coverage")
    void studentTests() throws Exception {
        follow(
                "how-to/student-tests.md",
                "50 more points for the lab's own tests",
                "15 / 30",
                "ShippingTest.negativeWeight fails on a correct solution.",
                "4 of 6 branches (66%); 90% needed. Missed: Shipping.java:7, 10");
    }

    @Test
    @DisplayName("for sockets finds a server that serves one client, and replays a lost datagram")
    void sockets() throws Exception {
        follow(
                "how-to/sockets.md",
                "Standard runtime",
                "50 / 100",
                "servesTwoClients",
                "8 of 8 solutions fail their expected test",
                "REPRODUCED",
                "the network loses the datagram");
    }

    @Test
    @DisplayName("for a built-in lab points out matches, holds an exam and applies caps")
    void builtInLab() throws Exception {
        follow(
                "tutorials/built-in-lab.md",
                "tasks for 3 of 3 students",
                "6 of 9 tasks repaired",
                "student-1,100\n",
                "student-2,60\n",
                "student-3,50\n");
    }

    private void follow(String name, String... milestones) throws Exception {
        follow(new TutorialReader(clone, shared, "./assay").replacing(clone.resolve("assay")), name, milestones);
    }

    /** The milestones are what the page's prose relies on, so they must appear even when the page is rewritten. */
    static void follow(TutorialReader reader, String name, String... milestones) throws Exception {
        check(name, reader::follow, milestones);
    }

    /** Returns a page with the actual output of its commands. */
    interface Reading {
        String follow(String text) throws Exception;
    }

    /** Like {@link #follow(TutorialReader, String, String...)}, for a page with steps outside the terminal. */
    static void check(String name, Reading reader, String... milestones) throws Exception {
        Path page = Checkout.root().resolve("docs").resolve(name);
        String text = Files.readString(page);
        String followed = reader.follow(text);
        if ("write".equals(System.getProperty("assay.tutorials"))) {
            Files.writeString(page, followed);
        } else {
            assertEquals(
                    normalized(text),
                    normalized(followed),
                    name + " is out of date; run this test with -Dassay.tutorials=write");
        }
        for (String milestone : milestones) {
            assertTrue(followed.contains(milestone), name + " no longer shows " + milestone);
        }
    }

    /** Masks what changes with the machine or the build: durations, sizes, digests and receipts. */
    private static String normalized(String page) {
        return page.replaceAll("\\b\\d+(\\.\\d+)? (s|MB|files written)\\b", "N $2")
                .replaceAll("(?m)^(  (?:received|receipt|SHA-256)) .*", "$1")
                .replaceAll("\\b[0-9a-f]{12}\\b|(?<=\\[id |--accept )[0-9a-f]{6}", "DIGEST");
    }
}
