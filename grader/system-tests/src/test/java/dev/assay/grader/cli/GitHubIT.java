package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.cli.LoopbackGitHub.Reply;
import dev.assay.grader.cli.LoopbackGitHub.Repository;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Folders;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The published repositories with the real program, gh and git against {@link LoopbackGitHub}. The rules for pushes and
 * posts have their own tests in the course module.
 */
class GitHubIT {
    private static final String LAB = "raft-election";
    private static final String START = "2026-10-01T10:00:00Z";
    private static final String ON_TIME = "2026-10-09T20:00:00Z";
    private static final String DAY_LATE = "2026-10-10T20:00:00Z";
    private static final String FULL = "100 of 100 points";
    private static final Map<String, String> BROKEN = Map.of(
            "src/main/java/raft/RaftServer.java",
            "package raft;\n::error::x ``` @course/staff <img src=x> ##[error]\n");

    /** The course with its published repositories, of which each test gets a copy. */
    private static Path original;

    /** Shared, because its address is part of the environment, and each environment needs its own warm grader. */
    private static LoopbackGitHub github;

    private Path folder;
    private Path grading;
    private Program assay;
    private Map<String, String> skeleton;
    private Map<String, String> solution;

    @BeforeAll
    static void serveAndPublish(@TempDir Path temporary) throws Exception {
        github = new LoopbackGitHub(temporary.resolve("server"));
        original = temporary.resolve("course");
        SmallLab.CHEAPEST.writeOverrides(Files.createDirectory(original));
        Files.writeString(original.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", "attempts": "last", "late": {"percentPerDay": 10},
                 "labs": {"raft-election": {"due": "2026-10-09 23:59", "overrides": "overrides.json"}}}""");
        Program.Result published = new Program(original)
                .run(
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
        assertTrue(published.out().contains("git init -qb main --object-format=sha1"), published.out());
    }

    @BeforeEach
    void copyCourse(@TempDir Path temporary) throws Exception {
        folder = Published.copy(original, temporary.resolve("course"));
        grading = folder.resolve("out/grading");
        assay = new Program(folder, github.environment());
        skeleton = sources(Checkout.root().resolve("skeletons").resolve(LAB));
        solution = sources(StudentProject.REFERENCE);
    }

    @AfterEach
    void resetServer() throws IOException {
        github.fault = (_, normal) -> normal.get();
        for (Repository repository : github.repositories) {
            if (Files.exists(repository.gitDir)) {
                Folders.delete(repository.gitDir);
            }
        }
        github.repositories.clear();
        github.requests.clear();
    }

    @AfterAll
    static void stop() {
        github.close();
    }

    @Test
    void theWorkflowGradesPostsSavesAndRegrades() throws Exception {
        shell(0, "git init -q --bare ../origin.git && git init -q && git remote add origin ../origin.git");
        for (int i = 0; i < 120; i++) {
            github.create("other-" + i);
        }
        github.create(LAB + "-template").push(START, skeleton, false);
        github.repositories.getLast().isTemplate = true;
        Repository staff = student("grading");
        Repository idle = student("idle");
        Repository ada = student("ada");
        Repository bo = student("bo");
        ada.push(ON_TIME, solution, false);
        ada.push(DAY_LATE, with(solution, "README.md", "Done."), false);
        bo.push(DAY_LATE, BROKEN, true);
        Set<String> happened = ConcurrentHashMap.newKeySet();
        github.fault = (request, normal) -> {
            if (request.contains("&page=2") && happened.add("page")) {
                return Reply.error(500, "Server Error", Map.of());
            }
            return request.matches("POST .*/statuses/.*") && happened.add("limit")
                    ? Reply.error(403, "You have exceeded a secondary rate limit", Map.of("Retry-After", "1"))
                    : normal.get();
        };

        runSteps(grading, "grade.yml");

        assertEquals(Set.of("page", "limit"), happened);
        assertEquals(Map.of("ada", "100", "bo", "", "idle", ""), grades());
        assertEquals(
                List.of(FULL + ". The sources are unchanged, so this is not a new attempt.", FULL), descriptions(ada));
        assertEquals(List.of(), staff.statuses);
        assertEquals(List.of(), idle.statuses);
        String comment = bo.comments.getLast().text("body");
        assertTrue(comment.contains("RaftServer.java:2"), comment);
        assertFalse(comment.replaceAll("(?ms)^(`{3,})text$.*?^\\1$", "").matches("(?s).*(@course|<img).*"), comment);
        assertTrue(github.requests.stream().noneMatch(request -> request.contains(LoopbackGitHub.TOKEN)));
        shell(1, "grep -rq %s .".formatted(LoopbackGitHub.TOKEN));

        Path manifest = grading.resolve("assay/labs/" + LAB + "/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("(\"title\": \")", "$1Revised "));
        shell(0, "rm class.db*");
        String log = runSteps(grading, "grade.yml");
        assertTrue(log.contains("regrading raft-election, because the lab has changed"), log);
        // Only Bo's push, which does not compile, needs a decision.
        assertEquals(
                List.of(true),
                log.lines()
                        .filter(line -> line.startsWith("problem:"))
                        .map(line -> line.contains("this work was not tested"))
                        .toList(),
                log);
        assertEquals(2, ada.statuses.size());
    }

    @Test
    void markersGetThePushedDesignAnswersWhichChangeNoGrade() throws Exception {
        String answer = "src/design/RaftServer.java";
        github.create(LAB + "-template").push(START, skeleton, false);
        github.repositories.getLast().isTemplate = true;
        Repository ada = student("ada");
        ada.push("2026-10-08T10:00:00Z", with(solution, answer, "first"), false);
        ada.push(ON_TIME, with(solution, answer, "second"), false);
        ada.push(DAY_LATE, with(solution, answer, "third"), false);
        student("bo").push(ON_TIME, with(skeleton, answer, "before any code"), false);
        update();
        assertEquals(Map.of("ada", "100", "bo", ""), grades());

        Program.Result export =
                assay.run("class", "export", "--lab", LAB, "--code", "marking", "--course", grading.toString());

        assertEquals(0, export.exitCode(), export.err());
        Path marking = folder.resolve("marking");
        assertEquals("second", Files.readString(marking.resolve("ada/documents/" + answer)));
        assertEquals("third", Files.readString(marking.resolve("ada/late-design/" + answer)));
        assertEquals("before any code", Files.readString(marking.resolve("bo/documents/" + answer)));

        github.fault = (_, _) -> Reply.error(401, "Bad credentials", Map.of());
        assay.run("class", "export", "--lab", LAB, "--code", "stored", "--course", grading.toString());
        assertEquals("second", Files.readString(folder.resolve("stored/ada/documents/" + answer)));

        // An earlier release stored no answers, so those of its pushes have to be fetched.
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + grading.resolve("class.db"));
                Statement statement = database.createStatement()) {
            statement.execute("delete from design_version");
        }
        export = assay.run("class", "export", "--lab", LAB, "--code", "offline", "--course", grading.toString());
        assertTrue(export.err().contains("documents may be missing, because GitHub cannot be read"), export.err());
        assertTrue(Files.isDirectory(folder.resolve("offline/ada/sources")));
    }

    @Test
    void anOverlappingRunDoesNothingAndAKilledRunPostsNothingTwice() throws Exception {
        Repository ada = github.create(LAB + "-ada");
        ada.push(ON_TIME, BROKEN, false);
        CountDownLatch hasPosted = new CountDownLatch(1);
        CountDownLatch isKilled = new CountDownLatch(1);
        github.fault = (request, normal) -> {
            Reply reply = normal.get();
            if (request.matches("POST .*/commits/.*")) {
                hasPosted.countDown();
                isKilled.await();
            }
            return reply;
        };
        Process first = assay.start(List.of(), "class", "update", "--github", "--course", grading.toString());
        try {
            assertTrue(hasPosted.await(200, TimeUnit.SECONDS), assay.errSoFar(first));
            assertTrue(update().contains("this one does nothing"));
        } finally {
            Await.exit(first.destroyForcibly());
            isKilled.countDown();
        }
        shell(0, "rm class.db* .assay-databases");

        Program.Result again = assay.run("class", "update", "--github", "--course", grading.toString());

        assertEquals(1, again.exitCode(), again.toString());
        assertEquals(List.of(1, 1), List.of(ada.statuses.size(), ada.comments.size()));
    }

    @Test
    void publishingASecondLabKeepsTheFirstAndCanOmitTheStudentsWorkflow() throws Exception {
        Program.Result second = new Program(folder)
                .run("publish", "github", "chat", "--out", "out", "--course", "course.json", "--no-student-workflow");

        assertEquals(0, second.exitCode(), second.err());
        CourseFile course = CourseJson.read(grading.resolve("course.json"));
        assertEquals(
                Optional.of(1), course.labs().get(LAB).github().orElseThrow().dailyLimit());
        assertTrue(course.labs().get("chat").github().isPresent());
        assertFalse(Files.exists(folder.resolve("out/chat-template/.github/workflows/public-tests.yml")));
    }

    @Test
    void theStudentsWorkflowPassesWithASolution() throws Exception {
        Path template = folder.resolve("out/raft-election-template");
        assertFalse(Files.exists(template.resolve(".assay/labs/raft-election/hidden.jar")));
        assertTrue(Files.readString(template.resolve("README.md")).contains("git push"));
        for (var file : solution.entrySet()) {
            Files.writeString(template.resolve(file.getKey()), file.getValue());
        }
        assertTrue(runSteps(template, "public-tests.yml").contains("::notice"));
    }

    private Repository student(String account) throws Exception {
        Repository repository = github.create(LAB + "-" + account);
        repository.push(START, skeleton, false);
        return repository;
    }

    /** Runs a workflow's shell steps without the sandbox level, which not every machine has. Each must succeed. */
    private String runSteps(Path repository, String workflow) throws Exception {
        String text = Files.readString(repository.resolve(".github/workflows").resolve(workflow))
                .replace(" --require-level 2", "")
                .replace("ASSAY_CACHES:-wait", "ASSAY_CACHES:-");
        StringBuilder log = new StringBuilder();
        Matcher step =
                Pattern.compile("(?m)^ {8}run: (?:\\|\n((?: {10}.*\n)+)|(.+))").matcher(text);
        while (step.find()) {
            log.append(shell(repository, 0, step.group(1) == null ? step.group(2) : step.group(1)));
        }
        return log.toString();
    }

    private List<String> descriptions(Repository student) {
        return student.statuses.stream().map(post -> post.text("description")).toList();
    }

    private String update() throws Exception {
        Program.Result result = assay.run("class", "update", "--github", "--course", grading.toString());
        String log = result.out() + result.err();
        assertEquals(0, result.exitCode(), log);
        assertFalse(log.contains(LoopbackGitHub.TOKEN) || log.matches("(?ms).*(^\\s*::|##\\[).*"), log);
        return log;
    }

    /** The exported final grades by account; empty for one that is withheld. */
    private Map<String, String> grades() throws Exception {
        Program.Result export = assay.run("class", "export", "--format", "csv", "--course", grading.toString());
        List<List<String>> rows =
                export.out().lines().map(line -> List.of(line.split(",", -1))).toList();
        assertFalse(rows.isEmpty(), export.err());
        assertTrue(export.err().contains("GitHub was last read at"), export.err());
        int column = rows.getFirst().indexOf("points");
        assertTrue(column > 0, export.out());
        return rows.stream()
                .skip(1)
                .collect(Collectors.toMap(
                        row -> row.get(rows.getFirst().indexOf("student")).replace("github:", ""),
                        row -> row.get(column)));
    }

    private String shell(int exitCode, String script) throws Exception {
        return shell(grading, exitCode, script);
    }

    private String shell(Path repository, int exitCode, String script) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(repository.toFile())
                .redirectErrorStream(true);
        shell.environment().putAll(github.environment());
        shell.environment().put("ASSAY_JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("JDK_JAVA_OPTIONS", "-Dassay.aot=off");
        shell.environment().put("GITHUB_ACTIONS", "true");
        shell.environment().remove("GITHUB_STEP_SUMMARY");
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, Await.exit(process), output);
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
