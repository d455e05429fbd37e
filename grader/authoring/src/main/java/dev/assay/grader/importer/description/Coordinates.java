package dev.assay.grader.importer.description;

import java.util.List;
import java.util.stream.Stream;

/**
 * A library. The version is empty if the build leaves it to a parent or a bill of materials.
 *
 * @param type like the classifier, empty for the default
 * @param isForMain whether the main code is compiled against it, and not only the tests
 */
public record Coordinates(
        String group,
        String artifact,
        String version,
        String type,
        String classifier,
        List<Coordinates> exclusions,
        boolean isForMain) {
    public Coordinates {
        exclusions = List.copyOf(exclusions);
    }

    public Coordinates(String group, String artifact, String version) {
        this(group, artifact, version, "", "", List.of(), false);
    }

    public Coordinates with(String otherVersion, boolean forMain) {
        return new Coordinates(group, artifact, otherVersion, type, classifier, exclusions, forMain);
    }

    @Override
    public String toString() {
        return group + ":" + artifact + ":" + version;
    }

    /** The group and the artifact. */
    public String library() {
        return group + ":" + artifact;
    }

    /** This library without one of its own dependencies. */
    public Coordinates excluding(Coordinates other) {
        return new Coordinates(
                group,
                artifact,
                version,
                type,
                classifier,
                Stream.concat(exclusions.stream(), Stream.of(other)).toList(),
                isForMain);
    }

    /** Fills in what this declaration leaves to Maven's dependency management. */
    public Coordinates managedBy(List<Coordinates> managed) {
        return managed.stream()
                .filter(one -> one.toString().startsWith(group + ":" + artifact + ":")
                        && one.classifier().equals(classifier))
                .findFirst()
                .map(one -> new Coordinates(
                        group,
                        artifact,
                        version.isEmpty() ? one.version() : version,
                        type,
                        classifier,
                        exclusions.isEmpty() ? one.exclusions() : exclusions,
                        isForMain && (one.isForMain() || !version.isEmpty())))
                .orElse(this);
    }
}
