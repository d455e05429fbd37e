package dev.assay.grader.importer.description;

import java.nio.file.Path;
import java.util.Set;

/** Fields that exist only until a project and its modules have been combined. */
public final class Unresolved {
    /** The other projects of the build that this one depends on. */
    public static final Field<Path> MODULES = Field.list("modules", Path.class);

    /** The dependencies that the main code does not compile against, but that users of the module need. */
    public static final Field<Coordinates> EXPORTED = Field.list("exported", Coordinates.class);

    /** The resources that users of the module get. */
    public static final Field<Path> EXPORTED_RESOURCES = Field.list("exportedResources", Path.class);

    public static final Field<Coordinates> MIN_VERSIONS = Field.list("minVersions", Coordinates.class);
    public static final Field<Coordinates> FORCED_VERSIONS = Field.list("forcedVersions", Coordinates.class);
    public static final Set<Field<?>> ALL =
            Set.of(MODULES, EXPORTED, EXPORTED_RESOURCES, MIN_VERSIONS, FORCED_VERSIONS);

    private Unresolved() {}
}
