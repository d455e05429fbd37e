package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LoweredScore;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.UnreadTests;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.RefusedClass;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the doubts about scores that correct code can get: from limits, from protections, and from a regrade. */
public final class ScoreDoubts {
    private static final int MAX_MESSAGE_CHARS = 200;

    private ScoreDoubts() {}

    static Stream<Doubt> machineLimit(Inquiry grade) {
        return grade.attempts().stream()
                .flatMap(one -> one.score().machineLimit().stream()
                        .map(limit -> new Doubt(
                                        limit,
                                        Evidence.of(one.digest()),
                                        new Alternative.OtherScore(one, StoredScore::withoutMachineLimits))
                                .assumed()));
    }

    static Stream<Doubt> unsupportedCall(Inquiry grade) {
        return grade.attempts().stream()
                .filter(one -> !one.score().testsWithUnsupportedCalls().isEmpty())
                .map(one -> new Doubt(
                                String.join(", ", one.score().testsWithUnsupportedCalls()),
                                Evidence.of(one.digest(), one.score().testsWithUnsupportedCalls()),
                                Alternative.OtherScore.of(one, Doubt.FULL_SCORE))
                        .assumed());
    }

    static Stream<Doubt> trustedMethod(Inquiry grade) {
        return grade.attempts().stream()
                .flatMap(one -> one.score().distrustedTests().stream()
                        .limit(1)
                        .map(test -> new Doubt(
                                test.id() + test.message().map(": "::concat).orElse(""),
                                Evidence.of(one.digest()),
                                new Alternative.OtherScore(one, StoredScore::withTrust))));
    }

    static Stream<Doubt> forbiddenCall(Inquiry grade) {
        return grade.attempts().stream()
                .flatMap(one -> refused(grade.ledger(), grade.labId(), one)
                        .filter(_ -> !areChecksWaived(grade.ledger(), grade.labId(), one))
                        .map(score -> {
                            String classes = score.refusedClasses().stream()
                                    .map(RefusedClass::name)
                                    .distinct()
                                    .collect(Collectors.joining(", "));
                            return new Doubt(
                                            classes.isEmpty() ? firstRefusal(score) : classes,
                                            Evidence.of(one.graded().digest()),
                                            new Alternative.OtherScore(
                                                    one,
                                                    own -> (score.equals(one.score()) ? own : score).withoutRefusals()))
                                    .assumed();
                        })
                        .stream());
    }

    /** The attempt's score if it has lost points to a forbidden call. A kept score may have lost such points too. */
    static Optional<StoredScore> refused(Ledger ledger, String labId, Attempt attempt) {
        List<LoweredScore> kept = attempt.isAtFloor()
                ? ledger.loweredScores(
                        labId, attempt.student(), attempt.graded().digest())
                : List.of();
        return Stream.concat(Stream.of(attempt.score()), kept.stream().map(LoweredScore::score))
                .filter(one -> one.tests().stream().anyMatch(StoredScore.Test::wasRefused))
                .max(Comparator.comparingInt(one -> one.withoutRefusals().score()))
                .filter(StoredScore::isImported);
    }

    private static String firstRefusal(StoredScore score) {
        return score.tests().stream()
                .filter(StoredScore.Test::wasRefused)
                .flatMap(test -> test.message().stream()
                        .map(text -> test.id() + ": " + PrintableText.line(Wording.firstLine(text), MAX_MESSAGE_CHARS)))
                .findFirst()
                .orElse("see the student's report");
    }

    /** Whether forbidden calls and missing classes in an attempt's graded sources withhold no grade. */
    public static boolean areChecksWaived(Ledger ledger, String labId, Attempt attempt) {
        if (attempt.repair().isPresent()) {
            return RepairHistory.of(ledger, labId, attempt)
                    .current()
                    .filter(repair -> ledger.isWaived(Waiver.CHECKS_OF_REPAIR, repair.number()))
                    .isPresent();
        }
        return ledger.submissions(labId).get(attempt.student().id()).stream()
                .filter(one -> one.digest().equals(attempt.digest()))
                .anyMatch(one -> ledger.isWaived(
                        Waiver.CHECKS_OF_SOURCES, one.provenance().firstRun().number()));
    }

    /** Work that was stored before the lab got its goals lacks the student's tests. */
    static Stream<Doubt> unreadTests(Inquiry grade) {
        UnreadTests unread = grade.pushes().unreadTests();
        if (unread.keys().isEmpty()
                || grade.ledger().setting(grade.labId(), Setting.TAKES_TESTS).isEmpty()) {
            return Stream.empty();
        }
        Map<String, Alternative> lacking = new TreeMap<>();
        // Any push can have been a change to the tests alone, which was then not even an attempt.
        grade.pushes()
                .all(grade.mark())
                .filter(unread::has)
                .forEach(push -> lacking.put(
                        push.commit(),
                        new Alternative.MoreAttempts(
                                List.of(grade.hypothetical(push.commit(), push.pushedAt(), Doubt.FULL_SCORE)))));
        grade.attempts().stream()
                .filter(one -> grade.policy().attempts() == Policy.Attempts.BEST || grade.counts(one))
                .filter(one -> !one.provenance().run().is(Source.Role.PUSHES) && unread.has(one.stored()))
                .forEach(one -> lacking.put(one.digest(), Alternative.OtherScore.of(one, Doubt.FULL_SCORE)));
        return lacking.values().stream().map(one -> new Doubt("", Evidence.of(lacking.keySet()), one));
    }

    /** Repairing the code leaves an earlier fall open, so every version of an attempt is examined. */
    static Stream<Doubt> loweredScore(Inquiry grade) {
        return grade.attempts().stream().flatMap(attempt -> {
            List<Entry> repairs = attempt.repair().isEmpty()
                    ? List.of()
                    : RepairHistory.of(grade.ledger(), grade.labId(), attempt).actions();
            return Stream.concat(
                            Stream.of(attempt.digest()),
                            repairs.stream().map(one -> ((Decision.Repair) one.decision()).digest()))
                    .distinct()
                    .flatMap(sources -> fall(grade, attempt, sources).stream());
        });
    }

    /**
     * An acceptance names the number of a fall, and settles it with all earlier ones. Suppose that staff accept a fall
     * from 100 to 80. If a later regrade gives 70, that is a second fall, and the score to keep is 80.
     */
    private static Optional<Doubt> fall(Inquiry grade, Attempt attempt, String sources) {
        List<LoweredScore> falls = grade.ledger().loweredScores(grade.labId(), attempt.student(), sources);
        Caps caps = new Caps(grade.mark().basis().standing());
        return falls.reversed().stream()
                .takeWhile(one -> !grade.isAccepted(DoubtReason.LOWERED_SCORE, Evidence.of(sources, one.number())))
                .map(one -> attempt.withScore(one.score()))
                .max(Comparator.comparingInt(caps::allowed).thenComparingInt(Attempt::points))
                .map(earlier -> new Doubt(
                        "%s -> %s: %s"
                                .formatted(
                                        StoredScore.points(earlier.points()),
                                        StoredScore.points(attempt.points()),
                                        attempt.score().changesSince(earlier.score())),
                        Evidence.of(sources, falls.getLast().number()),
                        Alternative.OtherScore.of(attempt, earlier.score())));
    }
}
