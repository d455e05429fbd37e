package dev.assay.grader.publish.student;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.core.update.Edition;
import dev.assay.grader.core.update.ExamTasks;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.SuppliedTests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The project that all students share in a repair exam. It has the program, the contract and the public tests of an
 * ordinary project, but no skeleton, handout or hints. Its commands and its pom.xml take the code from
 * {@link ExamTasks}.
 */
public final class ExamProject {
    private static final String TESTS = "src/test/java/";
    private static final String TEST_SETTINGS = "src/test/resources/assay-tests.properties";
    private static final Pattern KEPT = Pattern.compile(
            "(assay|mvnw)(\\.cmd)?|pom\\.xml|(\\.assay|\\.mvn|contract|lib|src/test|src/main/resources)/.*");
    private static final Pattern HINT_SETTING =
            Pattern.compile("(?m)^assay\\.tests\\.(hint\\.[^=]*|[^=]*\\.hint)=.*\\n");

    private ExamProject() {}

    /** Reduces a lab's project, which must have no open tests. */
    public static Bundle of(Bundle project, Lab assigned) throws IOException {
        LabManifest lab = assigned.manifest();
        String labFolder = "%s/labs/%s/".formatted(StudentPackage.HOME, lab.id());
        Map<String, byte[]> files = new TreeMap<>();
        project.items().forEach((path, item) -> files.put(path, item.bytes()));
        Set<String> dataFiles = dataFiles(assigned);
        files.keySet().removeIf(path -> !KEPT.matcher(path).matches() && !dataFiles.contains(path));
        files.keySet().removeAll(Set.of(Edition.FILE, Edition.ORIGINALS));
        Map<String, String> tests = new TreeMap<>();

        files.replaceAll((path, bytes) -> {
            if (path.startsWith(TESTS)) {
                tests.put(path.substring(TESTS.length()), withoutHints(text(bytes)));
                return bytes(tests.get(path.substring(TESTS.length())));
            }
            return bytes;
        });
        files.put(labFolder + SuppliedTests.FILE, bytes(SuppliedTests.list(tests)));
        JsonObject manifest = JsonParser.parseString(text(files.get(labFolder + Lab.MANIFEST)))
                .getAsJsonObject();
        removeHints(manifest);
        if (lab.has(Capability.CONTRACT)) {
            manifest.addProperty("givesHints", false);
        }
        files.put(labFolder + Lab.MANIFEST, bytes(manifest.toString()));
        files.put(
                "README.md",
                bytes(Resources.text(ExamProject.class, "exam-README.md.template")
                        .replace("@lab.title@", lab.title())));
        files.put("pom.xml", bytes(withSourcesInTasks(text(files.get("pom.xml")))));
        files.computeIfPresent(
                TEST_SETTINGS,
                (_, settings) ->
                        bytes(HINT_SETTING.matcher(text(settings)).replaceAll("") + "assay.tests.givesHints=false\n"));
        files.put(ExamTasks.MARK, bytes("The code of this project is in %s.\n".formatted(ExamTasks.FOLDER)));

        Bundle exam = new Bundle();
        List.of("assay", "mvnw").forEach(script -> exam.addProgram(script, files.remove(script)));
        files.forEach(exam::add);
        return exam;
    }

    /** The files that an imported lab's public tests open in the project's folder when an IDE runs them. */
    private static Set<String> dataFiles(Lab lab) {
        if (lab.manifest().has(Capability.CONTRACT)) {
            return Set.of();
        }
        return TestJar.read(lab.publicJar()).resources().keySet().stream()
                .filter(path -> path.contains(ExaminationOrder.WORKING_FILE))
                .map(path -> path.replaceFirst(".*" + ExaminationOrder.WORKING_FILE, ""))
                .collect(Collectors.toSet());
    }

    private static String withSourcesInTasks(String pom) {
        String sources = ExamTasks.FOLDER + "/src/main/java";
        String build = "\n  <build>\n";
        if (!pom.contains(build)) {
            throw new IllegalStateException("a project's pom.xml has no <build>");
        }
        return pom.replace("Your code is in src/main/java", "Your code is in " + sources)
                .replace(build, build + "    <sourceDirectory>%s</sourceDirectory>\n".formatted(sources));
    }

    private static void removeHints(JsonObject manifest) {
        manifest.asMap().values().stream()
                .flatMap(field -> field instanceof JsonArray list ? list.asList().stream() : Stream.empty())
                .forEach(entry -> {
                    if (entry instanceof JsonObject object && object.has("hint")) {
                        object.addProperty("hint", "");
                    }
                });
    }

    /** Empties the hints of a test's annotations. Lines keep their numbers, because failures refer to them. */
    private static String withoutHints(String source) {
        Optional<ParsedSource> parsed = source.contains("hint") ? ParsedSource.of(source) : Optional.empty();
        if (parsed.isEmpty()) {
            return source;
        }
        List<Tree> hints = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitAnnotation(AnnotationTree annotation, Void unused) {
                for (Tree argument : annotation.getArguments()) {
                    if (argument instanceof AssignmentTree element
                            && element.getVariable().toString().equals("hint")) {
                        hints.addFirst(element);
                    }
                }
                return null;
            }
        }.scan(parsed.get().unit(), null);
        StringBuilder text = new StringBuilder(source);
        for (Tree hint : hints) {
            int start =
                    (int) parsed.get().positions().getStartPosition(parsed.get().unit(), hint);
            int end = (int) parsed.get().positions().getEndPosition(parsed.get().unit(), hint);
            text.replace(
                    start, end, "hint = \"\"" + source.substring(start, end).replaceAll("[^\\n]", ""));
        }
        return text.toString();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
