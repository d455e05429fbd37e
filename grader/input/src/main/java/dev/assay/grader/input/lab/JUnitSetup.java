package dev.assay.grader.input.lab;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a JUnit lab's code is compiled and run.
 *
 * @param release the project's Java release, for sources that do not compile as Java 25; 0 if there is none
 * @param supplied paths of the solution's sources that belong to the course; grading always uses the course's copy
 * @param libraryClasses what student code may use of the lab's libraries: binary names, or packages followed by ".*";
 *     or {@link #ALL}, {@link #JDBC} and {@link #JDBC_ROUTINES}
 */
public record JUnitSetup(
        JUnitRuntime runtime,
        int release,
        List<String> supplied,
        List<String> libraryClasses,
        ThreadOptions threads,
        ProjectSettings project) {
    /** The setup of a lab whose manifest states none. */
    public static final JUnitSetup DEFAULT = new JUnitSetup(JUnitRuntime.DETERMINISTIC, 0, List.of(), List.of());

    /** The entry of {@code libraryClasses} that switches the allow-list off. It needs the standard runtime. */
    public static final String ALL = "all";

    /** The entry of {@code libraryClasses} for a lab with an embedded database. It needs the standard runtime. */
    public static final String JDBC = "jdbc";

    /** The same, but the database keeps its Java routines and native extensions, with which students can run any code. */
    public static final String JDBC_ROUTINES = "jdbc-routines";

    /** The folder of a console program's cases among the resources. */
    public static final String CASES = "cases/";

    /** What instructors are told about grading a lab that {@linkplain #allowsAll allows all classes}. */
    public static final String ALL_NEEDS_SANDBOX = "This lab allows all classes, so --single-use-container does not"
            + " suffice. Grade it on a machine with Landlock and a seccomp listener, or replace \"all\" in lab.json's"
            + " libraryClasses with the classes that students need.";

    /** The oldest release that the compiler supports. */
    public static final int MIN_RELEASE = 8;

    /** The release of the JDK that Assay runs on. */
    public static final int MAX_RELEASE = 25;

    /** Copies the lists. */
    public JUnitSetup {
        supplied = List.copyOf(supplied);
        libraryClasses = List.copyOf(libraryClasses);
    }

    /** A setup with the default options for threads. */
    public JUnitSetup(JUnitRuntime runtime, int release, List<String> supplied, List<String> libraryClasses) {
        this(runtime, release, supplied, libraryClasses, ThreadOptions.DEFAULT, ProjectSettings.NONE);
    }

    public JUnitSetup in(JUnitRuntime other) {
        return new JUnitSetup(other, release, supplied, libraryClasses, threads, project);
    }

    public JUnitSetup with(ProjectSettings other) {
        return new JUnitSetup(runtime, release, supplied, libraryClasses, threads, other);
    }

    /** The same setup with further entries in {@code libraryClasses}. */
    public JUnitSetup allowing(Collection<String> further) {
        List<String> all = Stream.concat(libraryClasses.stream(), further.stream())
                .distinct()
                .sorted()
                .toList();
        return new JUnitSetup(runtime, release, supplied, all, threads, project);
    }

    /** The line of lab.json that states {@code libraryClasses}. */
    public String libraryClassesLine() {
        return "\"libraryClasses\": [\"%s\"],".formatted(String.join("\", \"", libraryClasses));
    }

    /** Whether a lab with this setup has a capability. */
    public boolean has(Capability capability) {
        return capability.isOf(Optional.of(runtime))
                && (capability != Capability.CONSOLE_PROGRAM || project.allowsExit());
    }

    /** Whether submissions run without the allow-list, so that only the sandbox confines them. */
    public boolean allowsAll() {
        return libraryClasses.contains(ALL) && has(Capability.UNMODIFIED_LIBRARIES);
    }

    /** Whether the tests work with an embedded database, which student code may use too. */
    public boolean usesDatabase() {
        return (libraryClasses.contains(JDBC) || libraryClasses.contains(JDBC_ROUTINES))
                && has(Capability.UNMODIFIED_LIBRARIES);
    }

    /** Whether staff have accepted that SQL can run Java routines and native extensions. */
    public boolean allowsRoutines() {
        return libraryClasses.contains(JDBC_ROUTINES) || allowsAll();
    }

    /** Whether student code may use the library class with this internal name. */
    public boolean allows(String name) {
        String outermost = name.replace('/', '.').replaceFirst("\\$.*", "");
        return allowsAll()
                || libraryClasses.contains(outermost)
                || libraryClasses.contains(outermost.replaceFirst("[^.]*$", "*"));
    }
}
