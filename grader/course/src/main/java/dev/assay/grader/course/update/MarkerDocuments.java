package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.DesignHistory;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.write.DesignAnswer;
import dev.assay.grader.course.write.SkippedStudents;
import dev.assay.grader.course.write.feedback.SafePaths;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.GitBranch;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceHistory;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Readers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Copies design answers into markers' folders, and other documents, for which it reads the uploads again. */
public record MarkerDocuments(Gradebook book, Term term, String labId, Optional<CourseFile> course, Pushes pushes) {
    private static final Intake INTAKE = new Intake();
    private static final int MAX_BRANCHES = 20;
    private static final Documents NONE = new Documents("", new TreeMap<>(), new TreeMap<>());
    private static final String NOTES = "NOTES.txt";

    /** Reads the design answer of a push from GitHub, if it is not stored. */
    public interface Pushes {
        Documents design(Push push) throws UnusableDataException, Rejected;
    }

    /**
     * Fills the folders of {@code target} that are the keys of {@code marks}. It says which files may be missing, and
     * also writes that into each folder, because markers do not see the command's output.
     */
    public void copy(Map<String, Mark> marks, Path target, Consumer<String> say) throws IOException {
        SkippedStudents students = new SkippedStudents();
        Stream<Attempt> attempts = marks.values().stream().flatMap(mark -> attempts(mark).stream());
        try (Downloads downloads = new Downloads(book, labId, course, attempts)) {
            downloads.failures().forEach(say);
            for (String folder : marks.keySet()) {
                Set<String> notes = new LinkedHashSet<>();
                copy(marks.get(folder), downloads, target.resolve(folder), notes::add);
                notes.forEach(note -> students.add(note, folder));
                if (!notes.isEmpty()) {
                    new Bundle(Readers.STAFF)
                            .add(NOTES, String.join("\n", notes) + "\n")
                            .writeFolder(target.resolve(folder));
                }
            }
        }
        students.notes().forEach(say);
    }

    private void copy(Mark mark, Downloads downloads, Path folder, Consumer<String> note) throws IOException {
        try {
            DesignAnswer punctual = design(mark, false);
            write(punctual.newest(), folder.resolve("documents"), note);
            Documents lateFiles = design(mark, true).whole();
            if (!lateFiles.files().isEmpty() && !lateFiles.hasSameFiles(punctual.newest())) {
                write(lateFiles, folder.resolve("late-design"), note);
                note.accept("late-design has a design answer that was submitted late");
            }
            write(punctual.displaced(), folder.resolve("earlier-design"), note);
            if (!punctual.displaced().files().isEmpty()) {
                note.accept("earlier-design has files of an earlier design answer that the newest one lacks");
            }
            if (hasAnswerOnOtherBranch(mark, downloads)) {
                note.accept("an unmerged branch has another design answer, which was not copied; read it in the clone");
            }
            if (mark.attempt().filter(one -> !one.identity().hash().isEmpty()).isPresent()) {
                write(read(mark.attempt().get(), downloads, note), folder.resolve("documents"), note);
            } else {
                note.accept("only a design answer is copied from a commit, or an upload that an earlier release read");
            }
        } catch (UnusableDataException | Rejected e) {
            note.accept("documents may be missing, because " + e.getMessage());
        }
    }

    /** The design answer in the late work, or in the rest. */
    private DesignAnswer design(Mark mark, boolean late) throws UnusableDataException, Rejected {
        DesignHistory history = term.marking(labId).designs();
        DesignHistory.Versions versions = history.of(mark, late);
        for (Push push : term.pushes(mark).reversed()) {
            if (history.isLate(mark, push.pushedAt()) == late
                    && versions.newest().contains(DesignHistory.NOT_STORED)) {
                return DesignAnswer.of(pushes.design(push));
            }
        }
        return DesignAnswer.of(versions, book.store());
    }

    /** Whether a branch of the student's clone has an answer that the graded branch never had. */
    private boolean hasAnswerOnOtherBranch(Mark mark, Downloads downloads) throws Rejected {
        List<String> revisions = attempts(mark).stream()
                .flatMap(attempt -> downloads.of(attempt).stream())
                .flatMap(upload -> Downloads.revision(upload).stream())
                .distinct()
                .toList();
        for (String revision : revisions) {
            for (GitBranch branch : INTAKE.unmergedBranches(revision, MAX_BRANCHES)) {
                Documents other = INTAKE.design(branch.path());
                if (!other.files().isEmpty() && !wasAnswerOf(revision, other)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean wasAnswerOf(String revision, Documents answer) throws Rejected {
        for (SourceHistory.Commit commit : INTAKE.designChanges(revision).reversed()) {
            if (INTAKE.design(commit.path()).hasSameFiles(answer)) {
                return true;
            }
        }
        return false;
    }

    private List<Attempt> attempts(Mark mark) {
        return term.marking(labId).designs().attempts(mark);
    }

    private static Documents read(Attempt attempt, Downloads downloads, Consumer<String> note) throws Rejected {
        for (Upload one : downloads.of(attempt)) {
            Documents found =
                    INTAKE.documents(one.path(), attempt.identity().design().isEmpty());
            if (found.upload().equals(attempt.identity().hash())) {
                return found;
            }
        }
        note.accept("documents may be missing, because the download no longer holds an upload that counts");
        return NONE;
    }

    private static void write(Documents documents, Path folder, Consumer<String> note) throws IOException {
        Bundle files = new Bundle(Readers.STAFF);
        SafePaths paths = new SafePaths();
        documents.files().forEach((path, bytes) -> files.add(paths.of(path), bytes));
        files.writeFolder(folder);
        documents
                .omitted()
                .forEach((place, reason) -> note.accept("%s was not copied, because %s".formatted(place, reason)));
    }
}
