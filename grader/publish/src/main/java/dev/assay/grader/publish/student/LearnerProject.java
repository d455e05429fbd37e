package dev.assay.grader.publish.student;

import dev.assay.grader.core.update.StudentProject;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.site.SpoilerPage;
import java.io.IOException;
import java.util.Optional;

/**
 * The project of {@code assay start}. For a built-in lab, it also has the closed tests and a {@link SpoilerPage}. A pack's
 * lab belongs to a course, so its project has only what that course could publish with open tests.
 */
public record LearnerProject(Installation installation, Lab lab) {
    /** The path of the project's spoiler page; empty for a pack's lab. */
    public Optional<String> spoilerPage() {
        String id = lab.manifest().id();
        return installation.packOf(id).isPresent() ? Optional.empty() : Optional.of(StudentProject.spoilerPage(id));
    }

    /**
     * All files of the project. The page is part of its edition, so an update treats it like the handout.
     *
     * @throws IOException if something cannot be read
     */
    public Bundle bundle() throws IOException {
        Optional<String> page = spoilerPage();
        if (page.isEmpty()) {
            return new StudentPackage(installation, lab, new StudentPackage.Contents(true, true)).bundle();
        }
        String section =
                Resources.text(LearnerProject.class, "spoilers.md.template").replace("@page@", page.get());
        return new StudentPackage(installation, lab, StudentPackage.Contents.FOR_LEARNER)
                .withReadmeSection(section)
                .bundle(new Bundle().add(page.get(), SpoilerPage.of(installation, lab.manifest())), Optional.empty());
    }
}
