package dev.assay.grader.importer;

import dev.assay.grader.pack.JUnitSources;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names what a project needs and Assay lacks, so that the instructor need not guess it from compiler errors. */
final class KnownLimits {
    private static final Pattern GENERATOR = Pattern.compile(
            "(?m)(^\\s*import\\s+(static\\s+)?|@)(lombok|com\\.google\\.auto\\.value|org\\.(mapstruct|immutables)|dagger)\\.");

    private KnownLimits() {}

    /** Without its processor, code may also compile and then behave differently. */
    static List<String> annotationProcessors(JUnitSources lab) {
        List<String> users = Stream.of(
                        lab.reference(),
                        lab.publicTests().sources(),
                        lab.hiddenTests().sources())
                .flatMap(List::stream)
                .filter(source -> GENERATOR.matcher(source.text()).find())
                .map(JUnitSources.Source::place)
                .toList();
        return users.isEmpty()
                ? List.of()
                : List.of(
                        "Assay runs no annotation processors, such as Lombok, neither for the solution nor for submissions. The project uses one: %s\nReplace the annotations with the code that they generate. For Lombok, `java -jar lombok.jar delombok src -d OUT` does that."
                                .formatted(Notes.list(users)));
    }

    /** What may keep the project from compiling. */
    static List<String> ofCompiler(BuildFiles build) {
        List<String> limits = new ArrayList<>();
        if (build.usesJUnit6()) {
            limits.add(
                    "The project uses JUnit 6, but Assay runs JUnit 5. Replace any API that is new in JUnit 6, because it does not compile. Nested classes do not inherit @TestMethodOrder, and CSV is parsed differently.");
        }
        if (!build.unread.isEmpty()) {
            limits.add(
                    "Assay does not run the build, and could not read these parts of it. Add any library that is missing with --dependency or --lib, and sources with --shared:\n"
                            + Notes.lines(List.copyOf(build.unread)));
        }
        return limits;
    }
}
