package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Jars;
import dev.assay.grader.input.io.Readers;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repair exam, from a graded class to the table of points. */
final class RepairExamIT {
    private static final String RULES = """
            public class Rules {
                public static int pass() { return 50; }
                // Late work loses points.
                public static int late(int days) {
                    int points = 100;
                    points -= 10 * days;
                    points = Math.max(points, days / 100);
                    return points;
                }

                public static int bonus(int stars) {
                    int points = stars;
                    points = Math.min(points, 5);
                    return points;
                }

                public static String label(String name) {
                    String label = name + ":";
                    label = label.strip();
                    return label;
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    @FreshProcesses
    void theExamProjectLeaksNothing() throws Exception {
        Path exam = publishRaftExam();

        Map<String, byte[]> project = Jars.read(folder.resolve("packages/raft-election-exam.zip"), _ -> true);
        assertEquals(
                List.of(),
                project.keySet().stream()
                        .filter(path -> path.matches(".*(handouts/|src/main/|hidden|originals|solution-digests).*"))
                        .toList());
        Path lab = folder.resolve("packages/raft-election-exam/.assay/labs/raft-election/lab.json");
        assertFalse(Files.readString(lab).matches("(?s).*\"hint\":\"[^\"].*"));
        assertFalse(Files.readString(exam.resolve("src/test/resources/assay-tests.properties"))
                .contains("hint."));
        assertTrue(Files.readString(exam.resolve("pom.xml"))
                .contains("<sourceDirectory>../tasks/src/main/java</sourceDirectory>"));
    }

    @Test
    void raftTasksFailIndependently() throws Exception {
        StudentProject.copyOf(
                Checkout.root().resolve("skeletons/raft-election/src/main"), folder.resolve("in/ben/src/main"));
        Path reference = Checkout.root().resolve("solutions/raft-election/reference");
        write("in.csv", "student,path\nada,%s\nben,in/ben\n".formatted(reference));
        Readers.STAFF.write(
                folder.resolve("course.key"), "0123456789abcdef".repeat(4).getBytes(UTF_8));
        write("course.json", """
                {"schema": "assay/course/v1", "courseKey": "course.key", "labs": {"raft-election": {"submissions": "in.csv"}}}""");
        Program.Result update = assay("class update");
        assertTrue(update.exitCode() <= 1, update.toString());

        expect(1, "ben has no tasks, because the code passes no public test of 2", "class exam --lab raft-election");
        byte[] zip = Files.readAllBytes(folder.resolve("exam/students/ada.zip"));
        expect(0, "ben has tasks in the staff's solution", "class exam --lab raft-election --fallback " + reference);
        assertArrayEquals(zip, Files.readAllBytes(folder.resolve("exam/students/ada.zip")));
        expect(2, "whose key must be kept", "class exam --lab raft-election --steps 1");
        expect(2, "choose up to three of: 1 (", "class exam --lab raft-election --steps 9");

        Map<String, byte[]> files = Jars.read(folder.resolve("exam/students/ada.zip"), _ -> true);
        assertTrue(files.keySet().stream()
                .allMatch(path -> path.matches("tasks/(TASKS.txt|src/main/java/raft/\\w+.java)")));
        String server = new String(files.get("tasks/src/main/java/raft/RaftServer.java"), UTF_8)
                .replaceFirst("// Exam paper \\w+\n$", "");
        assertFalse(server.contains("//") || server.contains("/*") || server.contains("\n\n"), server);

        Path exam = publishRaftExam();
        Program.Result early = new Program(exam).runWithoutTraining("check");
        assertTrue(early.exitCode() == 2 && early.err().contains("Unpack your own zip"), early.toString());
        // An installed Assay uses the lab of the project that it runs in.
        returned("ada", "packages/tasks", Set.of());
        Program.Result check = new Program(exam).runWithoutTraining("check", "--all");
        tasks("ada")
                .forEach(
                        task -> assertTrue(check.out().contains(task.get("test").getAsString()), check.out()));
        assertTrue(check.exitCode() == 1 && !check.out().contains(" hint "), check.toString());

        Files.createDirectories(folder.resolve("wrong/ada"));
        Files.move(exam, folder.resolve("wrong/ada/raft-election-exam"));
        StudentProject.copyOf(folder.resolve("in/ben"), folder.resolve("wrong/ben"));
        Program.Result wrong = expect(1, "no points were entered for ada, ben", "class answers wrong --points 30");
        assertEquals(2, wrong.err().split("none of the code that the student was given", -1).length - 1, wrong.err());
        assertEquals(List.of(), rows());

        // Ada submits everything, including the exam project.
        Files.move(
                folder.resolve("wrong/ada"),
                Files.createDirectory(folder.resolve("back")).resolve("ada"));
        returned("ada", "back/ada/tasks", Set.of(1));
        returned("ben", "back/ben", Set.of(0, 1, 2));
        String history = assay("class history").out();
        expect(0, "\"repair exam\": { \"max\": 30 }", "class answers back --points 30");
        assertEquals(
                List.of(
                        "ada,ada,repair exam,10,1 of 3 tasks repaired,not repaired / repaired / not repaired,own",
                        "ben,ben,repair exam,30,3 of 3 tasks repaired,repaired / repaired / repaired,staff"),
                rows());
        assertEquals(history, assay("class history").out(), "returned work is no attempt");
    }

    @Test
    void anImportedLabEarnsExactlyTheRepairedTasks() throws Exception {
        write("project/src/main/java/Rules.java", RULES);
        writeTest("Late", "assertEquals(80, Rules.late(2));");
        writeTest("Bonus", "assertEquals(5, Rules.bonus(9));");
        writeTest("Label", "assertEquals(\"a:\", Rules.label(\" a\"));");
        writeTest("Secret", "assertEquals(5, Rules.bonus(7));");
        writeTest("Pass", "assertEquals(50, Rules.pass()); Rules.late(1);");
        expect(0, "4 public tests", "new-lab rules --from project --dir labs --hidden Secret*");
        List<String> students =
                IntStream.range(0, 8).mapToObj(n -> "s" + (10 + n)).toList();
        for (String student : students) {
            write("in/%s/Rules.java".formatted(student), RULES);
        }
        String course = """
                {"schema": "assay/course/v1", "packs": ["labs"], "labs": {"rules": {"submissions": "in"%s}}}""";
        write("course.json", course.formatted(""));
        expect(0, "8 students", "class update");
        expect(0, "tasks for 8 of 8 students", "class exam --lab rules");

        for (int subset = 0; subset < 8; subset++) {
            int bits = subset;
            String student = students.get(subset);
            returned(
                    student,
                    "back/" + student,
                    Set.copyOf(IntStream.range(0, 3)
                            .filter(i -> ((bits >> i) & 1) == 1)
                            .boxed()
                            .toList()));
        }
        expect(0, "8 students: 12 of 24 tasks repaired", "class answers back");
        List<String> rows = rows();
        for (int subset = 0; subset < 8; subset++) {
            int bits = subset;
            List<String> expected = IntStream.range(0, 3)
                    .mapToObj(i -> ((bits >> i) & 1) == 1 ? "repaired" : "not repaired")
                    .toList();
            assertTrue(rows.get(subset).endsWith("," + String.join(" / ", expected) + ",own"), rows.get(subset));
        }

        String wrongTry = RULES.replace("points -= 10 * days;", "points = 1 / (days - days);");
        write("later/s10/Rules.java", RULES.replace("Math.min(points, 5)", "points == 9 ? 5 : points"));
        write("later/s11/Rules.java", RULES.replace("return label;", "return label"));
        write("later/s12/notes.txt", "I ran out of time.");
        write("later/s13/Rules.java", wrongTry);
        write("later/s14/Rules.java", RULES.replace("return 50;", "return 51;") + stamp("s14"));
        write(
                "later/s15/Rules.java",
                RULES.replace("points -= 10 * days;", "points -= 10 * days; points /= days - 1;"));
        write("later/nobody/Rules.java", RULES);
        expect(2, "students who are not in this download", "class answers later");
        returned("s16", "later/s16", Set.of(1, 2));
        returned("s17", "later/s17", Set.of(0, 1, 2));

        Program.Result marked = expect(1, "s10 passes only the public tests in 1 task", "class answers later");
        assertTrue(marked.out().contains("no points were entered for s11, s12, s15;"), marked.out());
        for (String question : List.of(
                "s11 was not marked: the code does not compile: Rules.java:",
                "s12 was not marked",
                "is repaired only if some of the edits in Rules.late are undone",
                "nobody was not marked")) {
            assertTrue(marked.err().contains(question), marked.err());
        }
        assertEquals(List.of("s10 2", "s13 2", "s14 3", "s16 2", "s17 3"), points());

        write("later/s11/Rules.java", wrongTry);
        expect(1, "no points were entered for s12, s15;", "class answers later");
        assertEquals("s11 2", points().get(1));

        write(
                "course.json",
                course.formatted(
                        ", \"maxPoints\": 103, \"testPoints\": 100, \"rubric\": \"exam.csv\", \"items\": {\"repair exam\": {\"max\": 3}}"));
        assay("class update");
        List<JsonElement> grades = JsonParser.parseString(
                        assay("class export --format json").out())
                .getAsJsonArray()
                .asList();
        assertEquals(103, grades.get(7).getAsJsonObject().get("points").getAsInt());
        assertTrue(grades.get(2).getAsJsonObject().get("points").isJsonNull(), "unmarked work is no zero");

        expect(1, "wrote exam.csv", "class answers later");
        expect(2, "the course file gives the exam 3", "class answers back --points 30");
        Files.copy(
                folder.resolve("exam/students/s11.zip"),
                Files.createDirectory(folder.resolve("swapped")).resolve("s10.zip"));
        Program.Result swapped = expect(1, "from another student's tasks", "class answers swapped --out swapped.csv");
        assertTrue(swapped.out().contains("no upload was assigned to s11"), swapped.out());

        expect(1, "s10 was not marked: the upload may be the lab's folder", "class answers in --out lab.csv");

        // Canvas gives each file of one upload its own number, so the higher one is not the later work.
        expect(0, "s10", "class link canvas:501 s10");
        Path canvas = Files.createDirectory(folder.resolve("canvas"));
        Files.write(
                canvas.resolve("s10_501_9001_repaired.zip"),
                new Bundle().add("Rules.java", RULES).zipped());
        Files.copy(folder.resolve("exam/students/s10.zip"), canvas.resolve("s10_501_9002_issued.zip"));
        expect(1, "should count; remove one from the download", "class answers canvas --out canvas.csv");

        write("list.csv", "student,path,submitted_at\ns10,back/s10,2020-01-01T10:00:00Z\ns10,back/s17,\n");
        expect(1, "unknown whether s10 or s17 should count", "class answers list.csv --key exam --out list-points.csv");
        write(
                "logs/s10/Rules.java",
                RULES.replace("return label;", "new java.io.File(\"log\").delete(); return label;"));
        expect(1, "s10 was not marked: a forbidden call", "class answers logs --out logs.csv");
        returned("s10", "clones/s10", Set.of());
        git("init -q -b main", "add .", "commit -qm issued", "checkout -qb work");
        returned("s10", "clones/s10", Set.of(0, 1, 2));
        git("commit -qam repaired", "checkout -q main");
        expect(1, "the branch work has other code", "class answers clones --out clones.csv");
        git("merge -q work");
        expect(0, "3 of 3 tasks repaired", "class answers clones --out clones.csv");

        String edited =
                Files.readString(folder.resolve("exam.csv")).replace("s10,repair exam,2", "s10,repair exam,2.5");
        write("exam.csv", edited);
        expect(2, "exam.csv", "class answers later");
        assertEquals(edited, Files.readString(folder.resolve("exam.csv")));
    }

    @Test
    void nobodyGetsAClassmatesCodeOrAnOpenLabsSolution() throws Exception {
        StudentProject.in(folder.resolve("in/ada"));
        write("groups.csv", "student,group\nada,individual\nben,individual\n");
        write("course.json", """
                {"schema": "assay/course/v1", "timeZone": "UTC", "labs": {
                  "raft-election": {"submissions": "in", "groups": "groups.csv", "due": "2999-01-01 12:00"}, "raft-log": {}}}""");
        assay("class update");

        expect(1, "may be a classmate's", "class exam --lab raft-election --steps 2 --student ben");
        assertFalse(Files.exists(folder.resolve("exam/students/ben.zip")));
        expect(0, "may be a classmate's", "class questions --lab raft-election --student ben");
        assertTrue(Files.exists(folder.resolve("questions/.secret")), "this course has no key");
        expect(2, "contains the solution to raft-election", "class exam --lab raft-log --fallback in/ada");
    }

    @Test
    void aLabWithThreadsIsRefused() throws Exception {
        expect(2, "uses the threads runtime", "class exam --lab concurrent-gateway");
        assertFalse(Files.exists(folder.resolve("exam")));
    }

    private Path publishRaftExam() throws Exception {
        expect(0, "raft-election-exam.zip", "publish students raft-election --exam --ignore-course --out packages");
        return folder.resolve("packages/raft-election-exam");
    }

    private void git(String... commands) throws Exception {
        for (String command : commands) {
            Process git = new ProcessBuilder(
                            ("git -c user.name=A -c user.email=a@example.org " + command).split(" ", -1))
                    .directory(folder.resolve("clones/s10").toFile())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(git.getInputStream().readAllBytes(), UTF_8);
            assertEquals(0, Await.exit(git), said);
        }
    }

    private void writeTest(String name, String body) throws IOException {
        write("project/src/test/java/%sTest.java".formatted(name), """
                import static org.junit.jupiter.api.Assertions.assertEquals;

