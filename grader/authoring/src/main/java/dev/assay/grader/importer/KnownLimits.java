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
    static List<String> annotationProcessors(JUnitSources lab, BuildFiles build) {
        List<String> users = Stream.of(
                        lab.reference(),
                        lab.publicTests().sources(),
                        lab.hiddenTests().sources())
                .flatMap(List::stream)
                .filter(source -> GENERATOR.matcher(source.text()).find())
                .map(JUnitSources.Source::place)
                .toList();
        List<String> names = users.isEmpty()
                ? build.processors.stream()
                        .filter(name -> !name.contains("lombok"))
                        .toList()
                : users;
        return names.isEmpty()
                ? List.of()
                : List.of(
                        "Assay runs no annotation processors, such as Lombok, neither for the solution nor for submissions. The project uses one: %s\nReplace the annotations with the code that they generate. For Lombok, `java -jar lombok.jar delombok src -d OUT` does that."
                                .formatted(Notes.list(names)));
    }

    /** What may keep the project from compiling. */
    static List<String> ofCompiler(ProjectFiles project) {
        List<String> limits = new ArrayList<>();
        if (project.build().usesJUnit6()) {
            limits.add(
                    "The project uses JUnit 6, but Assay runs JUnit 5. Replace any API that is new in JUnit 6, because it does not compile. Nested classes do not inherit @TestMethodOrder, and CSV is parsed differently.");
        }
        if (project.build().usesPreview) {
            limits.add(
                    "The build enables preview features, but Assay compiles without them. Replace those that are not final in Java 25.");
        }
        List<String> foreign = project.contents().keySet().stream()
                .filter(path -> path.matches("(src|tests?)/.*\\.(kt|scala|groovy|g4|proto)"))
                .toList();
        if (!foreign.isEmpty()) {
            limits.add("Assay compiles only Java and generates no sources, so it ignores: " + Notes.list(foreign));
        }
        if (!project.build().unread.isEmpty()) {
            limits.add(
                    "Assay does not run the build, and could not read these parts of it. Add any library that is missing with --dependency or --lib, and sources with --shared:\n"
                            + Notes.lines(List.copyOf(project.build().unread)));
        }
        return limits;
    }
}
