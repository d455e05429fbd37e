package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A design answer's way from the handout to the marker. {@link GitHubIT} covers pushes. */
class DesignAnswersIT {
    private static final String LAB = "raft-election";
    private static final String ANSWER = "src/design/RaftServer.java";
    private static final String EARLY = "2026-10-07T12:00:00Z";
    private static final String ON_TIME = "2026-10-09T12:00:00Z";
    private static final String LATE = "2026-10-11T12:00:00Z";

    @TempDir
    Path folder;

    private String run(String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private void course(String submissions, String fields) throws Exception {
        SmallLab.CHEAPEST.writeOverrides(folder);
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", "attempts": "last", "late": {"percentPerDay": 10},
                 "labs": {"raft-election": {"due": "2026-10-09 23:59", "overrides": "overrides.json",
                                            "submissions": "%s"%s}}}
                """.formatted(submissions, fields));
    }

    private StudentProject project(String path, String answer) throws Exception {
        return StudentProject.in(folder.resolve(path)).file(ANSWER, answer);
    }

    private static void commit(StudentProject project, String time) throws Exception {
        git(project, time, "init -q", "add -A", "-c user.name=A -c user.email=a@example.org commit -qm work");
    }

    private static void git(StudentProject project, String time, String... commands) throws Exception {
        for (String command : commands) {
            List<String> words =
                    new ArrayList<>(List.of("git", "-C", project.folder().toString()));
            words.addAll(List.of(command.split(" ", -1)));
            ProcessBuilder git =
                    new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            git.environment().put("GIT_COMMITTER_DATE", time);
            assertEquals(0, Await.exit(git.start()), command);
        }
    }

    private void repository(String path) throws Exception {
        StudentProject project = project(path, "first");
        commit(project, EARLY);
        commit(project.file(ANSWER, "second"), ON_TIME);
        commit(project.file(ANSWER, "third"), LATE);
    }

    private Map<String, String> grades() throws Exception {
        run("class", "update");
        List<List<String>> rows = run("class", "export", "--format", "csv")
                .lines()
                .map(line -> List.of(line.split(",", -1)))
                .toList();
        List<String> header = rows.getFirst();
        return rows.stream()
                .skip(1)
                .collect(Collectors.toMap(
                        row -> row.get(header.indexOf("student")), row -> row.get(header.indexOf("points"))));
    }

    private String exported(String path) throws Exception {
        if (Files.notExists(folder.resolve("marking"))) {
            run("class", "export", "--lab", LAB, "--code", "marking");
        }
        return Files.readString(folder.resolve("marking/" + path + "/" + ANSWER));
    }

    @Test
    void uploadsAndRevisionsThatChangeOnlyTheAnswerAreMarkedButNotLate() throws Exception {
        project("ada-1", "first");
        project("ada-2", "second").zip(folder.resolve("ada-2.zip"), List.of(""));
        project("ada-3", "third");
        repository("bo");
        project("cy-1", "only");
        project("cy-2", "only");
        project("ed-1", "first");
        project("ed-2", "second");
        project("di-1", "draft").file("src/design/notes.md", "kept");
        JUnitProject.write(
                folder.resolve("di-2"), Map.of(ANSWER, "alone", "README.md", "My answer", "pom.xml", "<project/>"));
        JUnitProject.write(folder.resolve("di-3"), Map.of("design/more.md", "late"));
        Files.writeString(folder.resolve("list.csv"), """
                student,path,submitted_at
                ada,ada-1,%1$s
                ada,ada-2.zip,%2$s
                ada,ada-3,%3$s
                bo,git:bo@HEAD,
                cy,cy-1,%2$s
                cy,cy-2,%3$s
                di,di-1,%1$s
                di,di-2,%2$s
                di,di-3,%3$s
                ed,ed-1,%2$s
                ed,ed-2,%3$s
                ed,ed-1,2026-10-12T12:00:00Z
                """.formatted(EARLY, ON_TIME, LATE));
        course("list.csv", "");

        // Cy has submitted the same work again, so the last attempt counts as usual.
        assertEquals(Map.of("ada", "100", "bo", "100", "cy", "80", "di", "100", "ed", "100"), grades());
        assertEquals("alone", exported("di/documents"));
        assertEquals("kept", Files.readString(folder.resolve("marking/di/documents/src/design/notes.md")));
        assertEquals("late", Files.readString(folder.resolve("marking/di/late-design/design/more.md")));
        for (String student : List.of("ada", "bo")) {
            assertEquals("second", exported(student + "/documents"));
            assertEquals("third", exported(student + "/late-design"));
        }
        assertEquals("only", exported("cy/documents"));
        assertFalse(Files.exists(folder.resolve("marking/cy/late-design")));
    }

    @Test
    void anAnswerWithoutItsFolderOrDeletedLaterReachesTheMarker() throws Exception {
        StudentProject.in(folder.resolve("code"));
        JUnitProject.write(folder.resolve("answer"), Map.of("answer.md", "loose"));
        StudentProject project = project("bo", "first").file("src/design/.gitkeep", "");
        commit(project, EARLY);
        Files.delete(project.folder().resolve(ANSWER));
        commit(project, ON_TIME);
        Files.writeString(folder.resolve("list.csv"), """
                student,path,submitted_at
                ada,code,%s
                ada,answer,%s
                bo,git:bo@HEAD,
                """.formatted(EARLY, ON_TIME));
        course("list.csv", "");

        assertEquals(Map.of("ada", "100", "bo", "100"), grades());
        assertEquals("first", exported("bo/documents"));
        assertEquals("loose", Files.readString(folder.resolve("marking/ada/documents/answer.md")));
    }

    @Test
    void aClonesAnswerIsMarkedWithTheRubric() throws Exception {
        repository("clones/" + LAB + "-ada");
        Files.writeString(folder.resolve("design-points.csv"), """
                student,design questions,design interface,design data model,design diagram
                ada,2,2,1,0
                """);
        course("clones", ", " + DesignExerciseTest.rubric());

        assertEquals(Map.of("ada", "95"), grades());
        assertEquals("second", exported("ada/documents"));
        assertEquals("third", exported("ada/late-design"));
    }

    @Test
    void onlyABranchWithAnAnswerOfItsOwnIsReported() throws Exception {
        for (String student : List.of("ada", "bo")) {
            StudentProject project = project("clones/" + LAB + "-" + student, "first");
            commit(project, EARLY);
            git(project, EARLY, "checkout -qb side");
            commit(project.file(student.equals("ada") ? ANSWER : "notes.txt", "aside"), EARLY);
            git(project, EARLY, "checkout -q -");
            commit(project.file(ANSWER, "second"), ON_TIME);
        }
        course("clones", "");
        grades();

        Program.Result export = new Program(folder).run("class", "export", "--lab", LAB, "--code", "marking");

        assertEquals(
                List.of("ada"),
                export.err()
                        .lines()
                        .filter(line -> line.contains("unmerged branch has another design answer"))
                        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                        .toList(),
                export.err());
    }

    @Test
    void anAssignmentOfOneStepOpensWithTheExerciseAndItsUpdateKeepsTheAnswer() throws Exception {
        Files.writeString(folder.resolve("one.json"), """
                {"schema": "assay/overrides/v1", "lab": "payment-gateway", "steps": ["A"]}""");
        run("publish", "students", "payment-gateway", "--overrides", "one.json", "--out", "one");
        Path project = folder.resolve("one/payment-gateway");
        for (String format : List.of("md", "html")) {
            String handout = Files.readString(project.resolve("handouts/payment-gateway." + format))
                    .replaceFirst("(?s).*?</nav>", "");
            int end = handout.indexOf("Stop here until");
            assertTrue(end > 0, format);
            assertFalse(handout.substring(0, end).matches("(?is).*(ledger|double entry|idempoten).*"), format);
        }

        Files.createDirectories(project.resolve(ANSWER).getParent());
        Files.writeString(project.resolve(ANSWER), "mine");
        Published.project("payment-gateway", folder.resolve("all"));
        Program.Result update = new Program(project)
                .run("update", folder.resolve("all/payment-gateway.zip").toString(), "--replace", ".");

        assertEquals(0, update.exitCode(), update.out() + update.err());
        assertTrue(
                Files.readString(project.resolve("handouts/payment-gateway.md")).contains("## Step B"));
        assertEquals("mine", Files.readString(project.resolve(ANSWER)));
    }
}
