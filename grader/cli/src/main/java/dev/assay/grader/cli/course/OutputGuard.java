package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.CoursePaths;
import dev.assay.grader.course.workflow.CourseDatabase;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.questions.marking.AnswerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Refuses an output that would overwrite the grade database, the course key, the course file, a file that the course
 * file names, or another of the command's arguments. Every {@link OutputFile} is checked before its command starts. A
 * command that derives a file's name calls {@link #check} itself.
 */
public final class OutputGuard {
    private static final List<String> DATABASE_SUFFIXES = List.of("", "-wal", "-shm", "-journal", ".lock");
    private static final List<String> PACK_FOLDERS = List.of("labs", "solutions", "skeletons", "handouts");

    /** A command that exists to update some of the course's files. */
    interface Updater {
        boolean updates(Path existing) throws IOException;
    }

    private final CommandSpec command;
    private final List<Path> database = new ArrayList<>();

    /** Files, and folders with all that is in them. */
    private final List<Path> inputs = new ArrayList<>();

    private Optional<String> unreadableCourse = Optional.empty();

    /** Collects what a command must not overwrite. */
    public OutputGuard(CommandSpec command) {
        this.command = command;
        for (ArgSpec argument : command.args()) {
            Object value = argument.getValue();
            for (Object one : value instanceof Collection<?> all ? all : Collections.singleton(value)) {
                if (one instanceof Path path && !Files.isDirectory(path)) {
                    inputs.add(path);
                }
            }
        }
        Path named = this.<Path>option("--course").orElse(Path.of(CourseFile.NAME));
        Path courseFile = Files.isDirectory(named) ? named.resolve(CourseFile.NAME) : named;
        inputs.addAll(List.of(courseFile, courseFile.resolveSibling(CourseDatabase.FILE)));
        this.<Path>option("--key").ifPresent(folder -> inputs.add(folder.resolve(AnswerKey.FILE)));
        CourseChoices.withoutOptions(command).keyFile().ifPresent(inputs::add);
        this.<List<Path>>option("--labs").ifPresent(packs -> packs.forEach(this::addPack));
        addDatabase(option("--store"));
        addDatabase(Optional.ofNullable(System.getenv(StoreOption.VARIABLE)));
        addDatabase(Optional.of(courseFile.resolveSibling(StoreOption.DEFAULT).toString()));
        if (Files.exists(courseFile)) {
            try {
                addCourse(CourseJson.read(courseFile));
            } catch (UnusableDataException unfit) {
                unreadableCourse = Optional.of(unfit.getMessage());
            }
        }
    }

    /** Makes a command line check each command's {@link OutputFile}s first, and then run it with {@link Hints}. */
    public static void install(CommandLine all) {
        all.registerConverter(OutputFile.class, text -> new OutputFile(UserPath.of(text)));
        all.setExecutionStrategy(parsed -> {
            CommandLine line = parsed.asCommandLineList().getLast();
            try {
                for (ArgSpec argument : line.getCommandSpec().args()) {
                    if (!line.isUsageHelpRequested() && argument.getValue() instanceof OutputFile(Path file)) {
                        new OutputGuard(line.getCommandSpec()).check(file);
                    }
                }
            } catch (IOException | InvalidPathException e) {
                throw new ExecutionException(line, e.getMessage(), e);
            }
            return Hints.execute(parsed);
        });
    }

    /** Throws a {@link ParameterException} if the command must not write this file. */
    public void check(Path output) throws IOException {
        Path target = real(output);
        for (Path file : database) {
            // SQLite creates and removes its other files at any time, so they need not exist yet.
            if (target.equals(real(file)) || isSame(target, file)) {
                throw refusal(output, "the grade database");
            }
        }
        if (!Files.isRegularFile(target) || (command.userObject() instanceof Updater own && own.updates(target))) {
            return;
        }
        if (unreadableCourse.isPresent()) {
            throw refusal(output, "possibly a file of the course (%s)".formatted(unreadableCourse.get()));
        }
        for (Path input : inputs) {
            // A download may be named as the course folder itself, where exports belong too.
            boolean isInside =
                    target.startsWith(real(input)) && !real(Path.of("")).startsWith(real(input));
            if (isInside || isSame(target, TableFile.of(input).file())) {
                throw refusal(output, "an input of this command or course");
            }
        }
    }

    /** Checks the files of a bundle that is about to be written into a folder, except for those in its own folders. */
    void check(Path folder, Bundle files) throws IOException {
        for (String name : files.items().keySet()) {
            if (!name.contains("/")) {
                check(folder.resolve(name));
            }
        }
    }

    private void addCourse(CourseFile course) {
        CoursePaths paths = new CoursePaths(course);
        inputs.addAll(paths.settings());
        paths.submissions().values().forEach(inputs::addAll);
        course.packs().forEach(this::addPack);
        addDatabase(course.store());
    }

    private void addPack(Path pack) {
        PACK_FOLDERS.forEach(name -> inputs.add(pack.resolve(name)));
    }

    private void addDatabase(Optional<String> place) {
        place.filter(text -> !text.isBlank())
                .flatMap(text -> ClassStore.fileOf(UserPath.expanded(text)))
                .ifPresent(file -> DATABASE_SUFFIXES.forEach(suffix -> database.add(Path.of(file + suffix))));
    }

    private <T> Optional<T> option(String name) {
        return Optional.ofNullable(command.findOption(name)).map(OptionSpec::getValue);
    }

    /** Also recognizes a hard link, and another spelling on a file system that ignores case. */
    static boolean isSame(Path one, Path other) throws IOException {
        return Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
    }

    /** The path without symbolic links, as far as it exists. A device such as /dev/stdout may have no such path. */
    private static Path real(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        if (Files.isRegularFile(absolute) || Files.isDirectory(absolute)) {
            return absolute.toRealPath();
        }
        return absolute.getParent() == null
                ? absolute
                : real(absolute.getParent()).resolve(absolute.getFileName()).normalize();
    }

    private ParameterException refusal(Path output, String what) {
        return new ParameterException(
                command.commandLine(),
                "the output would overwrite %s, which is %s; choose another place with --out".formatted(output, what));
    }
}
