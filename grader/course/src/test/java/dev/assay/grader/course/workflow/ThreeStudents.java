package dev.assay.grader.course.workflow;

import dev.assay.grader.course.update.Gradebook;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Fills a {@link CourseFixture} with a download, a roster and a rubric for Ada, Bo and Cy. */
final class ThreeStudents {
    private ThreeStudents() {}

    /** A course in which a submission scores the number in its source. */
    static CourseFixture course(Path folder, String place) throws IOException {
        CourseFixture course = new CourseFixture(
                folder,
                (sources, _) -> CourseFixture.scoreJson(
                        Integer.parseInt(sources.files().getFirst().text().replaceAll("\\D", ""))));
        course.place = place;
        course.regrades = false;
        course.configure("""
                'attempts': 'last',
                'labs': {'kv': {'submissions': ['download.zip', 'roster.csv'], 'rubric': 'rubric.csv',
                                'items': {'Report': {'max': 100, 'optional': true}}}}""");
        course.write("roster.csv", "student,path\ncy,cy.tar\n");
        submit(course, 10);
        return course;
    }

    /** Gives Bo and Cy new work and new manual points. Ada's work always scores 50. */
    static void submit(CourseFixture course, int points) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(course.folder.resolve("download.zip")))) {
            zip.putNextEntry(new ZipEntry("ada.tar"));
            zip.write(project(50));
            zip.putNextEntry(new ZipEntry("bo.tar"));
            zip.write(project(points));
        }
        course.write("cy.tar", project(points + 1));
        course.write("rubric.csv", "student,Report\nada,0\nbo,%d\ncy,%<d\n".formatted(points));
    }

    /** A tar archive, because reading one needs a temporary file. */
    private static byte[] project(int points) throws IOException {
        byte[] source = ("package kv; class Solution {} // " + points).getBytes(StandardCharsets.UTF_8);
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            var entry = new TarArchiveEntry("src/main/java/kv/Solution.java");
            entry.setSize(source.length);
            tar.putArchiveEntry(entry);
            tar.write(source);
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }

    /** Corrects Ada's 50 points to 80. */
    static void correctAda(CourseFixture course) {
        try (Gradebook book = course.open()) {
            book.correct(
                    "kv",
                    book.ledger().counted("kv", "ada").getLast(),
                    Optional.empty(),
                    Optional.of(80_00),
                    Optional.empty(),
                    "Ada's appeal.");
        }
    }
}
