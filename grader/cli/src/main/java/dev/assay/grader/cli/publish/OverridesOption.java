package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.lab.Overrides;
import dev.assay.grader.publish.AssignedHandout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --overrides} of the commands that publish one package for each lab. */
final class OverridesOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--overrides",
            paramLabel = "FILE",
            description =
                    "JSON file that assigns steps, adds notes, changes the weights of parts or turns tests off. It needs exactly one LAB.")
    private Path file;

    Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** The named labs with the overrides. Call it before anything is written, because it rejects unusable files. */
    List<Lab> labs(LabFolders folders, List<String> ids, Terminal terminal) {
        List<Lab> labs = LabNames.meant(folders, ids).stream().map(folders::lab).toList();
        if (file == null) {
            return labs;
        }
        if (ids.size() != 1) {
            throw new ParameterException(
                    spec.commandLine(), "--overrides needs exactly one LAB, because overrides apply to one lab");
        }
        try {
            Lab lab = labs.getFirst().with(Overrides.read(file, labs.getFirst().manifest()));
            announce(lab, terminal);
            return List.of(lab);
        } catch (InvalidLab invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage());
        }
    }

    /**
     * Names the steps that a lab has only because others need them.
     *
     * @throws InvalidLab if its notes cannot be published
     */
    static void announce(Lab lab, Terminal terminal) {
        announce(lab.manifest().id(), lab, terminal);
    }

    /** The same for an assignment with its own name. */
    static void announce(String name, Lab lab, Terminal terminal) {
        var _ = AssignedHandout.of(lab, "", "");
        lab.overrides()
                .map(Overrides::neededSteps)
                .orElse(List.of())
                .forEach(sentence -> terminal.say(name + ": " + sentence));
    }
}
