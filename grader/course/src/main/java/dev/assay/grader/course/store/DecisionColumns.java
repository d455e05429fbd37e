package dev.assay.grader.course.store;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Share;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A decision as the table {@code action} stores it. Released databases contain these kinds and encodings. */
record DecisionColumns(String kind, String lab, String account, String subject, long submittedAt, String value) {
    private static final int NONE = -1;

    private static DecisionColumns plain(String kind, String account, Object value) {
        return new DecisionColumns(kind, "", account, "", NONE, value.toString());
    }

    private static DecisionColumns about(String kind, Decision.SubmissionRef submission, Object value) {
        return new DecisionColumns(
                kind,
                submission.labId(),
                submission.account(),
                submission.digest() + (submission.upload().isEmpty() ? "" : "@" + submission.upload()),
                StoreDatabase.millis(submission.storedAt()),
                value.toString());
    }

    private static DecisionColumns review(String kind, Decision.Review review, String subject, String value) {
        return new DecisionColumns(kind, review.labId(), review.account(), subject, NONE, value);
    }

    static DecisionColumns of(Decision decision) {
        return switch (decision) {
            case Decision.Withdraw one -> about("WITHDRAW", one.submission(), "");
            case Decision.Retime one -> about("RETIME", one.submission(), one.time());
            case Decision.Correct one ->
                about(
                        one.isFloor() ? "KEEP" : "CORRECT",
                        one.submission(),
                        one.points().orElse(NONE)
                                + one.share()
                                        .map(share -> "=" + share.points() + "/" + share.outOf())
                                        .orElse("") + ":" + one.computed().orElse(NONE)
                                + one.testMax().map(max -> "/" + max).orElse("") + ":"
                                + one.testId().orElse(""));
            case Decision.Repair one ->
                new DecisionColumns(
                        "REPAIR",
                        one.labId(),
                        one.account(),
                        one.work(),
                        NONE,
                        one.digest() + ":" + one.deduction() + ":" + String.join("\n", one.doubts()));
            case Decision.WithdrawRun one -> plain("WITHDRAW_RUN", "", one.run());
            case Decision.Link one -> plain("MERGE", one.from(), one.to());
            case Decision.Separate one -> plain("SEPARATE", one.one(), one.other());
            case Decision.Drop one -> plain("DROP", one.account(), "");
            case Decision.Award one ->
                new DecisionColumns(
                        one.isGroup() ? "GROUP_POINTS" : "POINTS",
                        one.labId(),
                        one.recipient(),
                        one.item(),
                        NONE,
                        one.points() + ":" + one.place());
            case Decision.Accept one ->
                new DecisionColumns("ACCEPT", "", "", one.problem(), NONE, String.join(" ", one.evidence()));
            case Decision.Disputed one ->
                new DecisionColumns(
                        "DISPUTE", one.labId(), one.account(), one.testId(), NONE, Boolean.toString(one.isConfirmed()));
            case Decision.ItemPoints one ->
                review(
                        "ITEM",
                        one,
                        one.item(),
                        one.work().text() + "\n"
                                + one.points().map(String::valueOf).orElse(""));
            case Decision.Comment one ->
                review(
                        "COMMENT",
                        one,
                        one.id(),
                        one.work().text() + "\n" + one.content().line() + "\n"
                                + one.content().path());
            case Decision.Publish one -> new DecisionColumns("PUBLISH", one.labId(), "", "", NONE, "");
            case Decision.Request one -> review("REQUEST", one, one.subject(), one.isAboutTest() ? "test" : "item");
            case Decision.Answer one -> review("ANSWER", one, "", Long.toString(one.request()));
            case Decision.Undo one -> plain("UNDO", "", one.entry());
            case Decision.Erased _ -> plain("ERASE", "", "");
        };
    }

    Decision decision(String reason) {
        String[] keys = subject.split("@", 2);
        Decision.SubmissionRef submission = new Decision.SubmissionRef(
                lab, account, keys[0], StoreDatabase.time(submittedAt), keys.length > 1 ? keys[1] : "");
        return switch (kind) {
            case "WITHDRAW" -> new Decision.Withdraw(submission);
            case "RETIME" -> new Decision.Retime(submission, Instant.parse(value));
            case "CORRECT", "KEEP" -> {
                String[] parts = value.split(":", 3);
                String[] given = parts[0].split("[=/]", 3);
                String[] computed = parts[1].split("/", 2);
                yield new Decision.Correct(
                        submission,
                        Optional.of(parts[2]).filter(test -> !test.isEmpty()),
                        points(given[0]),
                        points(computed[0]),
                        computed.length > 1 ? points(computed[1]) : Optional.empty(),
                        given.length > 1
                                ? Optional.of(new Share(Integer.parseInt(given[1]), Integer.parseInt(given[2])))
                                : Optional.empty(),
                        kind.equals("KEEP"));
            }
            case "REPAIR" -> {
                String[] parts = value.split(":", 3);
                yield new Decision.Repair(
                        lab,
                        account,
                        subject,
                        parts[0],
                        Integer.parseInt(parts[1]),
                        reason,
                        parts[2].lines().toList());
            }
            case "WITHDRAW_RUN" -> new Decision.WithdrawRun(Long.parseLong(value));
            case "MERGE" -> new Decision.Link(account, value);
            case "SEPARATE" -> new Decision.Separate(account, value);
            case "DROP" -> new Decision.Drop(account);
            case "POINTS", "GROUP_POINTS" -> {
                String[] parts = value.split(":", 2);
                yield new Decision.Award(
                        lab,
                        account,
                        kind.equals("GROUP_POINTS"),
                        subject,
                        Integer.parseInt(parts[0]),
                        parts.length > 1 ? Place.parse(parts[1]) : Place.UNKNOWN);
            }
            case "ACCEPT" -> new Decision.Accept(subject, List.of(value.split(" ", -1)));
            case "DISPUTE" -> new Decision.Disputed(lab, account, subject, Boolean.parseBoolean(value));
            case "ITEM" -> {
                String[] parts = value.split("\n", 2);
                Optional<String> points = Optional.of(parts[1]).filter(text -> !text.isEmpty());
                yield new Decision.ItemPoints(
                        lab, account, MarkedWork.parse(parts[0]), subject, points.map(Integer::valueOf));
            }
            case "COMMENT" -> {
                String[] parts = value.split("\n", 3);
                LineComment content = new LineComment(parts[2], Integer.parseInt(parts[1]), reason);
                yield new Decision.Comment(lab, account, MarkedWork.parse(parts[0]), subject, content);
            }
            case "PUBLISH" -> new Decision.Publish(lab);
            case "REQUEST" -> new Decision.Request(lab, account, value.equals("test"), subject);
            case "ANSWER" -> new Decision.Answer(lab, account, Long.parseLong(value));
            case "UNDO" -> new Decision.Undo(Long.parseLong(value));
            case "ERASE" -> new Decision.Erased();
            default -> throw new StoreException("the grade database has an action of the unknown kind " + kind, null);
        };
    }

    private static Optional<Integer> points(String text) {
        return Optional.of(Integer.parseInt(text)).filter(points -> points != NONE);
    }
}
