package dev.assay.grader.course.store;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** This JVM's own database on the server in {@code ASSAY_TEST_POSTGRES}, which several JVMs of tests use at once. */
final class TestDatabase {
    /** Empty if there is no server. */
    static final Optional<String> URL =
            Optional.ofNullable(System.getenv("ASSAY_TEST_POSTGRES")).map(TestDatabase::create);

    private TestDatabase() {}

    private static String create(String server) {
        String name = "assay_tests_" + ProcessHandle.current().pid();
        try (Connection connection = DriverManager.getConnection("jdbc:" + server);
                Statement statement = connection.createStatement()) {
            statement.execute("drop database if exists " + name);
            statement.execute("create database " + name);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot create a database on the server in ASSAY_TEST_POSTGRES", e);
        }
        return server.replaceFirst("(//[^/]+/)[^?]*", "$1" + name);
    }
}
