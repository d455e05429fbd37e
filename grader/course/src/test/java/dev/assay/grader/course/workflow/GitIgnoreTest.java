package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.course.Commands;
import dev.assay.grader.course.read.CourseJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code git add .} stages in a repository with a course folder. */
final class GitIgnoreTest {
    @TempDir
    private Path repository;

    private final List<String> said = new ArrayList<>();

    @Test
    void onlyTheCoursesOwnSecretsAreLeftOut() throws Exception {
        write("course/.gitignore", "*.tmp");
        write("course/list.csv", "student,path\nada,work/ada\n");
        List<String> secret = List.of(
                "keys/course.key",
                "course/class.db",
                "course/class.db-wal",
                "course/feedback/kv/feedback.csv",
                "course/repairs/kv/ada/A.java",
                "course/week [1].zip",
                "course/work/ada/A.java",
                "course/a.tmp");
        for (String name : secret) {
            write(name, "");
        }
        write("course/package/keys/course.key", "");
        write("course/labs/kv/feedback/Hint.java", "");
        git("init", "-q");

        update("'courseKey': '../keys/course.key', 'labs': {'kv': {'submissions': ['week [1].zip', 'list.csv']}}");

        assertEquals(
                List.of(
                        ".gitignore",
                        "course/.gitignore",
                        "course/course.json",
                        "course/labs/kv/feedback/Hint.java",
                        "course/package/keys/course.key"),
                git("ls-files", "--others", "--exclude-per-directory=.gitignore"));
        assertFalse(Files.readString(repository.resolve("course/.gitignore")).contains("ada"));
    }

    @Test
    void aRosterDoesNotTakeLabsOrRubricsOutOfGit() throws Exception {
        write("course/list.csv", "student,path\nada,week/in/ada\ntrial,../pack/solutions/kv/reference\n");
        write("course/week/in/ada/A.java", "");
        write("course/week/rubric.csv", "");
        write("pack/labs/kv/lab.json", "");
        write("pack/solutions/kv/reference/A.java", "");
        git("init", "-q");

        update("'labs': {'kv': {'submissions': 'list.csv', 'rubric': 'week/rubric.csv'}}");

        assertEquals(
                List.of(
                        "course/.gitignore",
                        "course/course.json",
                        "course/week/rubric.csv",
                        "pack/labs/kv/lab.json",
                        "pack/solutions/kv/reference/A.java"),
                git("ls-files", "--others", "--exclude-per-directory=.gitignore"));
    }

    @Test
    void aLaterUpdateAddsOnlyWhatIsNewAndNotNegated() throws Exception {
        update("'labs': {'kv': {'submissions': 'one'}, 'all': {'submissions': '.'}}");
        Path file = repository.resolve("course/.gitignore");
        String edited = Files.readString(file).replace("/one", "!/one");
        Files.writeString(file, edited);

        update("'labs': {'kv': {'submissions': ['one', 'two']}}");
        update("'labs': {'kv': {'submissions': ['one', 'two']}}");

        assertEquals("/class.db*\n/.assay-databases*\n/feedback/\n/repairs/\n!/one\n/two\n", Files.readString(file));
        assertEquals(2, said.size(), said.toString());
    }

    private void update(String fields) throws Exception {
        Path file = write(
                "course/course.json",
                "{'schema': 'assay/course/v1', %s}".formatted(fields).replace('\'', '"'));
        GitIgnore.update(
                CourseJson.read(file), file.resolveSibling("class.db").toString(), Optional.empty(), said::add);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(repository.resolve(name).getParent());
        return Files.writeString(repository.resolve(name), text);
    }

    private List<String> git(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
        command.addAll(List.of(words));
        return Commands.run(new ProcessBuilder(command)).lines().toList();
    }
}
