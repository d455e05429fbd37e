package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Release;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a grade with its last release, and says what to record when it is released.
 *
 * <p>Suppose that 90 was released. The student's rubric row then loses 5 points, and staff move the deadline, which
 * costs 10 more. The present work would earn 85 under the released rules, so 75 is a fall, and its case reads "75 now,
 * up to 85". Without the new deadline, 85 would be released at once. {@link ScoreDoubts} covers regrades.
 */
public final class ReleasedGrades {
    private static final String RULES = "released rules ";
    private static final int DIGEST_DIGITS = 16;

    private ReleasedGrades() {}

    static Stream<Doubt> fall(Inquiry grade) {
        Mark mark = grade.mark();
        return last(grade).filter(then -> !mark.isWaiting() && isHigher(then.points(), then, mark)).stream()
                .flatMap(then -> {
                    Optional<String> premise = brokenPremise(grade, then.basis());
                    int expected = premise.isPresent()
                            ? then.points()
                            : Math.min(then.points(), underReleasedRules(grade, then.basis()));
                    String detail = "%s of %s was released, and %s"
                            .formatted(
                                    StoredScore.points(then.points()),
                                    StoredScore.points(then.maxPoints()),
                                    premise.orElseGet(() -> then.basis()
                                                    .rules()
                                                    .equals(RULES
                                                            + digest(ReleasedRules.of(grade)
                                                                    .json()))
                                            ? "a regrade has made another lab take its free late days"
                                            : "the course's rules have changed"));
                    return isHigher(expected, then, mark)
                            ? Stream.of(new Doubt(
                                    detail,
                                    evidence(then, mark),
                                    new Alternative.OtherGrade(scaled(expected, then, mark), true)))
                            : Stream.empty();
                });
    }

    /** Rounding on another scale can cost a hundredth of a point, which is no fall. */
    private static boolean isHigher(int points, Release scale, Mark mark) {
        return scaled(points, scale, mark)
                > mark.points().orElse(0) + (scale.maxPoints() == mark.lab().maxPoints() ? 0 : 1);
    }

    private static int scaled(int points, Release scale, Mark mark) {
        return (int) Math.round((double) points * mark.lab().maxPoints() / scale.maxPoints());
    }

    private static Evidence evidence(Release then, Mark mark) {
        return Evidence.of(
                then.number(),
                then.points(),
                mark.points().orElse(0),
                mark.lab().maxPoints());
    }

    /** A regrade that raises late work in an earlier lab can make that lab take this one's free days. */
    private static int underReleasedRules(Inquiry grade, Release.Basis basis) {
        ReleasedRules rules = rulesOf(grade, basis);
        StudentTerm term = (hasFirstItems(grade, basis) ? rules.withTestPointsOf(grade) : rules).applyTo(grade);
        for (String lab : term.standings().keySet()) {
            if (!lab.equals(grade.labId())) {
                term = term.withAttempts(
                        lab,
                        all -> all.map(one -> Optional.ofNullable(basis.lateScores()
                                        .get(digest(one.graded().digest())))
                                .filter(score -> score != one.score().score())
                                .map(score -> one.withScore(StoredScore.assumed(score)))
                                .orElse(one)));
            }
        }
        return term.points().get(grade.labId());
    }

    private static ReleasedRules rulesOf(Inquiry grade, Release.Basis basis) {
        return ReleasedRules.parse(rulesText(grade, basis));
    }

    private static String rulesText(Inquiry grade, Release.Basis basis) {
        return grade.ledger().setting("", basis.rules()).orElseThrow();
    }

    /**
     * Whether a lab that only had tests now gives some of its points for required items, as after a quiz. Full marks in
     * those lower no grade, so whatever a student loses there is due to their own rubric rows.
     */
    private static boolean hasFirstItems(Inquiry grade, Release.Basis then) {
        CourseFile.LabSettings lab = grade.mark().lab();
        return then.items().isEmpty()
                && !then.inputs().contains("rubric")
                && !lab.items().isEmpty()
                && lab.items().stream()
                        .allMatch(
                                item -> item.kind() == RubricItem.Kind.POINTS && item.min() >= 0 && !item.isOptional())
                && lab.testPoints()
                                + lab.items().stream().mapToInt(RubricItem::max).sum()
                        == lab.maxPoints()
                && rulesOf(grade, then).gaveAllPointsForTests(grade);
    }

    /** The changes whose effect cannot be calculated, because they decide which work and points are the student's. */
    private static Optional<String> brokenPremise(Inquiry grade, Release.Basis then) {
        Release.Basis now = basis(grade, "");
        if (!then.group().equals(now.group())) {
            return Optional.of("the group has changed");
        } else if (!then.clock().equals(now.clock())) {
            return Optional.of("the time zone or the order of dates has changed");
        } else if (grade.ledger().isWithdrawn(then.run())) {
            return Optional.of("run %d was withdrawn".formatted(then.run()));
        } else if (isOverwrittenLate(grade, then)) {
            return Optional.of("a late upload has overwritten that attempt");
        } else if (!now.items().containsAll(then.items())
                || (then.items().isEmpty() != now.items().isEmpty() && !hasFirstItems(grade, then))) {
            return Optional.of("the lab's items have changed");
        }
        return then.inputs().stream()
                .filter(field -> !now.inputs().contains(field))
                .sorted()
                .findFirst()
                .map("the lab's entry no longer has %s"::formatted);
    }

