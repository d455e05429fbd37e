package dev.assay.grader.course.workflow;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.feedback.ClassFeedback;
import dev.assay.grader.course.write.feedback.FeedbackSettings;
import dev.assay.grader.course.write.feedback.RenderedFeedback;
import dev.assay.grader.course.write.feedback.UploadPackages;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.io.Readers;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Keeps {@code feedback/LAB} in the course folder in step with the grades. */
public record FeedbackFolder(CourseFile course, ClassStore store, Ledger ledger, Consumer<String> say) {
    /** Written last. It holds the {@link RenderedFeedback}, and then the {@link ClassFeedback#digest}. */
    private static final String STAMP = ".assay-grades";

    /** Follows the digest once staff have been told that this feedback is thin. */
    private static final String NOTED = " thin";

    /** Whether an update has written feedback for any lab of a course. */
    static boolean exists(CourseFile course) {
        Path top = course.file().resolveSibling("feedback");
        return course.labs().keySet().stream()
                .anyMatch(id -> Files.exists(top.resolve(id).resolve(STAMP)));
    }

    /** Whether {@code class update} keeps a folder in step with the grades. */
    public static boolean isKeptByUpdate(Path folder) {
        return Files.exists(folder.resolve(STAMP));
    }

    /**
     * Writes a lab's feedback unless it is up to date.
     *
     * @param inputs identify the program; if it has changed, no student's files are reused
     * @return whether the folder could be used
     */
    boolean update(String name, LabManifest lab, GradeInputs inputs, List<Mark> marks, boolean isFull)
            throws IOException {
        Path top = course.file().resolveSibling("feedback");
        Path out = top.resolve(name);
        FeedbackSettings settings =
                new FeedbackSettings(lab, isFull ? Audience.STUDENT_FULL : Audience.STUDENT, inputs.graderVersion());
        Optional<UploadPackages> packages = UploadPackages.ofStored(store, ledger, name);
        String stamp = ClassFeedback.digest(settings, marks, packages);
        byte[] stored = Files.isRegularFile(out.resolve(STAMP)) ? Files.readAllBytes(out.resolve(STAMP)) : new byte[0];
        String old = new String(stored, StandardCharsets.UTF_8);
        int lastLine = old.lastIndexOf('\n') + 1;
        String earlier = old.substring(lastLine);
        if (earlier.startsWith(stamp)
                && Files.readAllLines(out.resolve(ClassFeedback.LIST)).stream()
                        .map(out::resolve)
                        .allMatch(Files::exists)) {
            return true;
        }
        PublishedFolder folder = new PublishedFolder(out, ClassFeedback.LIST);
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            say.accept("no feedback was written: " + objection.get());
            return false;
        }
        PublishedFolder parent = new PublishedFolder(top, ClassFeedback.LIST);
        if (!parent.isPublished() && parent.objection().isEmpty()) {
            // This is also the default folder of `class feedback`, which refuses a folder without its list.
            Files.createFile(Files.createDirectories(top).resolve(ClassFeedback.LIST));
        }
        Files.deleteIfExists(out.resolve(STAMP));
        RenderedFeedback rendered =
                new RenderedFeedback(out, old.substring(0, lastLine).strip());
        ClassFeedback feedback = ClassFeedback.of(store, settings, marks, packages, rendered);
        folder.write(feedback.files());
        boolean wasNoted = earlier.endsWith(NOTED);
        String text = rendered.text() + "\n" + stamp + (wasNoted || feedback.isThin() ? NOTED : "");
        Readers.STAFF.write(out.resolve(STAMP), text.getBytes(StandardCharsets.UTF_8));
        say.accept("wrote %s for %s".formatted(out, Wording.count(feedback.students(), "student")));
        if (feedback.isThin() && !wasNoted) {
            say.accept("note: %s: most failures tell students only that an assertion failed. %s"
                    .formatted(name, Wording.THIN_FEEDBACK_REMEDIES));
        }
        if (!feedback.unreturned().isEmpty()) {
            say.accept(
                    "not in the upload zip, because their work is not from the platform, or is missing or withdrawn: "
                            + feedback.unreturned().stream().map(Student::label).collect(Collectors.joining(", ")));
        }
        packages.flatMap(UploadPackages::fileTypeNote).ifPresent(say);
        return true;
    }

    /** Removes the feedback of renamed assignments, and of removed ones once that is accepted. Other files stay. */
    void removeStale(Term term) throws IOException {
        Set<String> names = new TreeSet<>(ledger.renames().keySet());
        names.addAll(course.labs().keySet());
        if (term.problems().stream().noneMatch(problem -> problem.type() == ProblemType.RENAMED_ASSIGNMENT)) {
            names.addAll(ledger.labs());
        }
        for (String name : names) {
            Path out = course.file().resolveSibling("feedback").resolve(name);
            if (!term.labs().contains(name) && Files.exists(out.resolve(STAMP))) {
                new PublishedFolder(out, ClassFeedback.LIST).write(new Bundle());
                Files.delete(out.resolve(ClassFeedback.LIST));
                Files.delete(out.resolve(STAMP));
                say.accept("removed the outdated feedback in " + out
                        + (out.toFile().delete() ? "" : "; other files remain"));
            }
        }
    }
}
