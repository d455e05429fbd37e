package dev.assay.grader.cli.course;

import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.ClassGrading.Status;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.PrintableText;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** Where and how {@code class update} grades stored submissions. */
final class GradingOptions {
    private static final int MAX_CHARS = 200;
    private static final int MAX_MESSAGE_CHARS = 1_000;
    private static final long MINUTE_MILLIS = 60_000;

    @Option(
            names = "--workers",
            description = "Queue the submissions and wait for `assay worker` processes to grade them. Workers can run"
                    + " on any machine that can reach the grade database.")
    boolean isForWorkers;

    @Option(names = "--verbose", description = "Print each submission on standard error as it is graded.")
    boolean isVerbose;

    /** Grades submissions and shows the progress; see {@link ClassGrading#grade}. */
    List<Result> grade(ClassGrading grading, List<Result> submissions, int threads, ProgressLine line)
            throws InterruptedException {
        long start = System.nanoTime();
        ClassGrading.Watcher watcher =
                (one, count) -> tell(one, count, submissions.size(), (System.nanoTime() - start) / 1_000_000, line);
        if (isForWorkers) {
            line.announce("waiting for `assay worker` processes; they need this grade database and the same"
                    + " labs, Assay version, JDK and course key");
        }
        List<Result> results = isForWorkers
                ? grading.gradeByWorkers(submissions, watcher)
                : grading.grade(submissions, threads, watcher);
        line.clear();
        return results;
    }

    private static void tell(Result result, int count, int all, long millis, ProgressLine line) {
        String student = PrintableText.line(label(result.student()), MAX_CHARS);
        if (Set.of(Status.MISSING, Status.TROUBLE, Status.DIFFERENT).contains(result.status())) {
            line.announce("%s: %s".formatted(student, PrintableText.line(result.message(), MAX_MESSAGE_CHARS)));
        }
        line.show(progress(count, all, millis) + ": " + student);
    }

    /** The rate and the remaining time after {@code count} results, which is at least 1. */
    static String progress(int count, int all, long millis) {
        long perMinute = count * MINUTE_MILLIS / Math.max(1, millis);
        String rate = perMinute > 0 ? perMinute + " per minute" : millis / count / 1_000 + " s each";
        return "%d of %d, %s, %d min left"
                .formatted(count, all, rate, Math.ceilDiv((all - count) * millis, count * MINUTE_MILLIS));
    }

    private static String label(Student account) {
        String id = Identifier.parse(account.id()).value();
        return account.name().equals(account.id()) ? id : new Student(id, account.name(), "").label();
    }
}
