package dev.assay.grader.course.write.feedback;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.CsvText;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.LabManifest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The feedback for a whole class: a folder for each student, a table for mail merge, and a package for the platform that
 * the submissions came from. The same store gives the same bytes.
 *
 * @param files all of it, by path
 * @param students how many get something
 * @param silent students without a graded submission, who get nothing
 * @param canvas how many are in Canvas' package; 0: there is none
 * @param moodle how many are in Moodle's package; 0: there is none
 * @param unreturned students with feedback that is in no package, though there is one
 * @param isThin whether most failures say only that an assertion failed
 */
public record ClassFeedback(
        Bundle files, int students, List<Student> silent, int canvas, int moodle, List<Student> unreturned, boolean isThin) {
    /** The file in a feedback folder that lists what was written, so that outdated files can be removed. */
    public static final String LIST = ".assay-feedback";

    /** The package for Canvas. */
    public static final String CANVAS = "canvas.zip";
    /** The package for Moodle. */
    public static final String MOODLE = "moodle.zip";

    private static final String TABLE = "feedback.csv";
    private static final String STUDENTS = "students/";

    /**
     * Writes the feedback for a lab.
     *
     * @param packages still empty; absent if none are wanted
     * @param audience {@link Audience#STUDENT} or {@link Audience#STUDENT_FULL}
     */
    public static ClassFeedback of(
            ClassStore store, LabManifest lab, List<Mark> marks, Optional<UploadPackages> packages, Audience audience) {
        FeedbackSettings settings = new FeedbackSettings(lab, audience, "");
        return of(store, settings, marks, packages, new RenderedFeedback(Path.of(""), ""));
    }

    /** Identifies what {@link #of} would write, without rendering it: the records, and where each is returned. */
    public static String digest(FeedbackSettings settings, List<Mark> marks, Optional<UploadPackages> packages) {
        return FeedbackRecord.digestOf(marks.stream()
                .map(mark -> List.of(FeedbackRecord.of(mark, settings), packages.map(all -> all.destination(mark))))
                .toList());
    }

    /** Writes the feedback for a lab, but renders only what {@code rendered} lacks, and adds it there. */
    public static ClassFeedback of(
            ClassStore store, FeedbackSettings settings, List<Mark> marks, Optional<UploadPackages> packages,
            RenderedFeedback rendered) {
        FolderNames folders = new FolderNames();
        Bundle files = new Bundle(Readers.STAFF);
        List<List<String>> table = new ArrayList<>(List.of(List.of("student", "name", "email", "folder", "feedback")));
        List<Student> silent = new ArrayList<>();
        List<Boolean> areBare = new ArrayList<>();
        for (Mark mark : marks) {
            FeedbackRecord.of(mark, settings).ifPresentOrElse(feedback -> {
                String digest = feedback.digest();
                StudentFeedback one = rendered.find(digest).orElseGet(() -> feedback.render(store));
                Student student = feedback.student();
                String folder = STUDENTS + folders.of(student.id());
                rendered.add(digest, folder, one);
                one.files().items().forEach((path, file) -> files.add(folder + "/" + path, file.bytes()));
                table.add(List.of(student.id(), student.name(), student.email(), folder, one.cell()));
                areBare.addAll(one.areBare());
                // A platform shows a group's file to every member, so it must not have one member's corrections.
                packages.filter(_ -> !mark.basis().isWithheld() || mark.reportedAttempt().isPresent()).ifPresent(all ->
                        all.add(mark, parcel(one), (_, _) -> parcel(feedback.forGroup().render(store))));
            }, () -> silent.add(mark.student()));
        }
        files.add(TABLE, CsvText.forSpreadsheet(table));
        packages.ifPresent(all -> all.addTo(files));
        return new ClassFeedback(
                files, table.size() - 1, List.copyOf(silent), packages.map(UploadPackages::canvas).orElse(0),
                packages.map(UploadPackages::moodle).orElse(0),
                packages.map(UploadPackages::unreturned).orElse(List.of()),
                2 * Collections.frequency(areBare, true) > areBare.size());
    }

    private static UploadPackages.Parcel parcel(StudentFeedback feedback) {
        return new UploadPackages.Parcel(feedback.files(), feedback.standaloneText());
    }
}
