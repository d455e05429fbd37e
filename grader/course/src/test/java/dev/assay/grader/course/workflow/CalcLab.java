package dev.assay.grader.course.workflow;

import com.sun.source.util.JavacTask;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.lang.model.util.ElementFilter;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A lab for a {@link CourseFixture} that compiles the sources, and gives points for each of two classes whose constant
 * is right. A class is worth 50 points in the first version, and one point less in each later one.
 */
final class CalcLab {
    static final String CALC = "package calc;\npublic class Calc { static final int OK = Util.ONE; }\n";
    static final String STATS = "package calc;\npublic class Stats { static final int OK = 1; }\n";
    static final String UTIL = "package calc;\npublic class Util { static final int ONE = 1; }\n";
    static final String STUB = STATS.replace("1", "0");
    static final String EXTRA = "package calc;\npublic class Extra {}\n";
    private static final List<String> ASSIGNED = List.of("calc.Calc", "calc.Stats");
    private static final LabManifest MANIFEST = CourseFixture.manifest("Calc", "calc", "Calc");
    private static final Intake INTAKE = new Intake()
            .forLab(MANIFEST)
            .expecting(new LabClasses(
                    new TreeSet<>(List.of("calc.Calc", "calc.Stats", "calc.Extra")),
                    new TreeSet<>(ASSIGNED),
                    new TreeMap<>(Map.of(
                            "calc.Stats",
                            SourceFile.of("calc/Stats.java", STUB),
                            "calc.Extra",
                            SourceFile.of("calc/Extra.java", EXTRA)))));

    private CalcLab() {}

    /** A course that reads its submissions from the folder "in". */
    static CourseFixture course(Path folder) throws IOException {
        CourseFixture course = new CourseFixture(folder, CalcLab::score);
        course.manifest = MANIFEST;
        course.intake = INTAKE;
        course.configure("'labs': {'kv': {'submissions': 'in'}}");
        return course;
    }

    static int versionWithPointsPerClass(int points) {
        return 51 - points;
    }

    /** Writes a solution that is right except for this text of Stats.java. */
    static void submit(CourseFixture course, String path, String stats) throws IOException {
        course.write(path + "/Calc.java", CALC);
        course.write(path + "/Util.java", UTIL);
        course.write(path + "/Stats.java", stats);
    }

    private static String score(SubmittedSources sources, int labVersion) throws IOException {
        return countRightClasses(sources.files())
                .map(count -> CourseFixture.scoreJson(count * (51 - labVersion)))
                .orElse(CourseFixture.UNGRADABLE);
    }

    /** Empty if the sources do not compile. */
    private static Optional<Integer> countRightClasses(List<SourceFile> sources) throws IOException {
        DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        List<JavaFileObject> files = sources.stream()
                .map(file -> SimpleJavaFileObject.forSource(Path.of(file.path()).toUri(), file.text()))
                .toList();
        List<String> options = List.of("-proc:none", "--limit-modules=java.base", "-cp", "no-such-folder");
        JavacTask task =
                (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, errors, options, null, files);
        task.analyze();
        if (!errors.getDiagnostics().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of((int) ASSIGNED.stream()
                .map(task.getElements()::getTypeElement)
                .filter(Objects::nonNull)
                .flatMap(type -> ElementFilter.fieldsIn(type.getEnclosedElements()).stream())
                .filter(field -> Objects.equals(1, field.getConstantValue()))
                .count());
    }
}
