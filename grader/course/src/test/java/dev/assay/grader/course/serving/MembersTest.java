package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.SignInCourse.ADA;
import static dev.assay.grader.course.serving.SignInCourse.BEN;
import static dev.assay.grader.course.serving.SignInCourse.STAFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.CourseJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the current class list and the declared staff are members. */
class MembersTest {
    private SignInCourse course;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        course = new SignInCourse(folder, "file");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private List<String> ids() {
        return course.members().all().stream().map(Member::id).toList();
    }

    private Optional<String> claimed(String value) {
        return course.members().withClaim(value).map(Member::id);
    }

    private void download(Fact... facts) {
        Source source = new Source("kv", Source.Role.COMMAND, "download", "", new Source.Digests("a", "b", "c"));
        course.book.store().readings().addAll(List.of(new Reading(source, List.of(facts), List.of())));
    }

    @Test
    void whoeverLeavesTheListOrIsDroppedOrOnlySubmittedIsNoMember() throws Exception {
        download(new Fact("guest", Fact.Kind.NAME, "Gil Guest"));
        assertEquals(List.of("ada", "ben", "prof", "tutor"), ids());

        course.record("{\"id\": \"prof\", \"role\": \"instructor\"}", ADA);
        assertEquals(List.of("ada", "prof"), ids());
        assertEquals(Optional.empty(), claimed("ben@example.org"));
        assertEquals(
                "ben (Ben Reed) is not on the class list, and so cannot sign in",
                assertThrows(Refusal.class, () -> course.member("ben")).getMessage());

        course.decisions().drop("ada", "Left.");
        assertEquals(List.of("prof"), ids());
    }

    @Test
    void aClaimMatchesAnIdOrAnAddressExactlyAndNeverAName() {
        assertEquals(Optional.of("ada"), claimed("ada"));
        assertEquals(Optional.of("ada"), claimed("ada@example.org"));
        assertEquals(Optional.of("prof"), claimed("prof@example.org"));
        for (String other : List.of("Ada Quill", "ADA", " ada", "ada@example.org.evil.example", "", "staff:prof")) {
            assertEquals(Optional.empty(), claimed(other), other);
        }
    }

    @Test
    void theCourseFileCannotChooseANameAsTheClaim(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1",
                 "server": {"oidc": {"issuer": "https://id.example.org", "clientId": "assay", "claim": "name"}}}""");
        String message = assertThrows(UnusableDataException.class, () -> CourseJson.read(file))
                .getMessage();
        assertTrue(message.contains("use a claim with an id or address"), message);
    }

    @Test
    void anAddressFromADownloadGetsNeitherTheInvitationNorTheAccount() {
        download(new Fact("ada", Fact.Kind.EMAIL, "typed@example.com"), new Fact("ada", Fact.Kind.ALIAS, "typed"));

        assertEquals("ada@example.org", course.member("ada").email());
        assertEquals(Optional.of("ada"), claimed("ada@example.org"));
        assertEquals(Optional.empty(), claimed("typed@example.com"));
        assertEquals(Optional.empty(), claimed("typed"));
    }

    @Test
    void aStudentNeverBecomesStaffThroughTheirId() throws Exception {
        course.record(STAFF, ADA, "prof,Pia Rofe,pia@example.org,Mon", "staff:tutor,Sam Taff,sam@example.org,Mon");

        assertEquals(Optional.empty(), claimed("prof"));
        assertEquals(Optional.empty(), claimed("sam@example.org"));
        assertThrows(Refusal.class, () -> course.member("prof"));
        assertThrows(Refusal.class, () -> course.member("sam@example.org"));
        assertEquals("Pia Rofe", course.member("student:prof").name());
        assertTrue(course.member("staff:prof") instanceof Member.Staff);
    }

    @Test
    void aMarkerMarksOnlyTheirAssignmentsAndSections() throws Exception {
        course.record(STAFF + ", {\"id\": \"any\", \"role\": \"marker\"}", ADA, BEN);
        Members members = course.members();
        Member.Staff tutor = (Member.Staff) course.member("tutor");

        assertTrue(members.mayMark(tutor, "kv", "ada"));
        assertFalse(members.mayMark(tutor, "kv", "ben"));
        assertFalse(members.mayMark(tutor, "chat", "ada"));
        assertTrue(members.mayMark((Member.Staff) course.member("any"), "chat", "ben"));
        assertTrue(members.mayMark((Member.Staff) course.member("prof"), "chat", "ben"));
        assertFalse(members.mayMark((Member.Staff) course.member("prof"), "chat", "unknown"));
    }

    @Test
    void twoListedStudentsWhoAreOnlyGuessedToBeOneGetNoAccess() throws Exception {
        course.record(STAFF, ADA, "ada2,Ada Quill,other@example.org,Tue");
        download(new Fact("ada2", Fact.Kind.EMAIL, "ada@example.org"));
        assertEquals(List.of("prof", "tutor"), ids());

        course.decisions().separate("ada", "ada2", "Two students.");
        assertEquals(List.of("ada", "ada2", "prof", "tutor"), ids());
    }
}
