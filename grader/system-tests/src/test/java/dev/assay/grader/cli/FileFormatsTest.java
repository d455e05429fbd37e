package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.assay.exam.protocol.PlayOrder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.read.PolicyJson;
import dev.assay.grader.course.write.MarkTable;
import dev.assay.grader.explore.Branch;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.explore.PlayOutcome;
import dev.assay.grader.explore.SavedSession;
import dev.assay.grader.input.lab.CodeName;
import dev.assay.grader.input.lab.CodeRule;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.input.lab.TrustedMethod;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the JSON Schemas that the page on file formats links to against real files and against Assay's readers. */
final class FileFormatsTest {
    private static final Path ROOT = Checkout.root();
    private static final Path PAGE = ROOT.resolve("docs/reference/formats.md");
    private static final Pattern EXAMPLE =
            Pattern.compile("```json\\s+(\\{[^`]*\"schema\": \"assay/(\\w+)/v1\"[^`]*)```");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"score", "run", "trace", "play", "course", "policy", "overrides", "lab", "junit-lab"})
    void thePageDescribesEveryField(String format) throws IOException {
        String page = Files.readString(PAGE);
        Set<String> fields = JsonParser.parseString(schema(format + "-v1"))
                .getAsJsonObject()
                .getAsJsonObject("properties")
                .keySet();

        assertEquals(
                List.of(),
                fields.stream()
                        .filter(field -> !page.contains("`" + field + "`") && !page.contains("`" + field + "."))
                        .toList());
    }

    @Test
    void labManifestsMatchTheirSchema() throws IOException {
        for (String lab : PapersTest.labs()) {
            String schema = LabManifest.read(manifestFile(lab)).isJUnit() ? "junit-lab-v1" : "lab-v1";
            assertEquals(List.of(), problems(schema, Files.readString(manifestFile(lab))), lab);
        }
        LabManifest raft = LabManifest.read(manifestFile("raft-election"));
        LabManifest opened = raft.opening(
                raft.tests().stream().filter(LabManifest.Test::isHidden).toList());
        assertEquals(List.of(), problems("lab-v1", raft.forStudents().json()));
        assertEquals(List.of(), problems("lab-v1", opened.json()));
        assertFalse(
                problems("lab-v1", raft.json().replace("\"needs\"", "\"need\"")).isEmpty());
    }

    @Test
    void theManifestOfAJUnitLabMatchesItsSchemaAndIsReadAsWritten() throws IOException {
        List<LabManifest.Test> tests = List.of(
                new LabManifest.Test(
                        "A1",
                        "A",
                        "Push",
                        LabManifest.Visibility.PUBLIC,
                        100,
                        1,
                        "",
                        LabManifest.Feedback.HINT,
                        List.of(),
                        "StackTest#push"),
                new LabManifest.Test(
                        "A2",
                        "A",
                        "Pop",
                        LabManifest.Visibility.HIDDEN,
                        200,
                        1,
                        "Pop the last one.",
                        LabManifest.Feedback.RULE,
                        List.of("A1"),
                        "StackTest$Full#pop"));
        LabManifest lab = LabManifest.ofJUnit(
                "stack",
                "Stack",
                "1",
                1_000,
                List.of(new LabManifest.Part("A", "StackTest", 0)),
                tests,
                List.of(new CodeRule(
                        "R1",
                        new CodeRule.Banned(List.of(CodeName.of("java.util.*")), List.of(), List.of()),
                        List.of(CodeName.of("Stack")),
                        List.of(CodeName.of("Stack#toList")),
                        "No collections",
                        "Use an array.",
                        "A",
                        0,
                        List.of("A"))),
                List.of("A"),
                new JUnitSettings(List.of("Stack"), Map.of("A2", 5_000L), Set.of("A2"), List.of("StackTest#slow"))
                        .timing(Map.of("A2", 3), Map.of("A2", 30))
                        .expecting(Map.of("A2", List.of("InetAddress.isReachable")))
                        .trusting(List.of(new TrustedMethod(
                                "Stack#equals", List.of("A1"), "A2", List.of("true", "false!"), "0123456789abcdef")))
                        .seedingEachTest());

        assertEquals(
                List.of(33_33, 66_67),
                lab.tests().stream().map(LabManifest.Test::points).toList());
        assertEquals(List.of(), problems("junit-lab-v1", lab.json()));
        assertEquals(List.of(), problems("junit-lab-v1", lab.forStudents().json()));
        assertEquals(lab, LabManifest.read(Files.writeString(folder.resolve("lab.json"), lab.json())));
        assertFalse(lab.forStudents().json().contains("StackTest#slow"));
    }

    @Test
    void theManualsExamplesAreValid() throws Exception {
        Set<String> formats = new HashSet<>();
        for (Path page : ProjectFiles.in(ROOT.resolve("docs"))) {
            String text = page.toString().endsWith(".md") ? Files.readString(page) : "";
            for (MatchResult example : EXAMPLE.matcher(text).results().toList()) {
                assertEquals(List.of(), problems(example.group(2) + "-v1", example.group(1)), page.toString());
                read(example.group(2), example.group(1));
                formats.add(example.group(2));
            }
        }
        assertEquals(Set.of("course", "overrides", "policy"), formats);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy    | "attempts": "first"
            policy    | "late": { "percentPerDay": 101 }
            policy    | "students": { "a": { "extraDay": {} } }
            course    | "labs": { "chat": { "testPoints": 1001 } }
            overrides | "lab": "raft-election", "parts": { "A": 101 }
            overrides | "lab": "raft-election", "off": "D2"
            """)
    void schemaAndReaderBothRejectAnInvalidFile(String format, String fields) throws IOException {
        String json = "{ \"schema\": \"assay/%s/v1\", %s }".formatted(format, fields);

        assertFalse(problems(format + "-v1", json).isEmpty());
        Class<? extends Exception> refusal =
                format.equals("overrides") ? InvalidLab.class : UnusableDataException.class;
        assertThrows(refusal, () -> read(format, json));
    }

    @Test
    void savedSessionsMatchTheirSchema() throws IOException {
        PlayOrder.Start failure = new PlayOrder.Start("P6", 0, Long.MIN_VALUE, List.of(7L, -1L), List.of(5L));
        for (PlayOrder.Start start : List.of(PlayOrder.Start.PLAYGROUND, failure)) {
            Branch branch = new Branch("two votes", start, List.of(new Branch.Turn("deliver S0 * #2", "A note.")));
            SavedSession.Run run = new SavedSession.Run(branch, new PlayOutcome(List.of("a", "b"), "", ""));
            for (List<SavedSession.Run> runs : List.of(List.of(run), List.of(run, run))) {
                PlayFile file = new PlayFile("raft-election", "1", new SavedSession(runs, 0, 1));

                assertEquals(List.of(), problems("play-v1", new String(file.bytes(), UTF_8)));
            }
        }
    }

    @Test
    void exportedGradesMatchTheirSchema() throws IOException {
        Student student = Student.of("student-1");
        Optional<Instant> time = Optional.of(Instant.EPOCH);
        Mark.Basis basis = new Mark.Basis(
                new Standing(
                        Optional.empty(),
                        false,
                        CourseFile.LabSettings.DEFAULT,
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Set.of(),
                        Set.of(),
                        Map.of()),
                List.of(),
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                List.of());
        List<Mark> grades = List.of(
                new Mark(student, "chat", Optional.of(8_550), 9_500, time, 2, 1, false, Optional.empty(), basis),
                new Mark(student, "chat", Optional.empty(), 0, Optional.empty(), 0, 0, true, Optional.empty(), basis));
        MarkTable.Terms terms = new MarkTable.Terms(Instant.EPOCH, BigDecimal.TEN, Set.of());

        assertEquals(List.of(), problems("grades", MarkTable.JSON.of(grades, terms)));
    }

    private void read(String format, String json) throws IOException, UnusableDataException {
        Path file = Files.writeString(folder.resolve(format + ".json"), json);
        switch (format) {
            case "course" -> CourseJson.read(file);
            case "policy" -> PolicyJson.policy(file, Optional.empty());
            case "overrides" -> {
                String lab = JsonParser.parseString(json)
                        .getAsJsonObject()
                        .get("lab")
                        .getAsString();
                Overrides.read(file, LabManifest.read(manifestFile(lab)));
            }
            default -> throw new AssertionError("this test has no reader for the format " + format);
        }
    }

    private static Path manifestFile(String lab) {
        return ROOT.resolve("labs").resolve(lab).resolve("lab.json");
    }

    private static String schema(String name) throws IOException {
        List<String> links = Pattern.compile("\\(([^()]*/" + name + "\\.schema\\.json)\\)")
                .matcher(Files.readString(PAGE))
                .results()
                .map(link -> link.group(1))
                .toList();
        assertEquals(1, links.size(), "formats.md must have one link to the schema " + name);
        return Files.readString(PAGE.resolveSibling(links.getFirst()));
    }

    private static List<String> problems(String schema, String json) throws IOException {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema(schema))
                .validate(json, InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }
}
