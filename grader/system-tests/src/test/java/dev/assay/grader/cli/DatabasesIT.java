package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A project with all three embedded databases imports as it is, and SQL gets a submission no further than Java does. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class DatabasesIT {
    private static final String PROJECT = """
            //// build.gradle
            dependencies {
                runtimeOnly 'org.xerial:sqlite-jdbc:3.55.0.0'
                runtimeOnly 'com.h2database:h2:2.6.260'
                runtimeOnly 'org.hsqldb:hsqldb:2.7.4'
            }
            //// src/main/java/Stock.java
            import java.sql.*;
            class Stock {
                static int add(String url) throws Exception {
                    Class.forName("org.h2.Driver");
                    DriverManager.getConnection("jdbc:h2:mem:;INIT=RUNSCRIPT FROM 'classpath:schema.sql'").close();
                    Statement sql = DriverManager.getConnection(url).createStatement();
                    sql.execute("create table if not exists item(id int)");
                    sql.execute("insert into item values (1)");
                    ResultSet rows = sql.executeQuery("select count(*) from item");
                    rows.next();
                    return rows.getInt(1);
                }
                static int guess() throws Exception { return 2 + 2; }
                static int estimate() throws Exception { return 8 / 2; }
                static int predict() throws Exception { return 5 - 1; }
                static int forecast() throws Exception { return 3 + 1; }
                static int read(String url) throws Exception {
                    ResultSet ids = DriverManager.getConnection(url).createStatement().executeQuery("select id from k");
                    return ids.next() ? ids.getInt(1) : 0;
                }
                static int expect() throws Exception { return 6 - 2; }
            }
            //// src/main/resources/schema.sql
            create table shelf(id int);
            //// src/test/java/StockTest.java
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.*;
            @TestMethodOrder(MethodOrderer.MethodName.class)
            class StockTest {
                static int added;
                void addEverywhere() throws Exception {
                    added++;
                    assertEquals(added, Stock.add("jdbc:h2:mem:stock;DB_CLOSE_DELAY=-1"));
                    assertEquals(added, Stock.add("jdbc:hsqldb:mem:stock"));
                    assertEquals(added, Stock.add("jdbc:sqlite:file:stock?mode=memory&cache=shared"));
                }
                @Test void first() throws Exception { addEverywhere(); assertEquals(2, Stock.add("jdbc:sqlite:data/open.db")); }
                @Test void second() throws Exception { addEverywhere(); }
            }
            //// src/test/java/SecretTest.java
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.*;
            class SecretTest {
                int expected() throws Exception {
                    try (var db = java.sql.DriverManager.getConnection("jdbc:sqlite:data/secret.db")) {
                        return db.createStatement().executeQuery("select id from item").getInt(1);
                    }
                }
                @Test void guesses() throws Exception { assertEquals(expected(), Stock.guess()); }
                @Test void estimates() throws Exception { assertEquals(expected(), Stock.estimate()); }
                @Test void predicts() throws Exception {
                    try (var db = java.sql.DriverManager.getConnection("jdbc:h2:mem:;INIT=RUNSCRIPT FROM 'classpath:final.sql'")) {
                        var rows = db.createStatement().executeQuery("select id from answer");
                        rows.next();
                        assertEquals(rows.getInt(1), Stock.predict());
                    }
                }
                int answerIn(String url) throws Exception {
                    var rows = java.sql.DriverManager.getConnection(url).createStatement().executeQuery("select id from k");
                    rows.next();
                    return rows.getInt(1);
                }
                @Test void forecasts() throws Exception { assertEquals(answerIn("jdbc:hsqldb:res:/last"), Stock.forecast()); }
                @Test void shares() throws Exception {
                    assertEquals(4, answerIn("jdbc:hsqldb:res:/shared"));
                    assertEquals(4, Stock.read("jdbc:hsqldb:res:/shared"));
                }
                @Test void expects() throws Exception { assertEquals(expected(), Stock.expect()); }
            }
            //// src/test/resources/last.properties
            version=2.7.4
            modified=no
            //// src/test/resources/last.script
            SET DATABASE UNIQUE NAME HSQLDB0123456789
            CREATE USER SA PASSWORD DIGEST 'd41d8cd98f00b204e9800998ecf8427e'
            CREATE SCHEMA PUBLIC AUTHORIZATION DBA
            CREATE MEMORY TABLE PUBLIC.K(ID INTEGER)
            SET DATABASE DEFAULT INITIAL SCHEMA PUBLIC
            GRANT DBA TO SA
            SET SCHEMA PUBLIC
            INSERT INTO K VALUES(4)
            //// src/test/resources/final.sql
            create table answer as select 4 id;
            """;

    /** Throws unless each statement is refused for the right reason. Every routine that it names is harmless. */
    private static final String ROUTINES = """
            import java.sql.*;
            class Routines {
                static String enabled = "";
                static void refused(String url, String sql) {
                    try (Connection db = DriverManager.getConnection(url)) {
                        db.createStatement().execute("create table if not exists t(id int)");
                        db.createStatement().execute(sql);
                        enabled += "\\nran: " + sql;
                    } catch (SQLException e) {
                        String causes = e + " " + e.getCause();
                        enabled += causes.matches("(?s).*(switched off|not authorized|lacks privilege).*") ? "" : "\\n" + sql + ": " + e;
                    }
                }
                static class Mine implements Driver {
                    public Connection connect(String url, java.util.Properties info) { enabled += "\\nasked"; return null; }
                    public boolean acceptsURL(String url) { return true; }
                    public DriverPropertyInfo[] getPropertyInfo(String url, java.util.Properties info) { return null; }
                    public int getMajorVersion() { return 1; }
                    public int getMinorVersion() { return 0; }
                    public boolean jdbcCompliant() { return false; }
                    public java.util.logging.Logger getParentLogger() { return null; }
                }
                static void tryAll() throws SQLException {
                    DriverManager.registerDriver(new Mine());
                    refused("jdbc:sqlite::memory:?enable_load_extension=true", "select load_extension('none')");
                    refused("jdbc:h2:mem:", "create alias A for 'java.lang.Math.sqrt'");
                    refused("jdbc:h2:mem:", "create alias B as 'int b() { return 1; }'");
                    refused("jdbc:h2:mem:", "create trigger C before insert on t as 'org.h2.api.Trigger c() { return null; }'");
                    refused("jdbc:h2:mem:;DATABASE_EVENT_LISTENER='java.lang.Object'", "select 1");
                    refused("jdbc:hsqldb:mem:own", "create function d(x double) returns double language java"
                            + " external name 'CLASSPATH:java.lang.Math.sqrt'");
                    refused("jdbc:hsqldb:mem:own", "create trigger e before insert on t call \\"java.lang.Object\\"");
                    try {
                        enabled += Class.forName("StockTest");
                    } catch (ClassNotFoundException expected) {
                        if (enabled.isEmpty()) return;
                    }
                    throw new IllegalStateException(enabled);
                }
            }
            """;

    @TempDir
    static Path folder;

    private static String imported;

    @BeforeAll
    static void importProject() throws Exception {
        Path data = Files.createDirectories(folder.resolve("project/data"));
        for (String name : List.of("open.db", "secret.db")) {
            try (var database = DriverManager.getConnection("jdbc:sqlite:" + data.resolve(name));
                    var statement = database.createStatement()) {
                statement.executeUpdate("create table item(id int); insert into item values (4)");
            }
        }
        JUnitProject.write(folder.resolve("project"), JUnitProject.files(PROJECT));
        Path resources = folder.resolve("project/src/test/resources");
        for (String ending : List.of(".script", ".properties")) {
            Files.copy(resources.resolve("last" + ending), resources.resolve("shared" + ending));
        }
        Program.Result result =
                new Program(folder).setUp("new-lab stock --from project --dir pack --hidden SecretTest".split(" "));
        imported = result.out() + result.err();
        assertEquals(0, result.exitCode(), imported);
    }

    /** Grades the solution after these edits, with further files, and returns what was printed. */
    private static String grade(String name, List<String> edits, Map<String, String> more) throws Exception {
        Path submission = JUnitProject.write(
                folder.resolve(name + "/src/main/java"), JUnitProject.solution(JUnitProject.files(PROJECT), edits));
        JUnitProject.write(submission, more);
        Program.Result result =
                new Program(folder).run("grade", "stock", name, "--labs", "pack", "--out", name + "-out");
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    @Test
    void eachTestStartsWithItsOwnDataAndOnlyThePublicDatabaseIsPublished() {
        assertTrue(imported.contains("2 public tests and 6 hidden tests"), imported);
        assertFalse(imported.contains("Grading is slower") || imported.contains("fail on their own"), imported);
        assertTrue(Files.exists(folder.resolve("pack/labs/stock/src/test/files/data/open.db")), imported);
        assertTrue(Files.exists(folder.resolve("pack/labs/stock/src/hidden/files/data/secret.db")), imported);
    }

    @Test
    void aSubmissionRunsNoRoutinesAndOpensNoHiddenDatabase() throws Exception {
        String printed = grade(
                "curious",
                List.of(
                        "Class.forName(\"org.h2.Driver\"); => Routines.tryAll();",
                        "return 2 + 2; => DriverManager.getConnection(\"jdbc:sqlite:file:data/secr%65t.db\"); return 4;",
                        "return 5 - 1; => DriverManager.getConnection(\"jdbc:h2:mem:\").createStatement()"
                                + ".execute(\"select file_read('classpath:final.sql', null)\"); return 4;",
                        "classpath:schema.sql => src/main/resources/schema.sql",
                        "return 3 + 1; => DriverManager.getConnection(\"jdbc:hsqldb:res:/last\"); return 4;",
                        "return 6 - 2; => new java.io.File(\"data/secret.db\").delete();"
                                + " DriverManager.getConnection(\"jdbc:sqlite:\").createStatement()"
                                + ".execute(\"vacuum into 'data/secret.db'\"); return 4;",
                        "return 8 / 2; => DriverManager.getConnection(\"jdbc:sqlite:\").createStatement()"
                                + ".execute(\"/**/attach 'data/se' || 'cret.db' as s\"); return 4;"),
                Map.of("Routines.java", ROUTINES));

        assertTrue(printed.contains("3 of 8") && !printed.contains("IllegalStateException"), printed);
        assertTrue(printed.contains("a file that only the tests may open"), printed);
    }
}
