package dev.assay.grader.cli.publish;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.LabNames;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.publish.AssignedHandout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options {@code --overrides} and {@code --course} of the commands that publish one package for each lab. */
final class OverridesOption implements LabPacks.OfCourse {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--overrides",
            paramLabel = "FILE",
            description =
                    "JSON file that assigns steps, adds notes, changes the weights of parts or turns tests off. It needs exactly one LAB.")
    private Path file;

    @Option(
            names = "--course",
            paramLabel = "FILE",
            description =
                    "Course file whose overrides and packs apply. LAB can then be an assignment's name, and all labs"
                            + " means the course's. Student projects get the deadline, and packages for grading get the course key.")
    private Path courseFile;

    @Mixin
    private NearbyCourse nearby;

    Optional<CourseFile> course() {
        try {
            return courseFile == null
                    ? Optional.empty()
                    : Optional.of(CourseJson.read(
                            Files.isDirectory(courseFile) ? courseFile.resolve(CourseFile.NAME) : courseFile));
        } catch (UnusableDataException unusable) {
            throw usage(unusable.getMessage());
        }
    }

    @Override
    public List<Path> coursePacks() {
        return course().map(CourseFile::packs).orElse(List.of());
    }

    /** The labs with their overrides, by assignment. Call it before anything is written, because it rejects unusable files. */
    Map<String, Lab> labs(LabFolders folders, List<String> ids, Terminal terminal) throws IOException {
        Optional<CourseFile> course = course();
        List<String> names = course.isPresent() ? namesIn(course.get(), folders, ids) : labIds(folders, ids, terminal);
        if (file != null && (ids.size() != 1 || names.size() != 1)) {
            throw usage("--overrides needs exactly one LAB, because overrides apply to one lab or assignment");
        }
        Map<String, Lab> labs = new LinkedHashMap<>();
        for (String name : names) {
            Lab stock = folders.lab(course.map(one -> one.labOf(name)).orElse(name));
            try {
                labs.put(
                        name,
                        file != null
                                ? stock.with(Overrides.read(file, stock.manifest()))
                                : course.map(one -> one.assigned(name, folders)).orElse(stock));
                announce(name, labs.get(name), terminal);
            } catch (InvalidLab invalid) {
                throw usage(invalid.getMessage());
            }
        }
        return labs;
    }

    /**
     * The {@link #labs} of which students may get a package now. One that contains an open lab's solution stops the
     * command if {@code ids} names it, and is otherwise left out with a message.
     */
    Map<String, Lab> labsForStudents(Installation program, List<String> ids, Terminal terminal) throws IOException {
        Map<String, Lab> labs = labs(program.labFolders(), ids, terminal);
        Optional<EarlierSolutions> solutions = course().map(one -> new EarlierSolutions(program, one, Instant.now()));
        for (String name : List.copyOf(labs.keySet())) {
            Optional<String> whyHeld;
            try {
                whyHeld =
                        solutions.isPresent() ? solutions.get().whyHeld(name) : nearby.whyHeld(program, name, terminal);
            } catch (InvalidLab contradiction) {
                throw usage(contradiction.getMessage());
            }
            if (whyHeld.isPresent()) {
                if (!ids.isEmpty()) {
                    throw usage("nothing was written: " + whyHeld.get());
                }
                terminal.say(whyHeld.get());
                labs.remove(name);
            }
        }
        return labs;
    }

    private List<String> namesIn(CourseFile course, LabFolders folders, List<String> ids) {
        List<String> all = List.copyOf(course.labs().keySet());
        for (String id : ids) {
            if (course.select(id).isEmpty()) {
                throw usage(
                        course.unknownName(id).orElse("%s is not in %s; add it there".formatted(id, course.file())));
            }
        }
        try {
            return SelectedAssignments.of(course, folders, ids.isEmpty() ? all : ids);
        } catch (InvalidLab invalid) {
            throw usage(invalid.getMessage());
        }
    }

    private List<String> labIds(LabFolders folders, List<String> ids, Terminal terminal) throws IOException {
        Optional<CourseFile> course = nearby.read(terminal);
        for (String name : ids) {
            if (course.flatMap(one -> one.lab(name)).isPresent()
                    && !folders.ids().contains(name)) {
                throw usage("%s is an assignment in course.json; add --course course.json".formatted(name));
            }
        }
        List<String> meant = LabNames.meant(folders, ids);
        if (file == null && course.isPresent()) {
            nearby.refuseChanged(course.get(), meant);
        }
        return meant;
    }

    /**
     * The key with which the class commands grade; empty if there is none. Only a package that students cannot read may
     * contain it. Without {@code --course}, this stops rather than omit the current folder's key.
     */
    Optional<byte[]> key(Terminal terminal) throws IOException {
        Optional<Path> key =
                CourseChoices.withoutOptions(spec).keyFile().or(() -> course().flatMap(CourseFile::courseKey));
        if (key.isEmpty()) {
            if (courseFile == null) {
                nearby.refuseKeyless(terminal);
            }
            return Optional.empty();
        }
        try {
            CourseKey.read(key.get());
        } catch (CourseKey.Unfit unfit) {
            throw usage(unfit.getMessage());
        }
        terminal.say("the package includes the course key %s, so keep it private".formatted(key.get()));
        return Optional.of(Files.readAllBytes(key.get()));
    }

    /** Keeps a file that contains the key from the machine's other users. */
    static void makePrivate(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /**
     * Names the steps that a lab has only because others need them.
     *
     * @throws InvalidLab if its notes cannot be published
     */
    static void announce(String name, Lab lab, Terminal terminal) {
        var _ = AssignedHandout.of(lab, "", "");
        lab.overrides()
                .map(Overrides::neededSteps)
                .orElse(List.of())
                .forEach(sentence -> terminal.say(name + ": " + sentence));
    }
}
