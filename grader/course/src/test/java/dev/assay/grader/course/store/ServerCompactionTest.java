package dev.assay.grader.course.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What PostgreSQL keeps of deleted rows is removed or reported. */
@EnabledIfEnvironmentVariable(named = "ASSAY_TEST_POSTGRES", matches = ".+")
class ServerCompactionTest {
    private static final List<String> TABLES = List.of("names");

    private StoreDatabase database;

    @BeforeEach
    void fill() {
        database = StoreDatabase.open(TestDatabase.URL.orElseThrow());
        database.updateAside("create table names as select unnest(array['Ada', 'Ben', 'Cy']) as name");
        database.updateAside("alter table names add primary key (name)");
        database.updateAside("analyze names");
    }

    @AfterEach
    void drop() {
        database.updateAside("drop table names");
        database.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete from names where name = 'Ben'", "delete from names"})
    void statisticsForgetDeletedRows(String deletion) {
        String query = "select 1 from pg_stats where tablename = 'names' and histogram_bounds::text like '%Ben%'";
        database.updateAside(deletion);
        assertEquals(List.of(1), database.query(query, _ -> 1));
        database.compact(TABLES);
        assertEquals(List.of(), database.query(query, _ -> 1));
    }

    @Test
    void anOwnerLeavesNothing() {
        database.updateAside("delete from names where name = 'Ben'");
        assertEquals(List.of(), database.compact(TABLES));
    }

    @Test
    void skippedTablesAreReported() {
        String role = "guest" + System.nanoTime();
        database.updateAside("create role " + role + " login");
        database.updateAside("grant select on all tables in schema public to " + role);
        try (StoreDatabase guest =
                StoreDatabase.open(TestDatabase.URL.orElseThrow().replaceFirst("user=\\w+", "user=" + role))) {
            assertTrue(guest.compact(TABLES).getFirst().contains("may not vacuum"));
        }
    }

    @Test
    void rowsThatAnOlderTransactionKeepsAreReported() throws SQLException {
        try (Connection older = database.source().getConnection();
                Statement statement = older.createStatement()) {
            older.setAutoCommit(false);
            statement.execute("set transaction isolation level repeatable read; select 1");
            database.updateAside("delete from names where name = 'Ben'");
            assertTrue(database.compact(TABLES).getFirst().contains("an older transaction"));
        }
    }

    @Test
    void warningsAreReportedButNoticesAreNot() throws SQLException {
        List<String> warnings = new ArrayList<>();
        try (Connection connection = ServerWarnings.reporting(database.source(), warnings::add)
                        .getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists names (name text)");
            statement.execute("do $$ begin raise warning 'nearly full'; end $$");
        }
        assertEquals(List.of("nearly full"), warnings);
    }
}
