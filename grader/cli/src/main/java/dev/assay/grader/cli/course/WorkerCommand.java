package dev.assay.grader.cli.course;

import dev.assay.grader.Grader;
import dev.assay.grader.UserFacingException;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.HelpOption;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.ClassGrading;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.GradingQueue;
import dev.assay.grader.course.GradingQueue.Kind;
import dev.assay.grader.course.StoreException;
import dev.assay.grader.isolate.SandboxStatus;
import dev.assay.grader.lab.Installation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code assay worker}: one of many machines that grade a class. */
@Command(
        name = "worker",
        sortOptions = false,
        description = {
            "Grades what `assay class grade --workers` puts into a store, for as long as it runs. Any number of "
                    + "workers may "
                    + "share a store; submissions and grades travel through it.",
            "Workers may be killed at any time: what one has begun goes to another after 20 seconds, and no grade is "
                    + "recorded twice. They need the same Assay, JDK and course key as the command that fills the "
                    + "store, and leave work for another one to other workers."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:no submission waits (with --until-empty)", "4:the store or the sandbox fails"},
        footerHeading = "%nExample:%n",
        footer = "  assay worker --store 'postgresql://grades.example.org/class?user=assay&password=...'")
public final class WorkerCommand implements Callable<Integer> {
    private static final int LOOK_MILLIS = 1_000;

    private final Terminal terminal;
    private final Supplier<Installation> installation;

    @Mixin
    private HelpOption help;

    @Spec
    private CommandSpec spec;

    @Mixin
    private StoreOption store;

    @Mixin
    private final JobsOption jobs = new JobsOption();

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            description = "Grade submissions for this lab only; may be repeated (default: for those of the"
                    + " course, or all).")
    private List<String> labIds = List.of();

    @Option(names = "--until-empty", description = "End when no submission waits.")
    private boolean isUntilEmpty;

    @Mixin
    private final LabPacks packs;

    @Mixin
    private final CourseChoices course = new CourseChoices();

    @Option(
            names = "--require-level",
            paramLabel = "LEVEL",
            defaultValue = "0",
            description = "Do not start if the sandbox here isolates student code less than this: from 0 (not at "
                    + "all) to 3; "
                    + "`assay doctor` says what there is (default: ${DEFAULT-VALUE}).")
    private int requiredLevel;

    public WorkerCommand(Terminal terminal, Supplier<Installation> installation) {
        this.terminal = terminal;
        this.installation = installation;
        this.packs = new LabPacks(terminal);
    }

    @Override
    public Integer call() throws InterruptedException {
        int atOnce = jobs.count(spec);
        if (requiredLevel < 0 || requiredLevel > SandboxStatus.HIGHEST) {
            throw new ParameterException(
                    spec.commandLine(), "--require-level must be from 0 to " + SandboxStatus.HIGHEST);
        }
        if (course.hasOverrides() && labIds.size() != 1) {
            throw new ParameterException(
                    spec.commandLine(), "--overrides are those of one lab; name it, and no other, with --lab");
        }
        List<String> wanted =
                labIds.isEmpty() ? store.course().map(file -> List.copyOf(file.labs().keySet())).orElse(labIds) : labIds;
        Installation program = packs.on(installation.get());
        try (ClassStore grades = store.openForWorker();
                Grader grader = new Grader(program, terminal::say)) {
            Optional<String> tooLow =
                    requiredLevel == 0 ? Optional.empty() : grader.sandboxStatus().shortOf(requiredLevel);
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
