package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.SearchPath;
import dev.assay.testing.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A student updates a project with the built program. */
@DisabledOnOs(OS.WINDOWS)
class ProjectUpdateIT {
    private static final String LAB = "key-value-server";
    private static final String NEW = "../new/" + LAB;

    @TempDir
    private Path folder;

    @Test
    void aReleasedProjectKeepsItsEditsAndBecomesAnOrdinaryMavenProject() throws Exception {
        Path released = Checkout.root().resolve("grader/system-tests/src/test/resources/released/dc7988af/student.zip");
        shell(0, ".", "\"$JAVA_HOME/bin/jar\" xf '" + released + "'");
        Published.project(LAB, folder.resolve("new"));
        shell(0, LAB, "echo '// mine' | tee -a src/main/java/keyvalue/Clerk.java >> README.md");

        assertContains("is for " + LAB, shell(2, "standard", NEW + "/assay update " + NEW));
        String report = shell(0, LAB, NEW + "/assay update " + NEW + ".zip");

        assertContains("kept      README.md (you may have edited it)", report);
        String differences = "diff -rq -x updates -x published . " + NEW + " | cut -d ' ' -f 2 | sort";
        assertEquals("./README.md\n./src/main/java/keyvalue/Clerk.java\n", shell(0, LAB, differences));
        assertTrue(Files.readString(folder.resolve(LAB + "/README.md")).endsWith("// mine\n"));
        assertEquals(shell(0, LAB, NEW + "/assay --version"), shell(0, LAB, "./assay --version"));

        shell(0, LAB, "echo '*.jar' > ../ignore && touch .jqwik-database && git init -q");
        String tracked = shell(0, LAB, "git -c core.excludesFile=../ignore add -A && git ls-files");
        assertContains(".assay/lib/picocli", tracked);
        assertTrue(!tracked.contains(".jqwik-database") && !tracked.contains(".assay/updates"), tracked);

        shell(0, LAB, (SearchPath.find("mvn").isPresent() ? "mvn" : "./mvnw") + " -q -B test-compile");
        assertTrue(
                Files.exists(folder.resolve(LAB + "/target/classes/dev/assay/labs/keyvalue/KeyValueSolution.class")),
                "the contract is a source folder");
    }

    @Test
    void aDowngradeAndOverwrittenWorkAreReported() throws Exception {
        Program assay = new Program(folder);
        assertEquals(
                0,
                assay.run("publish", "students", LAB, "--out", "new", "--no-stress")
                        .exitCode());
        shell(0, ".", "mv new/%s.zip old.zip".formatted(LAB));
        assertEquals(0, assay.run("publish", "students", LAB, "--out", "new").exitCode());
        String source = "src/main/java/keyvalue/Clerk.java";
        shell(0, ".", "cp -R new/%s mine && echo '// mine' >> mine/%s".formatted(LAB, source));

        Program.Result result = assay.run("update", "old.zip", "mine", "--replace", ".");

        assertEquals(0, result.exitCode(), result.err());
        assertContains("Downgraded " + LAB, result.out());
        assertContains("warning: you have installed an older package", result.err());
        assertContains("warning: --replace overwrote your version of 1 file.", result.err());
        Matcher line = Pattern.compile("overwrote " + source + " \\(your version is in (.*)\\)")
                .matcher(result.out());
        assertTrue(line.find(), result.out());
        assertTrue(Files.readString(Path.of(line.group(1))).endsWith("// mine\n"));
    }

    private String shell(int exitCode, String where, String command) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(folder.resolve(where).toFile())
                .redirectErrorStream(true);
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("XDG_CACHE_HOME", folder.resolve("caches").toString());
        shell.environment().remove("JDK_JAVA_OPTIONS");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, Await.exit(process), output);
        return output;
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }
}
