package dev.assay.grader.input.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EditedResourcesTest {
    private static final String RESOURCES = "src/main/resources/";

    private final Intake intake = new Intake()
            .comparingResources(() -> Map.of(
                    "words.txt", "a\nb\n".getBytes(UTF_8),
                    "ASSAY-FILES/src/main/resources/by-path.txt", "c".getBytes(UTF_8)));

    @TempDir
    Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        write("src/main/java/A.java", "class A {}");
    }

    private void write(String path, String text) throws IOException {
        Path file = folder.resolve("project").resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private SubmittedSources read(String name) throws Rejected {
        return intake.read(folder.resolve(name).toString());
    }

    private static List<String> messages(SubmittedSources sources) {
        return sources.notes().stream().map(Diagnostic::message).toList();
    }

    @Test
    void lineEndingsAndTheFilesOfToolsAreNoEdits() throws Exception {
        write(RESOURCES + "words.txt", "a\r\nb");
        write(RESOURCES + "by-path.txt", "c");
        for (String name : List.of(".DS_Store", "Thumbs.db", "words.txt~", "words.txt.bak", ".idea/misc.xml")) {
            write(RESOURCES + name, "other");
        }
        write("other-project/" + RESOURCES + "words.txt", "other");

        assertEquals(List.of(), messages(read("project")));
    }

    @Test
    void aDotfileThatNoToolHasLeftIsNamed() throws Exception {
        write(RESOURCES + ".env", "PORT=1");
        write(RESOURCES + ".gitkeep", "");

        assertEquals(List.of(IntakeReport.EDITED_RESOURCES + ".env"), messages(read("project")));
    }

    @Test
    void changedAndAddedFilesAreNamedButDoNotChangeTheDigest() throws Exception {
        String digest = read("project").digest();
        write(RESOURCES + "words.txt", "a\nb\n".repeat(50));
        write(RESOURCES + "de/more.txt", "");

        String note = IntakeReport.EDITED_RESOURCES + "de/more.txt, words.txt";
        assertEquals(List.of(note), messages(read("project")));
        assertEquals(digest, read("project").digest());
        assertEquals(
                List.of(note),
                intake.receive(folder.resolve("project").toString()).report().notes());
    }

    @Test
    void aVersionThatAnImportHasReplacedIsNoEdit() throws Exception {
        Map<String, byte[]> first = Map.of("words.txt", "one\ntwo\nthree\n".getBytes(UTF_8));
        Map<String, byte[]> second = Map.of("ASSAY-FILES/src/main/resources/gone.txt", "x".getBytes(UTF_8));
        ResourceVersions.recordReplaced(folder, first, second);
        ResourceVersions.recordReplaced(folder, second, Map.of());
        write(RESOURCES + "words.txt", "one\r\ntwo\r\nthree");
        write(RESOURCES + "gone.txt", "x");
        write(RESOURCES + "by-path.txt", "x");

        SubmittedSources sources = intake.acceptingResources(ResourceVersions.replacedIn(folder))
                .read(folder.resolve("project").toString());

        assertEquals(List.of(IntakeReport.EDITED_RESOURCES + "by-path.txt"), messages(sources));
    }

    @Test
    void anArchiveIsComparedToo() throws Exception {
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("work.zip")))) {
            zip.putNextEntry(new ZipEntry("lab/src/main/java/A.java"));
            zip.write("class A {}".getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry("lab/" + RESOURCES + "words.txt"));
            zip.write("a\nc\n".getBytes(UTF_8));
            zip.putNextEntry(new ZipEntry("lab/" + RESOURCES + "by-path.txt"));
            zip.write('c');
        }

        assertEquals(List.of(IntakeReport.EDITED_RESOURCES + "words.txt"), messages(read("work.zip")));
    }
}
