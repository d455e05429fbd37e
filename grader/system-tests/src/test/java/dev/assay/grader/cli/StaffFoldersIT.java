package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What markers and a second member of staff get from the class commands. */
class StaffFoldersIT {
    private static final String SOURCE = "src/main/java/keyvalue/VersionedStore.java";

    @TempDir
    private Path folder;

    private String store;

    @BeforeEach
    void readSolution() throws IOException {
        store = Files.readString(Checkout.root().resolve("solutions/key-value-server/reference/" + SOURCE));
    }

    private String run(int exitCode, String arguments) throws Exception {
        Program.Result result = new Program(folder).run(("class " + arguments).split(" ", -1));
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    private void course(String fields, String labFields) throws IOException {
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", %s
                 "labs": {"kv": {"lab": "key-value-server", "steps": ["A"], %s}}}
                """.formatted(fields, labFields));
    }

    private void zip(String name, Map<String, String> files) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private List<String> files(String name) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve(name))) {
            return all.filter(Files::isRegularFile)
                    .map(file -> folder.resolve(name).relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void markersGetDocumentsRejectedSourcesAndASheetThatCanBeReadBack() throws Exception {
        String lab =
                "\"submissions\": \"in\", \"testPoints\": 40, \"maxPoints\": 50, \"items\": {\"design\": {\"max\": 10}}";
        course("", lab);
        List<String> own = List.of("design.pdf", "docs/images/uml.png", "handouts/my-answers.md", "report.html");
        Map<String, String> upload = new HashMap<>(Map.of(SOURCE, store));
        Stream.concat(own.stream(), Stream.of("handouts/lab.html", "handouts/figures/a.png", "docs/how-to/run.md"))
                .forEach(path -> upload.put(path, "Text"));
        zip("in/ada.zip", upload);
        zip("in/bo.zip", Map.of(SOURCE, store, "design.pdf", "%PDF first"));
        zip("in/cy.zip", Map.of("one/" + SOURCE, store, "two/" + SOURCE, store + "class Other {}"));
        run(1, "update");
        zip("in/bo.zip", Map.of(SOURCE, store, "design.pdf", "%PDF second"));

        String out = run(0, "export --lab kv --code marking");

        assertEquals(own, files("marking/ada/documents"));
        assertFalse(Files.exists(folder.resolve("marking/bo/documents")));
        assertContains("no longer holds an upload that counts: bo", out);
        assertEquals(2, files("marking/cy/sources").size());
        String sheet = Files.readString(folder.resolve("marking/rubric.csv"));
        Files.writeString(folder.resolve("rubric.csv"), sheet.replaceAll("(?m),$", ",7"));
        course("", lab + ", \"rubric\": \"rubric.csv\"");
        assertContains("kv ada 40 -> 47", run(1, "update --verbose"));
    }

    @Test
    void aDeclaredDateOrderDecidesAnAmbiguousDate() throws Exception {
        String lab = "\"submissions\": \"roster.csv\", \"due\": \"2026-08-01 23:59\"";
        JUnitProject.write(
                folder,
                Map.of("in/" + SOURCE, store, "roster.csv", "student,path,submitted_at\nada,in,10/7/2026 09:05\n"));
        course("", lab);
        assertContains(
                "\"dateOrder\": \"month-first\"",
                new Program(folder).run("class", "update").toString().replaceAll("\\s+", " "));

        for (var order : List.of(Map.entry("month-first", "2026-10-07"), Map.entry("day-first", "2026-07-10"))) {
            course("\"dateOrder\": \"%s\",".formatted(order.getKey()), lab);
            run(0, "update");
            assertContains(order.getValue(), run(0, "export --format json"));
        }
    }

    @Test
    void replacedOverridesStayReplacedUntilTheirOwnFileIsSaved() throws Exception {
        String lab = "\"submissions\": \"in\", \"overrides\": \"off.json\"";
        String first = "{\"schema\": \"assay/overrides/v1\", \"lab\": \"key-value-server\", \"off\": [\"A1\"]}";
        JUnitProject.write(folder, Map.of("in/ada/" + SOURCE, store, "off.json", first));
        course("", lab);
        run(0, "update");
        Path overrides = Files.writeString(folder.resolve("off.json"), first.replace("A1", "A2"));
        run(0, "update");
        Files.setLastModifiedTime(Files.writeString(overrides, first), FileTime.fromMillis(1_000));
        course("\"title\": \"Systems\",", lab);

        String replaced = "replaced this folder's version of the overrides file";
        assertContains("kv: a regrade on 2", run(1, "update"));
        assertContains(replaced, run(0, "export"));
        assertContains(replaced, run(2, "regrade --lab kv"));

        Files.setLastModifiedTime(overrides, FileTime.from(Instant.now().plusSeconds(1)));
        assertContains("regrading kv", run(0, "update"));
        for (String command : List.of("regrade", "dispute ada A2")) {
            Program.Result result = new Program(folder)
                    .runIn(
                            List.of("-Dassay.isolation=off"),
                            "class %s --lab kv --require-level 1"
                                    .formatted(command)
                                    .split(" ", -1));
            assertEquals(4, result.exitCode(), result.out() + result.err());
            assertContains("nothing was graded", result.err());
        }
    }
}
