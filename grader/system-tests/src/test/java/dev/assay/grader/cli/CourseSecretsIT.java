package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.CourseKey;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A course folder's key and the solutions to its open labs reach only the packages that should have them. */
final class CourseSecretsIT {
    private static final String STORE_WITH_SCORES =
            "grader/course/src/test/resources/dev/assay/grader/course/store-version-1.db.gz";

    @TempDir
    private Path folder;

    @Test
    void aNewCourseHasAKeyThatOnlyPackagesForGradingGet() throws Exception {
        expect(0, "created the course key course.key", "class init --lab consistent-hashing");
        CourseKey.read(folder.resolve("course.key"));
        String key = read("course.key").strip();
        assertTrue(read("course.json").contains("\"courseKey\": \"course.key\""));
        assertTrue(read(".gitignore").contains("/course.key\n"));

        for (String platform : List.of("gradescope", "prairielearn")) {
            expect(2, "names a course key", "publish %s consistent-hashing --out graders".formatted(platform));
        }
        assertFalse(Files.exists(folder.resolve("graders")));

        expect(0, "open", "publish practice consistent-hashing --course course.json --out open");
        new Bundle().addAll("", folder.resolve("open")).items().forEach((path, file) -> {
            assertFalse(new String(file.bytes(), StandardCharsets.ISO_8859_1).contains(key), path);
        });

        Files.delete(folder.resolve("course.json"));
        expect(2, "set ASSAY_COURSE_KEY=course.key", "publish gradescope consistent-hashing --out graders");
        expect(0, "wrote course.json", "class init");
        assertEquals(key, read("course.key").strip(), "an existing key is kept");
    }

    @Test
    void aCourseGetsNoKeyThatCouldChangeItsScores() throws Exception {
        Files.writeString(folder.resolve("class.db"), "This is no database, so nobody can tell whether it has scores.");
        expect(2, "cannot tell whether the grade database has scores", "class init");
        assertFalse(Files.exists(folder.resolve("course.json")));

        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(Checkout.root().resolve(STORE_WITH_SCORES)))) {
            Files.write(folder.resolve("class.db"), in.readAllBytes());
        }
        expect(0, "already has scores", "class init");
        assertTrue(read("course.json").contains("\"courseKey\": null"));
        assertFalse(Files.exists(folder.resolve("course.key")));

        Path other = Files.createDirectory(folder.resolve("other"));
        Program.Result named =
                new Program(other, Map.of("ASSAY_COURSE_KEY", "elsewhere.key")).launch(List.of(), "class", "init");
        assertTrue(named.exitCode() == 0 && named.err().contains("ASSAY_COURSE_KEY names one"), named.toString());
        assertFalse(Files.exists(other.resolve("course.key")));
    }

    @Test
    void noPackageForStudentsContainsAnOpenLabsSolution() throws Exception {
        String course = """
                {"schema": "assay/course/v1", "timeZone": "UTC", "labs": {
                  "raft-election": {"due": "2999-01-01 12:00"}, "raft-key-value": {}}}""";
        Files.writeString(folder.resolve("course.json"), course);
        for (String kind : List.of("students", "students --exam", "practice", "classroom50", "github")) {
            for (String labs : List.of("raft-key-value --course course.json", "raft-key-value", "raft-log")) {
                expect(2, "contains the solution to raft-election", "publish %s %s --out out".formatted(kind, labs));
            }
        }
        Files.writeString(folder.resolve("course.json"), course.replace("due", "dew"));
        expect(2, "Fix that, or add --ignore-course", "publish practice raft-log --out out");
        assertFalse(Files.exists(folder.resolve("out")));

        expect(0, "out", "publish practice raft-log --ignore-course --out out");
    }

    private String read(String path) throws Exception {
        return Files.readString(folder.resolve(path));
    }

    private void expect(int exitCode, String text, String command) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        assertTrue(
                result.exitCode() == exitCode && (result.out() + result.err()).contains(text), command + ": " + result);
    }
}
