package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.EarlierSolution;
import dev.assay.grader.core.update.ContractEdits;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay run}: compiles a solution, and hands it to the supervisor of {@code labs/framework/runner}. */
@Command(
        name = "run",
        description = {
            "Run your code as real processes, on sockets, files, PostgreSQL and Redis.",
            "The code runs without the sandbox and earns no points. The command prints what to try, and runs until"
                    + " you press Ctrl-C. With --load, Assay sends the requests and checks the result."
        },
        exitCodeList = {
            "0:The load test passed.",
            "1:The load test failed, or your code keeps crashing.",
            "2:An argument is invalid, the lab cannot be run, a port is in use, or a server is missing.",
            "3:Your code does not compile, or uses something that is not allowed.",
            "4:Assay, PostgreSQL or Redis failed. This is not a problem with your code."
        },
        footer = {
            "  assay run raft-key-value my-store",
            "  assay run --load 20 --kill",
            "  assay run hotel-booking --postgres postgresql://me@localhost/test"
        })
public final class RunCommand extends LabCommand {
    private static final String LOCK = "run.lock";
    private static final List<String> SUBFOLDERS = List.of("classes", "data", "logs");

    @Parameters(
            index = "0",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "LAB",
            description = "The lab's id (default: the lab named in the project's pom.xml).")
    private String first;

    @Parameters(
            index = "1",
            arity = "0..1",
            converter = PossiblePath.class,
            paramLabel = "PATH",
            description = "Your project's folder (default: the current folder).")
    private String second;

    @Option(
            names = "--load",
            paramLabel = "SECONDS",
            description = "Send requests at a fixed rate for this long, let the system settle, and check it.")
    private Integer loadSeconds;

    @Option(
            names = "--requests",
            paramLabel = "N",
            description = "Like --load, but send exactly N requests, however long that takes.")
    private Integer requests;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Requests per second under load (default: 60 to 200, depending on the lab).")
    private Integer rate;

