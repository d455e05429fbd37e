package dev.assay.grader.course.feedback;

import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.Student;
import dev.assay.grader.course.Submission;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.score.Audience;
import dev.assay.grader.score.RuleSentences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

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
 */
public record ClassFeedback(
        Bundle files, int students, List<Student> silent, int canvas, int moodle, List<Student> unreturned) {
    /** The package for Canvas. */
    public static final String CANVAS = "canvas.zip";
    /** The package for Moodle. */
    public static final String MOODLE = "moodle.zip";

    private static final String TABLE = "feedback.csv";
    private static final String STUDENTS = "students/";

    /**
     * Makes it.
     *
     * @param store what is on file
     * @param lab says what students may see
     * @param marks of everybody, for this lab
     * @param submissions what was graded, as the platform has given it; empty if no package is asked for
     * @throws UnusableDataException if no platform has named anything in it
     */
    public static ClassFeedback of(
            ClassStore store, LabManifest lab, List<Mark> marks, Optional<Path> submissions)
            throws IOException, UnusableDataException {
        return of(store, lab, marks, submissions, Audience.STUDENT);
    }

    /** @deprecated the sentences are not used; see {@link #of(ClassStore, LabManifest, List, Optional)} */
    @Deprecated
    public static ClassFeedback of(
            ClassStore store, LabManifest lab, RuleSentences unused, List<Mark> marks, Optional<Path> submissions)
            throws IOException, UnusableDataException {
        return of(store, lab, marks, submissions);
    }

    /**
     * The same as {@link #of(ClassStore, LabManifest, List, Optional)} at another feedback level.
     *
     * @param audience {@link Audience#STUDENT} or {@link Audience#STUDENT_FULL}
     */
    public static ClassFeedback of(
            ClassStore store, LabManifest lab, List<Mark> marks, Optional<Path> submissions, Audience audience)
            throws IOException, UnusableDataException {
        Optional<PlatformNames> names = Optional.empty();
        if (submissions.isPresent()) {
            names = Optional.of(PlatformNames.in(submissions.get()));
            if (names.get().isEmpty()) {
                throw new UnusableDataException(("%s contains no file names in Canvas or Moodle format; pass the"
                        + " original download, or the roster that lists its files")
                        .formatted(submissions.get()));
            }
        }
        FeedbackWriter writer = new FeedbackWriter(store, lab, audience);
        Packages all = new Packages(names, store.ledger(), writer);
        marks.forEach(mark -> writer.write(mark)
                .ifPresentOrElse(one -> all.add(mark, one), () -> all.silent.add(mark.student())));
        return all.feedback();
    }

    /** Puts what students get where it belongs, one after the other. */
    private static final class Packages {
        private final Optional<PlatformNames> names;
        private final FolderNames folders = new FolderNames();
        private final Bundle files = new Bundle();
        private final Ledger ledger;
        private final FeedbackWriter writer;
        private final Map<String, Bundle> canvas = new TreeMap<>();
        private final Map<String, Bundle> moodle = new TreeMap<>();
        private final List<List<String>> table = new ArrayList<>(
                List.of(List.of("student", "name", "email", "folder", "feedback")));
        private final List<Student> silent = new ArrayList<>();
        private final List<Student> unreturned = new ArrayList<>();
        private int inCanvas;
        private int inMoodle;

        Packages(Optional<PlatformNames> names, Ledger ledger, FeedbackWriter writer) {
            this.ledger = ledger;
            this.writer = writer;
            this.names = names;
        }

        void add(Mark mark, StudentFeedback one) {
            Student student = one.student();
            String folder = STUDENTS + folders.of(student.id());
            one.files().items().forEach((path, file) -> files.add(folder + "/" + path, file.bytes()));
            table.add(List.of(
                    cell(student.id()), cell(student.name()), cell(student.email()), folder, cell(one.text())));
            Person person = ledger.classList().withId(student.id()).orElseThrow();
            List<Submission> own = ledger.counted(mark.labId(), student.id());
            Optional<String> file = names.flatMap(known -> known.canvas(person, own));
            Optional<String> place = names.flatMap(known -> known.moodle(person, own));
            // A platform shows a group's file to every member, so it must not have one member's corrections.
            BinaryOperator<Bundle> forGroup = (first, next) -> writer.writeForGroup(mark).orElseThrow().files();
            if (file.isPresent()) {
                canvas.merge(file.get(), one.files(), forGroup);
                inCanvas++;
            }
            if (place.isPresent()) {
                moodle.merge(place.get(), one.files(), forGroup);
                inMoodle++;
            }
            if (names.isPresent() && file.isEmpty() && place.isEmpty()) {
                unreturned.add(student);
            }
        }

        ClassFeedback feedback() {
            files.add(TABLE, csv(table));
            if (inCanvas > 0) {
                Bundle all = new Bundle();
                // Canvas gives it back under the name of what was handed in, so it has to be of the same kind.
                canvas.forEach((name, own) -> all.add(
                        name, PlatformNames.isZip(name) ? own.zipped() : own.items().get(StudentFeedback.TEXT).bytes()));
                files.add(CANVAS, all.zipped());
            }
            if (inMoodle > 0) {
                Bundle all = new Bundle();
                moodle.forEach((name, own) -> own.items().forEach((path, item) -> all.add(name + "/" + path, item.bytes())));
                files.add(MOODLE, all.zipped());
            }
            return new ClassFeedback(
                    files, table.size() - 1, List.copyOf(silent), inCanvas, inMoodle, List.copyOf(unreturned));
        }

        /** No spreadsheet takes it for a formula. */
        private static String cell(String text) {
            return !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
        }

        private static String csv(List<List<String>> rows) {
            StringBuilder text = new StringBuilder("\uFEFF"); // without which Excel takes it for another encoding
            try (CSVPrinter printer = new CSVPrinter(text, CSVFormat.DEFAULT)) {
                for (List<String> row : rows) {
                    printer.printRecord(row);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("memory cannot fail to be written", e);
            }
            return text.toString();
        }
    }
}