                class %sTest {
                    @org.junit.jupiter.api.Test
                    void works() { %s }
                }
                """.formatted(name, body));
    }

    private JsonObject code(String student) throws IOException {
        return JsonParser.parseString(Files.readString(folder.resolve("exam/keys/%s.json".formatted(student))))
                .getAsJsonObject()
                .getAsJsonObject("code");
    }

    private List<JsonObject> tasks(String student) throws IOException {
        return code(student).getAsJsonArray("tasks").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** Writes a student's code with these tasks repaired, counted from 0. */
    private void returned(String student, String place, Set<Integer> repaired) throws IOException {
        List<JsonObject> tasks = tasks(student);
        for (JsonElement element : code(student).getAsJsonArray("original")) {
            String path = element.getAsJsonObject().get("path").getAsString();
            StringBuilder text =
                    new StringBuilder(element.getAsJsonObject().get("text").getAsString());
            IntStream.range(0, tasks.size())
                    .filter(task -> !repaired.contains(task))
                    .mapToObj(task -> tasks.get(task).getAsJsonObject("removal"))
                    .filter(removal -> removal.get("file").getAsString().equals(path))
                    .sorted(Comparator.comparingInt(
                            removal -> -removal.get("start").getAsInt()))
                    .forEach(removal -> {
                        int start = removal.get("start").getAsInt();
                        text.replace(
                                start,
                                start + removal.get("before").getAsString().length(),
                                removal.get("after").getAsString());
                    });
            write(place + "/src/main/java/" + path, text + stamp(student));
        }
    }

    /** The line that ends each source of a student's tasks. */
    private String stamp(String student) throws IOException {
        byte[] source = Jars.read(folder.resolve("exam/students/" + student + ".zip"), path -> path.endsWith(".java"))
                .values()
                .iterator()
                .next();
        return new String(source, UTF_8).lines().toList().getLast() + "\n";
    }

    /** The rows of the table of points, without the number of changed lines. */
    private List<String> rows() throws IOException {
        return Files.readAllLines(folder.resolve("exam.csv")).stream()
                .skip(1)
                .map(row -> row.replaceFirst(",\\d+$", ""))
                .toList();
    }

    private List<String> points() throws IOException {
        return rows().stream()
                .map(row -> row.split(",", -1))
                .map(cells -> cells[0] + " " + cells[3])
                .toList();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private Program.Result expect(int exitCode, String text, String command) throws Exception {
        Program.Result result = assay(command);
        assertTrue(
                result.exitCode() == exitCode && (result.out() + result.err()).contains(text), command + ": " + result);
        return result;
    }

    private Program.Result assay(String command) throws Exception {
        return new Program(folder).runWithoutTraining(command.split(" "));
    }
}
