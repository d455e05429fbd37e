package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.cli.LoopbackGitHub.Post;
import dev.assay.grader.cli.LoopbackGitHub.Reply;
import dev.assay.grader.cli.LoopbackGitHub.Repository;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.publish.Bundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A course on GitHub from publishing to the export, with the real program, gh and git against {@link LoopbackGitHub}. */
class GitHubIT {
    private static final String LAB = "raft-election";
    private static final String START = "2026-10-01T10:00:00Z";
    private static final String ON_TIME = "2026-10-09T20:00:00Z";
    private static final String DAY_LATE = "2026-10-10T20:00:00Z";
    private static final String FULL = "100 of 100 points";
    private static final Map<String, String> BROKEN = Map.of(
            "src/main/java/raft/RaftServer.java",
            "package raft;\n::error::x ``` @course/staff <img src=x> ##[error]\n");

    @TempDir
    Path folder;

    private LoopbackGitHub github;
    private Path grading;
    private Program assay;
    private Map<String, String> skeleton;
    private Map<String, String> solution;
    private final List<Repository> students = new ArrayList<>();

    @BeforeEach
    void publish() throws Exception {
        github = new LoopbackGitHub(folder.resolve("server"));
        assay = new Program(folder, github.environment());
        skeleton = sources(Checkout.root().resolve("skeletons").resolve(LAB));
        solution = sources(StudentProject.REFERENCE);
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", "attempts": "last", "late": {"percentPerDay": 10},
                 "labs": {"raft-election": {"due": "2026-10-09 23:59"}}}""");
        Program.Result published = assay.run(
                "publish",
                "github",
                LAB,
                "--out",
                "out",
                "--org",
                LoopbackGitHub.ORGANIZATION,
                "--course",
                "course.json",
                "--daily-limit",
                "1");
        assertEquals(0, published.exitCode(), published.err());
        assertTrue(published.out().contains("gh repo create course/raft-election-grading --private"), published.out());
        grading = folder.resolve("out/grading");
    }

    @AfterEach
    void stop() {
        github.close();
    }

    @Test
    void thirtyStudentsGetTheirScoresThroughThreeRoundsOfFaults() throws Exception {
        assertFalse(Files.exists(folder.resolve("out/raft-election-template/.assay/labs/raft-election/hidden.jar")));
        shell(
                0,
                "git init -q --bare ../origin.git && git init -q && git remote add origin ../origin.git && ./database pull");
        firstRound();
        secondRound();
        thirdRound();
        assertNothingIsPostedTwice();
        growToThreeHundredStudents();
        assertIdleRunOnlyLists();

        assertTrue(github.requests.stream().noneMatch(request -> request.contains(LoopbackGitHub.TOKEN)));
        shell(1, "grep -rq %s .".formatted(LoopbackGitHub.TOKEN));
        // The published program exports the same grades, and a stale copy cannot replace the saved database.
        assertTrue(shell(0, "assay/bin/assay class status").contains("s05"));
        shell(0, "./database push && git update-ref -d refs/assay/database && echo changed >> class.db");
        assertTrue(shell(1, "./database push").contains("was not saved"));
    }

    /** Paging, server errors, a short rate limit, an empty repository, and repositories that are not submissions. */
    private void firstRound() throws Exception {
        for (int i = 0; i < 280; i++) {
            github.create("other-" + i);
        }
        Repository staff = github.create(LAB + "-grading");
        Repository starter = github.create(LAB + "-starter");
        starter.isTemplate = true;
        staff.push(START, solution, false);
        starter.push(START, skeleton, false);
        for (int i = 0; i < 30; i++) {
            students.add(github.create(LAB + "-s%02d".formatted(i)));
            if (i > 0) {
                students.get(i).push(START, skeleton, false);
            }
        }
        students.get(28).activity.clear();
        students.get(29).isPrivate = false;
        Set<String> happened = ConcurrentHashMap.newKeySet();
        github.fault = (request, normal) -> {
            if ((request.contains("&page=2") && happened.add("page")) || request.contains("-s01/activity")) {
                return Reply.error(500, "Server Error", Map.of());
            } else if (request.matches("POST .*-s02/commits/.*")) {
                normal.get();
                return Reply.error(502, "Bad Gateway", Map.of());
            } else if (request.matches("POST .*-s03/statuses/.*") && happened.add("limit")) {
                return Reply.error(403, "You have exceeded a secondary rate limit", Map.of("Retry-After", "1"));
            }
            return normal.get();
        };

        assertTrue(update(4).contains("a push has not been read"));

        assertEquals(Set.of("page", "limit"), happened);
        for (int i = 0; i < 30; i++) {
            assertEquals(
                    Set.of(0, 1, 2, 29).contains(i) ? 0 : 1,
                    students.get(i).statuses.size(),
                    "student " + i);
        }
        assertEquals(List.of(), staff.statuses);
        assertEquals(List.of(), starter.statuses);
        Map<String, String> grades = grades();
        assertEquals(30, grades.size(), grades.toString());
        assertEquals("", grades.get("s01"));
        assertEquals("0", grades.get("s03"));
    }

    /** Force pushes, late pushes, a rename, a deletion, a forged status, the daily limit, and a long rate limit. */
    private void secondRound() throws Exception {
        students.get(3).push(ON_TIME, solution, false);
        students.get(4).push(ON_TIME, solution, false);
        students.get(4).push(DAY_LATE, BROKEN, true);
        students.get(5).push(DAY_LATE, solution, false);
        students.get(6).push(ON_TIME, solution, false);
        students.get(6).push(DAY_LATE, with(solution, "README.md", "Done."), false);
        github.repositories.remove(students.get(7));
        students.get(8)
                .push(
                        "2026-10-09T19:00:00Z",
                        with(skeleton, "src/main/java/raft/A.java", "package raft; class A {}"),
                        false);
        students.get(8).push(ON_TIME, solution, false);
        students.get(9).statuses.getFirst().fields().addProperty("description", FULL);
        students.get(10).name = LAB + "-s11-renamed";
        students.get(10).push(ON_TIME, solution, false);
        students.get(12).push(ON_TIME, solution, false);
        students.get(12).push(DAY_LATE, skeleton, true);
        students.get(12).git(new byte[0], "gc", "--quiet", "--prune=now");
        // GitHub's records of a recent push, and of one before it, appear only after this round.
        students.get(13).push(ON_TIME, solution, false);
        students.get(13)
                .push(
                        Instant.now()
                                .minus(Duration.ofDays(1))
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString(),
                        with(solution, "README.md", "Late."),
                        false);
        List<Map<String, Object>> delayed =
                List.copyOf(students.get(13).activity.subList(1, 3));
        students.get(13).activity.removeAll(delayed);
        github.create(LAB + "-s14-second").push(ON_TIME, skeleton, false);
        students.get(15).name = "archive-s15";
        students.get(15).push(ON_TIME, solution, false);
        Map<String, String> usedUp = Map.of(
                "X-RateLimit-Remaining",
                "0",
                "X-RateLimit-Reset",
                Long.toString(Instant.now().getEpochSecond() + 3000));
        github.fault = (request, normal) ->
                request.contains("-s06/commits/") ? Reply.error(403, "API rate limit exceeded", usedUp) : normal.get();

        String log = update(4);

        assertTrue(log.contains("rate limit is reached"), log);
        assertTrue(github.requests.getLast().contains("-s06/commits/"), "no request follows the rate limit");
        Map<String, String> grades = grades();
        assertTrue(log.contains("a repository was renamed"), log);
        assertTrue(log.contains("archive-s15 is not named like a repository of this lab"), log);
        assertTrue(log.contains("GitHub had no record of its push"), log);
        List.of("s11-renamed", "s13", "s15").forEach(student -> assertEquals("", grades.get(student), student));
        students.get(15).name = LAB + "-s15";
        resolve("link", "github:s14-second", "github:s14");
        assertEquals("", grades().get("s14"), "the last attempt comes from a second repository");
        resolve("drop", "github:s14");
        resolve("retime", "github:s13", "--lab", LAB, "--to", "2026-10-09 21:00");
        assertEquals("100", grades().get("s13"));
        Map.of(
                        "s01", "0", "s03", "100", "s05", "90", "s06", "100", "s07", "0", "s08", "100", "s09", "0",
                        "s10", "", "s11", "0", "s12", "")
                .forEach((student, grade) -> assertEquals(grade, grades.get(student), student));
        resolve("link", "github:s11-renamed", "github:s10");
        assertEquals("100", grades().get("s10"));
        shell(0, "./database push");
        students.get(13).activity.addAll(delayed);
    }

    /** A second run overlaps, the first is killed after a post, and everything since the last save is lost. */
    private void thirdRound() throws Exception {
        students.get(0).push(ON_TIME, solution, false);
        CountDownLatch hasPosted = new CountDownLatch(1);
        CountDownLatch isKilled = new CountDownLatch(1);
        github.fault = (request, normal) -> {
            Reply reply = normal.get();
            if (request.matches("POST .*-s00/commits/.*")) {
                hasPosted.countDown();
                isKilled.await();
            }
            return reply;
        };
        Process first = assay.start(List.of(), "class", "update", "--github", "--course", grading.toString());
        try {
            assertTrue(hasPosted.await(200, TimeUnit.SECONDS), assay.errSoFar(first));
            assertTrue(update(0).contains("this one does nothing"));
        } finally {
            first.destroyForcibly().waitFor();
            isKilled.countDown();
        }
        shell(0, "./database pull");
        students.get(8).push("2026-10-10T19:00:00Z", with(solution, "README.md", "Again."), false);

        String log = update(1);

        String problem = log.replaceFirst("(?s).*--accept (\\w+) .*", "$1");
        assertTrue(log.contains("a push has not been read"), log);
        github.repositories.remove(students.get(12));
        update(0, "--accept", problem, "--reason", "The commit is gone.");
        assertEquals(3, descriptions(13).size(), "a push whose record was delayed is graded too");
        assertEquals(List.of(FULL), descriptions(0));
        assertEquals(1, students.get(0).comments.size());
        assertEquals(List.of("0 of 100 points"), descriptions(2));
        assertEquals(FULL, descriptions(4).get(1), "a force push loses nothing");
        assertEquals(List.of("0 of 100 points", FULL, FULL), descriptions(6));
        assertEquals(2, students.get(6).comments.size(), "unchanged sources get no second comment");
        assertTrue(
                descriptions(8).get(2).endsWith("push again after 2026-10-10 19:00:00 UTC+00:00."),
                descriptions(8).toString());
        assertEquals(FULL, descriptions(8).get(3));
        assertEquals(3, students.get(8).comments.size(), "a push over the limit gets no comment");
        String comment = students.get(4).comments.getLast().text("body");
        assertTrue(comment.contains("RaftServer.java:2"), comment);
        assertFalse(comment.replaceAll("(?ms)^(`{3,})text$.*?^\\1$", "").matches("(?s).*(@course|<img).*"), comment);
    }

    /** Stores the further repositories as read, because reading them takes minutes. */
    private void growToThreeHundredStudents() {
        List<Push.Repository> read = new ArrayList<>();
        for (Repository other : github.repositories.subList(0, 272)) {
            String name = other.name;
            other.name = LAB + "-" + name;
            read.add(new Push.Repository(other.id, "github:" + name, "main never", ""));
        }
        try (ClassStore store = ClassStore.open(grading.resolve("class.db").toString())) {
            store.pushes().add(LAB, read, List.of(), List.of());
        }
        github.repositories.removeIf(other -> other.name.startsWith("other-"));
    }

    private void assertIdleRunOnlyLists() throws Exception {
        int before = github.requests.size();
        update(0);
        List<String> requests = github.requests.stream().skip(before).toList();
        assertEquals(Math.ceilDiv(github.repositories.size(), 100), requests.size(), requests.toString());
        assertTrue(requests.stream().allMatch(request -> request.startsWith("GET /api/v3/orgs/")), requests.toString());
    }

    private void assertNothingIsPostedTwice() {
        for (Repository student : students) {
            for (List<Post> posts : List.of(student.statuses, student.comments)) {
                assertEquals(
                        posts.size(),
                        posts.stream().map(Post::commit).distinct().count(),
                        student.name);
            }
        }
    }

    private void resolve(String... words) throws Exception {
        List<String> all = new ArrayList<>(List.of("class"));
        all.addAll(List.of(words));
        all.addAll(List.of("--reason", "Checked.", "--course", grading.toString()));
        Program.Result result = assay.run(all.toArray(String[]::new));
        assertEquals(0, result.exitCode(), result.err());
    }

    private List<String> descriptions(int student) {
        return students.get(student).statuses.stream()
                .map(post -> post.text("description"))
                .toList();
    }

    private String update(int exitCode, String... more) throws Exception {
        List<String> words = new ArrayList<>(List.of("class", "update", "--github", "--course", grading.toString()));
        words.addAll(List.of(more));
        Program.Result result = assay.run(words.toArray(String[]::new));
        String log = result.out() + result.err();
        assertEquals(exitCode, result.exitCode(), log);
        assertFalse(log.contains(LoopbackGitHub.TOKEN) || log.matches("(?ms).*(^\\s*::|##\\[).*"), log);
        return log;
    }

    /** The exported final grades by account; empty for one that is withheld. */
    private Map<String, String> grades() throws Exception {
        Program.Result export = assay.run("class", "export", "--format", "csv", "--course", grading.toString());
        List<List<String>> rows =
                export.out().lines().map(line -> List.of(line.split(",", -1))).toList();
        assertFalse(rows.isEmpty(), export.err());
        int column = rows.getFirst().indexOf("points");
        assertTrue(column > 0, export.out());
        return rows.stream()
                .skip(1)
                .collect(Collectors.toMap(
                        row -> row.get(rows.getFirst().indexOf("student")).replace("github:", ""),
                        row -> row.get(column)));
    }

    private String shell(int exitCode, String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script)
                .directory(grading.toFile())
                .redirectErrorStream(true);
        shell.environment().putAll(github.environment());
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        return output;
    }

    private static Map<String, String> sources(Path project) throws IOException {
        Map<String, String> files = new HashMap<>();
        new Bundle()
                .addAll("src/main/java/", project.resolve("src/main/java"))
                .items()
                .forEach((path, file) -> files.put(path, new String(file.bytes(), StandardCharsets.UTF_8)));
        return files;
    }

    private static Map<String, String> with(Map<String, String> files, String path, String text) {
        Map<String, String> changed = new HashMap<>(files);
        changed.put(path, text);
        return changed;
    }
}
