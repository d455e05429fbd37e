package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.MarkerDocuments;
import dev.assay.grader.course.write.feedback.MarkerFolders;
import dev.assay.grader.input.io.Bundle;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Markers get every design answer, or are told what was left out. */
@Tag("slow")
class MarkerDocumentsTest {
    @TempDir
    private Path folder;

    private CourseFixture course;

    @BeforeEach
    void configure() throws Exception {
        course = CalcLab.course(folder);
        course.configure("'labs': {'kv': {'submissions': 'list.csv'}}");
    }

    /** Returns what the export says. */
    private String export(String rows) throws Exception {
        course.write("list.csv", "student,path,submitted_at\n" + rows);
        course.update();
        return export();
    }

    private String export() throws Exception {
        Term term = course.term();
        List<String> said = new ArrayList<>();
        try (Gradebook book = course.open()) {
            MarkerFolders folders = MarkerFolders.of(book.store(), book.ledger(), term, "kv");
            MarkerDocuments.Pushes none = _ -> {
                throw new AssertionError("this course has no pushes");
            };
            new MarkerDocuments(book, term, "kv", Optional.of(course.file()), none)
                    .copy(folders.marks(), folder.resolve("marking"), said::add);
        }
        return String.join("\n", said);
    }

    private String marked(String path) throws IOException {
        return Files.readString(folder.resolve("marking/" + path));
    }

    private void commitZip(String student, String entry, String text) throws Exception {
        CalcLab.submit(course, student + "/src/main/java/calc", CalcLab.STATS);
        Files.deleteIfExists(folder.resolve(student + "/src/design.zip"));
        new Bundle().add(entry, text).writeZip(folder.resolve(student + "/src/design.zip"), "");
        for (String command : List.of("init -q", "add -A", "-c user.name=A -c user.email=a@example.org commit -qm a")) {
            ProcessBuilder git = new ProcessBuilder(("git " + command).split(" ", -1))
                    .directory(folder.resolve(student).toFile());
            assertEquals(0, Await.exit(git.start()), command);
        }
    }

    @Test
    void aCommittedZipIsCopiedWithOrWithoutItsInnerFolder() throws Exception {
        commitZip("ada", "design/answer.md", "draft");
        commitZip("ada", "design/answer.md", "final");
        commitZip("ben", "answer.md", "flat");

        export("ada,git:ada@HEAD,\nben,git:ben@HEAD,\n");

        assertEquals("final", marked("ada/documents/src/design.zip/design/answer.md"));
        assertFalse(Files.exists(folder.resolve("marking/ada/earlier-design")));
        assertEquals(
                -1,
                Files.mismatch(
                        folder.resolve("ben/src/design.zip"), folder.resolve("marking/ben/documents/src/design.zip")));
    }

    @Test
    void theUpdateStoresAnswersSoThatTheyOutlastTheirFiles() throws Exception {
        CalcLab.submit(course, "ada/src/main/java/calc", CalcLab.STATS);
        course.write("ada/src/design/answer.md", "uploaded");
        commitZip("ben", "design/answer.md", "committed");
        course.write("list.csv", "student,path,submitted_at\nada,ada,2020-10-01T10:00:00Z\nben,git:ben@HEAD,\n");
        course.update();
        // A database of an earlier release has the attempts, but no answers.
        course.execute("delete from design_version");
        course.execute("delete from design_answer");
        course.execute("delete from setting where name = 'design answers of run'");
        course.update();
        Files.move(folder.resolve("ada"), folder.resolve("gone"));
        Files.move(folder.resolve("ben"), folder.resolve("also-gone"));

        export();
        assertEquals("uploaded", marked("ada/documents/src/design/answer.md"));
        assertEquals("committed", marked("ben/documents/src/design.zip/design/answer.md"));
    }

    @Test
    void aNewPictureDoesNotDisplaceTheWrittenAnswerAndHiddenFoldersAreNamed() throws Exception {
        CalcLab.submit(course, "first/src/main/java/calc", CalcLab.STUB);
        course.write("first/src/design/answer.md", "written");
        course.write("first/src/design/old-name.txt", "renamed");
        CalcLab.submit(course, "second/src/main/java/calc", CalcLab.STATS);
        course.write("second/src/design/new-name.txt", "renamed");
        course.write("second/src/design/#1.png", "picture");
        course.write("second/src/design/.assets/ring.png", "hidden");
        course.write("second/.idea/misc.xml", "<project/>");

        String said = export("ada,first,2020-10-01T10:00:00Z\nada,second,2020-10-02T10:00:00Z\n");

        assertEquals("picture", marked("ada/documents/src/design/#1.png"));
        assertEquals("written", marked("ada/earlier-design/src/design/answer.md"));
        assertFalse(Files.exists(folder.resolve("marking/ada/earlier-design/src/design/old-name.txt")));
        for (String told : List.of(said, marked("ada/NOTES.txt"))) {
            assertTrue(told.contains("src/design/.assets/ was not copied") && told.contains("earlier-design"), told);
            assertFalse(told.contains(".idea"), told);
        }
    }
}
