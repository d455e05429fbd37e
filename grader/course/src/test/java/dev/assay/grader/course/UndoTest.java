package dev.assay.grader.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.input.intake.Intake;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("An instructor's mistake")
@Tag("slow")
class UndoTest {
    private static final String ROSTER = "student,name,email,path,submitted_at\n";

    @TempDir
    private Path folder;

    private FakeCourse open(String place) throws Exception {
        FakeCourse course = FakeCourse.in(folder, place);
        course.project("full", 100);
        course.project("partial", 62);
        return course;
    }

    private static long grade(FakeCourse course, String name, String rows) throws Exception {
        course.write(name, ROSTER + rows);
        return course.grade(name);
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @DisplayName("in a stored time or path stays corrected until the correcting run is withdrawn")
    void correctedRows(String place) throws Exception {
        try (FakeCourse course = open(place)) {
            String wrong = "ty,,,full,2026-09-12T10:00:00+02:00\nann,,,full,\nbo,,,partial,\n";
            grade(course, "roster.csv", wrong);
            course.zone = Optional.of(ZoneId.of("Europe/Berlin"));
            long second =
                    grade(course, "roster.csv", "ty,,,full,2026-10-12T10:00:00+02:00\nann,,,partial,\nbo,,,full,\n");
            assertEquals("{ann=62, bo=100, ty=70}", course.grades());

            course.decide(new Decision.WithdrawRun(second));
            assertEquals("{ann=100, bo=62, ty=100}", course.grades());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @DisplayName("of a whole run is withdrawn with its students and names, even if the command was repeated")
    void withdrawnRun(String place) throws Exception {
        try (FakeCourse course = open(place)) {
            grade(course, "right.csv", "ann,Ann Lee,,partial,\n");
            grade(course, "wrong.csv", "ann,Somebody Else,,full,\nbo,,,full,\n");
            long run = course.grade("wrong.csv");
            long action = course.decide(new Decision.WithdrawRun(run));
            assertEquals("{ann=62}", course.grades());
            assertEquals("Ann Lee", course.person("ann").student().name());

            course.decide(new Decision.Undo(action));
            assertEquals("{ann=100, bo=100}", course.grades());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @DisplayName("about one submission stays fixed when the same roster is graded again")
    void withdrawAndRetime(String place) throws Exception {
        try (FakeCourse course = open(place)) {
            grade(
                    course,
                    "roster.csv",
                    "ann,,,full,2026-10-08T10:00:00Z\nbo,,,full,2026-10-12T10:00:00Z\ncy,,,full,\n");
            course.store.history().add(new Decision.Withdraw(course.latest("ann")), "It was Bo's.");
            course.decide(new Decision.Retime(course.latest("bo"), Instant.parse("2026-10-10T10:00:00Z")));
            course.decide(new Decision.Drop("cy"));
            course.grade("roster.csv");

            assertEquals("{ann=-, bo=90}", course.grades());
            assertEquals(
                    "The submission was withdrawn: It was Bo's.",
                    course.term().marks().getFirst().remark());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @DisplayName("in a merge is undone, and each student keeps their own correction")
    void merge(String place) throws Exception {
        try (FakeCourse course = open(place)) {
            grade(course, "roster.csv", "ann,,,full,\nalee,,,partial,\n");
            String partial = course.book
                    .ledger()
                    .counted(FakeCourse.LAB, "alee")
                    .getLast()
                    .digest();
            long merge = course.decide(new Decision.Link("alee", "ann"));
            course.book.correct(
                    FakeCourse.LAB,
                    course.book.ledger().counted(FakeCourse.LAB, "ann").stream()
                            .filter(one -> one.digest().equals(partial))
                            .findFirst()
                            .orElseThrow(),
                    Optional.empty(),
                    Optional.of(70_00),
                    Optional.empty(),
                    "Oral exam.");
            assertEquals("{ann=100}", course.grades());

            course.decide(new Decision.Undo(merge));
            assertEquals("{alee=70, ann=100}", course.grades());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    @DisplayName("is no reason to keep an erased student's data, while teammates keep their grade")
    void erase(String place) throws Exception {
        try (FakeCourse course = open(place)) {
            course.write("own/src/main/java/kv/Solution.java", "package kv; class Solution {} // worth 41");
            long wrong = grade(course, "wrong.csv", "zq-old,Zelda Quist,zelda@example.org,own,\n");
            course.decide(new Decision.WithdrawRun(wrong));
            course.write(
                    "roster.csv",
                    "student,name,email,path,group\nzq7,Zelda" + " Quist,zelda@example.org,full,Red\nbo,,,,Red\n");
            course.grade("roster.csv");
            String own = new Intake().read(folder.resolve("own").toString()).digest();
            course.book.note(
                    FakeCourse.LAB,
                    new Similarity(List.of(new Similarity.Pair("zq7", "bo", 90)), List.of(), List.of()));
            course.decide(new Decision.Drop("zq7"));

            course.book.erase(course.person("zq7"), "On request.");

            assertEquals("{bo=100}", course.grades());
            assertEquals(Optional.empty(), course.store.submission(own));
            String stored = place.equals("file") ? bytesOfStore() : rowsOfStore(course);
            assertTrue(stored.contains("On request."));
            Stream.of("zq7", "zq-old", "Quist", "zelda@", own)
                    .forEach(text -> assertFalse(stored.contains(text), text));
        }
    }

    @Test
    @DisplayName("in a class list is withdrawn without losing the points that were given under its ids")
    void withdrawnClassList() throws Exception {
        try (FakeCourse course = open("file")) {
            grade(course, "roster.csv", "ann,,ann@example.org,partial,\n");
            course.importList("list.csv", "student,email\ns17,ann@example.org\n");
            course.decide(new Decision.Award(FakeCourse.LAB, "s17", false, "report", 500, Place.UNKNOWN));

            course.decide(new Decision.WithdrawRun(
                    course.store.readings().runs().getLast().number()));

            assertEquals("{ann=67}", course.grades());
        }
    }

    @Test
    @DisplayName("of interrupting a run is reported, also for students who already have a grade")
    void interruptedRun() throws Exception {
        try (FakeCourse course = open("file")) {
            grade(course, "roster.csv", "ann,,,partial,\n");
            course.scoresBeforeInterruption = 0;
            grade(course, "later.csv", "ann,,,full,\n");
            assertTrue(course.warnings().contains("not graded yet"), course.warnings());
            course.decide(new Decision.WithdrawRun(1));
            assertEquals("pending", Term.cell(course.term().marks().getFirst()));

            course.scoresBeforeInterruption = Integer.MAX_VALUE;
            grade(course, "roster.csv", "ann,,,full,\n");
            assertFalse(course.warnings().contains("not graded yet"), course.warnings());
        }
    }

    private String bytesOfStore() throws IOException {
        return Files.readString(folder.resolve("class.db"), StandardCharsets.ISO_8859_1)
                + Files.readString(folder.resolve("class.db-wal"), StandardCharsets.ISO_8859_1);
    }

    private static String rowsOfStore(FakeCourse course) throws SQLException {
        try (Connection connection = course.store.source().getConnection();
                Statement statement = connection.createStatement();
                ResultSet all = statement.executeQuery("select schema_to_xml(current_schema(), true, false, '')")) {
            all.next();
            return all.getString(1);
        }
    }
}
