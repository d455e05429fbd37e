package dev.assay.simulator.fuel.junit;

import java.sql.Driver;
import java.sql.DriverAction;
import java.util.Set;

/** Takes the place of the methods with which student code loads and registers a database's driver. */
public final class DriverClasses {
    private static final Set<String> DRIVERS =
            Set.of("org.sqlite.JDBC", "org.h2.Driver", "org.hsqldb.jdbc.JDBCDriver", "org.hsqldb.jdbcDriver");

    private DriverClasses() {}

    /**
     * Loads one of the lab's drivers.
     *
     * @throws ClassNotFoundException for any other name
     */
    public static Class<?> forName(String name) throws ClassNotFoundException {
        if (!DRIVERS.contains(name)) {
            throw new ClassNotFoundException(name + " (in this lab, Class.forName finds only the database's driver)");
        }
        // During a test, the system class loader is that of the submission.
        return Class.forName(name, true, ClassLoader.getSystemClassLoader());
    }

    /** Does nothing. The lab's drivers are registered already, and a student's own could answer the tests' queries. */
    public static void registerDriver(Driver driver) {}

    /** Does nothing, like {@link #registerDriver(Driver)}. */
    public static void registerDriver(Driver driver, DriverAction action) {}
}
