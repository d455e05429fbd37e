package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.io.Bundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** The zip files with which Canvas and Moodle return files to all students at once. */
public final class UploadPackages {
    private final PlatformNames names;
    private final Ledger ledger;
    private final Map<String, Parcel> canvas = new TreeMap<>();
    private final Map<String, Parcel> moodle = new TreeMap<>();
    private final List<Student> unreturned = new ArrayList<>();
    private final List<String> withOtherFileType = new ArrayList<>();
    private int inCanvas;
    private int inMoodle;

    /**
     * What one student or group gets.
     *
     * @param text what is returned instead of the files where Canvas accepts only a text
     */
    public record Parcel(Bundle files, String text) {}

    /**
     * Starts empty packages.
     *
     * @param submissions the platform's download, or a roster whose paths point into it
     * @throws UnusableDataException if no platform has named anything in it
     */
    public UploadPackages(Path submissions, Ledger ledger) throws IOException, UnusableDataException {
        this.names = PlatformNames.in(submissions);
        this.ledger = ledger;
        if (names.isEmpty()) {
            throw new UnusableDataException(("%s contains no file names in Canvas or Moodle format; pass the"
                            + " original download, or the submission list that lists its files")
                    .formatted(submissions));
        }
    }

    private UploadPackages(PlatformNames names, Ledger ledger) {
        this.names = names;
        this.ledger = ledger;
    }

    /** Empty packages for the names of a lab's stored submissions; none if no platform has named them. */
    public static Optional<UploadPackages> ofStored(ClassStore store, Ledger ledger, String labId) {
        PlatformNames names = PlatformNames.of(origins(store, ledger, labId));
        return names.isEmpty() ? Optional.empty() : Optional.of(new UploadPackages(names, ledger));
    }

    /** The paths of a lab's stored submissions, the latest run first. */
    private static Stream<String> origins(ClassStore store, Ledger ledger, String labId) {
        return ledger.runs(labId).reversed().stream()
                .flatMap(run -> store.readings().rows(run, Set.of()).stream())
                .map(Submission::origin);
    }

    /**
     * Adds a student's files.
     *
     * @param forGroup combines them with those of another member, because a platform shows a group one set of files
     */
    public void add(Mark mark, Parcel parcel, BinaryOperator<Parcel> forGroup) {
        Destination destination = destination(mark);
        Optional<String> file = destination.canvasFile();
        Optional<String> folder = destination.moodleFolder();
        if (file.isPresent() && ReturnedType.of(file.get()) == ReturnedType.NOTHING) {
            withOtherFileType.add(mark.student().label());
        } else if (file.isPresent()) {
            canvas.merge(file.get(), parcel, forGroup);
            inCanvas++;
        }
        if (folder.isPresent()) {
            moodle.merge(folder.get(), parcel, forGroup);
            inMoodle++;
        }
        if (file.isEmpty() && folder.isEmpty()) {
            unreturned.add(mark.student());
        }
    }

    /** The names by which the platforms know whose files they get. */
    record Destination(Optional<String> canvasFile, Optional<String> moodleFolder) {}

    Destination destination(Mark mark) {
        Person person = ledger.classList().withId(mark.student().id()).orElseThrow();
        List<Attempt> own = mark.basis().isWithheld()
                ? mark.basis().standing().attempts()
                : ledger.counted(mark.labId(), mark.student().id());
        return new Destination(names.canvas(person, own), names.moodle(person, own));
    }

    /** Adds the packages that have something in them to a folder. */
    public void addTo(Bundle folder) {
        if (inCanvas > 0) {
            Bundle all = new Bundle();
            canvas.forEach((name, parcel) -> all.add(
                    name,
                    switch (ReturnedType.of(name)) {
                        case ZIP -> parcel.files().zipped();
                        case JAVA_COMMENT ->
                            parcel.text().replaceAll("(?m)^", "// ").getBytes(StandardCharsets.UTF_8);
                        case TEXT -> parcel.text().getBytes(StandardCharsets.UTF_8);
                        case NOTHING -> throw new IllegalStateException(name + " cannot hold feedback");
                    }));
            folder.add(ClassFeedback.CANVAS, all.zipped());
        }
        if (inMoodle > 0) {
            Bundle all = new Bundle();
            moodle.forEach((name, parcel) ->
                    parcel.files().items().forEach((path, item) -> all.add(name + "/" + path, item.bytes())));
            folder.add(ClassFeedback.MOODLE, all.zipped());
        }
    }

    /** Names the students to whom Canvas cannot return a file that opens; empty if there are none. */
    public Optional<String> fileTypeNote() {
        return Optional.of(withOtherFileType)
                .filter(labels -> !labels.isEmpty())
                .map(labels ->
                        "not in canvas.zip, because they uploaded no .zip, .java or text file under whose name Canvas could return it;"
                                + " attach their files from the students folder to a comment: "
                                + String.join(", ", labels));
    }

    /** The number of students in the package for Canvas. */
    public int canvas() {
        return inCanvas;
    }

    /** The number of students in the package for Moodle. */
    public int moodle() {
        return inMoodle;
    }

    /** The students who are in no package, because the download has no submission of theirs. */
    public List<Student> unreturned() {
        return List.copyOf(unreturned);
    }
}
