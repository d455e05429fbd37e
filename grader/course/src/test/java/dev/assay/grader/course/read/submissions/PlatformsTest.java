package dev.assay.grader.course.read.submissions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Commands;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.input.intake.UploadList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("What a platform gives")
class PlatformsTest {
    @TempDir
    private Path folder;

    private ClassFiles files;

    @BeforeEach
    void files() {
        files = new ClassFiles(folder);
    }

    private UploadFinder read() throws IOException, UnusableDataException {
        return ClassFiles.find(folder, Optional.empty());
    }

    /** Names of files and folders by student, the latest last. */
    private static Map<String, List<String>> found(UploadFinder finder) {
        return finder.uploads().stream().collect(Collectors.groupingBy(
                one -> ClassFiles.id(one),
                Collectors.mapping(one -> Path.of(one.path()).getFileName().toString(), Collectors.toList())));
    }

    private static List<String> inside(Upload handin) throws IOException {
        return UploadList.read(Path.of(handin.path())).stream().map(UploadList.Part::name).sorted().toList();
    }

    @Test
    @DisplayName("from Canvas: one submission of several sources, under the names that they had")
    void canvasSources() throws Exception {
        files.source("berganna_9001_551_RaftServer.java").source("berganna_9001_552_Solution-1.java")
                .file("berganna_9001_553_notes.txt").file("diazcara_9003_554_raft.7z").file("moss_9005_557_report.pdf")
                .file("roe_9006_text.html");
        try (UploadFinder finder = read()) {
            assertEquals(List.of("9001", "9003", "9005", "9006"), ClassFiles.students(finder).stream().map(Student::id).toList());
            assertEquals(List.of("RaftServer.java", "Solution.java", "notes.txt"), inside(finder.uploads().getFirst()));
            assertEquals(List.of("diazcara_9003_554_raft.7z"), found(finder).get("9003"));
            assertEquals(List.of("report.pdf"), inside(finder.uploads().get(2)), "so that it gets a reason");
            assertEquals(List.of("text.html"), inside(finder.uploads().get(3)));
        }
    }

    @Test
    @DisplayName("from Canvas: the zip with sources in it is the submission, and a later number is a later one")
    void canvasArchives() throws Exception {
        files.project("coleben_9002_553_raft.zip")
                .bytes("coleben_9002_554_work-log.zip", ClassFiles.zip("log.txt", "Monday"))
                .project("berganna_9001_1001_raft.zip").project("berganna_9001_999_raft-1.zip");
        try (UploadFinder finder = read()) {
            assertEquals(List.of("berganna_9001_999_raft-1.zip", "berganna_9001_1001_raft.zip"), found(finder).get("9001"));
            assertEquals(List.of("raft.zip", "work-log.zip"), inside(finder.uploads().getLast()));
            assertEquals("coleben_9002_553_raft.zip", finder.uploads().getLast().origin());
        }
    }

    @Test
    @DisplayName("from Canvas: who is marked late, and who they are is not always said")
    void canvasLate() throws Exception {
        files.project("coleben_LATE_9002_552_raft.zip").project("LATE_anon_x7Yz2_553_raft.zip")
                .project("anon_k3Lm9_554_raft.zip");
        try (UploadFinder finder = read()) {
            assertEquals(Set.of("9002", "x7Yz2", "k3Lm9"), found(finder).keySet());
            assertTrue(finder.remarks().getFirst().startsWith("x7Yz2, 9002: marked LATE by Canvas"),
                    finder.remarks().toString());
        }
    }

    @Test
    @DisplayName("from Moodle: the zip in a student's folder, also where a report lies beside it or something was typed")
    void moodle() throws Exception {
        files.project("Ann Lee_4711_assignsubmission_file/project.zip")
                .file("Ann Lee_4711_assignsubmission_file/report.pdf")
                .file("Ann Lee_4711_assignsubmission_onlinetext/onlinetext.html")
                .file("Max Roe_4712_assignsubmission_onlinetext/onlinetext.html")
                .source("Eve Low_4713_assignsubmission_file_Solution.java")
                .source("Eve Low_4713_assignsubmission_file_RaftServer.java");
        try (UploadFinder finder = read()) {
            assertTrue(inside(finder.uploads().getFirst()).containsAll(List.of("project.zip", "report.pdf")));
            assertEquals(1, found(finder).get("4712").size(), "who gets a reason");
            assertEquals(
                    List.of("RaftServer.java", "Solution.java"),
                    inside(finder.uploads().get(1)));
            assertEquals(List.of(), finder.remarks());
        }
        files.text("roster.csv", "student,path\nann@example.org,Ann Lee_4711_assignsubmission_file\n");
        try (UploadFinder finder = ClassFiles.find(folder.resolve("roster.csv"), Optional.empty())) {
            assertEquals(List.of("project.zip", "report.pdf"), inside(finder.uploads().getFirst()));
        }
    }

