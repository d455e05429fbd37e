package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 *
 * <p>In a {@code console} block, a line that starts with {@code $} is run in a shell. The comment {@code paragraphs: N}
 * before the block cuts each output after N paragraphs. The comment {@code edit: FILE} before a {@code java} block
 * replaces the methods of that file that have the same first lines, and {@code write: FILE} creates the file. The
 * comment {@code insert: FILE} before a {@code json} block adds its fields to that lab.json.
 */
@DisplayName("The tutorial")
@DisabledOnOs(OS.WINDOWS)
class TutorialsIT {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:^<!-- (?:edit|insert|paragraphs|(?<write>write)): (?<argument>\\S+) -->\n)?"
                    + "^```(?<language>console|java|json|text)\n(?<text>.*?)^```$");
    private static final Pattern METHOD = Pattern.compile("(?ms)^( {4}public [^\n]*\\{\n).*?^ {4}}\n");
    private static final long TIMEOUT_SECONDS = 240;

    @TempDir
    private Path temporary;

    private Path clone;

    /** The {@code cd} and {@code export} commands so far, which each new shell repeats. */
    private String shellState = "";

    /** The checkout's own launcher could start Maven, so the clone gets one that only starts the built program. */
    @BeforeEach
    void cloned() throws IOException {
        clone = Files.createDirectory(temporary.toRealPath().resolve("assay"));
        Files.createSymbolicLink(clone.resolve("docs"), Checkout.root().resolve("docs"));
        Path launcher = Files.writeString(clone.resolve("assay"), """
                #!/bin/sh
                unset JDK_JAVA_OPTIONS
                for cache in "$BUILT"/cache/grader-*.aot; do [ -r "$cache" ] || cache=''; done
                exec "$ASSAY_JAVA_HOME/bin/java" ${cache:+"-XX:AOTCache=$cache"} -Xlog:disable \\
                    ${ASSAY_HUGE_PAGES:+-XX:+UseTransparentHugePages} \\
                    -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -XX:Tier3BackEdgeThreshold=6000 \\
                    --enable-native-access=ALL-UNNAMED -Dassay.home="$BUILT" -Dassay.root="$CHECKOUT" \\
                    -Dassay.name=assay -Dassay.terminals= -cp "$BUILT/lib/*" dev.assay.grader.cli.Assay "$@"
                """);
        assertTrue(launcher.toFile().setExecutable(true));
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
    @DisplayName("for instructors leads to a gradebook with two checkpoints, a late penalty and a correction")
    void firstTerm() throws Exception {
        follow(
                "tutorials/first-term.md",
                "Work <strong>alone</strong>",
                "Continues Retries. New: step C",
                "student-1,Tuesday,20,30\n",
                "student-2,Thursday,15,\n",
                "student-6,Thursday,18,\n",
                "2 grades withheld",
                "student-7,Tuesday,,\n");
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

    /** The milestones are what the page's prose relies on, so they must appear even when the page is rewritten. */
    private void follow(String name, String... milestones) throws Exception {
        Path page = Checkout.root().resolve("docs").resolve(name);
        String text = Files.readString(page);
        StringBuilder actual = new StringBuilder();
        int copied = 0;
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            String argument = block.group("argument");
            if (block.group("write") != null) {
                Path file = Path.of(run("pwd").strip(), argument);
                Files.createDirectories(file.getParent());
                Files.writeString(file, block.group("text"));
            } else if (block.group("language").equals("java")) {
                edit(Path.of(run("pwd").strip(), argument), block.group("text"));
            } else if (block.group("language").equals("json") && argument != null) {
                Path file = Path.of(run("pwd").strip(), argument);
                Files.writeString(file, Files.readString(file).replace("\"parts\"", block.group("text") + "\"parts\""));
            } else if (block.group("language").equals("console")) {
                int paragraphs = argument == null ? Integer.MAX_VALUE : Integer.parseInt(argument);
                actual.append(text, copied, block.start("text")).append(transcript(block.group("text"), paragraphs));
                copied = block.end("text");
            }
        }
        String followed = actual.append(text, copied, text.length()).toString();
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

    private static void edit(Path file, String methods) throws IOException {
        String source = Files.readString(file);
        for (Matcher method = METHOD.matcher(methods); method.find(); ) {
            String edited = source.replaceFirst(
                    "(?ms)^" + Pattern.quote(method.group(1)) + ".*?^ {4}}\n",
                    Matcher.quoteReplacement(method.group()));
            assertNotEquals(source, edited, file + " has no method " + method.group(1));
            source = edited;
        }
        Files.writeString(file, source);
    }

    private String transcript(String block, int paragraphs) throws Exception {
        StringBuilder transcript = new StringBuilder();
        for (String line : block.lines().filter(one -> one.startsWith("$ ")).toList()) {
            String command = line.substring(2);
            List<String> output =
                    List.of(run(command).replace(clone.toString(), "~/assay").split("\n\n", -1));
            transcript.append(line).append('\n');
            transcript.append(String.join("\n\n", output.subList(0, Math.min(paragraphs, output.size()))));
            transcript.append(output.size() > paragraphs ? "\n...\n" : "");
            if (command.startsWith("cd ") || command.startsWith("export ")) {
                shellState += command + " || exit 9\n";
                Path current = Path.of(run("pwd").strip());
                if (Files.isDirectory(current.resolve(".assay/lib"))) {
                    PreparedCache.copyFor(current, temporary.resolve("caches"));
                }
            }
        }
        return transcript.toString();
    }

    /** Returns both output streams, without progress and the notices that depend on the machine. */
    private String run(String command) throws Exception {
        Path log = temporary.resolve("output");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", shellState + command)
                .directory(clone.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("ASSAY_") && !name.equals("ASSAY_HUGE_PAGES"));
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("BUILT", System.getProperty("assay.home"));
        shell.environment().put("CHECKOUT", Checkout.root().toString());
        shell.environment().put("XDG_CACHE_HOME", temporary.resolve("caches").toString());
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        shell.environment().put("LC_ALL", "C.UTF-8");
        Process process = shell.start();
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new AssertionError(command + " did not finish");
        }
        String output = Files.readString(log);
        // Exit code 1 reports a failed test, which the student's tutorial is about.
        assertTrue(process.exitValue() <= 1, command + ": " + output);
        return output.replaceAll("(?m)^(NOTE: Picked up|assay: (preparing|.*building a start-up)) .*\n", "")
                .replaceAll(command.contains(" --from ") ? "(?m)^assay: .*\n" : "(?m)^assay: sandbox level .*\n", "");
    }

    /** Masks what changes with the machine or the build: durations, sizes and digests. */
    private static String normalized(String page) {
        return page.replaceAll("\\b\\d+(\\.\\d+)? (s|MB|files written)\\b", "N $2")
                .replaceAll("\\b[0-9a-f]{12}\\b|(?<=\\[incomplete |--accept )[0-9a-f]{6}", "DIGEST");
    }
}
