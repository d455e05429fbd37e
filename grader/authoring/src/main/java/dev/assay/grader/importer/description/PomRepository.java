package dev.assay.grader.importer.description;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Provides the parent poms that are not part of a project. */
@FunctionalInterface
public interface PomRepository {
    PomRepository NONE = (_, _) -> Optional.empty();

    /** The text of a pom, or empty if it is unavailable. The project's own repositories are URLs by id. */
    Optional<String> find(Coordinates pom, Map<String, String> repositories) throws IOException;
}
