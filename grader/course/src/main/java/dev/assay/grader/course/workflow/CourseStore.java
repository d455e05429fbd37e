package dev.assay.grader.course.workflow;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreCheck;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Opens a course's grade database, and brings it up to date with the course file and its lists.
 *
 * @param place a file or a URL
 * @param isChosen whether staff have named this place themselves, in which case it may be an older copy
 * @param isBackedUp whether staff have confirmed a backup, without which an older PostgreSQL database is not converted
 * @param notices gets a message for each file that is read, and the warnings
 */
public record CourseStore(
        Optional<CourseFile> course, String place, boolean isChosen, boolean isBackedUp, Consumer<String> notices) {
    /** What opening the database does with the changes in the course's files. */
    public enum Use {
        IMPORT,
        /** Like {@link #IMPORT}, for a caller that loads the lab, and so finds out itself whether it is an older one. */
        GRADE,
        /** Applies them to a temporary copy of the database. */
        PREVIEW,
        IGNORE
    }

    /** An open database, which the caller closes. It has an effect if changed files were read. */
    public record Opened(Gradebook book, Optional<GradeEffect> effect) {}

    /** Ends the attempt to preview a course without copying its database. */
    private static final class FilesChanged extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** False only for a file that is not there. */
    public boolean mayExist() {
        return place.startsWith("jdbc:")
                || ClassStore.fileOf(place).map(Files::exists).orElse(true);
    }

    /** Throws a {@link StoreException} if the database is damaged, or the course has lost it. */
    public void check() throws IOException {
        if (course.isPresent()) {
            new CourseDatabase(course.get(), place, notices).check(isChosen);
        } else {
            StoreCheck.inspect(place);
        }
    }

    /** Opens or creates the database, without checking it or reading any file of the course. */
    public Gradebook connect() {
        Gradebook book = new Gradebook(Conversion.open(place, isBackedUp, notices));
        book.store()
                .networkFileSystem()
                .ifPresent(type -> notices.accept(
                        ("the grade database is on a network file system (%s), where SQLite can be corrupted if two"
                                        + " machines use it; use a local disk or PostgreSQL instead")
                                .formatted(type)));
        return book;
    }

    /**
     * Checks and opens the database, which is created if it does not exist.
     *
     * @param installedLabs the ids of the built-in labs and of those in {@code packs}
     * @throws Refusal if the course file or a class list cannot be used
     */
    public Opened open(Use use, List<Path> packs, List<String> installedLabs) throws IOException {
        course.flatMap(file -> file.nameCollision(installedLabs)).ifPresent(message -> {
            throw new Refusal(Topic.COURSE_FILE, message);
        });
        check();
        Gradebook book = connect();
        if (course.isEmpty()) {
            return new Opened(book, Optional.empty());
        }
        CourseFiles files = new CourseFiles(course.get(), use, packs, installedLabs);
        try {
            // The first course file replaces nothing, so any use may record it.
            boolean records = use == Use.IMPORT
                    || use == Use.GRADE
                    || book.store().position().isEmpty();
            Optional<GradeEffect> effect = records ? files.read(book, notices) : Optional.empty();
            new CourseDatabase(course.get(), place, notices).remember(book.store());
            if (use == Use.PREVIEW && !files.areRead(book, notices)) {
                book.close();
                book = Gradebook.copyOf(place);
                notices.accept(
                        "this is a preview with this folder's files; nothing is stored until you run `assay class update`");
                effect = files.read(book, message -> notices.accept(message.replaceFirst("^imported ", "read ")));
            }
            return new Opened(book, effect);
        } catch (IOException | RuntimeException e) {
            book.close();
            throw e;
        }
    }

    private record CourseFiles(CourseFile course, Use use, List<Path> packs, List<String> installedLabs) {
        Optional<GradeEffect> read(Gradebook book, Consumer<String> notices) throws IOException {
            CourseFolder folder = new CourseFolder(course, book, notices);
            List<GradeEffect.Watch> watch = new ArrayList<>();
            try {
                folder.recordStatements(() -> watch.add(new GradeEffect.Watch(book, installedLabs, Set.of())));
                folder.checkIsCurrent(packs).stream()
                        .filter(_ -> use != Use.GRADE)
                        .forEach(notices);
            } catch (UnusableDataException unfit) {
                throw new Refusal(Topic.COURSE_FILE, "%s: %s".formatted(course.file(), unfit.getMessage()));
            }
            return watch.stream().findFirst().map(one -> one.effect(List.of()));
        }

        /** Whether reading them would leave the database as it is. */
        boolean areRead(Gradebook book, Consumer<String> notices) throws IOException {
            book.store().beforeWrite(() -> {
                throw new FilesChanged();
            });
            try {
                List<String> messages = new ArrayList<>();
                read(book, messages::add);
                messages.forEach(notices);
                return true;
            } catch (FilesChanged changed) {
                return false;
            } finally {
                book.store().beforeWrite(() -> {});
            }
        }
    }
}
