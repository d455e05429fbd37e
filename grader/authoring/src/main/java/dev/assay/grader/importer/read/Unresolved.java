package dev.assay.grader.importer.read;

import dev.assay.grader.importer.description.Coordinates;
import dev.assay.grader.importer.description.Field;
import java.nio.file.Path;
import java.util.Set;

/** Fields that exist only until a project and its modules have been combined. */
final class Unresolved {
    /** The other projects of the build that this one depends on. */
    static final Field<Path> MODULES = new Field<>("modules", Path.class);

    /** The dependencies that the main code does not compile against, but that users of the module need. */
    static final Field<Coordinates> EXPORTED = new Field<>("exported", Coordinates.class);

    /** The resources that users of the module get. */
    static final Field<Path> EXPORTED_RESOURCES = new Field<>("exportedResources", Path.class);

    static final Field<Coordinates> MIN_VERSIONS = new Field<>("minVersions", Coordinates.class);
    static final Field<Coordinates> FORCED_VERSIONS = new Field<>("forcedVersions", Coordinates.class);
    static final Set<Field<?>> ALL = Set.of(MODULES, EXPORTED, EXPORTED_RESOURCES, MIN_VERSIONS, FORCED_VERSIONS);

    private Unresolved() {}
}
