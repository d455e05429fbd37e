package dev.assay.grader.cli.student;

import dev.assay.grader.cli.submit.ServerAddress;
import dev.assay.grader.cli.submit.SubmitFailure;
import dev.assay.grader.cli.submit.SubmitRun;
import dev.assay.grader.cli.submit.Tokens;
import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.core.update.SubmitSettings;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.IntakeLimits;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.InvalidJson;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.LabFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code assay submit}: sends a student's project to the course's server, and shows its result. */
@Command(
        name = "submit",
        description = {
            "Send your project to the course's server, and show the result.",
            "It sends the graded sources, the tests and src/design, prints the receipt, waits for the result, and"
                    + " writes score.json. Over the daily limit, it shows only the public tests and writes no"
                    + " score.json. Sending unchanged work again makes no new attempt.",
            "It reads your token from ASSAY_TOKEN. Without that, it asks for the token once, and saves it outside the"
                    + " project."
        },
        exitCodeList = {
            "0:The work was submitted and graded, whatever its score.",
            "2:Nothing was submitted, because there is no server or no valid token, or the server refused the upload.",
            "3:The work cannot be graded, for example because it does not compile.",
            "4:There is no result, because the server cannot be reached or grading is delayed. The message says whether"
                    + " the work was submitted."
        },
        footer = {
            "  assay submit",
            "  assay submit --late",
            "  assay submit --server https://labs.example.edu --lab inventory --out results"
        })
public final class SubmitCommand extends AssayCommand {
    @Option(
            names = "--server",
            paramLabel = "URL",
            description = "The address of the course's server (default: the one that the project names).")
    private String server;

    @Option(
            names = "--lab",
            paramLabel = "NAME",
            description = "The assignment's name in the course (default: the project's assignment, or else its lab).")
    private String assignment;

    @Option(names = "--late", description = "Submit even after your deadline, and accept what that costs.")
    private boolean confirmsLate;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "assay-out",
            description = "Folder for score.json (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        SubmitRun run = SubmitRun.start(
                terminal,
                OutputFolder.asked(spec, out),
                Tokens.ofThisProcess(),
                pause -> LockSupport.parkNanos(pause.toNanos()));
        try {
            return run.submit(request());
        } catch (SubmitFailure failure) {
            terminal.say(failure.getMessage());
            return failure.exitCode();
        }
    }

    private SubmitRun.Request request() throws IOException, SubmitFailure {
        String project = LabAndPath.project(null, null, installation.get());
        Optional<SubmitSettings> settings = settings(Path.of(project));
        ServerAddress address = ServerAddress.of(Optional.ofNullable(server)
                .or(() -> settings.flatMap(SubmitSettings::server))
                .orElseThrow(() -> noServer(settings.flatMap(SubmitSettings::howToSubmit))));
        LabFolders labs =
                new ProjectLab().addTo(installation.get(), null, project).labFolders();
        Optional<String> labId = labOf(project, labs);
        String name = Optional.ofNullable(assignment)
                .or(() -> settings.map(SubmitSettings::assignment))
                .or(() -> labId)
                .orElseThrow(() -> SubmitFailure.nothingSubmitted(
                        ExitCode.USAGE, "this folder names no assignment. Run this in your project, or add --lab."));
        // The server applies the lab's own limits.
        Intake intake = labId.map(id -> LabIntake.of(labs.lab(id))).orElseGet(() -> new Intake(IntakeLimits.LARGEST));
        return new SubmitRun.Request(Path.of(project), intake, address, name, confirmsLate);
    }

    /** The installed lab that selects the sources. A pipeline may have none. */
    private Optional<String> labOf(String project, LabFolders labs) throws IOException {
        if (labs.ids().isEmpty()) {
            return Optional.empty();
        }
        if (assignment != null && labs.ids().contains(assignment)) {
            return Optional.of(assignment);
        }
        return new LabGuess(labs).of(project) instanceof LabGuess.Answer.Found(String labId)
                ? Optional.of(labId)
                : Optional.empty();
    }

    private static Optional<SubmitSettings> settings(Path project) throws IOException, SubmitFailure {
        try {
            return SubmitSettings.in(project);
        } catch (InvalidJson _) {
            throw SubmitFailure.nothingSubmitted(
                    ExitCode.USAGE,
                    "%s is damaged. Restore it from the project's package.".formatted(SubmitSettings.FILE));
        }
    }

    private static SubmitFailure noServer(Optional<String> howToSubmit) {
        String advice = howToSubmit
                .map(text -> " Your course's instructions are:\n\n" + PrintableText.prose(text.strip()))
                .orElse(" Follow your course's instructions, or name its server with --server.");
        return SubmitFailure.nothingSubmitted(ExitCode.USAGE, "this project has no server to submit to." + advice);
    }
}
