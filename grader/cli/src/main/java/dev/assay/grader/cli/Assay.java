package dev.assay.grader.cli;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.course.OutputGuard;
import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.startup.FixedDefaults;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.update.Edition;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.MissingSources;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.input.lab.UnknownLab;
import dev.assay.grader.sandbox.examine.DiscoveryFailed;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The program that {@code ./assay} starts: finds the command, runs it, and turns what went wrong into an exit code. */
@Command(
        name = "assay",
        mixinStandardHelpOptions = true,
        description = {
            "Assay is an autograder for Java courses. It tests distributed systems and threads in a deterministic"
                    + " simulation, and grades your own JUnit assignments.",
            "Run `assay COMMAND --help` for the options and exit codes of a command."
        },
        sortOptions = false,
        descriptionHeading = "%n",
        optionListHeading = "%nOptions:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success. For grading, this means that the submission was graded, whatever its score.",
            "1:A check failed, such as a test in `check` or the limit set with `grade --fail-under`.",
            "2:The command line is invalid.",
            "3:The submission cannot be graded, for example because it does not compile.",
            "4:Internal error. No score is produced; never record this as a zero."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  assay start raft-election my-raft",
            "  assay check my-raft --watch",
            "  assay grade raft-election my-raft"
        })
public final class Assay {

    private Assay() {}

