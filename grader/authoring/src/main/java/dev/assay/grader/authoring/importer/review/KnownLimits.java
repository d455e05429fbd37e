package dev.assay.grader.authoring.importer.review;

import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names what a project needs and Assay lacks, so that the instructor need not guess it from compiler errors. */
public final class KnownLimits {
    static final Pattern GENERATOR = Pattern.compile(
            "(?m)(^\\s*import\\s+(static\\s+)?|@)(com\\.google\\.auto\\.value|org\\.(mapstruct|immutables)|dagger)\\.");

    /** These are declared like processors, but only check the code. */
    private static final Pattern CHECKER = Pattern.compile("error_?prone|error-prone|nullaway|checkerframework");

    private KnownLimits() {}

    /** Without its processor, code may also compile and then behave differently. */
    public static List<String> annotationProcessors(JUnitSources lab, ProjectDescription description) {
        List<String> users = Stream.of(
                        lab.reference(),
                        lab.publicTests().sources(),
                        lab.hiddenTests().sources())
                .flatMap(List::stream)
                .filter(source -> GENERATOR.matcher(source.text()).find())
                .map(JUnitSources.Source::place)
                .toList();
        List<String> names = users.isEmpty()
                ? description.all(Field.PROCESSORS).stream()
                        .distinct()
                        .sorted()
                        .filter(name -> !name.contains("lombok")
                                && !CHECKER.matcher(name).find())
                        .toList()
                : users;
        return names.isEmpty() ? List.of() : List.of(ofProcessor(names));
    }

    static String ofProcessor(List<String> names) {
        return "Assay runs no annotation processors other than Lombok, neither for the solution nor for submissions. The project uses one: %s\nReplace the annotations with the code that they generate."
                .formatted(Notes.list(names));
    }

    /** What may keep the project from compiling. */
    public static List<String> ofCompiler(ProjectDescription description, ProjectFiles project) {
        List<String> limits = new ArrayList<>();
        if (description.is(Field.PREVIEW)) {
            limits.add(
                    "The build enables preview features, but Assay compiles without them. Replace those that are not final in Java 25.");
        }
        List<String> foreign = project.contents().keySet().stream()
                .filter(path -> path.matches("(src|tests?)/.*\\.(kt|scala|groovy|g4|proto)"))
                .toList();
        if (!foreign.isEmpty()) {
            limits.add("Assay compiles only Java and generates no sources, so it ignores: " + Notes.list(foreign));
        }
        return limits;
    }

    /** Lists every part of the build that was not understood. */
    public static Optional<String> unread(ProjectDescription description) {
        return description.all(Field.UNREAD).stream()
                .distinct()
                .map(line -> PrintableText.line(line, 500))
                .reduce((first, second) -> first + "\n" + second)
                .map(lines ->
                        "Assay does not run the build, and could not read these parts of it. If one matters, edit its field in the project description, and remove it from \"unread\" there:\n"
                                + lines);
    }
}
