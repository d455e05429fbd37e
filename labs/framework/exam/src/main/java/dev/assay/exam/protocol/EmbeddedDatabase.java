package dev.assay.exam.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The databases that a lab can run inside its test process, and the methods through which SQL or a URL can make each of
 * them run other code. The test process disables these methods, so no setting of a connection can enable them again.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists are never changed.
public enum EmbeddedDatabase {
    SQLITE("SQLite", "org/sqlite/JDBC", new Route("org/sqlite/core/NativeDB", "enable_load_extension\\(Z\\)I")),
    H2(
            "H2",
            "org/h2/Driver",
            // Aliases, triggers, aggregates, table engines and listeners all name a class.
            new Route("org/h2/util/JdbcUtils", "loadUserClass\\(Ljava/lang/String;\\).*"),
            new Route("org/h2/util/SourceCompiler", "setSource\\(.*"),
            new Route("org/h2/util/JdbcUtils", "deserialize\\(.*"),
            new Route("org/h2/mvstore/type/ObjectDataType", "deserialize\\(.*"),
            // A student's own driver could then answer the tests' queries.
            new Route("org/h2/Driver", "unload\\(.*")),
    HSQLDB(
            "HSQLDB",
            "org/hsqldb/jdbc/JDBCDriver",
            new Route("org/hsqldb/Routine", "getMethods\\(Ljava/lang/String;\\).*"),
            new Route("org/hsqldb/TriggerDef", "<init>\\(.*Ljava/lang/String;ZI\\)V"),
            new Route("org/hsqldb/lib/InOutUtil", "deserialize\\(.*"));

    /** The system property of a test process with databases. It is {@code true} if their routines stay enabled. */
    public static final String ROUTINES_PROPERTY = "assay.databaseRoutines";

    /** What a disabled method says. */
    public static final String DISABLED =
            "Java routines and serialized objects are switched off in this lab's database";

    /**
     * Methods that can run other code.
     *
     * @param type the internal name of their class
     * @param methods a regular expression for the name and the descriptor
     */
    public record Route(String type, String methods) {
        /** Whether this method of the class is one of them. */
        public boolean matches(MethodModel method) {
            return (method.methodName().stringValue() + method.methodType().stringValue()).matches(methods);
        }
    }

    private final String title;
    private final String driver;
    private final List<Route> routes;

    EmbeddedDatabase(String title, String driver, Route... routes) {
        this.title = title;
        this.driver = driver;
        this.routes = List.of(routes);
    }

    public String title() {
        return title;
    }

    /** The internal name of the driver's class. */
    public String driver() {
        return driver;
    }

    /** Whether the class with this internal name is in the driver's package, such as {@code org/h2}, or below it. */
    public boolean hasClass(String name) {
        return name.regionMatches(0, driver, 0, driver.indexOf('/', "org/".length()) + 1);
    }

    public List<Route> routes() {
        return routes;
    }

    /** Whether a file exists and starts like a database of SQLite, whatever its name. */
    public static boolean isSqliteFile(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        byte[] header = "SQLite format 3".getBytes(StandardCharsets.US_ASCII);
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(header, in.readNBytes(header.length));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
    }
}
