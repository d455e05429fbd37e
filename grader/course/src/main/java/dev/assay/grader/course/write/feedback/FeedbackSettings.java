package dev.assay.grader.course.write.feedback;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.input.lab.LabManifest;
import java.util.List;

/** What all students' feedback for one assignment has in common. Create it once, because it hashes the manifest. */
public final class FeedbackSettings {
    private final LabManifest lab;
    private final Audience audience;
    private final String digest;

    /**
     * Creates the settings.
     *
     * @param lab decides what students learn of each hidden test
     * @param audience {@link Audience#STUDENT}, or {@link Audience#STUDENT_FULL} once {@link FullFeedback} allows it
     * @param graderVersion identifies the program that renders, so that no cached file outlives an upgrade
     * @throws IllegalArgumentException if the audience is staff
     */
    public FeedbackSettings(LabManifest lab, Audience audience, String graderVersion) {
        if (audience == Audience.INSTRUCTOR) {
            throw new IllegalArgumentException("feedback is for students, so it cannot have the instructor's view");
        }
        this.lab = lab;
        this.audience = audience;
        digest = FeedbackRecord.digestOf(List.of(lab.json(), audience, graderVersion));
    }

    LabManifest lab() {
        return lab;
    }

    Audience audience() {
        return audience;
    }

    String digest() {
        return digest;
    }
}
