package dev.assay.grader.authoring.importer.libraries;

import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.junit.CourseJar;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import java.lang.classfile.ClassFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out which databases a project's tests work with. */
public final class DatabaseDrivers {
    private static final Pattern SERVER_URL = Pattern.compile(
            "\"(jdbc:(?:mysql|mariadb|postgresql|oracle|sqlserver|db2|h2:(?:tcp|ssl)|hsqldb:(?:hsql|http)s?)):");
    private static final Pattern SERVER_DRIVER =
            Pattern.compile("(mysql-connector|mariadb-java-client|postgresql-\\d|ojdbc|mssql-jdbc|jcc-\\d).*");

    private DatabaseDrivers() {}

    /**
     * The embedded databases whose drivers are among these jars.
     *
     * @throws InvalidLab if the tests need one of them, and a driver's routines can neither be switched off nor may stay on
     */
    public static List<EmbeddedDatabase> needed(List<Path> jars, Predicate<String> isNeeded, boolean allowsRoutines) {
        Set<EmbeddedDatabase> found = EnumSet.noneOf(EmbeddedDatabase.class);
        List<String> unknown = new ArrayList<>();
        boolean isUsed = false;
        for (Path file : jars) {
            try (CourseJar jar = new CourseJar(file)) {
                for (EmbeddedDatabase database : EmbeddedDatabase.values()) {
                    if (jar.has(database.driver()) && found.add(database) && !canSwitchOff(database, jar)) {
                        unknown.add(file.getFileName().toString());
                    }
                    // A DataSource can connect without ever loading the driver's main class.
                    isUsed |= jar.has(database.driver())
                            && jar.classes().stream().filter(database::hasClass).anyMatch(isNeeded);
                }
            }
        }
        if (!isUsed) {
            return List.of();
        }
        if (!unknown.isEmpty() && !allowsRoutines) {
            throw new InvalidLab(List.of(
                    "Assay cannot switch off the Java routines and native extensions of %s. Use a current version of the driver.\n%s"
                            .formatted(Notes.list(unknown), consent())));
        }
        return List.copyOf(found);
    }

    private static boolean canSwitchOff(EmbeddedDatabase database, CourseJar jar) {
        return database.routes().stream()
                .allMatch(route -> jar.has(route.type())
                        && ClassFile.of().parse(jar.classFile(route.type())).methods().stream()
                                .anyMatch(route::matches));
    }

    /** How staff accept routines, and what that risks. */
    public static String consent() {
        return "To leave the database's routines on, add --allow %s. Warning: a student could then run any code through SQL, and so forge a result or read hidden tests."
                .formatted(JUnitSetup.JDBC_ROUTINES);
    }

    /** Why tests that need a database server cannot run; empty if the project names no such server or driver. */
    public static Optional<String> server(JUnitSources lab) {
        Stream<String> urls = Stream.of(
                        lab.reference(),
                        lab.publicTests().sources(),
                        lab.hiddenTests().sources())
                .flatMap(List::stream)
                .flatMap(DatabaseDrivers::serverUrls);
        Stream<String> drivers = lab.libraries().stream()
                .map(jar -> jar.getFileName().toString())
                .filter(SERVER_DRIVER.asMatchPredicate());
        return Stream.concat(urls, drivers)
                .findFirst()
                .map(
                        "The project uses a database server (%s). Assay does not support that, because tests cannot reach other programs or hosts, and all submissions would share the server's data.\nLet the tests use an embedded database instead: SQLite, H2 or HSQLDB."
                                ::formatted);
    }

    private static Stream<String> serverUrls(Source source) {
        return SERVER_URL.matcher(source.text()).results().map(url -> url.group(1) + " in " + source.place());
    }
}