    /** Runs one command and leaves with its exit code. */
    public static void main(String[] arguments) {
        // Logged warnings, such as a database server's, look like Assay's other messages.
        System.setProperty("java.util.logging.SimpleFormatter.format", "assay: %5$s%6$s%n");
        // A person who presses Ctrl-C, and a supervisor that ends us, end what we have started too.
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().unstarted(
                        () -> BackgroundPreparation.otherDescendants().forEach(ProcessHandle::destroyForcibly)));
        // After an uncaught error, Java would exit with 1, which means that a check failed.
        int exitCode = ExitCode.TROUBLE;
        try (CompilerPool compilers = new CompilerPool()) {
            exitCode = run(arguments, new Processes(compilers));
        } catch (RuntimeException | Error e) {
            System.err.println("assay: internal error; check the machine's memory and disk space, and Assay's files.");
            e.printStackTrace(System.err);
        } finally {
            System.exit(exitCode);
        }
    }

    /** Runs one command and returns its exit code. */
    static int run(String[] arguments, Processes processes) {
        FixedDefaults.set();
        // Otherwise picocli opens every jar on the class path to look for Groovy.
        System.setProperty("picocli.disable.closures", "true");
        String command = arguments.length == 0 ? "" : arguments[0];
        // The other commands may print tables or data, whose lines must stay whole.
        boolean printsProse = Set.of("check", "stress", "replay", "grade", "labs", "doctor", "allowed").contains(command);
        Terminal terminal = printsProse ? Terminal.ofThisProcess().wrapping() : Terminal.ofThisProcess();
        // OpenJ9 silently ignores the options that make a test process deterministic.
        if (System.getProperty("java.vm.name").contains("J9")) {
            terminal.say("results are not reproducible on OpenJ9; set ASSAY_JAVA_HOME to a JDK 25 with HotSpot, such as"
                    + " Temurin");
            return ExitCode.TROUBLE;
        }
        // java.exe replaces such characters with question marks, which no Windows path may contain.
        if (System.getProperty("os.name").startsWith("Windows") && System.getProperty("assay.cache", "").contains("?")) {
            terminal.say("the cache's path has characters outside the system's code page, which Java cannot read. In this"
                    + " window, set LOCALAPPDATA (in Git Bash, XDG_CACHE_HOME) to a folder such as C:/labs/cache");
            return ExitCode.TROUBLE;
        }
        CommandLine all = ofThisProcess(terminal, processes, command);
        int exitCode = all.execute(arguments);
        // A PrintStream hides failed writes until it is asked.
        if (terminal.out().checkError() && exitCode == ExitCode.HOLDS) {
            terminal.say("could not write to standard output; check for a full disk or a closed pipe");
            exitCode = ExitCode.TROUBLE;
        }
        // Java also exits with 1 if it cannot start, so a script that tolerates failed checks asks for another code.
        String chosen = System.getenv().getOrDefault("ASSAY_FAILED_CHECK_CODE", "");
        return exitCode == ExitCode.DOES_NOT_HOLD && chosen.matches("[1-9][0-9]") ? Integer.parseInt(chosen) : exitCode;
    }

    /** The commands that make sense where this process was started. */
    private static CommandLine ofThisProcess(Terminal terminal, Processes processes, String firstArgument) {
        boolean hasCheckout = System.getProperty("assay.root") != null || System.getProperty("assay.home") == null;
        return commandLine(terminal, Installation::fromSystemProperties, processes, hasCheckout, firstArgument);
    }

    /**
     * The commands that make sense.
     *
     * @param hasCheckout whether there is one; without it, as on a platform or at a student's, nothing is proven, made
     *     or published, and the jars for that are missing
     * @param firstArgument of the command line; if it names a command, the others are left out
     */
    static CommandLine commandLine(
            Terminal terminal, Supplier<Installation> stage, Processes processes, boolean hasCheckout,
            String firstArgument) {
        CommandLine all = new CommandLine(new Assay());
        CommandGroups groups = new CommandGroups(hasCheckout);
        groups.addTo(all, firstArgument);
        CommandGroups.connect(all, terminal, stage, processes);
        HelpLayout.apply(all, groups);
        if (!hasCheckout && !stage.get().hasHiddenTests()) {
            forStudents(all);
        }
        if (hasCheckout) {
            OutputGuard.install(all); // The other packages lack the gradebook, and have no --out FILE.
        }
        all.getCommandSpec().versionProvider(new Version(stage));
        return all.setOut(writer(terminal.out()))
                .setErr(writer(terminal.err()))
                .setColorScheme(CommandLine.Help.defaultColorScheme(terminal.colour() ? Ansi.ON : Ansi.OFF))
                .registerConverter(Path.class, UserPath::of)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(Math.clamp(terminal.columns(), HelpLayout.MIN_WIDTH, HelpLayout.MAX_WIDTH))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((wrong, arguments) -> explainUsage(wrong, arguments, terminal.err()))
                .setExecutionExceptionHandler((trouble, command, arguments) -> explain(trouble, terminal));
    }

    /** Who asks for a grade there is told why there is none; nobody is led to ask. */
    private static void forStudents(CommandLine all) {
        Optional.ofNullable(all.getSubcommands().get("grade"))
                .ifPresent(grade -> grade.getCommandSpec().usageMessage().hidden(true));
        all.getCommandSpec().usageMessage().footer(
                Stream.of("check", "check --watch", "stress", "replay assay-out/traces/P1.json --steps")
                        .map(example -> "  %s %s".formatted(Terminal.program(), example))
                        .toArray(String[]::new));
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, stream.charset());
    }

    /** A line that says what is wrong, near names if there are any, and where to read on: not the whole help. */
    private static int explainUsage(ParameterException wrong, String[] arguments, PrintStream err) {
        CommandLine command = wrong.getCommandLine();
        String message = wrong.getCause() instanceof InvalidPathException path ? invalid(path) : wrong.getMessage();
        err.println("assay: " + withoutUrls(message, arguments));
        if (wrong.getCause() instanceof UserFacingException) {
            return ExitCode.USAGE; // The message has the remedy, and the help does not.
        }
        UnmatchedArgumentException.printSuggestions(wrong, command.getErr());
        String words = command.getCommandSpec().qualifiedName();
        err.println("See: " + Terminal.program() + words.substring(command.getCommandSpec().root().name().length())
                + " --help");
        return ExitCode.USAGE;
    }

    private static String invalid(InvalidPathException path) {
        return "%s is not a valid path on this system (%s); %s".formatted(path.getInput(), path.getReason(),
                path.getInput().contains("\"") ? "remove any backslash before a closing quote" : "use another path");
    }

    /** Picocli quotes the arguments that it cannot place, and a server's URL may contain a password. */
    private static String withoutUrls(String message, String[] arguments) {
        String safe = message;
        for (String argument : arguments) {
            int scheme = argument.indexOf("://");
            if (scheme >= 0 && (argument.contains("@") || argument.contains("password="))) {
                safe = safe.replace(argument.substring(scheme), "://...");
            } else if (argument.contains("password=")) {
                safe = safe.replace(argument, "...");
            }
        }
        return safe;
    }

    private static int explain(Exception trouble, Terminal terminal) {
        PrintStream err = terminal.err();
        switch (trouble) {
            case UnknownLab _, TextFile.Refused _ -> {
                err.println("assay: " + trouble.getMessage());
                return ExitCode.USAGE;
            }
            case InvalidPathException path -> {
                terminal.say(withoutUrls(invalid(path), new String[] {path.getInput()}));
                return ExitCode.USAGE;
            }
            case InvalidLab invalid when invalid.stopsOnlyPublishing() -> {
                err.println("assay: " + invalid.getMessage());
                return ExitCode.USAGE;
            }
            case InvalidLab invalid -> {
                invalid.problems().forEach(err::println);
                err.println("assay: the lab is invalid, so nothing was graded. Fix the problems"
                        + " listed above and try again.");
                return invalid.lacksSolution() ? ExitCode.USAGE : ExitCode.TROUBLE;
            }
            case DiscoveryFailed failed -> {
                err.println("assay: cannot list the lab's tests: " + failed.getMessage());
                return ExitCode.TROUBLE;
            }
            case UserFacingException _, DiskFailure _, MissingSources _ -> {
                err.println("assay: " + trouble.getMessage());
                return ExitCode.TROUBLE;
            }
            case IOException failed -> {
                String reason = failed instanceof FileSystemException ? failed.toString() : failed.getMessage();
                terminal.say("a file could not be read or written (%s); check the free space and the permissions"
                        .formatted(reason));
                return ExitCode.TROUBLE;
            }
            default -> {
                err.println(("assay: internal error; this is not a problem with the submission. Run `%s doctor` to"
                        + " check this machine.")
                        .formatted( Terminal.program()));
                trouble.printStackTrace(err);
                return ExitCode.TROUBLE;
            }
        }
    }

    /** Says which grader this is, in the words of score.json, and on what it runs. */
    private record Version(Supplier<Installation> stage) implements IVersionProvider {
        @Override
        public String[] getVersion() throws IOException {
            String program = "assay %s, on JDK %s".formatted(number(), Runtime.version());
            return Stream.concat(Stream.of(program), edition().stream()).toArray(String[]::new);
        }

        /** Only a student project has one. */
        private Optional<String> edition() throws IOException {
            try {
                return Edition.in(stage.get().home().resolve("..").normalize())
                        .map(edition -> "%s, edition %s".formatted(edition.lab(), edition.id()));
            } catch (IllegalStateException notBuilt) {
                return Optional.empty();
            }
        }

        /** Its second half is a digest of what the sources were compiled to. In an IDE there is no built program. */
        private String number() {
            try {
                return GradeInputs.graderVersion(stage.get());
            } catch (IllegalStateException e) {
                return "(not built)";
            }
        }
    }
}