    /** A roster has no memory, so an upload at the same path discards an attempt that should still count. */
    private static boolean isOverwrittenLate(Inquiry grade, Release.Basis then) {
        List<Attempt> all = grade.ledger()
                .submissions(grade.labId())
                .getOrDefault(grade.mark().student().id(), List.of());
        return (grade.policy().attempts() == Policy.Attempts.BEST
                        || grade.mark().isTooLate())
                && all.stream().noneMatch(one -> digest(one.digest()).equals(then.sources()))
                && grade.attempts().stream()
                        .anyMatch(one -> one.stored().line() > 0
                                && grade.isLate(one.submittedAt())
                                && digest(one.origin()).equals(then.place()));
    }

    /**
     * Accounts that were linked since may have had different grades, of which the highest counts. A release that rests on
     * an acceptance no longer counts once that is undone.
     */
    private static Optional<Release> last(Inquiry grade) {
        return accounts(grade)
                .flatMap(account -> grade.ledger().releases(grade.labId(), account).reversed().stream()
                        .filter(one ->
                                one.acceptance().isEmpty() || grade.problems().isInForce(one.acceptance()))
                        .limit(1))
                .max(Comparator.comparingDouble(one -> (double) one.points() / one.maxPoints()));
    }

    /** The student's accounts that have releases in the lab. */
    private static Stream<String> accounts(Inquiry grade) {
        return grade.person().accounts().stream()
                .map(Account::key)
                .filter(account ->
                        !grade.ledger().releases(grade.labId(), account).isEmpty());
    }

    /** The grade's last release, unless its points have changed since. */
    public static Optional<Release> unchanged(Inquiry grade) {
        return last(grade).filter(one -> isSame(one, grade.mark()));
    }

    /** The row of the {@link #unchanged} release, or else a new row for the grade as it is. */
    public static Release.Row currentRow(Inquiry grade) {
        return unchanged(grade).stream()
                .flatMap(release -> accounts(grade)
                        .filter(account ->
                                grade.ledger().releases(grade.labId(), account).contains(release))
                        .map(account ->
                                new Release.Row(grade.labId(), account, release, rulesText(grade, release.basis()))))
                .findFirst()
                .orElseGet(() -> newRow(grade, grade.person().key(), ""));
    }

    private static boolean isSame(Release release, Mark mark) {
        return release.points() == mark.points().orElse(0)
                && release.maxPoints() == mark.lab().maxPoints();
    }

    /** What to store when the grade is released; empty if the record is current. */
    static Stream<Release.Row> rows(Inquiry grade) {
        Mark mark = grade.mark();
        if (accounts(grade).findAny().isEmpty()) {
            return mark.points().stream().map(_ -> newRow(grade, grade.person().key(), ""));
        }
        return accounts(grade).flatMap(account -> {
            Release latest = grade.ledger().releases(grade.labId(), account).getLast();
            if (isSame(latest, mark)) {
                String rules = ReleasedRules.of(grade).json();
                Release current = latest.on(basis(grade, rules));
                return Stream.of(new Release.Row(grade.labId(), account, current, rules))
                        .filter(_ -> !current.equals(latest));
            }
            String acceptance = last(grade)
                    .flatMap(then -> grade.problems()
                            .acceptance(
                                    DoubtReason.LOWERED_GRADE,
                                    grade.labId(),
                                    mark.student().id(),
                                    evidence(then, mark)))
                    .orElse("");
            return Stream.of(newRow(grade, account, acceptance));
        });
    }

    private static Release.Row newRow(Inquiry grade, String account, String acceptance) {
        String rules = ReleasedRules.of(grade).json();
        Release release = new Release(
                grade.ledger().releases(grade.labId(), account).size() + 1,
                grade.ledger().loadedAt().toEpochMilli(),
                grade.mark().points().orElse(0),
                grade.mark().lab().maxPoints(),
                basis(grade, rules),
                acceptance,
                0,
                Set.of());
        return new Release.Row(grade.labId(), account, release, rules);
    }

    private static Release.Basis basis(Inquiry grade, String rules) {
        Ledger ledger = grade.ledger();
        Mark mark = grade.mark();
        Map<String, Integer> lateScores = new TreeMap<>();
        grade.marks().stream()
                .takeWhile(one -> mark.freeDays() > 0 && !one.labId().equals(mark.labId()))
                .forEach(earlier -> earlier.basis().standing().attempts().stream()
                        .filter(one -> one.submittedAt()
                                .filter(time -> Calculation.daysLate(grade.policy(), earlier, time) > 0)
                                .isPresent())
                        .forEach(one -> lateScores.put(
                                digest(one.graded().digest()), one.score().score())));
        List<String> members = ledger.group(mark.labId(), grade.person()).stream()
                .flatMap(name -> ledger.groups(mark.labId()).get(name).stream())
                .map(Person::key)
                .sorted()
                .toList();
        Set<String> inputs = new TreeSet<>();
        if (mark.lab().namesSubmissions()) {
            inputs.add("submissions");
        }
        if (!mark.lab().rubric().isEmpty()) {
            inputs.add("rubric");
        }
        return new Release.Basis(
                RULES + digest(rules),
                lateScores,
                digest(members.toString()),
                ledger.course().flatMap(CourseFile::zone).map(ZoneId::getId).orElse("") + " "
                        + ledger.course()
                                .flatMap(CourseFile::dateOrder)
                                .map(Enum::name)
                                .orElse(""),
                mark.attempt().map(one -> one.provenance().firstRun().number()).orElse(0L),
                digest(mark.attempt().map(Attempt::digest).orElse("")),
                digest(mark.attempt().map(Attempt::origin).orElse("")),
                mark.lab().items().stream()
                        .map(item -> digest(item.name() + " " + item.kind()))
                        .collect(Collectors.toCollection(TreeSet::new)),
                inputs);
    }

    private static String digest(String text) {
        return Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_DIGITS);
    }
}
