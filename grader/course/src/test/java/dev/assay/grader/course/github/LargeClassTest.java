package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.github.SimulatedGitHub.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class that needs several hours of GitHub's allowance for writes. */
@Tag("slow")
class LargeClassTest {
    @Test
    void threeHundredStudentsGetRepositoriesAndResultsDespiteInterruptions(@TempDir Path folder) throws Exception {
        List<String> students =
                IntStream.range(0, 300).mapToObj("s%03d"::formatted).toList();
        SimulatedGitHub github = new SimulatedGitHub();
        try (GitHubCourse term = new GitHubCourse(folder, "file", github)) {
            term.course.write(
                    "class.csv",
                    students.stream()
                            .map(id -> id + "," + id + "\n")
                            .collect(Collectors.joining("", "student,github\n", "")));
            term.course.write("groups.csv", "student,group\ns000,\n");
            github.writesBeforeCrash = 333;
            assertThrows(SimulatedGitHub.Crash.class, term::createRepositories);
            assertEquals(0, github.writesOverLimit);

            assertFalse(term.createRepositories().hasFailed());

            assertTrue(github.writesOverLimit < 8, "it backs off when the interrupted run has used the allowance");
            term.at(-48);
            github.writesOverLimit = 0;
            for (String id : students) {
                Repository repository = github.repositories.get("kv-" + id);
                assertEquals(Set.of(id), repository.invitations.keySet());
                repository.push(id, "main", "work-50");
                repository.push(id, "main", "work-100");
            }
            github.writesBeforeCrash = 400;
            assertThrows(SimulatedGitHub.Crash.class, term::run);
            for (String id : students) {
                Repository repository = github.repositories.get("kv-" + id);
                assertEquals(
                        "100 of 100 points",
                        repository.status(repository.branches.get("main")),
                        "latest statuses come first");
            }
            for (int run = 0; run < 5; run++) {
                term.run();
                github.pause(Duration.ofMinutes(35));
            }

            assertTrue(github.writesOverLimit <= 2, "only the write that the crash hid is miscounted");
            for (String id : students) {
                Repository repository = github.repositories.get("kv-" + id);
                assertEquals(
                        List.of("100 of 100 points", "50 of 100 points"),
                        repository.statuses.stream()
                                .map(post -> post.text("description"))
                                .toList(),
                        id);
                assertEquals(
                        2,
                        repository.comments.stream()
                                .map(SimulatedGitHub.Post::commit)
                                .distinct()
                                .count(),
                        id);
                assertEquals(2, repository.comments.size(), id);
            }
            github.requests.clear();
            assertTrue(term.run());
            assertEquals(4, github.requests.size(), "an idle run only lists the repositories");
        }
    }
}