    @Option(names = "--kill", description = "Under load, kill a process every five seconds and restart it.")
    private boolean kill;

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "Use the PostgreSQL at postgresql://USER@HOST:PORT/DATABASE instead of starting one. The"
                    + " password can be in the URL or in PGPASSWORD.")
    private String postgres;

    @Option(
            names = "--redis",
            paramLabel = "URL",
            description = "Use the Redis at redis://HOST:PORT instead of starting one. The password can be in the URL"
                    + " or in REDISCLI_AUTH.")
    private String redis;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The first process listens on port N, the second on N+1, and so on (default: free ports).")
    private Integer port;

    @Option(
            names = "--on",
            converter = PossiblePath.class,
            paramLabel = "EARLIER",
            description = "If the lab builds on an earlier lab, use your own solution in the folder EARLIER instead of"
                    + " the supplied solution.")
    private String earlierPath;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Output folder (default: ${DEFAULT-VALUE}). Logs and data files go to its run/ subfolder.")
    private Path out;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Object> options = checkedOptions();
        Stream.of(first, second, earlierPath).forEach(this::refuseRemote);
        Installation program = program();
        LabFolders labs = program.labFolders();
        LabAndPath subject = LabAndPath.named(first, second, program, spec);
        ContractEdits.warning(subject.path()).ifPresent(terminal::say);
        requireRunnable(subject.lab(), program);
        List<LabAndPath> solutions = new ArrayList<>(List.of(subject));
        Optional<EarlierSolution> earlier = EarlierSolutionOption.of(earlierPath, subject.lab(), labs, spec);
        earlier.ifPresent(own -> solutions.add(new LabAndPath(own.lab(), own.path())));
        solutions.forEach(solution -> requireFolder(solution.path()));

        OutputFolder.asked(spec, out);
        Path folder = claimFolder();
        try (FileChannel file =
                        FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = file.tryLock()) {
            if (lock == null) {
                throw usage("another run is using %s; stop it, or give this one another --out".formatted(folder));
            }
            for (String name : SUBFOLDERS) {
                if (!Folders.delete(folder.resolve(name))) {
                    throw new IOException("cannot delete " + folder.resolve(name));
                }
                Files.createDirectory(folder.resolve(name));
            }
            List<String> problems =
                    UnmeteredClasses.write(solutions, folder.resolve("classes"), program, processes, terminal::say);
            processes.compilers().endIdle();
            if (!problems.isEmpty()) {
                terminal.say("the code cannot run; fix this first:\n" + String.join("\n", problems));
                return ExitCode.UNGRADABLE;
            }
            terminal.say("starting the code in %s without the sandbox; run only code that you trust"
                    .formatted(subject.path().equals(".") ? "this folder" : subject.path()));
            earlier.ifPresent(own -> terminal.say("using your own %s solution in %s"
                    .formatted(own.lab().manifest().id(), own.path())));
            List<LabManifest> manifests = solutions.stream()
                    .map(solution -> solution.lab().manifest())
                    .toList();
            options.put(
                    "lab",
                    "%s (%s)"
                            .formatted(
                                    manifests.getFirst().title(),
                                    manifests.getFirst().id()));
            options.put("deployment", subject.lab().manifest().contract() + ".testbed.RealRun");
            options.put("entries", manifests.stream().map(LabManifest::entry).toList());
            options.put(
                    "packages",
                    manifests.stream().map(LabManifest::studentPackage).toList());
            options.put("classes", folder.resolve("classes").toString());
            options.put("folder", folder.toString());
            return SupervisorProcess.run(program, subject.lab(), options, terminal);
        } catch (Rejected e) {
            throw usage(e.getMessage());
        }
    }

    /** The options as the supervisor's record {@code RunOptions} names them. */
    private Map<String, Object> checkedOptions() {
        if (loadSeconds != null && requests != null) {
            throw usage("give either --load or --requests, not both");
        }
        if (loadSeconds == null && requests == null && (kill || rate != null)) {
            throw usage((kill ? "--kill" : "--rate") + " needs a load; add --load SECONDS");
        }
        Map<String, Object> options = new HashMap<>();
        options.put("loadSeconds", inRange("--load", loadSeconds, 3_600));
        options.put("requests", inRange("--requests", requests, 1_000_000));
        options.put("rate", inRange("--rate", rate, 100_000));
        options.put("firstPort", inRange("--port", port, 65_535));
        options.put("kill", kill);
        options.put("postgres", postgres);
        options.put("redis", redis);
        options.put("program", Terminal.program());
        return options;
    }

    private int inRange(String option, Integer value, int max) {
        if (value != null && (value < 1 || value > max)) {
            throw usage("%s must be between 1 and %d".formatted(option, max));
        }
        return value == null ? 0 : value;
    }

    /** The argument is not repeated, because a misplaced URL may contain a password. */
    private void refuseRemote(String argument) {
        if (argument != null
                && (argument.startsWith("git:") || argument.contains("://") || argument.contains("password="))) {
            throw usage("the code must be in a local folder; a server's URL goes after --postgres or --redis");
        }
    }

    private void requireFolder(String path) {
        if (!Files.isDirectory(Path.of(path))) {
            throw usage(
                    Files.exists(Path.of(path))
                            ? "%s is not a folder. The code runs without the sandbox, so unpack it and read it first"
                                    .formatted(path)
                            : "%s does not exist".formatted(path));
        }
    }

    private void requireRunnable(Lab lab, Installation program) {
        if (!Files.exists(lab.runJar())) {
            List<String> others = program.allLabs().stream()
                    .flatMap(home -> program.labFolders().ids().stream()
                            .filter(id -> Files.exists(home.resolve(id).resolve(Lab.RUN))))
                    .distinct()
                    .toList();
            throw usage("the lab %s runs only in the simulator, with `%s check`%s"
                    .formatted(
                            lab.manifest().id(),
                            Terminal.program(),
                            others.isEmpty() ? "" : ". These labs can be run: " + String.join(", ", others)));
        }
        if (program.runnerJars().isEmpty()) {
            throw usage("this package is for grading only; use a student project or the full program");
        }
    }

    /** A run deletes the previous run's files. The lock file shows that the folder has nothing else. */
    private Path claimFolder() throws IOException {
        Path folder = Files.createDirectories(out.resolve("run"));
        if (!Files.exists(folder.resolve(LOCK))
                && SUBFOLDERS.stream().anyMatch(name -> Files.exists(folder.resolve(name)))) {
            throw usage("%s has files that `assay run` did not write; give another --out".formatted(folder));
        }
        return folder;
    }
}
