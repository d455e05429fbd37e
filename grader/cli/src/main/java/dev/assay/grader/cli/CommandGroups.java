package dev.assay.grader.cli;

import dev.assay.grader.cli.author.HandoutsCommand;
import dev.assay.grader.cli.author.NewLabCommand;
import dev.assay.grader.cli.author.SkeletonCommand;
import dev.assay.grader.cli.author.VerifyCommand;
import dev.assay.grader.cli.course.ClassCommand;
import dev.assay.grader.cli.course.GradeCommand;
import dev.assay.grader.cli.course.QuestionsCommand;
import dev.assay.grader.cli.course.ServeCommand;
import dev.assay.grader.cli.course.SimilarCommand;
import dev.assay.grader.cli.course.WorkerCommand;
import dev.assay.grader.cli.publish.PublishCommand;
import dev.assay.grader.cli.student.AllowedCommand;
import dev.assay.grader.cli.student.CheckCommand;
import dev.assay.grader.cli.student.DoctorCommand;
import dev.assay.grader.cli.student.ExploreCommand;
import dev.assay.grader.cli.student.LabsCommand;
import dev.assay.grader.cli.student.ReplayCommand;
import dev.assay.grader.cli.student.RunCommand;
import dev.assay.grader.cli.student.StartCommand;
import dev.assay.grader.cli.student.StressCommand;
import dev.assay.grader.cli.student.SubmitCommand;
import dev.assay.grader.cli.student.UpdateCommand;
import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.input.lab.Installation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The top-level commands, grouped by who uses them, in the order of {@code assay --help}. */
final class CommandGroups {
    private static final String STUDENTS = "Commands for students";
    private static final String INSTRUCTORS = "Commands for instructors";
    private static final String AUTHORS = "Commands for lab authors";

    private final Map<String, List<AssayCommand>> commands = new LinkedHashMap<>();
    private final Map<String, List<CommandSpec>> groups = new LinkedHashMap<>();

    /**
     * Creates the commands.
     *
     * @param isComplete false in student and platform packages. They lack the modules for courses, publishing,
     *     questions and authoring, so the commands that need those must not even be instantiated
     */
    CommandGroups(boolean isComplete) {
        if (isComplete) {
            add(STUDENTS, new StartCommand());
        }
        add(STUDENTS, new CheckCommand(), new StressCommand(), new ReplayCommand(), new ExploreCommand());
        add(STUDENTS, new RunCommand(), new SubmitCommand(), new UpdateCommand());
        add(STUDENTS, new LabsCommand(), new AllowedCommand(), new DoctorCommand());
        add(INSTRUCTORS, new GradeCommand());
        if (isComplete) {
            add(INSTRUCTORS, new PublishCommand(), new ClassCommand(), new ServeCommand(), new WorkerCommand());
            add(INSTRUCTORS, new QuestionsCommand(), new SimilarCommand());
            add(AUTHORS, new NewLabCommand(), new VerifyCommand(), new SkeletonCommand(), new HandoutsCommand());
            add(AUTHORS, new ReferenceCommand(this));
        }
    }

    private void add(String heading, AssayCommand... more) {
        commands.computeIfAbsent(heading, _ -> new ArrayList<>()).addAll(List.of(more));
    }

    /**
     * Adds commands to {@code root}. Building picocli's model of all of them would slow down every start.
     *
     * @param firstArgument if it names a command that needs no others, only that one is added
     */
    void addTo(CommandLine root, String firstArgument) {
        List<AssayCommand> all =
                commands.values().stream().flatMap(List::stream).toList();
        List<AssayCommand> named = all.stream()
                .filter(command -> !(command instanceof ReferenceCommand))
                .filter(command ->
                        command.getClass().getAnnotation(Command.class).name().equals(firstArgument))
                .toList();
        List<AssayCommand> needed = named.isEmpty() ? all : named;
        commands.forEach((heading, group) -> group.stream()
                .filter(needed::contains)
                .map(CommandLine::new)
                .forEach(line -> {
                    root.addSubcommand(line);
                    groups.computeIfAbsent(heading, _ -> new ArrayList<>()).add(line.getCommandSpec());
                }));
    }

    /** Gives all commands below {@code parent} their surroundings. */
    static void connect(
            CommandLine parent, Terminal terminal, Supplier<Installation> installation, Processes processes) {
        for (CommandLine line : parent.getSubcommands().values()) {
            line.<AssayCommand>getCommand().connect(terminal, installation, processes);
            connect(line, terminal, installation, processes);
        }
    }

    /** The visible commands under their headings. A group without any is left out. */
    Map<String, List<CommandSpec>> visible() {
        Map<String, List<CommandSpec>> visible = new LinkedHashMap<>();
        groups.forEach((heading, group) -> group.stream()
                .filter(command -> !command.usageMessage().hidden())
                .forEach(command ->
                        visible.computeIfAbsent(heading, _ -> new ArrayList<>()).add(command)));
        return visible;
    }
}
