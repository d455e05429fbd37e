package dev.assay.grader.course.update;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.read.submissions.UploadFinder;
import dev.assay.grader.input.intake.Intake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds stored attempts in an assignment's downloads and the server's uploads, for the files that are not sources. */
final class Downloads implements AutoCloseable {
    private final List<UploadFinder> finders = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Gradebook book;
    private final TemporaryFolder temporary = new TemporaryFolder();
    private final Map<String, Path> unpacked = new HashMap<>();

    /** Opens the places that the course file names, and those from which these attempts were read. */
    Downloads(Gradebook book, String labId, Optional<CourseFile> course, Stream<Attempt> attempts) throws IOException {
        this.book = book;
        Set<Path> places = new LinkedHashSet<>();
        attempts.filter(attempt -> !attempt.isServerUpload())
                .map(attempt -> attempt.provenance().run().source().name())
                .filter(name -> !name.isEmpty())
                .map(name -> course.map(one -> one.file().resolveSibling(name)).orElseGet(() -> Path.of(name)))
                .forEach(places::add);
        Optional<CourseFile.LabSettings> lab = course.flatMap(file -> file.lab(labId));
        lab.ifPresent(settings -> places.addAll(settings.submissions()));
        Optional<String> prefix = lab.flatMap(CourseFile.LabSettings::repositoryPrefix);
        Imports imports = new Imports(book, labId, new Intake(), _ -> List.of());
        for (Path place : places.stream().filter(Files::exists).toList()) {
            try {
                // The attempts' times are in the database, so any time zone will do.
                finders.add(imports.find(place, Optional.of(ZoneOffset.UTC), Optional.empty(), prefix, 0));
            } catch (UnusableDataException e) {
                failures.add("no files were copied from %s: %s".formatted(place, e.getMessage()));
            } catch (IOException | RuntimeException e) {
                close();
                throw e;
            }
        }
    }

    /** A message for each place that cannot be read. */
    List<String> failures() {
        return failures;
    }

    /** The uploads that are now where an attempt came from. Their content may have changed since. */
    List<Upload> of(Attempt attempt) {
        if (attempt.isServerUpload()) {
            Path archive = unpacked.computeIfAbsent(attempt.stored().uploadId().orElseThrow(), this::unpack);
            return List.of(
                    new Upload(attempt.student(), archive.toString(), attempt.storedAt(), attempt.origin(), 0, 0));
        }
        return finders.stream()
                .flatMap(finder -> finder.uploads().stream())
                .filter(upload -> upload.origin().equals(attempt.origin()))
                .toList();
    }

    private Path unpack(String id) {
        try {
            return UploadFiling.unpack(id, book.store().uploads(), temporary);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Present for a clone, and for a row that names a revision but no time: their commits are the attempts. */
    static Optional<String> revision(Upload upload) {
        if (upload.stored("").uploadId().isPresent()) {
            return Optional.empty();
        }
        if (upload.line() == 0 && Identifier.parse(upload.student().id()).kind() == Identifier.Kind.GITHUB) {
            return Optional.of("git:" + upload.path() + "@HEAD");
        }
        boolean isHistory =
                upload.path().startsWith("git:") && upload.submittedAt().isEmpty();
        return isHistory ? Optional.of(upload.path()) : Optional.empty();
    }

    @Override
    public void close() {
        try (temporary) {
            finders.forEach(UploadFinder::close);
        }
    }
}
