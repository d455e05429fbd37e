package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.LAB;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static dev.assay.grader.course.serving.UploadState.State.GRADED;
import static dev.assay.grader.course.serving.UploadState.State.LIMITED;
import static dev.assay.grader.course.serving.UploadState.State.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.serving.UploadState.State;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a student can learn from a change of groups or from a clock, under a limit of one hidden result a day. */
class LimitedResultsTest {
    private static final String ONE_A_DAY = ", 'uploads': {'dailyLimit': 1}";
    private static final Duration HOUR = Duration.ofHours(1);

    private ServedFixture server;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = new ServedFixture(folder, "", ONE_A_DAY);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private AssignmentState page(String member) {
        return server.course().students().assignment(server.member(member), LAB).orElseThrow();
    }

    /** Oldest first. */
    private List<State> states(String member) {
        return page(member).uploads().reversed().stream()
                .map(UploadState::state)
                .toList();
    }

    private void group(String one, String other) throws Exception {
        server.advance(HOUR);
        server.write("groups.csv", "id,group\n%s,red\n%s,red\n".formatted(one, other));
        server.configure("", ONE_A_DAY + ", 'groups': 'groups.csv'");
    }

    private void upload(String member, int points) {
        server.advance(HOUR);
        server.upload(member, zip(points));
        server.settle();
    }

    private List<Integer> released(String member) {
        return server
                .course()
                .gradebook()
                .ledger()
                .releases(LAB, server.member(member).key())
                .stream()
                .map(Release::points)
                .toList();
    }

    @Test
    void aFormerPartnersResultKeepsItsSlotAndTheirOtherUploadsTakeNone() throws Exception {
        group("ada", "bo");
        upload("ada", 10);
        upload("bo", 20);
        upload("ada", 30);
        group("ada", "cy");
        upload("ada", 40);
        assertEquals(List.of(LIMITED), states("bo"));

        server.advance(Duration.ofHours(20));
        assertEquals(List.of(GRADED), states("bo"));
        server.advance(Duration.ofHours(24));
        assertEquals(1, page("bo").resultsLeft());
    }

    @Test
    void removingTheGroupsResetsNoLimit() throws Exception {
        group("ada", "bo");
        upload("ada", 10);
        server.advance(HOUR);
        server.configure("", ONE_A_DAY);
        assertEquals(0, page("bo").resultsLeft());

        server.advance(Duration.ofDays(1));
        upload("ada", 20);
        assertEquals(1, page("bo").resultsLeft());
    }

    @Test
    void aNewPartnersResultNeedsASlotToo() throws Exception {
        upload("cy", 10);
        upload("ada", 20);
        group("ada", "cy");

        assertEquals(List.of(LIMITED, GRADED), states("ada"));
        assertEquals(List.of(GRADED, LIMITED), states("cy"));
    }

    @Test
    void sourcesThatAnotherStudentHasUploadedTakeAsLongAsTheirs() {
        server.gradingTime = Duration.ofSeconds(1);
        for (byte[] zip : List.of(zip("broken"), zip(60))) {
            server.upload("ada", zip);
            server.gradeAll();
            AssignmentState first = page("ada");
            server.advance(HOUR);

            assertEquals(WAITING, server.upload("bo", zip).state());
            server.gradeAll();
            server.advance(Duration.ofMillis(1499));
            assertEquals(WAITING, states("bo").getLast());
            assertEquals(first.resultsLeft(), page("bo").resultsLeft());
            assertEquals(Optional.empty(), page("bo").countingUpload());
            server.advance(Duration.ofMillis(1));
            assertEquals(GRADED, states("bo").getLast());
        }
    }

    @Test
    void aLimitedResultAppearsOnlyAtFixedTimesAfterItsReceipt() {
        upload("ada", 10);
        record Case(int gradingMillis, int shownAfterMillis) {}
        int points = 20;
        for (Case one :
                List.of(new Case(1, 2500), new Case(2000, 2500), new Case(2001, 10_000), new Case(15_000, 40_000))) {
            server.gradingTime = Duration.ofMillis(one.gradingMillis());
            UploadState upload = server.upload("ada", zip(points++));
            server.gradeAll();
            Instant shownAt = upload.receivedAt().plusMillis(one.shownAfterMillis());

            server.setTime(shownAt.minusMillis(1));
            assertEquals(WAITING, states("ada").getLast(), one::toString);
            assertEquals(Optional.empty(), server.course().students().report(server.member("ada"), upload.id()));
            server.setTime(shownAt);
            assertEquals(LIMITED, states("ada").getLast(), one::toString);
        }
    }

    @Test
    void theServerRecordsOnlyTheReleasesThatAStudentCanSee() throws Exception {
        server.configure("'students': {'cy': {'extraDays': {'kv': 2}}},", ONE_A_DAY);
        server.setTime(DUE.minus(Duration.ofHours(5)));
        upload("ada", 50);
        upload("ada", 90);
        upload("bo", 60);
        upload("cy", 70);
        server.setTime(DUE.plusSeconds(60));
        server.course().step();
        assertEquals(List.of(60_00), released("bo"));
        assertEquals(List.of(), released("ada"));
        assertEquals(List.of(), released("cy"));

        server.advance(Duration.ofDays(1));
        assertEquals(Optional.empty(), page("ada").grade());
        server.course().step();
        assertEquals(List.of(90_00), released("ada"));
        assertEquals("90", page("ada").grade().orElseThrow().points());
    }

    @Test
    void anUpdateRecordsNoGradeThatItsFeedbackConceals() throws Exception {
        // An update uses the machine's clock, so the other assignment must keep the hidden tests in use.
        server.configure("'students': {'dee': {'due': {'kv-2': '2099-01-01 00:00'}}},", ONE_A_DAY);
        server.setTime(DUE.minus(Duration.ofHours(5)));
        upload("bo", 60);
        upload("ada", 50);
        server.setTime(Instant.now().minus(Duration.ofHours(3)));
        server.upload("ada", zip(70));
        server.upload("ada", zip(90));
        server.folder.update();

        assertEquals(List.of(60_00), released("bo"));
        assertEquals(List.of(), released("ada"));
    }
}
