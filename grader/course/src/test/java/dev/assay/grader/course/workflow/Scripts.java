package dev.assay.grader.course.workflow;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.Commands;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Submissions that state their result in a comment, and the routes by which they reach a {@link CourseFixture}. */
final class Scripts {
    static final String SOURCE = "src/main/java/kv/Solution.java";
    private static final String STORE = "src/main/java/kv/Store.java";

    /** One version of a student's work. The script is a number of points, or a word that {@link #score} knows. */
    record Version(String script, Instant time, boolean isOnBranch) {
        String text(String student) {
            return "package kv; class Solution {} // %s %s %s".formatted(script, student, time);
        }

        /** Its files by path. Only a "complete" version has the lab's second class, which a "corrected" one needs. */
        Map<String, String> files(String student) {
            return switch (script) {
                case "foreign" ->
                    Map.of(SOURCE.replace("Solution", "Other"), text(student).replace("Solution", "Other"));
                case "resource" -> Map.of(SOURCE, text(student), "src/main/resources/words.txt", "edited");
                case "complete" -> Map.of(SOURCE, text(student), STORE, "package kv; class Store {}");
                default -> Map.of(SOURCE, text(student));
            };
        }

        void write(CourseFixture course, String path, String student) throws IOException {
            for (Map.Entry<String, String> file : files(student).entrySet()) {
                course.write(path + "/" + file.getKey(), file.getValue());
            }
        }
    }

    private Scripts() {}

    static String scriptOf(SubmittedSources sources) {
        return sources.files().getFirst().text().split(" ", -1)[6];
    }

    /** The scripts that a course has graded, in order. */
    static List<String> graded(CourseFixture course) {
        return course.graded.stream().map(Scripts::scriptOf).toList();
    }

    /** Scores a script in a lab that has four tests of 25 points. */
    static String score(SubmittedSources sources, int labVersion) {
        String script = scriptOf(sources);
        int points = switch (script) {
            case "broken", "foreign" -> 0;
            case "corrected" -> sources.files().size() == 1 ? 25 : 100;
            case "regraded" -> labVersion == 1 ? 100 : 25;
            case "limit", "unsupported", "forbidden", "refused", "resource", "complete", "unfetched", "lost" -> 25;
            default -> Integer.parseInt(script);
        };
        String rule = switch (script) {
            case "limit" -> Scorecard.CPU_TIME;
            case "unsupported" -> Scorecard.UNSUPPORTED_CALL;
            case "forbidden", "refused" -> "FORBIDDEN";
            default -> "assertion";
        };
        String failure = script.equals("limit") ? "spent" : "failed";
        String tests = IntStream.rangeClosed(1, 4)
                .mapToObj(i -> """
                {"id": "A%d", "part": "A", "title": "", "visibility": "hidden", "status": "%s", "score": %d, "max": 2500,
                 "schedules": 1, "schedule": null, "line": null, "message": null, "needs": [], "rule": "%s"}""".formatted(
                                i,
                                25 * i <= points ? "passed" : failure,
                                25 * i <= points ? 2500 : 0,
                                25 * i <= points ? "-" : rule))
                .collect(Collectors.joining(","));
        return """
                {"lab": {"id": "kv", "title": "", "version": "1", "digest": "", "runtime": "%s"},
                 "grader": {"version": "", "jdk": ""}, "submission": {"files": []}, "status": "%s", "score": %d,
                 "max": 10000, "parts": [], "tests": [%s], "diagnostics": [], "refusals": []}""".formatted(
                        script.equals("refused") ? "standard" : "deterministic",
                        script.equals("broken") ? "ungradable" : "graded",
                        100 * points,
                        tests);
    }

    /** Writes an upload for each version, and returns their rows for a submission list. */
    static String uploads(CourseFixture course, String student, List<Version> versions) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (Version version : versions) {
            String path = "uploads/%s/%d".formatted(student, version.time().getEpochSecond());
            version.write(course, path, student);
            rows.append("%s,%s,%s\n".formatted(student, path, version.time()));
        }
        return rows.toString();
    }

    /** Makes a repository with a commit for each version. One on a branch must follow one that is not. */
    static void repository(CourseFixture course, String path, String student, List<Version> versions)
            throws IOException, InterruptedException {
        StringBuilder commits = new StringBuilder();
        for (Version version : versions) {
            commits.append("commit refs/heads/%s\ncommitter A <a@example.org> %d +0000\ndata 4\nwork\n%sdeleteall\n"
                    .formatted(
                            version.isOnBranch() ? "work" : "main",
                            version.time().getEpochSecond(),
                            version.isOnBranch() ? "from refs/heads/main\n" : ""));
            version.files(student)
                    .forEach((file, text) ->
                            commits.append("M 644 inline %s\ndata %d\n%s\n".formatted(file, text.length(), text)));
        }
        git(course, ".", "", "init", "-q", "--template=", "-b", "main", path);
        git(course, path, commits.toString(), "fast-import", "--quiet");
        git(course, path, "", "reset", "-q", "--hard");
    }

    /** Deletes the object of a file with this text from a {@link #repository}, as if a partial clone had not fetched it. */
    static void deleteObject(CourseFixture course, String path, String text) throws Exception {
        byte[] blob = "blob %d\0%s".formatted(text.length(), text).getBytes(StandardCharsets.UTF_8);
        String id = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(blob));
        Files.delete(
                course.folder.resolve("%s/.git/objects/%s/%s".formatted(path, id.substring(0, 2), id.substring(2))));
    }

    static void git(CourseFixture course, String path, String input, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder git =
                new ProcessBuilder("git").directory(course.folder.resolve(path).toFile());
        git.command().addAll(List.of(arguments));
        Commands.run(git, input);
    }

    /** Stores the versions as reading a repository on GitHub does. */
    static void pushes(CourseFixture course, String student, List<Version> versions) throws Exception {
        List<Push> pushes = new ArrayList<>();
        List<Push.Branch> branches = new ArrayList<>();
        long id = student.hashCode();
        try (Gradebook book = course.open()) {
            for (Version version : versions) {
                Folders.delete(course.folder.resolve("pushed"));
                version.write(course, "pushed", student);
                SubmittedSources sources =
                        course.intake.read(course.folder.resolve("pushed").toString());
                book.store().keep(sources);
                String digest = sources.digest();
                if (version.isOnBranch()) {
                    branches.add(new Push.Branch("work", digest, digest, Optional.of(version.time()), false, false));
                } else {
                    pushes.add(new Push(
                            id, "github:" + student, digest, version.time(), true, pushes.size(), digest, "", ""));
                }
            }
            book.store()
                    .pushes()
                    .add(
                            "kv",
                            List.of(new Push.Repository(id, "github:" + student, "main", "", branches)),
                            pushes,
                            pushes.stream()
                                    .map(one -> new Submission(
                                            one.account(),
                                            one.submission(),
                                            Optional.of(one.pushedAt()),
                                            "kv-" + student,
                                            one.sequence(),
                                            0))
                                    .toList());
        }
    }
}
