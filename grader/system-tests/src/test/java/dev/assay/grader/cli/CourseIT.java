package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.reports.format.ReportFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a course decides about a lab, and what it keeps to itself: one submission that saves in two writes. */
class CourseIT {
    private static final String KEY = "8f0c2d6b51f94a7e9c3e0d1b7a6542f0c9e8d7b6a5f4e3d2c1b0a99887766554";
    private static final String SAVE = "            ctx.stable().save(new HardState(term, votedFor));\n";

    @TempDir
    Path folder;

    private Path project;
    private Map<String, String> course;

    @BeforeEach
    void aKeyAndASubmission() throws Exception {
        Path key = Files.writeString(folder.resolve("course.key"), KEY + "\n");
        if (Files.getFileStore(key).supportsFileAttributeView("posix")) {
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        }
        // The rest is what one of the formats asks for.
        course = Map.of(
                "ASSAY_COURSE_KEY", key.toString(), "CLASSROOM", "ds", "ASSIGNMENT", "raft", "OWNER", "alice",
                "SUBMISSION_TAG", "submit/x", "COMMIT_URL", "commit", "RELEASE_URL", "release");
        project = StudentProject.in(folder.resolve("two-step-save"))
                .edited(SAVE, SAVE.replace("(term", "(ctx.stable().hardState().term()") + SAVE)
                .folder();
    }

    /** All that a grading writes and prints, by name. */
    private Map<String, String> outputs(String audience) throws Exception {
        Path out = folder.resolve("for-" + audience);
        String formats = Stream.of(ReportFormat.values()).map(ReportFormat::word).collect(Collectors.joining(","));
        Program.Result result = new Program(folder, course).run(
                "grade", "raft-election", project.toString(), "--audience", audience, "--formats", formats, "--out",
                out.toString(), "--verbose");
        assertEquals(0, result.exitCode(), result.err());
        Map<String, String> outputs = new TreeMap<>(Map.of("stdout", result.out(), "stderr", result.err()));
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                outputs.put(out.relativize(file).toString(), Files.readString(file));
            }
        }
        return outputs;
    }

    @Test
    @FreshProcesses
    void aKeyStaysSecretAndItsFailuresCanBeReplayedByThoseWhoMay() throws Exception {
        long root = CourseKey.read(folder.resolve("course.key")).rootSeed("raft-election");
        Secrets secrets = Secrets.of("raft-election", root);
        outputs("student").forEach((name, text) -> {
            assertEquals(List.of(), secrets.in(text), name);
            assertFalse(text.contains(KEY), name);
        });
        // Instructors see the seeds of single runs, for they may repeat them; nobody sees what these derive from.
        List<String> never = List.of(
                KEY, Long.toString(root), Long.toUnsignedString(root), Long.toHexString(root));
        Map<String, String> instructors = outputs("instructor");
        instructors.forEach((name, text) ->
                assertEquals(List.of(), never.stream().filter(text::contains).toList(), name));
        assertTrue(instructors.containsKey("traces/D2.json"), instructors.keySet().toString());

        String trace = folder.resolve("for-instructor/traces/D2.json").toString();
        Program.Result known = new Program(folder, course).run("replay", trace, project.toString());
        assertTrue(known.out().contains("REPRODUCED") && known.err().isEmpty(), known.out() + known.err());
        Program.Result without = new Program(folder).run("replay", trace, project.toString());
        assertTrue(without.out().contains("REPRODUCED"), without.out());
        assertTrue(without.err().contains("a course key or overrides that are not given"), without.err());
    }

    @Test
    void overridesChangeWhatCountsAndTheScorecardSaysSo() throws Exception {
        Path overrides = Files.writeString(folder.resolve("overrides.json"), """
                { "schema": "assay/overrides/v1", "lab": "raft-election", "parts": { "E": 30 }, "off": ["D1", "D2", "D3", "D5"] }
                """);
        Program.Result result = new Program(folder).run(
                "grade", "raft-election", project.toString(), "--overrides", overrides.toString(), "--out", "out");
        assertEquals(0, result.exitCode(), result.err());
        JsonObject score = JsonParser.parseString(Files.readString(folder.resolve("out/score.json"))).getAsJsonObject();
        assertEquals(
                99_13, score.get("score").getAsInt(), "only its failing public tests cost something: the cheapest test");
        assertEquals("part E weighs 30; without D1, D2, D3, D5", score.getAsJsonObject("lab").get("overrides").getAsString());
        assertTrue(result.out().contains("In this course: part E weighs 30; without D1, D2, D3, D5."), result.out());

        Files.writeString(overrides, Files.readString(overrides).replace("D2", "Z9"));
        Program.Result wrong = new Program(folder).run(
                "grade", "raft-election", project.toString(), "--overrides", overrides.toString());
        assertEquals(2, wrong.exitCode());
        assertTrue(wrong.err().contains("overrides.json: \"off\" lists the test \"Z9\""), wrong.err());
    }
}
