package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetches and pushes with the real git, on a machine whose default hash function differs from the server's. */
@DisabledOnOs(OS.WINDOWS)
class GitCallsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"sha256, sha1", "sha1, sha256"})
    void theServersHashFunctionIsUsed(String ofMachine, String ofServer) throws Exception {
        Host host = new Subprocess(Map.of("PATH", System.getenv("PATH"), "GIT_DEFAULT_HASH", ofMachine));
        String commit = shell(host, """
                export GIT_DEFAULT_HASH=%s
                git init -qb main --bare empty
                git init -qb main template
                cd template
                echo work > A.java
                git add A.java
                git -c user.name=Ada -c user.email=ada@example.invalid commit -qm work
                git rev-parse HEAD
                """.formatted(ofServer));
        GitHub github = new GitHub(host);

        // The second fetch finds the repository that the first has created.
        github.fetch(repository("template"), List.of(commit), 1, folder.resolve("fetched"));
        github.fetch(repository("template"), List.of(commit), GitHub.WHOLE_HISTORY, folder.resolve("fetched"));
        github.pushFiles(repository("template"), repository("empty"));

        assertEquals("work", shell(host, "git --git-dir=fetched show %s:A.java".formatted(commit)));
        assertEquals("work", shell(host, "git --git-dir=empty show main:A.java"));
    }

    @Test
    void warningsAndHintsDoNotHideTheError() {
        String errors = "warning: redirecting\nhint: see the manual\nremote: No access.\nfatal: cannot fetch\n";
        assertEquals("remote: No access.", new Host.Output(128, "", errors).firstErrorLine());
    }

    private GitHub.Repository repository(String name) {
        String url = folder.resolve(name).toUri().toString();
        return new GitHub.Repository(1, name, "uni/" + name, url, "main", Optional.empty(), true, false, false);
    }

    private String shell(Host host, String script) throws GitHubException {
        Host.Output output = host.run(List.of("sh", "-ec", "cd \"$0\"\n" + script, folder.toString()), "");
        assertEquals(0, output.exitCode(), output.err());
        return output.out().strip();
    }
}
