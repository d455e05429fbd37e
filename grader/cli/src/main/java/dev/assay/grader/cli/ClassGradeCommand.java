package dev.assay.grader.cli;

import dev.assay.grader.Grader;
import dev.assay.grader.course.ClassGrading;
import dev.assay.grader.course.ClassGrading.Result;
import dev.assay.grader.course.ClassGrading.Status;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.GradingQueue;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.handins.Handins;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code assay class grade}: everything that was handed in for a lab. */
@Command(
        name = "grade",
        sortOptions = false,
        description = {
            "Grades everything that a class has handed in for a lab, several submissions at once.",
            "Every grade is stored as soon as it is there: after Ctrl-C or a crash, the same command goes on. What was "
                    + "graded by the same lab and grader is not graded again."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:everything has a grade, which may be that it cannot be graded",
            "1:something was graded again, and not as before; both grades are kept",
            "2:there is no such lab, nothing was handed in there, or a roster names a path that is not there (all "
                    + "others "
                    + "are graded)",
            "4:some have no grade because Assay failed; run it again"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  assay class grade --lab raft-election --submissions handed-in     a folder or .zip a student",
            "  assay class grade --lab raft-election --submissions download.zip  from a learning platform",
            "  assay class grade --lab raft-election --submissions roster.csv    student,path,submitted_at,commit"
        })
final class ClassGradeCommand implements Callable<Integer> {
    private static final int MOST_CHARS = 200;
    private static final int MOST_REMARK_CHARS = 1_000;
    private static final long MINUTE_MILLIS = 60_000;

    private final Terminal terminal;
    private final Supplier<Installation> installation;

    @Mixin
    private HelpOption help;

    @Spec
    private CommandSpec spec;

    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "A lab's id.")
    private String labId;

    @Option(
            names = "--submissions",
            paramLabel = "PLACE",
            required = true,
            description = "A folder with one folder or .zip a student, what Canvas, Moodle, Blackboard, Gradescope, "
                    + "Google Forms or GitHub Classroom give, or a .csv with the columns student and path, and if you "
                    + "like name, email, submitted_at, commit.")
    private Path submissions;

    @Option(
            names = "--time-zone",
            paramLabel = "PLACE",
            description = "Whose clocks show the times that are written without an offset, like Europe/Berlin.")
    private ZoneId timeZone;

    @Mixin
    private StoreOption store;

    @Mixin
    private final JobsOption jobs = new JobsOption();

    @Option(
            names = "--workers",
            description = "Grade nothing here: wait for `assay worker` processes on the same store, on any machine.")
    private boolean isForWorkers;

    @Option(names = "--again", description = "Grade again what has a grade, too, and compare the two.")
    private boolean isAnew;

    @Mixin
    private final LabPacks packs;

    @Mixin
    private final CourseChoices course = new CourseChoices();

    @Option(names = "--verbose", description = "Print each submission on standard error.")
    private boolean verbose;

    ClassGradeCommand(Terminal terminal, Supplier<Installation> installation) {
        this.terminal = terminal;
        this.installation = installation;
        this.packs = new LabPacks(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (isForWorkers && isAnew) {
            throw new ParameterException(
                    spec.commandLine(), "--again compares grades that are made here; leave out --workers");
        }
        int atOnce = jobs.count(spec);
        Installation program = packs.on(installation.get());
        Lab lab = course.on(program.labFolders().lab(labId));
        ProgressLine line = new ProgressLine(terminal, verbose);
        try (Handins handins = Handins.in(submissions, Optional.ofNullable(timeZone));
                ClassStore grades = store.open();
                Grader grader = new Grader(program, line::announce)) {
            handins.students().forEach(grades::note);
            handins.remarks().forEach(remark -> line.announce(PrintableText.line(remark, MOST_REMARK_CHARS)));
            int all = handins.all().size();
            long start = System.nanoTime();
            ClassGrading grading = new ClassGrading(lab, grader, grades);
            ClassGrading.Watcher watcher =
                    (one, count) -> tell(one, count, all, (System.nanoTime() - start) / 1_000_000, line);
            if (isForWorkers) {
                line.announce("graded by `assay worker` processes with this store, and the same Assay, JDK and course "
                        + "key as here");
            }
            List<Result> results = isForWorkers
                    ? grading.gradeByWorkers(handins.all(), new GradingQueue(grades, List.of(grading.kind())), watcher)
                    : grading.grade(handins.all(), atOnce, isAnew, watcher);
            line.clear();
            return summary(results);
        } catch (UnusableDataException unfit) {
            throw new ParameterException(spec.commandLine(), "--submissions " + unfit.getMessage());
        } finally {
            line.clear();
        }
    }

    private static void tell(Result result, int count, int all, long millis, ProgressLine line) {
        String student = PrintableText.line(result.handin().student().id(), MOST_CHARS);
        if (Set.of(Status.MISSING, Status.TROUBLE, Status.DIFFERENT).contains(result.status())) {
            line.announce("%s: %s".formatted(student, PrintableText.line(result.message(), MOST_CHARS)));
        }
        long aMinute = count * MINUTE_MILLIS / Math.max(1, millis);
        line.show("%d of %d, %d a minute, %d min left: %s".formatted(
                count, all, aMinute, aMinute == 0 ? 0 : Math.ceilDiv(all - count, aMinute), student));
    }

    private int summary(List<Result> results) {
        Map<Status, Integer> counts = new EnumMap<>(Status.class);
        results.forEach(one -> counts.merge(one.status(), 1, Integer::sum));
        terminal.out().println("%s: %d submissions".formatted(labId, results.size()));
        counts.forEach((status, count) -> terminal.out().println("  %5d %s".formatted(count, words(status))));
        terminal.out().println("`assay class status --lab %s` lists the grades".formatted(labId));
        if (counts.containsKey(Status.DIFFERENT)) {
            return ExitCode.DOES_NOT_HOLD;
        }
        if (counts.containsKey(Status.TROUBLE)) {
            return ExitCode.TROUBLE;
        }
        return counts.containsKey(Status.MISSING) ? ExitCode.USAGE : ExitCode.HOLDS;
    }

    private static String words(Status status) {
        return switch (status) {
            case GRADED -> "graded";
            case KNOWN -> "known: graded before, by the same lab and grader";
            case UNGRADABLE -> "cannot be graded; `assay class status` says why";
            case MISSING -> "not there: the roster names a path that leads to nothing";
            case TROUBLE -> "without a grade, since Assay failed; run it again";
            case DIFFERENT ->
                "graded again, and not as before: a grade must be the same every time, so please report this";
        };
    }
}
