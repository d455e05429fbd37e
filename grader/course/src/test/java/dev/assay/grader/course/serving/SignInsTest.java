package dev.assay.grader.course.serving;

import static dev.assay.grader.course.serving.SignInCourse.ADA;
import static dev.assay.grader.course.serving.SignInCourse.BEN;
import static dev.assay.grader.course.serving.SignInCourse.STAFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.model.Credential;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Links, sessions, tokens and identities, in every kind of database. */
@ParameterizedClass
@MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
class SignInsTest {
    private static final String ISSUER = "https://id.example.org";

    @Parameter
    private String place;

    @TempDir
    private Path folder;

    private SignInCourse course;
    private SignIns signIns;

    @BeforeEach
    void open() throws Exception {
        course = new SignInCourse(folder, place);
        signIns = course.signIns;
    }

    @AfterEach
    void close() {
        course.close();
    }

    private String identify(String subject, String claim) {
        return signIns.identify(ISSUER, subject, Optional.of(claim), course.members())
                .map(Member::id)
                .orElse("nobody");
    }

    @Test
    void aSecretServesOnlyItsOwnPurposeAndIsNeverStored() throws Exception {
        String link = course.link("ada");
        String session = signIns.openSession("ada");
        String token = signIns.createToken("ada", "CI");
        List<String> secrets = List.of(link, session, token);

        assertEquals(
                List.of("ada", "nobody", "nobody"),
                secrets.stream().map(course::signIn).toList());
        assertEquals(
                List.of(session),
                secrets.stream()
                        .filter(one -> signIns.keyOfSession(one).isPresent())
                        .toList());
        assertEquals(
                List.of(token),
                secrets.stream()
                        .filter(one -> signIns.keyOfToken(one).isPresent())
                        .toList());
        String digest = signIns.tokens(course.member("ada"), course.members())
                .getFirst()
                .digest();
        assertEquals(Optional.empty(), signIns.keyOfToken(digest));
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.db(-wal)?"))
                    .toList()) {
                String stored = Files.readString(file, StandardCharsets.ISO_8859_1);
                secrets.forEach(secret -> assertFalse(stored.contains(secret)));
            }
        }
    }

    @Test
    void aStudentsLinkWorksRepeatedlyWhileTheyAreInTheCourse() throws Exception {
        String link = course.link("ben");
        assertEquals("ben", course.signIn(link));
        course.now = course.now.plus(SignIns.MAX_SESSION_LIFETIME);
        assertEquals("ben", course.signIn(link));

        course.record(STAFF, ADA);
        assertEquals(Optional.empty(), signIns.redeem(link, course.members()));
    }

    @Test
    void ofManySimultaneousUsesOfAStaffLinkOneSucceeds() throws Exception {
        String link = course.link("prof");
        Members members = course.members();
        Callable<Optional<String>> use = () -> signIns.redeem(link, members);
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            List<Future<Optional<String>>> results = threads.invokeAll(Collections.nCopies(8, use));
            assertEquals(
                    1, results.stream().flatMap(one -> one.resultNow().stream()).count());
        }
        assertEquals(
                1,
                course.book
                        .store()
                        .credentials()
                        .of("staff:prof", Credential.Kind.SESSION)
                        .size());
        assertEquals("nobody", course.signIn(link));
    }

    @Test
    void shortLinksAndSessionsExpire() {
        String used = signIns.shortLink("staff:prof");
        String unused = signIns.shortLink("staff:prof");
        String session = signIns.openSession("ada");
        String staffSession =
                signIns.redeem(course.link("tutor"), course.members()).orElseThrow();
        assertEquals(List.of("prof", "nobody"), List.of(course.signIn(used), course.signIn(used)));

        course.now = course.now.plus(SignIns.SHORT_LINK_LIFETIME);
        assertEquals("nobody", course.signIn(unused));
        assertEquals(Optional.of("ada"), signIns.keyOfSession(session));
        course.now = course.now.plus(SignIns.SESSION_LIFETIME);
        assertEquals(Optional.empty(), signIns.keyOfSession(session));
        assertEquals(Optional.of("staff:tutor"), signIns.keyOfSession(staffSession));
        course.now = course.now.plus(SignIns.MAX_SESSION_LIFETIME);
        assertEquals(Optional.empty(), signIns.keyOfSession(staffSession));
    }

    @Test
    void oneAccountsSessionsAreLimitedInRateAndNumber() {
        String link = course.link("ada");
        String oldest = signIns.openSession("ada");
        course.now = course.now.plusSeconds(1);
        for (int i = 1; i < SignIns.MAX_SESSIONS; i++) {
            assertEquals("ada", course.signIn(link));
        }
        assertThrows(Refusal.class, () -> course.signIn(link));
        assertEquals("ben", course.signIn(course.link("ben")));
        assertTrue(signIns.keyOfSession(oldest).isPresent());

        course.now = course.now.plusSeconds(60);
        assertEquals("ada", course.signIn(link));
        assertEquals(Optional.empty(), signIns.keyOfSession(oldest));
    }

    @Test
    void theFirstSignInBindsASubjectToAMember() throws Exception {
        assertEquals("nobody", identify("1", "stranger@example.org"));
        assertEquals("ada", identify("1", "ada@example.org"));
        assertEquals("ada", identify("1", "ben@example.org"));
        assertEquals("nobody", identify("2", "ada@example.org"));
        assertEquals("ben", identify("long ".repeat(2000), "ben"));
        assertEquals(
                Optional.empty(), signIns.identify("https://other.example", "1", Optional.empty(), course.members()));

        course.invitations().replace(course.member("ada"), folder.resolve("links.csv"));
        assertEquals("ada", identify("2", "ada@example.org"));
        course.record(STAFF, BEN);
        assertEquals("nobody", identify("2", "ada@example.org"));
    }

    @Test
    void linkedAccountsShareTheirCredentialsUntilAllAreErased() throws Exception {
        course.record(STAFF, ADA, BEN, "ada2,Ada Q,quill@example.com,Mon");
        String link = course.link("ada2");
        String token = signIns.createToken("ada2", "Ada's laptop");
        String bensToken = signIns.createToken("ben", "CI");
        assertEquals("ada2", identify("1", "ada2"));

        course.decisions().link("ada2", "ada", "One person.");
        assertEquals("ada", course.signIn(link));
        assertEquals("ada", identify("1", "anything"));
        assertEquals("nobody", identify("2", "ada"));
        assertEquals(1, signIns.tokens(course.member("ada"), course.members()).size());

        course.book.erase(course.book.ledger().owner("ada").orElseThrow(), "Asked for it.");
        assertEquals(Optional.empty(), signIns.keyOfToken(token));
        assertEquals(Optional.empty(), signIns.invitation(link));
        assertEquals(Optional.empty(), course.book.store().credentials().boundAccount(ISSUER, "1"));
        assertEquals(Optional.of("ben"), signIns.keyOfToken(bensToken));
    }
}
