package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.course.write.feedback.SafePaths;
import dev.assay.grader.intake.Documents;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.io.Readers;
import dev.assay.grader.publish.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Copies the documents of the counted uploads into markers' folders. They are not stored, so it reads the downloads again. */
public final class MarkerDocuments {
    private final Gradebook book;
    private final String labId;
    private final Optional<CourseFile> course;
    private final Intake intake = new Intake();
    private final SkippedStudents notes = new SkippedStudents();

    public MarkerDocuments(Gradebook book, String labId, Optional<CourseFile> course) {
        this.book = book;
        this.labId = labId;
        this.course = course;
    }

    /**
     * Writes {@code documents/} into each folder whose upload has any, and says which may be missing.
     *
     * @param attempts by the name of their folder in {@code target}
     */
    public void copy(Map<String, Attempt> attempts, Path target, Consumer<String> say) throws IOException {
        Map<String, Attempt> left = new LinkedHashMap<>();
        Set<Path> places = new LinkedHashSet<>();
        attempts.forEach((folder, attempt) -> {
            if (hash(attempt).isEmpty()) {
                notes.add(
                        "no documents were copied, because the upload is a commit or was read by an earlier release",
                        folder);
            } else {
                left.put(folder, attempt);
                String name = attempt.provenance().run().source().name();
                places.add(course.map(file -> file.file().resolveSibling(name)).orElseGet(() -> Path.of(name)));
            }
        });
        course.flatMap(file -> file.lab(labId)).ifPresent(lab -> places.addAll(lab.submissions()));
        for (Path place : places) {
            if (!left.isEmpty() && Files.exists(place)) {
                try {
                    copyFrom(place, left, target);
                } catch (UnusableDataException e) {
                    say.accept("no documents were copied from %s: %s".formatted(place, e.getMessage()));
                }
            }
        }
        left.keySet()
                .forEach(folder -> notes.add(
                        "no documents were copied, because the download no longer holds the upload that counts",
                        folder));
        notes.notes().forEach(say);
    }

    private static String hash(Attempt attempt) {
        return attempt.receipt().map(receipt -> receipt.identity().hash()).orElse("");
    }

    /** Removes the attempts that it finds from {@code left}. Times play no part, so any time zone will do. */
    private void copyFrom(Path place, Map<String, Attempt> left, Path target)
            throws IOException, UnusableDataException {
        Imports imports = new Imports(book, labId, intake, _ -> List.of());
        Optional<String> prefix =
                course.flatMap(file -> file.lab(labId)).flatMap(CourseFile.LabSettings::repositoryPrefix);
        try (UploadFinder finder = imports.find(place, Optional.of(ZoneOffset.UTC), Optional.empty(), prefix, 1)) {
            for (Upload upload : finder.uploads()) {
                List<String> folders = left.keySet().stream()
                        .filter(folder -> left.get(folder).origin().equals(upload.origin()))
                        .toList();
                Optional<Documents> documents = folders.isEmpty() ? Optional.empty() : read(upload, folders.getFirst());
                for (String folder : folders) {
                    if (documents.map(Documents::upload).equals(Optional.of(hash(left.get(folder))))) {
                        write(documents.orElseThrow(), folder, target);
                        left.remove(folder);
                    }
                }
            }
        }
    }

    private Optional<Documents> read(Upload upload, String folder) {
        try {
            return Optional.of(intake.documents(upload.path()));
        } catch (Rejected e) {
            notes.add("the upload cannot be read", folder);
            return Optional.empty();
        }
    }

    private void write(Documents documents, String folder, Path target) throws IOException {
        Bundle files = new Bundle(Readers.STAFF);
        SafePaths paths = new SafePaths();
        documents.files().forEach((path, bytes) -> files.add(folder + "/documents/" + paths.of(path), bytes));
        files.writeFolder(target);
        if (documents.omitted() > 0) {
            notes.add(
                    "some documents cannot be read, or exceed the limit of %d MB and %d files"
                            .formatted(Documents.MAX_BYTES >> 20, Documents.MAX_FILES),
                    folder);
        }
    }
}
