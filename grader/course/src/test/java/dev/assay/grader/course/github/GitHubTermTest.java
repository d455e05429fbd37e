package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.github.SimulatedGitHub.Repository;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.write.GitHubFreshness;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What can happen in a term on GitHub, and the grades, problems and posts that follow. */
@Tag("slow")
class GitHubTermTest {
    private final SimulatedGitHub github = new SimulatedGitHub();

    @TempDir
    Path folder;

    private GitHubCourse term;
    private Repository ada;

    @BeforeEach
    void start() throws Exception {
        term = new GitHubCourse(folder, "file", github);
        ada = github.create("kv-ada", "template-0");
        term.at(-48);
    }

    @AfterEach
    void close() {
        term.close();
    }

    private String push(int hours, String code) {
        term.at(hours);
        return ada.push("ada", "main", code);
    }

    @Test
    void anUntouchedTemplateIsListedAndIsNoSubmission() throws Exception {
        github.repositories.get("kv-template").push("teacher", "main", "fixed-0");
        github.create("kv-bo", "fixed-0");
        assertTrue(term.run());
        assertEquals("ada=- bo=-", term.grades());
        assertEquals(List.of(ProblemType.UNTOUCHED_STARTER), term.problems());
        assertEquals(List.of(), ada.statuses);
    }

    @Test
    void aLatePushByStaffIsNoAttemptButOneByAStrangerIs() throws Exception {
        push(-1, "work-100");
        term.at(30);
        String review = ada.push("teacher", "main", "review-100");
        term.run();
        assertEquals("ada=100 bo=-", term.grades());
        assertEquals("Course staff pushed this, so it does not count as an attempt.", ada.status(review));

        term.at(31);
        ada.push("tutor", "main", "second-review-100");
        term.run();
        assertEquals("ada=80 bo=-", term.grades());
        assertEquals(List.of(ProblemType.UNKNOWN_PUSHER), term.problems());

        term.configure("last", ", 'staff': ['Tutor']");
        term.run();
        assertEquals("ada=100 bo=-", term.grades());
    }

    @Test
    void workThatStaffUploadedIsNoSilentZero() throws Exception {
        ada.push("teacher", "main", "mailed-100");
        term.run();
        assertEquals("ada=withheld bo=-", term.grades());
    }

