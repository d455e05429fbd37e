package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.SignInCourse.ADA;
import static dev.assay.grader.course.serving.SignInCourse.BEN;
import static dev.assay.grader.course.serving.SignInCourse.STAFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The file of personal links, and what is stored with it. */
class InvitationsTest {
    @TempDir
    private Path folder;

    private SignInCourse course;
    private Path file;

    @BeforeEach
    void open() throws Exception {
        course = new SignInCourse(folder, "file");
        file = folder.resolve("mail/links.csv");
    }

    @AfterEach
    void close() {
        course.close();
    }

    private List<String> invite() throws Exception {
        return course.invitations().inviteNewcomers(file).invited().stream()
                .map(Member::id)
                .toList();
    }

    /** Whom each row's link signs in. */
    private List<String> useLinks() throws Exception {
        return LinkFile.read(file).rows().stream()
                .map(row -> course.signIn(row.secret()))
                .toList();
    }

    @Test
    void everyoneGetsARowThatNoSpreadsheetRuns() throws Exception {
        course.record(STAFF, "ada,=SUM(A1:A2),ada@example.org,Mon");
        course.signIns.shortLink("staff:prof");
        invite();

        assertEquals("""
                \uFEFFstudent,name,email,link
                ada,'=SUM(A1:A2),ada@example.org,https://labs.example.org/sign-in#SECRET
                prof,prof,prof@example.org,https://labs.example.org/sign-in#SECRET
                tutor,tutor,,https://labs.example.org/sign-in#SECRET
                """, Files.readString(file).replace("\r", "").replaceAll("[0-9a-f]{64}", "SECRET"));
        assertEquals(List.of("ada", "prof", "tutor"), useLinks());
        assertEquals(List.of("ada", "nobody", "nobody"), useLinks());

        String before = Files.readString(file);
        assertEquals(List.of(), invite());
        assertEquals(before, Files.readString(file));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanReadTheFileEvenIfItExisted() throws Exception {
        file = Files.createFile(folder.resolve("links.csv"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        invite();
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void newcomersAreAddedToAFileThatASpreadsheetHasSavedWithANewColumn() throws Exception {
        invite();
        Files.writeString(file, Files.readString(file).replace(',', ';').replace("\r\n", ";sent\n"));
        course.record(STAFF, ADA, BEN, "cy,Cy Moss,cy@example.org,Tue");

        assertEquals(List.of("cy"), invite());
        assertEquals(List.of("ada", "ben", "prof", "tutor", "cy"), useLinks());
        assertEquals(
                List.of("sent", "sent", "sent", "sent", ""),
                LinkFile.read(file).rows().stream()
                        .map(row -> row.cells().getLast())
                        .toList());
    }

    @Test
    void replacingEndsOnlyThatPersonsLinksSessionsAndTokens() throws Exception {
        invite();
        String link = LinkFile.read(file).rows().getFirst().secret();
        String session = course.signIns.openSession("ada");
        String token = course.signIns.createToken("ada", "CI");
        String bensSession = course.signIns.openSession("ben");

        assertEquals(0, course.invitations().replace(course.member("ada"), file).deadRows());
        assertEquals("nobody", course.signIn(link));
        assertEquals(Optional.empty(), course.signIns.keyOfSession(session));
        assertEquals(Optional.empty(), course.signIns.keyOfToken(token));
        assertEquals(Optional.of("ben"), course.signIns.keyOfSession(bensSession));
        assertEquals(List.of("ben", "prof", "tutor", "ada"), useLinks());

        course.invitations().replace(course.member("ben"), folder.resolve("ben.csv"));
        assertEquals(1, course.invitations().inviteNewcomers(file).deadRows());
    }

    @Test
    void nothingIsStoredOrRevokedIfTheFileCannotBeWritten() throws Exception {
        String session = course.signIns.openSession("ada");
        Path other = Files.writeString(folder.resolve("mail"), "student,points\nada,5\n");

        assertThrows(UnusableDataException.class, () -> course.invitations().inviteNewcomers(other));
        assertThrows(UnusableDataException.class, () -> course.invitations().inviteNewcomers(folder));
        assertThrows(IOException.class, this::invite);
        assertThrows(IOException.class, () -> course.invitations().replace(course.member("ada"), file));

        assertEquals("student,points\nada,5\n", Files.readString(other));
        assertEquals(Set.of(), course.book.store().credentials().invitedAccounts());
        assertTrue(course.signIns.keyOfSession(session).isPresent());
    }

    @Test
    void aSecondRunReplacesRowsWhoseLinksWereNotStored() throws Exception {
        course.book.store().beforeWrite(() -> {
            throw new IllegalStateException("The database has failed.");
        });
        assertThrows(IllegalStateException.class, this::invite);
        course.book.store().beforeWrite(() -> {});

        invite();
        assertEquals(List.of("ada", "ben", "prof", "tutor"), useLinks());
    }
}
