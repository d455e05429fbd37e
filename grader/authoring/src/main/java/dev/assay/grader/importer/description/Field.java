package dev.assay.grader.importer.description;

import dev.assay.grader.lab.JUnitRuntime;
import java.nio.file.Path;

/**
 * A field of a {@link ProjectDescription}. Paths are absolute. A field that is named like an option has its meaning.
 *
 * @param <T> the type of its values, which are immutable
 */
public record Field<T>(String name, Class<T> type) {

    /** The folders of the main code. Without any, sources may be anywhere in the project. */
    public static final Field<Path> MAIN_SOURCES = new Field<>("mainSources", Path.class);

    public static final Field<Path> TEST_SOURCES = new Field<>("testSources", Path.class);

    /** Further source sets, whose classes are imported only if they are used or selected. */
    public static final Field<Path> OTHER_SOURCES = new Field<>("otherSources", Path.class);

    /** The sources of other modules. */
    public static final Field<Path> SHARED = new Field<>("shared", Path.class);

    /** The folders on the tests' class path. Of two files with one name, the later one counts. */
    public static final Field<Path> RESOURCES = new Field<>("resources", Path.class);

    public static final Field<Path> SOLUTION = new Field<>("solution", Path.class);
    public static final Field<Path> STARTER = new Field<>("starter", Path.class);

    /** Globs for the only test files to import. */
    public static final Field<String> TESTS = new Field<>("tests", String.class);

    public static final Field<String> HIDDEN = new Field<>("hidden", String.class);
    public static final Field<String> PUBLIC = new Field<>("public", String.class);
    public static final Field<String> SUPPLIED = new Field<>("supplied", String.class);
    public static final Field<Surefire> SELECTION = new Field<>("selection", Surefire.class);
    public static final Field<CaseOptions> CASES = new Field<>("cases", CaseOptions.class);

    /** A contest package's flags for comparing output, by the name of a case or its folder; "." for all cases. */
    public static final Field<Setting> VALIDATOR_FLAGS = new Field<>("validatorFlags", Setting.class);

    /** Arguments as in a file NAME.args, by the same names. */
    public static final Field<Setting> CASE_ARGUMENTS = new Field<>("caseArguments", Setting.class);

    /** Files and folders that only look like cases, by their paths from the folder of the cases. */
    public static final Field<String> NOT_CASES = new Field<>("notCases", String.class);

    /** What a contest package needs that Assay cannot do. Any value stops the import. */
    public static final Field<String> UNSUPPORTED = new Field<>("unsupported", String.class);

    public static final Field<Coordinates> DEPENDENCIES = new Field<>("dependencies", Coordinates.class);

    /** Bills of materials, and parents outside the project. Only their versions are used. */
    public static final Field<Coordinates> PLATFORMS = new Field<>("platforms", Coordinates.class);

    public static final Field<Jar> JARS = new Field<>("jars", Jar.class);

    /** The jars to leave out of the folders in {@link #JARS}. */
    public static final Field<Path> EXCLUDED_JARS = new Field<>("excludedJars", Path.class);

    /** The addresses of further Maven repositories, by id. */
    public static final Field<Setting> REPOSITORIES = new Field<>("repositories", Setting.class);

    /** The system properties of the tests. */
    public static final Field<Setting> PROPERTIES = new Field<>("properties", Setting.class);

    public static final Field<Integer> RELEASE = new Field<>("release", Integer.class);
    public static final Field<JUnitRuntime> RUNTIME = new Field<>("runtime", JUnitRuntime.class);
    public static final Field<Boolean> SKIP_FAILING = new Field<>("skipFailing", Boolean.class);
    public static final Field<Boolean> CHECKSTYLE = new Field<>("usesCheckstyle", Boolean.class);
    public static final Field<Boolean> PREVIEW = new Field<>("usesPreview", Boolean.class);
    public static final Field<String> PROCESSORS = new Field<>("annotationProcessors", String.class);

    /** The settings for tests that the import does not apply. */
    public static final Field<String> IGNORED = new Field<>("ignored", String.class);

    /** The declarations that could not be understood, each with its file. */
    public static final Field<String> UNREAD = new Field<>("unread", String.class);
}