    @Test
    void workOnAnotherBranchIsPointedOutUntilItIsMerged() throws Exception {
        String commit = ada.push("ada", "master", "work-100");
        term.run();
        term.run();
        assertEquals("ada=withheld bo=-", term.grades());
        assertEquals("This branch is not graded. Merge it into main and push.", ada.status(commit));
        assertEquals(1, ada.statuses.size());

        term.at(-2);
        ada.move("ada", "main", commit);
        term.run();
        assertEquals(List.of(), term.problems());
        assertEquals("100 of 100 points", ada.status(commit));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada", "teacher"})
    void workThatWasOnTimeOnADeletedBranchIsNeitherPenalizedNorDroppedSilently(String merger) throws Exception {
        push(-5, "work-50");
        term.at(-4);
        ada.push("ada", "work", "work-100");
        term.at(11);
        ada.push("ada", "work", "work-100");
        term.at(12);
        ada.push(merger, "main", "combined-100");
        ada.branches.remove("work");
        term.run();
        assertEquals("ada=withheld bo=-", term.grades());
        term.acceptAll();
        assertEquals(merger.equals("ada") ? "ada=90 bo=-" : "ada=50 bo=-", term.grades());
    }

    @Test
    void aLateEditKeepsTheDoubtAboutAnUploadByStaffUntilItIsRetimed() throws Exception {
        var uploaded = github.now;
        ada.push("teacher", "main", "mailed-100");
        push(80, "commented-100");
        var edited = github.now;
        term.run();
        assertEquals(List.of(DoubtReason.STAFF_SUBMISSION), term.problems());
        term.course.decide(new Decision.Retime(
                new Decision.SubmissionRef("kv", "github:ada", "commented-100", Optional.of(edited)), uploaded));
        assertEquals("ada=100 bo=-", term.grades(), term.problems()::toString);
    }

    @Test
    void aLateEditOfTheBranchKeepsTheDoubtAboutItsLateMerge() throws Exception {
        ada.push("ada", "work", "work-100");
        term.at(12);
        ada.merge("ada", "work", "combined-100", false);
        term.at(13);
        ada.push("ada", "work", "commented-100");
        term.run();

        assertEquals(List.of(DoubtReason.LATE_MERGE), term.problems());
    }

    @Test
    void noRepositoryIsCreatedThatEveryMemberCouldRead() {
        github.basePermission = "read";
        Exception refusal = assertThrows(UnusableDataException.class, term::createRepositories);
        assertTrue(refusal.getMessage().contains("--allow-member-access"), refusal::getMessage);
        assertFalse(github.repositories.containsKey("kv-bo"));
    }

    @Test
    void noRepositoryIsCreatedWhileTheBasePermissionIsHiddenUnlessStaffAllowIt() throws Exception {
        github.showsPrivileges = false;
        Exception refusal = assertThrows(UnusableDataException.class, term::createRepositories);
        assertTrue(refusal.getMessage().contains("gh auth refresh -s admin:org"), refusal::getMessage);
        assertFalse(github.repositories.containsKey("kv-bo"));

        assertFalse(term.createRepositories(true).hasFailed());
        assertTrue(github.repositories.containsKey("kv-bo"));
    }

    @Test
    void noRepositoryIsCreatedIfTheRequestForTheBasePermissionFails() {
        github.fault = request -> request.equals("GET orgs/uni") ? "502" : "";
        Exception failure = assertThrows(GitHubException.class, term::createRepositories);
        assertTrue(failure.getMessage().contains("base permission of uni cannot be read"), failure::getMessage);
        assertFalse(github.repositories.containsKey("kv-bo"));
    }

    @Test
    void ifStaffAllowThatAMemberWhoCanOnlyReadGetsWriteAccessAndLaterRunsOnlyWarn() throws Exception {
        github.basePermission = "read";
        term.createRepositories(true);
        assertEquals(Set.of("ada"), ada.invitations.keySet());

        term.log.clear();
        assertFalse(term.createRepositories().hasFailed());
        assertTrue(term.log.toString().contains("every member can read the hidden tests"), term.log::toString);
    }

    @Test
    void aNewRepositoryMayBeMissingAtTheFirstTryOfEachRequest() throws Exception {
        Set<String> tried = new HashSet<>();
        github.fault = request -> request.contains("uni/kv-bo") && tried.add(request) ? "404" : "";
        assertFalse(term.createRepositories().hasFailed());
        assertEquals(Set.of("bo"), github.repositories.get("kv-bo").invitations.keySet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void latePushesToBranchesDoNotHideWorkThatWasOnTime(boolean isSameBranch) throws Exception {
        ada.push("ada", "work", "work-100");
        for (int hour = 1; hour < 12; hour++) {
            term.at(hour);
            ada.push("ada", isSameBranch ? "work" : "other" + hour, "commented" + hour + "-100");
        }
        ada.merge("ada", "work", "combined-100", false);
        term.run();
        assertTrue(term.problems().contains(DoubtReason.LATE_MERGE), term.problems()::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aLateEditThatEarnsPointsKeepsTheDoubtAboutABranch(int hour) throws Exception {
        term.at(hour);
        ada.push("ada", "work", "work-100");
        push(30, "edit-10");
        term.run();
        assertEquals("ada=withheld bo=-", term.grades());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada", "teacher"})
    void anOnTimeMergeByStaffCountsIfTheBranchIsAStudents(String author) throws Exception {
        term.at(-4);
        ada.push(author, "work", "work-100");
        term.at(-3);
        ada.merge("teacher", "work", "combined-100", true);
        term.run();
        assertEquals(author.equals("ada") ? "ada=100 bo=-" : "ada=withheld bo=-", term.grades());
    }

    @Test
    void aBranchWithoutARecordMayHaveBeenOnTime() throws Exception {
        ada.push("ada", "work", "work-100");
        ada.activity.removeLast();
        push(12, "work-100");
        term.run();
        assertEquals(List.of(DoubtReason.LATE_MERGE), term.problems());
    }

    @Test
    void workThatWasAlreadyLateOnItsBranchIsLate() throws Exception {
        term.configure("best", "");
        term.at(11);
        String commit = ada.push("ada", "work", "work-100");
        ada.move("ada", "main", commit);
        term.run();
        assertEquals("ada=90 bo=-", term.grades());
        assertEquals("100 of 100 points. This attempt is 1 day late. Your best attempt counts.", ada.status(commit));
    }

    @Test
    void aRepositoryThatIsNoLongerListedWithholdsTheGradeUntilThatIsAccepted() throws Exception {
        push(-5, "work-50");
        term.run();
        github.repositories.remove("kv-ada");
        term.run();
        assertEquals("ada=withheld bo=-", term.grades());
        term.acceptAll();
        term.at(5);
        term.run();
        assertEquals("ada=50 bo=-", term.grades());
    }

    @Test
    void aTokenThatSeesNoPrivateRepositoryFailsTheRun() throws Exception {
        push(-5, "work-50");
        term.run();
        github.repositories.clear();
        github.create("website", "none-0").isPrivate = false;
        assertFalse(term.run());
        assertEquals("ada=withheld bo=withheld", term.grades());
    }

    @Test
    void aRenameForAnotherAccountWithholdsBothGrades() throws Exception {
        push(-5, "work-50");
        term.run();
        github.repositories.remove("kv-ada");
        ada.name = "kv-bo";
        github.repositories.put(ada.name, ada);
        push(-4, "work-100");
        term.run();
        assertEquals("ada=withheld bo=withheld", term.grades());
    }

    @Test
    void aCommitThatIsGoneIsAProblem() throws Exception {
        String gone = push(-5, "work-100");
        push(-4, "work-50");
        github.fault = request -> request.contains("fetch") && request.contains(gone) ? "404" : "";
        assertFalse(term.run());
        assertEquals("ada=withheld bo=-", term.grades());
        term.acceptAll();
        assertTrue(term.run());
        assertEquals("ada=50 bo=-", term.grades());
    }

    @Test
    void aForcePushBackCountsEvenWithinOneSecondOrWithoutItsRecord() throws Exception {
        String first = push(-5, "work-100");
        push(-5, "work-50");
        ada.move("ada", "main", first);
        term.run();
        assertEquals("ada=100 bo=-", term.grades());

        push(-4, "work-50");
        term.at(-3);
        ada.move("ada", "main", first);
        ada.activity.removeLast();
        term.run();
        assertEquals("ada=100 bo=-", term.grades());
    }

    @Test
    void anUnrecordedPushThatLosesOnlyByItsPenaltyIsAProblem() throws Exception {
        term.configure("best", "");
        push(-5, "work-90");
        push(-4, "work-100");
        ada.activity.removeLast();
        push(50, "work-100");
        term.run();
        assertEquals(List.of(DoubtReason.UNRECORDED_PUSH), term.problems());
    }

    @Test
    void theFirstGoalWithholdsGradesUntilPushesAndTemplateAreReadAgain() throws Exception {
        term.configure("best", "");
        github.create("kv-bo", "template-0");
        push(-5, "program-90");
        term.run();

        GradingSettings.recordGoals(term.course.book, "kv", true);
        assertEquals("ada=withheld bo=withheld", term.grades());

        github.sources.replaceAll((_, code) -> code.equals("program-90") ? "tested-80" : "tested-" + code);
        push(30, "tested-80");
        assertTrue(term.run());
        assertEquals("ada=80 bo=-", term.grades());
        assertEquals(1, term.course.book.ledger().counted("kv", "ada").size());
    }

    @Test
    void statusesSayWhetherAPushIsLateAndCounts() throws Exception {
        term.configure("last", ", 'dailyLimit': 1");
        List<String> commits = List.of(
                push(-1, "a-50"),
                push(1, "a-50"),
                push(30, "b-60"),
                push(31, "c-70"),
                push(300, "d-80"),
                push(301, "e-90"));
        term.run();
        assertEquals(
                List.of(
                        "50 of 100 points",
                        "50 of 100 points. The sources are unchanged, so this is not a new attempt.",
                        "60 of 100 points. This code is accepted as an attempt, 2 days late.",
                        "Daily limit reached until 2020-10-12 06:00:00 UTC+00:00. This code is accepted as an attempt, 2 days late.",
                        "80 of 100 points. This code is 13 days late and does not count.",
                        "Daily limit reached until 2020-10-23 12:00:00 UTC+00:00. This code is 13 days late and does not count."),
                commits.stream().map(ada::status).toList());
        assertEquals(3, ada.comments.size());
    }

    @Test
    void aRegradeIsPostedOnThePushThatCounts() throws Exception {
        term.configure("best", "");
        List<String> commits = List.of(push(-5, "a-10"), push(-4, "b-80"), push(-3, "c-50"));
        term.run();
        term.course.book.ledger().attempts("kv").forEach(one -> term.score(one.stored(), one.points() / 100 + 5));
        term.run();
        assertEquals(
                List.of("10 of 100 points", "85 of 100 points", "55 of 100 points"),
                commits.stream().map(ada::status).toList());
        assertEquals(5, ada.comments.size());
    }

    @Test
    void scoresArePostedWithoutCommentsAndFeedbackFollowsOnceTheyAreAllowed() throws Exception {
        String commit = push(-5, "work-50");
        github.fault = request -> request.matches("POST .*/comments") ? "403 Disabled" : "";
        assertTrue(term.run());
        assertEquals("50 of 100 points", ada.status(commit));
        assertTrue(term.log.toString().contains("Allow commit comments"), term.log::toString);
        github.fault = _ -> "";
        term.run();
        assertEquals(List.of(1, 1), List.of(ada.statuses.size(), ada.comments.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"422 was submitted too quickly", "403 secondary rate limit"})
    void postingStopsWhenGitHubRefusesWrites(String refusal) throws Exception {
        for (int i = 0; i < 10; i++) {
            push(i - 20, "work-" + i);
        }
        github.fault = request -> request.startsWith("POST repos") ? refusal : "";
        assertFalse(term.run());
        assertTrue(github.requests.stream()
                        .filter(one -> one.startsWith("POST repos"))
                        .count()
                <= 3);
        github.fault = _ -> "";
        assertTrue(term.run());
        assertEquals(List.of(10, 10), List.of(ada.statuses.size(), ada.comments.size()));
    }

    @Test
    void invalidPostsHoldUpNoOthers() throws Exception {
        for (int i = 0; i < 10; i++) {
            push(i - 20, "work-" + i);
        }
        AtomicInteger posts = new AtomicInteger();
        github.fault = request ->
                request.startsWith("POST repos") && posts.incrementAndGet() <= 4 ? "422 Validation Failed" : "";
        assertFalse(term.run());
        assertEquals(List.of(6, 6), List.of(ada.statuses.size(), ada.comments.size()));
    }

    @Test
    void fullFeedbackFollowsOnceForTheLatestPushWhenItIsReleased() throws Exception {
        Path file = folder.resolve("course.json");
        Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"feedback\": \"full\", "));
        push(-5, "work-40");
        push(-4, "work-50");
        term.isFullFeedbackHeld = true;
        term.run();
        term.run();
        assertEquals(List.of(Audience.STUDENT, Audience.STUDENT), term.audiences);

        term.isFullFeedbackHeld = false;
        term.run();
        term.run();
        assertEquals(List.of(Audience.STUDENT, Audience.STUDENT, Audience.STUDENT_FULL), term.audiences);
        assertEquals(List.of(2, 3), List.of(ada.statuses.size(), ada.comments.size()));
    }

    @Test
    void aStatusFitsGitHubsLimits() {
        assertEquals("x".repeat(140), new GitHub.Status("a", "error", "x".repeat(140)).description());
        assertEquals("x".repeat(137) + "...", new GitHub.Status("a", "error", "x".repeat(141)).description());
        assertEquals(
                "into ?é", new GitHub.Status("a", "error", "into " + Character.toString(0x1F680) + "é").description());
    }

    @Test
    void anExportWarnsIfGitHubWasLastReadBeforeTheDeadline() throws Exception {
        push(-5, "work-50");
        term.run();
        assertTrue(
                freshness().startsWith("warning: kv: GitHub was last read at 2020-10-09T19:00:00Z, before"),
                freshness());
        term.at(1);
        term.run();
        assertEquals("kv: GitHub was last read at 2020-10-10T01:00:00Z", freshness());
    }

    private String freshness() {
        return GitHubFreshness.of(term.course.book.ledger(), term.course.term(), "kv")
                .orElseThrow();
    }

    @Test
    void aGroupGetsOneRepositoryWhoseWorkCountsForItsMembers() throws Exception {
        github.repositories.remove("kv-ada");
        term.course.write("class.csv", "student,github\nada,ada\nbo,bo\ncy,\n");
        term.course.write("groups.csv", "student,group\nada,Équipe 1\nbo,Équipe 1\n");
        StudentRepositories.Outcome outcome = term.createRepositories();
        Repository team = github.repositories.get("kv-equipe-1");
        assertEquals(Set.of("ada", "bo"), team.invitations.keySet());
        assertTrue(outcome.hasSkipped() && outcome.withoutAccess().get("cy").contains("no valid GitHub account"));
        term.run();
        assertEquals("ada=- bo=- cy=-", term.grades());
        term.at(-3);
        team.push("bo", "main", "work-100");
        term.run();
        assertEquals("ada=100 bo=100 cy=-", term.grades());
    }

    @Test
    void creatingAgainRenewsExpiredInvitationsAndFillsEmptyCopies() throws Exception {
        term.createRepositories();
        ada.invitations.clear();
        ada.collaborators.add("ada");
        Repository bo = github.repositories.get("kv-bo");
        bo.branches.clear();
        github.pause(Duration.ofDays(8));
        var start = github.now;

        assertEquals(Set.of("bo"), term.createRepositories().withoutAccess().keySet());

        assertFalse(bo.invitations.get("bo").isBefore(start));
        assertEquals(Set.of(), ada.invitations.keySet());
        assertEquals(Set.of("main"), bo.branches.keySet());
    }

    @ParameterizedTest
    @MethodSource("dev.assay.grader.course.store.ClassStoreTest#places")
    void aDatabaseOfSchemaSixKeepsItsAttemptsCorrectionsAndAcceptances(String place) throws Exception {
        try (GitHubCourse old = new GitHubCourse(folder.resolve("old"), place, github)) {
            github.create("kv-bo", "template-0");
            push(-5, "work-50");
            old.run();
            github.repositories.remove("kv-ada");
            old.run();
            old.acceptAll();
            // Version 6 graded the templates, and the instructor corrected one score.
            old.course.store.pushes().all("kv").stream()
                    .filter(one -> one.submission().equals("template-0"))
                    .forEach(one -> old.score(
                            new Submission(one.account(), one.submission(), Optional.of(one.pushedAt()), "", 0, 0), 0));
            old.course.decide(new Decision.Correct(
                    new Decision.SubmissionRef("kv", "github:bo", "template-0", Optional.empty()),
                    Optional.empty(),
                    Optional.of(80_00),
                    Optional.of(0),
                    Optional.empty(),
                    Optional.empty(),
                    false));
            github.repositories.put("kv-ada", ada);
            String gone = push(-4, "work-100");
            github.fault = request -> request.contains("fetch") && request.contains(gone) ? "404" : "";
            old.run();
            old.acceptAll();
            try (Connection connection = old.course.store.source().getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("drop table github_pusher");
                statement.execute("drop table github_branch");
                statement.execute("delete from setting where name like 'github %'");
                statement.execute("update assay_store set version = 6");
            }

            Conversion.open(old.course.place, true, _ -> {}).close();

            assertTrue(old.run());
            assertEquals("ada=50 bo=80", old.grades());
            assertTrue(old.course.store.pushes().all("kv").stream()
                    .noneMatch(one -> one.pusher().isEmpty()));
            assertEquals(1, ada.statuses.size());
        }
    }
}
