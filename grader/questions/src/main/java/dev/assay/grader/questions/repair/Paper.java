package dev.assay.grader.questions.repair;

import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One student's exam, with its answers.
 *
 * @param name what the student's files are called; unique in the exam
 * @param account the key of one of the student's accounts, which stays valid if the student's id changes
 * @param attempt the digest of the attempt that counted; empty if there was none
 * @param isFallback whether the code is a solution of the staff
 */
public record Paper(String name, Student student, String account, String attempt, boolean isFallback, Code code) {
    private static final String STAMP = "// Exam paper ";

    /** A cleaned program, and the bugs to plant in it. */
    record Code(List<SourceFile> original, List<Task> tasks) {
        /** What the student gets. */
        List<SourceFile> planted() {
            return Removal.applied(Task.removals(tasks), original);
        }
    }

    /** Whether a source ends like those of another student, or of another exam. Students may delete that line. */
    boolean isForeign(SourceFile file) {
        return file.text().lines().map(String::strip).anyMatch(line -> line.startsWith(STAMP) && !line.equals(stamp()));
    }

    /** Whether a source has the line that shows it to come from this student's tasks. */
    boolean isIssued(SourceFile file) {
        return file.text().lines().map(String::strip).anyMatch(stamp()::equals);
    }

    /** Whether a source declares one of the classes that the student was given. */
    boolean hasTypeOf(SourceFile file) {
        List<String> types = CleanSources.outline(file).qualifiedTypes();
        return code.original.stream()
                .flatMap(given -> CleanSources.outline(given).qualifiedTypes().stream())
                .anyMatch(types::contains);
    }

    /** Depends only on what the student gets, so it cannot be used to test a guess of the removed code. */
    String stamp() {
        String shown = name + code.planted().stream().map(SourceFile::digest).toList();
        return STAMP + Sha256.hex(shown.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
    }

    /** The student's zip. It has the planted sources and the names of the failing tests, and nothing else of the key. */
    byte[] zip(LabManifest lab) {
        StringBuilder tasks = new StringBuilder();
        for (int i = 0; i < code.tasks.size(); i++) {
            Task task = code.tasks.get(i);
            tasks.append("Task %d: a test of \"%s\"\n    ./assay check %s ../tasks --test %s\n\n"
                    .formatted(i + 1, task.topic(), lab.id(), task.test()));
        }
        String text = """
                Repair exam: %s
                %s

                The folder src contains %s. Its comments and unused code are gone, and
                three pieces of working code have been removed. Each is one statement, which may be a
                whole `if` or loop, or half of a condition. Each makes a different test fail, but the
                gap need not be in the code that the test is named after. Repair all three, in any
                order, whichever test `check` suggests first. They are worth equal points.

                Put this folder beside the exam project, and run these commands in the exam project.
                On Windows, type .\\assay.cmd instead of ./assay.

                %sA repair counts if it also passes the other tests that the removal broke, including hidden
                ones, and breaks nothing else. Tests that the code failed before the removals do not count.
                Each task is marked on its own, so a wrong try in one method does not cost you a repair in another.
                Make sure that your code compiles when you finish. Otherwise staff have to mark it by hand.

                Hand in this folder, without the exam project.
                """.formatted(
                        lab.title(),
                        student.label(),
                        isFallback ? "a solution of the course's staff" : "the code that you submitted",
                        tasks);
        Bundle files = new Bundle().add("TASKS.txt", text);
        code.planted().forEach(file -> files.add("src/main/java/" + file.path(), file.text() + stamp() + "\n"));
        return files.zipped("tasks");
    }
}
