package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members of staff have a course folder each, and one grade database. The assistant has repaired Ben's attempt. */
@Tag("slow")
class SharedDatabaseTest {
    private static final String BROKEN = CalcLab.STATS.replace("1;", "1");
    private static final String COPY = "repairs/kv/ben/";
    private static final String CODE = COPY + "code/src/main/java/Stats.java";

    private CourseFixture assistant;
    private CourseFixture instructor;

    @BeforeEach
    void repair(@TempDir Path folder) throws Exception {
        assistant = CalcLab.course(folder.resolve("assistant"));
        instructor = CalcLab.course(folder.resolve("instructor"));
        for (CourseFixture course : List.of(assistant, instructor)) {
            course.place = folder.resolve("shared.db").toString();
            course.configure("'attempts': 'last', 'labs': {'kv': {'submissions': 'in'}}");
            CalcLab.submit(course, "in/ben", BROKEN);
            course.update();
        }
        deduct(assistant, 1);
        assertUpdate(assistant, "99");
    }

    @Test
    void anUntouchedCopyChangesNothingEvenWithAnEditorsFiles() throws Exception {
        assertUpdate(instructor, "99");
        instructor.write(COPY + "code/.idea/workspace.xml", "<project/>");
        assertUpdate(instructor, "99");
    }

    @Test
    void aRequestedCopyContinuesAColleaguesRepair() throws Exception {
        instructor.updateAndCopy("ben");
        assertEquals(CalcLab.STATS, Files.readString(instructor.folder.resolve(CODE)));
        deduct(instructor, 2);
        assertUpdate(instructor, "98");
        assistant.write(COPY + ".DS_Store", "");
        assertUpdate(assistant, "98");
        assertSaid(assistant, "(action 1) was replaced, so the repair in action 2 counts");
    }

    @Test
    void equalEditsAreNoConflict() throws Exception {
        deduct(instructor, 1);
        assertUpdate(instructor, "99");
        deduct(instructor, 2);
        assertUpdate(instructor, "98");
    }

    @Test
    void acceptingAConflictKeepsTheFirstEdit() throws Exception {
        conflict();
        assistant.decide(assistant.term().problems().getFirst().acceptance());
        assertUpdate(instructor, "99");
    }

    @Test
    void theSecondEditCanBeChosenWithoutItsCopy() throws Exception {
        conflict();
        Folders.delete(instructor.folder.resolve("repairs"));
        assistant.decide(new Decision.Undo(3));
        assertUpdate(assistant, "98");
        deduct(assistant, 4);
        assertUpdate(assistant, "-");
    }

    @Test
    void aFurtherEditSettlesAConflict() throws Exception {
        conflict();
        instructor.updateAndCopy("ben");
        assertTrue(Files.readString(instructor.folder.resolve("repairs/kv/ben~2/repair.json"))
                .contains("1.00"));
        deduct(instructor, 3);
        assertUpdate(instructor, "97");
        assertUpdate(assistant, "97");
    }

    @Test
    void anUndoneRepairCanBeMadeAgainInAnotherCopy() throws Exception {
        assistant.decide(new Decision.Undo(1));
        deduct(instructor, 1);
        assertUpdate(instructor, "99");
    }

    @Test
    void aDryRunLeavesTheEditForTheNextUpdate() throws Exception {
        deduct(assistant, 2);
        assistant.isDryRun = true;
        assertUpdate(assistant, "99");
        assistant.isDryRun = false;
        assertUpdate(assistant, "98");
    }

    @Test
    void anEditSurvivesAnUpdateThatFailsToStoreIt() throws Exception {
        deduct(assistant, 2);
        execute("create trigger refuse before insert on action begin select raise(abort, 'disk full'); end");
        assertThrows(StoreException.class, assistant::update);
        execute("drop trigger refuse");
        assertUpdate(assistant, "98");
    }

    @Test
    void copiesWithoutAStateChangeNothingUntilTheyAreEdited() throws Exception {
        instructor.updateAndCopy("ben");
        deduct(instructor, 2);
        instructor.update();
        forgetStates();
        assertUpdate(assistant, "98");
        deduct(instructor, 3);
        assertUpdate(instructor, "97");
    }

    @Test
    void aCopyWithoutAStateConflictsWithALaterRepair() throws Exception {
        forgetStates();
        deduct(assistant, 3);
        assertUpdate(assistant, "97");
        deduct(instructor, 2);
        assertUpdate(instructor, "-");
    }

    @Test
    void anOlderDownloadCountsOnlyWhereItReplacesTheLatest() throws Exception {
        CalcLab.submit(assistant, "in/ben", CalcLab.STATS);
        assertUpdate(assistant, "100");
        assertUpdate(instructor, "100");
        CalcLab.submit(instructor, "in/ben", BROKEN);
        assertUpdate(instructor, "100");
        CalcLab.submit(assistant, "in/ben", BROKEN);
        assertUpdate(assistant, "99");
    }

    private void conflict() throws Exception {
        deduct(instructor, 2);
        for (CourseFixture course : List.of(instructor, assistant)) {
            assertUpdate(course, "-");
            assertSaid(course, "two copies of one attempt were edited differently");
        }
        assertSaid(instructor, "action 1 counts; `assay class undo 3` chooses action 2 instead");
    }

    /** Leaves the copies and the database as version 0.7.0 wrote them. */
    private void forgetStates() throws Exception {
        for (CourseFixture course : List.of(instructor, assistant)) {
            Path file = course.folder.resolve(COPY + ".assay-repair");
            JsonObject origin = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
            origin.remove("lastRead");
            Files.writeString(file, origin.toString());
        }
        execute("delete from setting where name = 'last untracked repair'");
    }

    private void execute(String sql) throws Exception {
        try (Gradebook book = assistant.open();
                Connection connection = book.store().source().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void deduct(CourseFixture course, int points) throws Exception {
        course.write(CODE, CalcLab.STATS);
        course.write(COPY + "repair.json", "{\"deduction\": %d}".formatted(points));
    }

    private static void assertUpdate(CourseFixture course, String exported) throws Exception {
        course.update();
        assertEquals(exported, course.exported(), course.output::toString);
    }

    private static void assertSaid(CourseFixture course, String text) {
        assertTrue(course.output.toString().contains(text), course.output::toString);
    }
}
