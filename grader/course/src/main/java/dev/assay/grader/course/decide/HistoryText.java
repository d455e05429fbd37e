package dev.assay.grader.course.decide;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.intake.Wording;

/** Describes the runs and decisions of the history. */
public final class HistoryText {
    private HistoryText() {}

    /** As in "run 3 (chat, 40 submissions, from chat.zip)". */
    public static String describe(Run run) {
        String what = run.labId().isEmpty()
                ? "class list"
                : run.labId() + ", "
                        + (run.is(Source.Role.GROUPS) ? "groups" : Wording.count(run.submissions(), "submission"));
        return "run %d (%s%s)"
                .formatted(
                        run.number(),
                        what,
                        run.source().name().isEmpty()
                                ? ""
                                : ", from " + run.source().name());
    }

    /** What an instructor's upload for a student was, and why it was made. */
    public static String describe(ServerUpload upload) {
        return "upload for %s in %s, as if at %s. Reason: %s"
                .formatted(
                        Identifier.parse(upload.account()),
                        upload.labId(),
                        upload.receivedAt(),
                        upload.byStaff().orElseThrow().reason());
    }

    /** As in "withdraw run 3". */
    public static String describe(Decision decision) {
        return switch (decision) {
            case Decision.Withdraw one -> "withdraw " + describe(one.submission());
            case Decision.Repair one ->
                "%s an attempt of %s in %s%s"
                        .formatted(
                                one.isNone() ? "end the repair of" : "repair",
                                Identifier.parse(one.account()),
                                one.labId(),
                                one.deduction() == 0 ? "" : ", deducting " + StoredScore.points(one.deduction()));
            case Decision.WithdrawRun one -> "withdraw run " + one.run();
            case Decision.Retime one -> "retime %s to %s".formatted(describe(one.submission()), one.time());
            case Decision.Correct one
            when one.isFloor() ->
                "keep the score of %s at %s or more"
                        .formatted(
                                describe(one.submission()),
                                StoredScore.points(one.points().orElseThrow()));
            case Decision.Correct one ->
                "correct %s of %s to %s"
                        .formatted(
                                one.testId().orElse("the score"),
                                describe(one.submission()),
                                one.points().map(StoredScore::points).orElse("the computed points")
                                        + one.share()
                                                .map(share -> " (%s of %s)"
                                                        .formatted(
                                                                StoredScore.points(share.points()),
                                                                StoredScore.points(share.outOf())))
                                                .orElse(""));
            case Decision.Link one ->
                "merge %s into %s".formatted(Identifier.parse(one.from()), Identifier.parse(one.to()));
            case Decision.Separate one ->
                "separate %s from %s".formatted(Identifier.parse(one.one()), Identifier.parse(one.other()));
            case Decision.Drop one -> "drop " + Identifier.parse(one.account());
            case Decision.Erased _ -> "erase a student";
            case Decision.Award one ->
                "give %s %s points for %s in %s"
                        .formatted(
                                one.isGroup() ? "group " + one.recipient() : Identifier.parse(one.recipient()),
                                StoredScore.points(one.points()),
                                one.item(),
                                one.labId());
            case Decision.Accept one -> "accept problem " + one.problem();
            case Decision.Disputed one ->
                "dispute over %s of %s in %s; the new result %s"
                        .formatted(
                                one.testId(),
                                Identifier.parse(one.account()),
                                one.labId(),
                                one.isConfirmed() ? "is identical" : "differs");
            case Decision.ItemPoints one ->
                one.isCleared()
                        ? "remove the points for %s of %s".formatted(one.item(), whose(one))
                        : "give %s points for %s to %s".formatted(one.value(), one.item(), whose(one));
            case Decision.Comment one ->
                "%s on %s of %s"
                        .formatted(
                                one.isCleared() ? "delete a comment" : "comment",
                                one.content().place(),
                                whose(one));
            case Decision.Publish one -> "publish the marks of " + one.labId();
            case Decision.Request one ->
                "regrade request about %s %s of %s"
                        .formatted(one.isAboutTest() ? "test" : "item", one.subject(), whose(one));
            case Decision.Answer one -> "answer request %d of %s".formatted(one.request(), whose(one));
            case Decision.Undo one -> "undo action " + one.entry();
        };
    }

    /** A decision with its reason or text, as in "withdraw run 3. Reason: The wrong lab." */
    public static String describe(Entry action, boolean isInForce) {
        String label = action.decision() instanceof Decision.Review ? " Text: " : " Reason: ";
        return "%s%s.%s"
                .formatted(
                        describe(action.decision()),
                        isInForce ? "" : " [undone]",
                        action.reason().isBlank() ? "" : label + action.reason().replace('\n', ' '));
    }

    private static String whose(Decision.Review review) {
        return "%s in %s".formatted(Identifier.parse(review.account()), review.labId());
    }

    private static String describe(Decision.SubmissionRef submission) {
        return "submission %s of %s in %s"
                .formatted(
                        Submission.abbreviate(submission.digest()),
                        Identifier.parse(submission.account()),
                        submission.labId());
    }
}
