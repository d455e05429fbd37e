package dev.assay.grader.course.update;

import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.store.History;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.ResourceVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Remembers every version of a lab's resources, so that a student who still has an earlier one has not edited it. */
public record PublishedResources(History history, String labId) {
    /** The setting with the digest of the last lab whose resources were recorded. */
    private static final String LAST_LAB = "resources of lab";

    /**
     * Adds the versions that a lab has, and those that its imports have replaced.
     *
     * @param sources the lab's folder in its pack; empty if only the built lab is here
     */
    public void record(String labDigest, Supplier<Intake> intake, Optional<Path> sources) throws IOException {
        if (history.setting(labId, LAST_LAB).equals(Optional.of(labDigest))) {
            return;
        }
        Set<String> versions = new TreeSet<>(Setting.words(history.setting(labId, Setting.PUBLISHED_RESOURCES)));
        versions.addAll(intake.get().resourceVersions());
        if (sources.isPresent()) {
            versions.addAll(ResourceVersions.replacedIn(sources.get()));
        }
        if (!versions.isEmpty()) {
            history.record(labId, Setting.PUBLISHED_RESOURCES, String.join(" ", versions));
            history.record(labId, LAST_LAB, labDigest);
        }
    }
}
