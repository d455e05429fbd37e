package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Student and platform packages lack some modules. Their commands must load without them. */
final class StudentModulesTest {
    private static final String CLI = "dev.assay.grader.cli.";

    private final ClassLoader student = new WithoutInstructorModules();

    @Test
    void theirCommandsAreRegistered() throws ReflectiveOperationException {
        CommandLine root = new CommandLine(CommandSpec.create());
        Class<?> groups = Class.forName(CLI + "CommandGroups", true, student);
        Constructor<?> create = groups.getDeclaredConstructor(boolean.class);
        Method addTo = groups.getDeclaredMethod("addTo", CommandLine.class, String.class);
        create.setAccessible(true);
        addTo.setAccessible(true);
        addTo.invoke(create.newInstance(false), root, "");
        assertEquals(
                Set.of(
                        "check", "stress", "replay", "explore", "run", "submit", "update", "labs", "allowed", "doctor",
                        "grade"),
                root.getSubcommands().keySet());
    }

    @Test
    void theirClassesImportNothingThatIsMissing() throws IOException, ClassNotFoundException {
        assertThrows(
                ClassNotFoundException.class,
                () -> student.loadClass("dev.assay.grader.authoring.solution.SolutionExaminer"));
        Class.forName(CLI + "Assay", true, student);
        // `start` is not in those packages, and CourseChoices reads a course file only if it is given one.
        // CopyNotice compares two labs only in a complete program, because no other uses a project's copy.
        Pattern exempt = Pattern.compile(
                "/cli/(course/(?!GradeCommand)|author/|publish/)|StartCommand|CourseChoices|CopyNotice");
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("../cli/src/main/java"))) {
            sources = files.filter(Files::isRegularFile)
                    .filter(file ->
                            !exempt.matcher(file.toString().replace('\\', '/')).find())
                    .toList();
        }
        assertFalse(sources.isEmpty());
        Pattern imported = Pattern.compile("import (dev\\.assay(?:\\.[a-z]\\w*)+\\.[A-Z]\\w*)");
        for (Path source : sources) {
            List<String> missing = imported.matcher(Files.readString(source))
                    .results()
                    .map(match -> match.group(1))
                    .filter(name -> WithoutInstructorModules.find(name) == null)
                    .toList();
            assertEquals(List.of(), missing, source.toString());
        }
    }

    /** Defines Assay's classes again, except those of the modules that student packages leave out. */
    private static final class WithoutInstructorModules extends ClassLoader {
        private static final Pattern LEFT_OUT =
                Pattern.compile("grader[-/](course|publish|questions|authoring|server)[-/]");

        static URL find(String name) {
            URL file = StudentModulesTest.class.getResource("/" + name.replace('.', '/') + ".class");
            return file == null || LEFT_OUT.matcher(file.toString()).find() ? null : file;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("dev.assay.")) {
                return StudentModulesTest.class.getClassLoader().loadClass(name);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            URL file = find(name);
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            try (InputStream in = file.openStream()) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
