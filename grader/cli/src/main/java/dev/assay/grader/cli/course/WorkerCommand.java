package dev.assay.grader.cli.course;

import dev.assay.grader.Grader;
import dev.assay.grader.UserFacingException;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.course.ClassGrading;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.GradingQueue;
import dev.assay.grader.course.GradingQueue.Kind;
import dev.assay.grader.course.StoreException;
import dev.assay.grader.lab.Installation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay worker}: one of many machines that grade a class. */
@Command(
        name = "worker",
        description = {
            "Grades what `assay class grade --workers` puts into a store, for as long as it runs. Any number of "
                    + "workers may "
                    + "share a store; submissions and grades travel through it.",
            "Workers may be killed at any time: what one has begun goes to another after 20 seconds, and no grade is "
                    + "recorded twice. They need the same Assay, JDK and course key as the command that fills the "
                    + "store, and leave work for another one to other workers."
        },
        exitCodeList = {"0:no submission waits (with --until-empty)", "4:the store or the sandbox fails"},
        footer = "  assay worker --store 'postgresql://grades.example.org/class?user=assay&password=...'")
public final class WorkerCommand extends LabCommand {
    private static final int LOOK_MILLIS = 1_000;

    @Mixin
    private StoreOption store;

    @Mixin
    private JobsOption jobs;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            description = "Grade submissions for this lab only; may be repeated (default: for those of the"
                    + " course, or all).")
    private List<String> labIds = List.of();

    @Option(names = "--until-empty", description = "End when no submission waits.")
    private boolean isUntilEmpty;

    @Mixin
    private CourseChoices course;

    @Mixin
    private SandboxLevelOption level;

    @Override
    public Integer call() throws InterruptedException {
        int atOnce = jobs.count(spec);
        level.validate(spec);
        if (course.hasOverrides() && labIds.size() != 1) {
            throw usage("--overrides are those of one lab; name it, and no other, with --lab");
        }
        List<String> wanted =
                labIds.isEmpty() ? store.course().map(file -> List.copyOf(file.labs().keySet())).orElse(labIds) : labIds;
        Installation program = program();
        try (ClassStore grades = store.openForWorker();
                Grader grader = new Grader(program, terminal::say)) {
            Optional<String> tooLow = level.shortfall(grader::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing is graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            Map<Kind, ClassGrading> labs = LabNames.meant(program.labFolders(), wanted).stream()
                    .map(id -> new ClassGrading(course.on(program.labFolders().lab(id), store.course()), grader, grades))
                    .collect(Collectors.toMap(ClassGrading::kind, one -> one));
            GradingQueue queue = new GradingQueue(grades, labs.keySet());
            GradingQueue.Work work = queue.work(atOnce, job -> {
                try {
                    labs.get(job.kind()).gradeJob(job);
                } catch (UserFacingException trouble) {
                    terminal.say(trouble.getMessage());
                    throw trouble;
                }
            });
            try {
                terminal.say("ready for %d submissions at once".formatted(atOnce));
                Set<String> said = new HashSet<>();
                while (!isUntilEmpty || !queue.open().isEmpty()) {
                    for (String sentence : leftToOthers(queue, labs)) {
                        if (said.add(sentence)) {
                            terminal.say(sentence);
                        }
                    }
                    Thread.sleep(LOOK_MILLIS);
                }
            } finally {
                work.end();
            }
        }
        return ExitCode.HOLDS;
    }

    /** A sentence for each kind of work that waits for somebody with another version of these labs. */
    private static List<String> leftToOthers(GradingQueue queue, Map<Kind, ClassGrading> labs) {
        try {
            return queue.others().stream()
                    .flatMap(other -> labs.entrySet().stream()
                            .filter(one -> one.getKey().labId().equals(other.labId()))
                            .map(one -> "submissions for %s wait for a worker with another version or key of: %s"
                                    .formatted(other.labId(), one.getValue().difference(other))))
                    .toList();
        } catch (StoreException trouble) {
            return List.of(trouble.getMessage()); // which may pass
        }
    }
}
