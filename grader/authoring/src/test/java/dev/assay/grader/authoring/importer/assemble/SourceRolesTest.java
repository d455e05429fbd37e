package dev.assay.grader.authoring.importer.assemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.authoring.importer.description.PomRepository;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.importer.read.ImportOptions;
import dev.assay.grader.authoring.importer.read.ProjectReader;
import dev.assay.grader.core.pack.JUnitSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What students get of a plain project, and what they do not. */
class SourceRolesTest {
    @TempDir
    Path project;

    private final Notes notes = new Notes();
    private EarlierImport earlier = EarlierImport.NONE;

    @BeforeEach
    void writeProject() throws IOException {
        write("src/Bag.java", """
                public class Bag {
                    private static class Node { Link link; int depth() { return 42; } }
                    private interface Link {}
                    private static class Cache {}
                    protected Node head;
                }
                """);
        write("test/BagTest.java", test("BagTest", "\"/words.txt\", \"/cases/open\" + 1"));
        write("test/GradingTest.java", test("GradingTest", "\"/cases/\" + 1, \"large-%d.csv\""));
    }

    @Test
    void theNotesNameOnlyEmptiedFilesAndOfferToSupplyGeneratedOnes() throws IOException {
        write("src/Marker.java", "interface Marker {}\n");
        write("src/Lexer.java", "// Generated from Bag.g4 by ANTLR\nclass Lexer { int next() { return 1; } }");
        sources();
        for (String end : List.of("NAME: src/Bag.java, src/Lexer.java", "--update --supplied src/Lexer.java")) {
            assertTrue(notes.ofSuccess().stream().anyMatch(note -> note.endsWith(end)), notes.ofSuccess()::toString);
        }
    }

    @Test
    void aNameHidesATestAndTheUsersOfAHelperUnlessItIsAlreadyPublic() throws IOException {
        write("test/BagHiddenTest.java", test("BagHiddenTest", ""));
        write("test/SecretValues.java", "class SecretValues {}");
        write("test/SizeTest.java", test("SizeTest", "new SecretValues()"));

        assertEquals(List.of("BagTest.java"), paths(sources().publicTests().sources()));
        assertTrue(
                notes.ofSuccess().stream().anyMatch(note -> note.contains("names say so")),
                notes.ofSuccess()::toString);

        earlier = new EarlierImport(Map.of("SizeTest", false, "SecretValues.java", false), List.of(), Map.of());
        assertEquals(
                List.of("BagTest.java", "SecretValues.java", "SizeTest.java"),
                paths(sources().publicTests().sources()));
    }

    @Test
    void aFileWithoutMethodBodiesIsGivenWithoutItsRemarks() throws IOException {
        write("src/Marker.java", "interface Marker {\n    // Best done with a heap.\n}\n");

        assertEquals(
                List.of("interface Marker {\n}\n"),
                sources().given().stream().map(JUnitSources.Source::text).toList());
    }

    @Test
    void aResourceWhoseNameOnlyHiddenTestsComputeIsHidden() throws IOException {
        for (String path : List.of("cases/open1.txt", "cases/1.txt", "large-1.csv")) {
            write("test/" + path, "");
        }
        JUnitSources sources = sources();
        assertEquals(
                Set.of("cases/open1.txt"), sources.publicTests().resources().keySet());
        assertEquals(
                Set.of("cases/1.txt", "large-1.csv"),
                sources.hiddenTests().resources().keySet());
    }

    @Test
    void studentsGetFilesThatTestsReadButNeitherBackupsNorNotes() throws IOException {
        for (String path : List.of("src/words.txt", "src/notes.md", "test/Old.java.bak", "test/GradingTest.java~")) {
            write(path, "");
        }
        assertEquals(
                Set.of("ASSAY-FILES/src/words.txt", "words.txt"),
                sources().publicTests().resources().keySet());
    }

    @Test
    void starterCodeKeepsThePrivateClassesThatItsDeclarationsName() throws IOException {
        String starter = sources().starter().getFirst().text();
        assertTrue(starter.contains("class Node") && starter.contains("interface Link"), starter);
        assertFalse(starter.contains("Cache") || starter.contains("42"), starter);
    }

    @Test
    void withoutAFolderForTestsNeitherAnAssertionNorANestedTestMakesAClassATest() throws IOException {
        Files.move(project.resolve("test/BagTest.java"), project.resolve("src/BagTest.java"));
        Files.move(project.resolve("test/GradingTest.java"), project.resolve("src/GradingTest.java"));
        write("src/Box.java", "import static org.junit.Assert.*; class Box { void check() { fail(); } }");
        write("src/Book.java", "import junit.framework.*; class Book { static class Checks extends TestCase {} }");
        write("src/AllChecks.java", "class AllChecks extends Book.Checks {}");

        JUnitSources sources = sources();

        assertEquals(
                List.of("Bag", "Book", "Box"),
                sources.reference().stream()
                        .map(source -> source.path().replace(".java", ""))
                        .toList());
        assertTrue(sources.setup().project().usesTestLibraries());
    }

    @Test
    void aSelectedTestStaysATestAlthoughTheCoursesRunnerUsesIt() throws IOException {
        write("src/DriverTests.java", "class DriverTests { @org.junit.Test void adds() { new Bag(); } }");
        write("src/Runner.java", "class Runner { Object tests = DriverTests.class; }");
        write("src/Box.java", "class Box { @org.junit.Test void checks() {} }");
        write("test/GradingTest.java", "class GradingTest { @org.junit.Test void opens() { new Box(); } }");

        JUnitSources sources = sources("Driver*", "Grading*", "B*");

        assertEquals(List.of("Bag.java", "Box.java"), paths(sources.reference()));
        assertEquals(
                List.of("BagTest.java", "DriverTests.java"),
                paths(sources.publicTests().sources()));
    }

    private static List<String> paths(List<JUnitSources.Source> sources) {
        return sources.stream().map(JUnitSources.Source::path).sorted().toList();
    }

    private JUnitSources sources(String... tests) throws IOException {
        ProjectDescription description = ProjectReader.read(
                new ImportOptions(
                        project,
                        Optional.empty(),
                        Optional.empty(),
                        List.of("Grading*"),
                        List.of(tests),
                        List.of(),
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        false),
                PomRepository.NONE);
        ProjectFiles files = new ProjectFiles(description);
        JUnitSources lab =
                new SourceRoles(description, files, Surefire.ALL, earlier, Set.of(), Set.of(), notes).sources();
        return NamedFiles.in(lab, files)
                .addTo(lab, files, description, EarlierImport.NONE, ImportRecord.NONE.data(), new Notes());
    }

    private static String test(String name, String resources) {
        return "class %s { @org.junit.Test void reads() { read(%s); } }".formatted(name, resources);
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(project.resolve(path).getParent());
        Files.writeString(project.resolve(path), text);
    }
}