    @Test
    @DisplayName("from Blackboard: attempts with their times, by the clock that the text beside them names")
    void blackboard() throws Exception {
        String attempt = "Raft_Election_a_berg_attempt_2026-10-";
        files.project(attempt + "09-20-15-33_raft.zip")
                .text(attempt + "09-20-15-33.txt", """
                        Name: Anna Berg (a_berg)
                        Assignment: Raft Election
                        Date Submitted: Friday, October 9, 2026 8:15:33 PM CEST
                        """)
                .project(attempt + "10-08-00-01_raft.zip")
                .text(attempt + "10-08-00-01.txt", "Name: Anna Berg (a_berg)");
        try (UploadFinder finder = read()) {
            assertEquals(List.of(new Student("a_berg", "Anna Berg", "")), ClassFiles.students(finder));
            assertEquals(
                    List.of(Instant.parse("2026-10-09T18:15:33Z"), Instant.parse("2026-10-10T08:00:01Z")),
                    finder.uploads().stream().map(one -> one.submittedAt().orElseThrow()).toList());
            assertTrue(finder.remarks().getFirst().contains("read as UTC"), finder.remarks().toString());
        }
        try (UploadFinder finder = ClassFiles.find(folder, Optional.of(ZoneId.of("Europe/Berlin")))) {
            assertEquals(
                    Optional.of(Instant.parse("2026-10-10T06:00:01Z")), finder.uploads().getLast().submittedAt());
            assertEquals(List.of(), finder.remarks());
        }
    }

    @Test
    @DisplayName("from Gradescope: names, addresses and times from its metadata, and a group's work for each of them")
    void gradescope() throws Exception {
        String metadata = """
                ---
                submission_1:
                  :submitters:
                  - :name: Anna Berg
                    :email: anna@example.org
                    :sid: '007'
                  - :name: Ben Cole
                    :email: ben@example.org
                    :sid:
                  :created_at: 2026-10-09 20:00:00.000000000 -07:00
                  :score: 0.0
                  :history:
                  - :created_at: 2026-10-08 20:00:00.000000000 Z
                submission_2:
                  :submitters:
                  - :name: Cleo Díaz
                    :email: cleo@example.org
                """;
        files.source("export/submission_1/Solution.java").text("export/submission_metadata.yml", metadata);
        try (UploadFinder finder = read()) {
            Instant time = Instant.parse("2026-10-10T03:00:00Z");
            String path = folder.resolve("export/submission_1").toString();
            assertEquals(
                    List.of(
                            new Upload(
                                    new Student("007", "Anna Berg", "anna@example.org"),
                                    path,
                                    Optional.of(time),
                                    "submission_1",
                                    0,
                                    0),
                            new Upload(
                                    new Student("ben@example.org", "Ben Cole", "ben@example.org"),
                                    path,
                                    Optional.of(time),
                                    "submission_1",
                                    0,
                                    0)),
                    finder.uploads());
            assertEquals("Cleo Díaz", ClassFiles.students(finder).getLast().name(), "who has handed in nothing");
        }
        files.text("export/submission_metadata.yml", "submission_1: [");
        assertTrue(assertThrows(UnusableDataException.class, this::read).getMessage().contains("export them from Gradescope again"));
    }

    @Test
    @DisplayName("from Google Forms: the name behind what the student has called the file")
    void googleForms() throws Exception {
        String form = "Your project (File responses)/";
        files.project(form + "raft - Anna-Lena Berg.zip").project(form + "My project - v2 - Ben Cole.zip")
                .project(form + "My project - Ben Cole(1).zip");
        try (UploadFinder finder = read()) {
            assertEquals(Set.of("Anna-Lena Berg", "Ben Cole"), found(finder).keySet());
            assertEquals(
                    List.of("My project - v2 - Ben Cole.zip", "My project - Ben Cole(1).zip"),
                    found(finder).get("Ben Cole"));
        }
    }

    @Test
    @DisplayName("from people who have rules of their own: what is the same in all names is none")
    void byHand() throws Exception {
        files.project("Anna Berg - raft.zip").project("Ben Cole - raft.zip");
        try (UploadFinder finder = read()) {
            assertEquals(Set.of("Anna Berg", "Ben Cole"), found(finder).keySet());
        }
        files.project("Cole - Ben.zip");
        try (UploadFinder finder = read()) {
            assertEquals(Set.of("Anna Berg - raft", "Ben Cole - raft", "Cole - Ben"), found(finder).keySet());
        }
    }

    @Test
    @DisplayName("from GitHub Classroom: the account behind the assignment's name, and the time of the last commit")
    void gitHubClassroom() throws Exception {
        for (String account : List.of("anna-b", "anna-c")) {
            files.source("raft-election-submissions/raft-election-%s/Solution.java".formatted(account));
            Path clone = folder.resolve("raft-election-submissions/raft-election-" + account);
            for (String command : List.of(
                    "init -q", "add -A", "-c user.name=A -c user.email=a@example.org commit -q -m work")) {
                ProcessBuilder git = new ProcessBuilder(Stream.concat(
                        Stream.of("git", "-C", clone.toString()), Stream.of(command.split(" "))).toList());
                git.environment().put("GIT_COMMITTER_DATE", "2026-10-09T20:00:00+02:00");
                Commands.run(git);
            }
        }
        try (UploadFinder finder = read()) {
            assertEquals(List.of("anna-b", "anna-c"), ClassFiles.students(finder).stream().map(Student::id).toList());
            assertEquals(Optional.of(Instant.parse("2026-10-09T18:00:00Z")), finder.uploads().getFirst().submittedAt());
        }
    }
}
