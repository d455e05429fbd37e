package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.UNRELEASED;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.serving.UploadState.State;
import dev.assay.grader.course.store.StoreLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudentDeskTest {
    private static final String ONE_A_DAY = ", 'uploads': {'dailyLimit': 1}";

    private ServedFixture server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = new ServedFixture(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private StudentDesk desk() {
        return server.course().students();
    }

    private AssignmentState page(String member) {
        return desk().assignment(server.member(member), LAB).orElseThrow();
    }

    private List<State> states(String member) {
        return page(member).uploads().stream().map(UploadState::state).toList();
    }

    private Optional<String> grade(String member) {
        return page(member).grade().map(AssignmentState.Grade::points);
    }

    @Test
    void anUploadAndItsResultDoNotWaitForAView() {
        String id = server.upload("ada", zip(60)).id();
        assertEquals(List.of(State.WAITING), states("ada"));

        server.course().step();
        CourseView before = server.course().view();
        server.jobs().forEach(server::work);
        server.advance(Duration.ofSeconds(1));

        UploadState state =
                desk().await(server.member("ada"), id, Duration.ofMinutes(1)).orElseThrow();
        assertSame(before, server.course().view());
        assertEquals(60_00, state.score().orElseThrow().score());
        assertEquals(Optional.empty(), page("ada").countingUpload());
        server.course().step();
        assertEquals(Optional.of(id), page("ada").countingUpload());

        String report = new String(desk().report(server.member("ada"), id).orElseThrow(), StandardCharsets.UTF_8);
        assertTrue(report.contains("Test H1"));
        assertFalse((state + report).contains(ServedFixture.HIDDEN_VALUE));
    }

    @Test
    void onlyTheOwnerAndTheirMarkersSeeAnUpload() throws Exception {
        String ofAda = server.upload("ada", zip(60)).id();
        String ofDee = server.upload("dee", zip(70)).id();
        server.settle();
        Function<String, List<String>> readers = id -> Stream.of("ada", "bo", "dee", "ta", "prof")
                .filter(name -> {
                    Member reader = server.member(name);
                    boolean sees = desk().upload(reader, id).isPresent();
                    assertEquals(sees, desk().report(reader, id).isPresent());
                    assertEquals(sees, desk().file(reader, id, 0).isPresent());
                    assertEquals(sees, desk().await(reader, id, Duration.ZERO).isPresent());
                    return sees;
                })
                .toList();

        assertEquals(List.of("ada", "ta", "prof"), readers.apply(ofAda));
        assertEquals(List.of("dee", "prof"), readers.apply(ofDee));
        Member ada = server.member("ada");
        assertEquals(Optional.empty(), desk().file(ada, ofAda, 1));
        server.configure("'students': {'ada': {'dropped': 'Left.'}},", "");
        assertEquals(Optional.empty(), desk().upload(ada, ofAda));
    }

    @Test
    void aGroupSharesItsUploadsAndItsLimitUntilItChanges() throws Exception {
        server.write("groups.csv", "id,group\nada,red\nbo,red\n");
        server.configure("", ONE_A_DAY + ", 'groups': 'groups.csv'");
        String first = server.upload("ada", zip(60)).id();
        server.upload("bo", zip(70));
        server.settle();

        assertEquals(List.of(State.LIMITED, State.GRADED), states("ada"));
        assertEquals(page("ada"), page("bo"));

        server.write("groups.csv", "id,group\nada,red\ncy,red\n");
        server.configure("", ONE_A_DAY + ", 'groups': 'groups.csv'");
        assertEquals(Optional.empty(), desk().upload(server.member("bo"), first));
        assertEquals(
                List.of("Ada"),
                page("ada").uploads().stream().map(UploadState::uploader).toList());
    }

    @Test
    void anUploadAfterAPartnersIsNoRetryEvenBeforeAnythingIsGraded() throws Exception {
        server.write("groups.csv", "id,group\nada,red\nbo,red\n");
        server.configure("'attempts': 'last',", ", 'groups': 'groups.csv'");
        server.upload("ada", zip(100));
        server.upload("bo", zip(25));
        String third = server.upload("ada", zip(100)).id();
        server.settle();

        assertEquals(3, page("bo").uploads().size());
        assertEquals(Optional.of(third), page("bo").countingUpload());
    }

    @Test
    void anUploadThatIsLateOnlyForAPartnerNeedsAConfirmation() throws Exception {
        server.write("groups.csv", "id,group\nada,red\nbo,red\n");
        server.configure(
                "'students': {'bo': {'extraDays': {'kv': 2}}, 'cy': {'extraDays': {'kv': 2}}},",
                ", 'groups': 'groups.csv'");
        server.setTime(DUE.plusSeconds(60));

        assertTrue(page("bo").lateCost().orElseThrow().contains("1 day late for another member of your group"));
        assertEquals(Optional.empty(), page("cy").lateCost());
    }

    @Test
    void aGroupThatIsInDoubtSharesNothing() throws Exception {
        server.write("groups.csv", "id,group\nada,red\nbo,red\n");
        server.configure("", ", 'groups': 'groups.csv'");
        server.upload("ada", zip(60));
        server.settle();
        server.write("groups.csv", "id,group\nada,red\nbo,blue\nbo,red\n");
        server.configure("", ", 'groups': 'groups.csv'");

        CourseView view = server.course().view();
        assertTrue(view.term().mayBeOthersWork(view.grades().calculated("bo").getFirst()));
        assertEquals(List.of(), states("bo"));
        assertEquals(List.of(State.GRADED), states("ada"));
    }

    @Test
    void limitedUploadsWithDifferentScoresLookTheSame() throws Exception {
        server.configure("", ONE_A_DAY);
        server.setTime(DUE.minusSeconds(60));
        server.upload("ada", zip(50));
        server.upload("bo", zip(50));
        server.setTime(DUE.plusSeconds(60));
        // Only Ada's upload counts, and uses a free day.
        String better = server.upload("ada", zip(100)).id();
        String worse = server.upload("bo", zip(10)).id();
        server.settle();

        assertEquals(List.of(State.LIMITED, State.GRADED), states("ada"));
        assertEquals(anonymous("ada"), anonymous("bo"));
        AssignmentState page = page("ada");
        assertEquals(
                List.of(),
                Stream.of(page.grade(), page.countingUpload(), page.freeDaysLeft())
                        .flatMap(Optional::stream)
                        .toList());
        assertEquals(Optional.empty(), desk().gradeReport(server.member("ada"), LAB));
        assertArrayEquals(
                desk().report(server.member("ada"), better).orElseThrow(),
                desk().report(server.member("bo"), worse).orElseThrow());
        assertEquals(
                State.GRADED,
                desk().upload(server.member("ta"), better).orElseThrow().state());

        server.setTime(page.uploads().getFirst().limitedUntil().orElseThrow());
        assertEquals(List.of(State.GRADED, State.GRADED), states("ada"));
        server.course().step();
        assertEquals(List.of(Optional.of("100"), Optional.of("50")), List.of(grade("ada"), grade("bo")));
        assertEquals(Optional.of(0), page("ada").freeDaysLeft());
        assertEquals(Optional.of(1), page("bo").freeDaysLeft());
    }

    /** All of a student's assignments, without what identifies them and their files. */
    private String anonymous(String member) {
        return desk().assignments(server.member(member))
                .toString()
                .replaceAll("\\bid=[-0-9a-f]{36}|uploader=\\w+|sha256=\\w+", "");
    }

    @Test
    void aLimitedResultDoesNotShowInTheCostOfAnotherAssignment() throws Exception {
        String open = "'students': {'dee': {'extraDays': {'kv': 40}}},";
        server.configure(open, ONE_A_DAY);
        for (String member : List.of("ada", "bo")) {
            server.setTime(DUE.minusSeconds(60));
            server.upload(member, zip(50));
            server.setTime(DUE.plusSeconds(60));
            server.upload(member, zip(member.equals("ada") ? 100 : 10));
            // The newer uploads get the slots first, so that one stays hidden until the next assignment is late.
            for (int points = 11; points < 34; points++) {
                server.upload(member, zip(points));
            }
        }
        server.setTime(DUE.plus(Duration.ofDays(21)).plusSeconds(60));
        server.settle();

        Optional<String> cost = desk().assignment(server.member("ada"), UNRELEASED)
                .orElseThrow()
                .lateCost();
        assertTrue(cost.orElseThrow().contains("loses up to 10 %"), cost.get());
        assertEquals(anonymous("ada"), anonymous("bo"));
    }

    @Test
    void compileErrorsAreFreeAndTheLimitEndsWithTheLastAttemptThatCanCount() throws Exception {
        server.configure("", ONE_A_DAY);
        // The other assignment has the same hidden tests, and ends last.
        Instant end = DUE.plus(Duration.ofDays(21 + 3));
        server.setTime(end.minusSeconds(60));
        Stream.of(zip("broken"), zip(50), zip(60), zip("broken too")).forEach(one -> server.upload("ada", one));
        server.settle();
        assertEquals(List.of(State.GRADED, State.LIMITED, State.GRADED, State.GRADED), states("ada"));

        server.setTime(end.plusSeconds(1));
        server.course().step();
        assertEquals(Collections.nCopies(4, State.GRADED), states("ada"));
        assertFalse(page("ada").hasDailyLimit());
    }

    @Test
    void aGradeShowsAfterTheStudentsDeadlineOnceItsReleaseIsRecorded() throws Exception {
        server.configure("'students': {'bo': {'extraDays': {'kv': 2}}, 'cy': {'withhold': {'kv': 'Hearing.'}}},", "");
        List<String> students = List.of("ada", "bo", "cy");
        students.forEach(one -> server.upload(one, zip(60)));
        server.settle();
        assertEquals(Optional.empty(), grade("ada"));

        server.setTime(DUE.plusSeconds(1));
        try (StoreLock _ = StoreLock.tryTake(server.folder.place).orElseThrow()) {
            server.course().step();
            assertEquals(Optional.empty(), grade("ada"));
        }
        server.course().step();

        assertEquals(
                List.of(Optional.of("60"), Optional.empty(), Optional.empty()),
                students.stream().map(this::grade).toList());
        assertEquals(
                1,
                server.course()
                        .gradebook()
                        .ledger()
                        .releases(LAB, server.member("ada").key())
                        .size());
        assertTrue(desk().gradeReport(server.member("ada"), LAB).isPresent());
        assertFalse(page("cy").toString().contains("Hearing"));
    }

    @Test
    void studentsGetAnAssignmentAtItsReleaseUnlessItIsHeld() throws Exception {
        Function<String, List<String>> names = member -> desk().assignments(server.member(member)).stream()
                .map(AssignmentState::labId)
                .toList();
        assertEquals(List.of(LAB), names.apply("ada"));
        assertEquals(List.of(LAB), names.apply("ta"));
        assertEquals(List.of(LAB, UNRELEASED), names.apply("prof"));

        server.setTime(DUE.plus(Duration.ofDays(7)));
        assertEquals(List.of(LAB, UNRELEASED), names.apply("ada"));

        server.stops.put(UNRELEASED, "it has undeclared tests");
        server.restart();
        assertEquals(List.of(LAB), names.apply("ada"));
        assertEquals(List.of("students do not get kv-2 yet: it has undeclared tests"), server.log);
    }
}
