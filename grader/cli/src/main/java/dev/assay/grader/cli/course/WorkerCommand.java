package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.GradingQueue;
import dev.assay.grader.course.grading.GradingQueue.Kind;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Installation;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay worker}: one of many machines that grade a class. */
@Command(
        name = "worker",
        description = {
            "Grade submissions queued by `assay class update --workers` or `assay serve`.",
            "Any number of workers can share one grade database, which holds the submissions and the results. A"
                    + " worker runs until you stop it.",
            "You can kill a worker at any time: another worker takes over its submissions after 20 seconds, and no"
                    + " result is recorded twice. A worker takes a submission only if it was queued with the worker's"
                    + " own Assay version, JDK and course key."
        },
        exitCodeList = {
            "0:The queue is empty, and you passed --until-empty.",
            ExitCode.USAGE_HELP,
            "4:The grade database or the sandbox failed."
        },
        footer = "  assay worker --store \"postgresql://grades.example.org/class?user=assay&password=...\"")
public final class WorkerCommand extends LabCommand {
    private static final int LOOK_MILLIS = 1_000;

    @Mixin
    private StoreOption store;

    @Mixin
    private JobsOption jobs;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            description = "Grade only submissions for this lab. Repeat the option to select several labs. By default, a"
                    + " worker grades the labs in the course file, or all labs if there is no course file or it lists"
                    + " none.")
    private List<String> labIds = List.of();

    @Option(names = "--until-empty", description = "Exit when the queue is empty.")
    private boolean isUntilEmpty;

    @Option(names = "--supervised", hidden = true, description = "Belong to the `assay serve` that starts it.")
    private boolean isSupervised;

    @Mixin
    private CourseChoices course;

    @Mixin
    private SandboxLevelOption level;

    @Mixin
    private SandboxConsent consent;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (isSupervised) {
            store.useText(WorkerProcess.attach());
        }
        jobs.validate(spec);
        level.validate(spec);
        if (course.hasOverrides() && labIds.size() != 1) {
            throw usage("--overrides applies to one lab; name exactly one lab with --lab");
        }
        List<String> wanted =
                labIds.isEmpty() ? store.course().map(file -> List.copyOf(file.labs().keySet())).orElse(labIds) : labIds;
        // The server has loaded the labs as they were built, and queues jobs for those.
        Installation program = isSupervised ? LabPacks.asBuilt(spec) : program();
        try (Gradebook grades = store.openForWorker();
                Grader grader = new Grader(program, terminal::say)) {
            Optional<String> tooLow = level.shortfall(grader.examiner()::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing was graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            consent.require(grader.examiner().sandboxStatus(), terminal::say);
            List<Assignment> assignments = (wanted.isEmpty() ? program.labFolders().requireIds() : wanted).stream()
                    .flatMap(text -> store.namesFor(text).stream())
                    .map(name -> store.assignment(name, program, course))
                    .toList();
            int atOnce = jobs.count(assignments.stream().map(Assignment::lab).toList());
            Map<Kind, ClassGrading> labs = assignments.stream()
                    .map(assignment -> new ClassGrading(assignment, grader, grades.store()))
                    .collect(Collectors.toMap(ClassGrading::kind, one -> one, (first, _) -> first));
            GradingQueue queue = new GradingQueue(grades.store(), labs.keySet());
            Set<GradingQueue.Job> failed = ConcurrentHashMap.newKeySet();
            GradingQueue.Work work = queue.work(atOnce, job -> {
                try {
                    labs.get(job.kind()).gradeJob(job);
                } catch (UserFacingException trouble) {
                    failed.add(job);
                    terminal.say(trouble.getMessage());
                    throw trouble;
                }
            });
            try {
                terminal.say("ready to grade %d submissions in parallel".formatted(atOnce));
                Set<String> said = new HashSet<>();
                do {
                    for (String sentence : leftToOthers(queue, labs)) {
                        if (said.add(sentence)) {
                            terminal.say(sentence);
                        }
                    }
                    Thread.sleep(LOOK_MILLIS);
                } while (!isUntilEmpty || !queue.open().isEmpty());
            } finally {
                work.end();
            }
            return failed.stream().allMatch(queue::hasScore) ? ExitCode.HOLDS : ExitCode.TROUBLE;
        }
    }

    /** A sentence for each kind of work that this worker cannot do. */
    private static List<String> leftToOthers(GradingQueue queue, Map<Kind, ClassGrading> labs) {
        try {
            return queue.others().stream()
                    .map(other -> labs.entrySet().stream()
                            .filter(one -> one.getKey().labId().equals(other.labId()))
                            .map(one -> ("submissions for %s are waiting for another worker, because this one differs"
                                    + " in: %s")
                                    .formatted(other.labId(), one.getValue().difference(other)))
                            .findFirst()
                            .orElse(("submissions for %s are waiting for another worker, because this one has not loaded"
                                    + " that lab; check its --labs, --lab and --course").formatted(other.labId())))
                    .toList();
        } catch (StoreException trouble) {
            return List.of(trouble.getMessage()); // which may pass
        }
    }
}
