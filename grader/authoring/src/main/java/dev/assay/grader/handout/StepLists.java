package dev.assay.grader.handout;

import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.lab.Step;
import dev.assay.grader.score.Points;
import dev.assay.grader.verify.SourceMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates a handout's list of the files, methods, specification, points, tests and commands of a step. */
public final class StepLists {
    /** The comment before a step's list, with the step's id and its types. */
    public static final Pattern STEP = Pattern.compile("<!-- step: ([\\w.-]+), (\\w+(?: \\w+)*) -->");

    /** The comment before a block or a section that is published only with all these steps. */
    public static final Pattern WITH_STEPS = Pattern.compile("<!-- with steps: ([\\w.-]+(?: [\\w.-]+)*) -->");

    private final Path checkout;
    private final LabManifest lab;
    private final List<SourceMethod> methods;

    /** A step cannot be listed. The message says why. */
    static final class Invalid extends Exception {
        private static final long serialVersionUID = 1;

        Invalid(String message) {
            super(message);
        }
    }

    StepLists(Path checkout, String labId) throws Invalid {
        this.checkout = checkout;
        this.lab = LabManifest.read(checkout.resolve("labs").resolve(labId).resolve(Lab.MANIFEST));
        try {
            this.methods = SourceMethod.in(new Intake()
                    .read(checkout.resolve("skeletons").resolve(labId).toString())
                    .files());
        } catch (Rejected e) {
            throw new Invalid(
                    "the skeleton cannot be read; run `assay skeleton %s` (%s)".formatted(labId, e.getMessage()));
        }
    }

    List<String> stepIds() {
        return lab.guidance().steps().stream().map(Step::id).toList();
    }

    /** @param types simple names of the types whose Javadoc specifies the step */
    List<String> of(String stepId, List<String> types) throws IOException, Invalid {
        if (!stepIds().contains(stepId)) {
            throw new Invalid("lab.json has no step %s; its steps are %s".formatted(stepId, stepIds()));
        }
        Step step = lab.guidance().steps().get(stepIds().indexOf(stepId));
        List<String> links = new ArrayList<>();
        for (String type : types) {
            links.add(lab.has(Capability.CONTRACT) ? "[`%s`](../%s)".formatted(type, source(type)) : inSkeleton(type));
        }
        Stream<String> files = step.methods().stream()
                .flatMap(name -> methods.stream().filter(method -> method.name().equals(name)))
                .map(method -> "src/main/java/" + method.file().path());
        List<String> lines = new ArrayList<>();
        lines.add("- **Files:** " + code(files.distinct()));
        lines.add("- **Methods:** " + code(step.methods().stream()));
        lines.add("- **Specification:** the Javadoc of " + String.join(", ", links));
        lines.addAll(pointsAndTests(lab, step));
        return lines;
    }

    /** The lines at the end of a step's list, which overrides can change. */
    public static List<String> pointsAndTests(LabManifest lab, Step step) {
        List<String> lines = new ArrayList<>();
        if (!step.parts().isEmpty()) {
            lines.add("- **Points:** "
                    + step.parts().stream()
                            .map(lab::part)
                            .map(part -> "%s for part %s".formatted(Points.words(part.points()), part.id()))
                            .collect(Collectors.joining(", ")));
        }
        if (!step.tests().isEmpty()) {
            lines.add("- **Public tests:** `./assay check --part %s`".formatted(step.id()));
        }
        step.tests().forEach(id -> lines.add(item(lab, id)));
        if (lab.withStressTests().tests().stream().anyMatch(step::has)) {
            lines.add("- **Stress tests:** `./assay stress --part %s`".formatted(step.id()));
            step.stress().forEach(id -> lines.add(item(lab, id)));
        }
        return lines;
    }

    private static String item(LabManifest lab, String testId) {
        String title = lab.test(testId).orElseThrow().title();
        return "  - %s: %s".formatted(testId, title.replaceAll("[\\\\*_<\\[]", "\\\\$0"));
    }

    /** A JUnit lab has no contract, so its Javadoc is in the student's own files. */
    private String inSkeleton(String type) throws Invalid {
        if (methods.stream().noneMatch(method -> method.name().startsWith(type + "."))) {
            throw new Invalid("the skeleton has no class %s".formatted(type));
        }
        return "`" + type + "`";
    }

    /** The path of a type's source in the lab's contract, or else in the kit. */
    private String source(String type) throws IOException, Invalid {
        for (String module : List.of(lab.id(), "kit")) {
            Path root = checkout.resolve("labs").resolve(module).resolve("src/main/java");
            if (Files.isDirectory(root)) {
                try (Stream<Path> files = Files.walk(root)) {
                    Optional<Path> file = files.filter(path -> path.endsWith(type + ".java"))
                            .sorted()
                            .findFirst();
                    if (file.isPresent()) {
                        return checkout.relativize(file.get()).toString().replace('\\', '/');
                    }
                }
            }
        }
        // A pack has no sources of the kit, so a copy of a built-in lab keeps its links. Publishing checks them.
        Path handout = checkout.resolve("handouts/%s.md".formatted(lab.id()));
        if (Files.notExists(checkout.resolve("labs/kit")) && Files.exists(handout)) {
            Matcher link =
                    Pattern.compile("labs/kit/[\\w/]+/" + type + "\\.java").matcher(Files.readString(handout));
            if (link.find()) {
                return link.group();
            }
        }
        throw new Invalid("the contract has no file %s.java; name a top-level type".formatted(type));
    }

    private static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }
}
