package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Correction;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.people.Person;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class correct}: other points than were computed, with a reason. */
@Command(
        name = "correct",
        description = {
            "Gives a submission other points than were computed, with a reason that the student reads. Marks, "
                    + "exports and"
                    + " reports follow; the computed grade stays on file beside it.",
            "A correction belongs to what was handed in: it stays when that is graded again, and says nothing about "
                    + "what"
                    + " the student hands in later. The latest one counts; all stay on file."
        },
        exitCodeList = {"0:corrected", "2:there is no such store, student, submission or test, or it has no such "
                + "points"},
        footer = {
            "  assay class correct alice --lab chat --test D2 --points 6 --reason \"The handout allows it.\"",
            "  assay class correct alice --lab chat --points 80 --reason \"Shown to work in the oral exam.\"",
            "  assay class correct alice --lab chat --computed --reason \"It was somebody else.\""
        })
final class ClassCorrectCommand extends AssayCommand {
    private static final int MOST_REASON_CHARS = 250;
    private static final int SHOWN_DIGITS = 12;

    @Parameters(paramLabel = "STUDENT", description = "The student's id, as `assay class status` lists it.")
    private String student;

    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "A lab's id.")
    private String labId;

    @Option(names = "--test", paramLabel = "TEST", description = "Only the points of this test; without it, the sum.")
    private String testId;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Worth worth;

    /** What it is worth from now on. */
    private static final class Worth {
        @Option(
                names = "--points",
                paramLabel = "N",
                required = true,
                description = "What it is worth, before anything is taken off for lateness: 0 to 100, or to the "
                        + "test's points.")
        private String points;

        @Option(names = "--computed", required = true, description = "Let the computed points count again.")
        private boolean isComputed;
    }

    @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "Why, in words for the student.")
    private String reason;

    @Option(
            names = "--submission",
            paramLabel = "DIGEST",
            description = "Which of several submissions: how its digest begins, as in score.json; without it, the "
                    + "latest.")
    private String digest;

    @Option(names = "--group", description = "For every member of the student's group.")
    private boolean isForGroup;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        if (reason.isBlank() || reason.length() > MOST_REASON_CHARS) {
            throw usage("--reason: the student reads it, so say it in 1 to %d characters".formatted(MOST_REASON_CHARS));
        }
        try (ClassStore grades = store.openExisting()) {
            Person person = store.person(grades, student, labId);
            student = person.id();
            Attempt meant = meant(own(grades));
            Set<String> ids = (isForGroup ? SubmissionOption.group(store, grades.ledger(), labId, person) : List.of(person))
                    .stream().map(Person::id).collect(Collectors.toSet());
            Map<String, Attempt> before = withSources(grades, meant, ids);
            // All are checked before any is stored.
            before.values().stream()
                    .map(one -> new Correction(
                            labId, one.student().id(), one.submission(), Optional.ofNullable(testId), points(one),
                            reason.strip(), Instant.now()))
                    .toList()
                    .forEach(grades::correct);
            withSources(grades, meant, ids).forEach((id, after) -> terminal.out().println("%s, %s: %s -> %s points".formatted(
                    id, labId, points(before.get(id).points()), points(after.points()))));
            mentionOthers(grades, meant, own(grades), ids);
        }
        return ExitCode.HOLDS;
    }

    private Map<String, Attempt> withSources(ClassStore grades, Attempt meant, Set<String> ids) {
        Map<String, Attempt> found = new TreeMap<>();
        grades.ledger().attempts(labId).stream()
                .filter(one -> ids.contains(one.student().id()) && one.submission().equals(meant.submission()))
                .forEach(one -> found.put(one.student().id(), one));
        return found;
    }

    private List<Attempt> own(ClassStore grades) {
        List<Attempt> own = grades.ledger().attempts(labId).stream()
                .filter(attempt -> attempt.student().id().equals(student))
                .toList();
        if (own.isEmpty()) {
            throw usage(("nothing of %s is on file for %s; `assay class status` lists who is there, and `assay class"
                    + " points` gives points without a submission").formatted(student, labId));
        }
        return own;
    }

    private Attempt meant(List<Attempt> own) {
        if (digest == null) {
            return own.getLast();
        }
        List<Attempt> found = own.stream().filter(one -> one.submission().startsWith(digest)).toList();
        if (digest.isBlank() || found.stream().map(Attempt::submission).distinct().count() != 1) {
            throw usage("--submission: \"%s\" begins the digest of %s of %s; there are: %s".formatted(
                    digest, found.isEmpty() ? "no submission" : "several submissions", student, listed(own)));
        }
        return found.getLast();
    }

    /** The hundredths that are asked for, if they can be had; empty for those that were computed. */
    private Optional<Integer> points(Attempt attempt) {
        int most = attempt.score().max();
        if (testId != null) {
            if (!attempt.score().isGraded()) {
                throw usage("this submission could not be graded, so it has no tests; leave out --test");
            }
            most = attempt.score().test(testId).map(StoredScore.Test::max)
                    .orElseThrow(() -> usage("%s has no test \"%s\"; there are: %s".formatted(
                            labId, testId,
                            attempt.score().tests().stream().map(StoredScore.Test::id)
                                    .collect(Collectors.joining(", ")))));
            if (attempt.corrections().stream().anyMatch(one -> one.testId().isEmpty())) {
                throw usage("the sum of this submission was corrected, which decides about all tests; correct the sum"
                        + " again, or take that back first with --computed and without --test");
            }
        }
        if (worth.isComputed) {
            return Optional.empty();
        }
        try {
            int hundredths = new BigDecimal(worth.points.strip().replace(',', '.')).movePointRight(2).intValueExact();
            if (hundredths >= 0 && hundredths <= most) {
                return Optional.of(hundredths);
            }
        } catch (ArithmeticException | NumberFormatException e) {
            // Said below.
        }
        throw usage("--points is \"%s\"; %s is worth 0 to %s points, with two decimal places at most%s".formatted(
                worth.points, testId == null ? "a submission" : "test " + testId, points(most),
                testId == null ? ". More is extraCredit in a policy" : ""));
    }

    /** Who has corrected one submission may have meant another one too. */
    private void mentionOthers(ClassStore grades, Attempt corrected, List<Attempt> own, Set<String> ids) {
        List<Attempt> others =
                own.stream().filter(one -> !one.submission().equals(corrected.submission())).toList();
        if (!others.isEmpty()) {
            terminal.say("%s has other submissions for this lab, which --submission names: %s".formatted(
                    student, listed(others)));
        }
        String partners = grades.ledger().attempts(labId).stream()
                .filter(one -> one.submission().equals(corrected.submission()))
                .map(one -> one.student().id())
                .filter(id -> !ids.contains(id))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!partners.isEmpty()) {
            terminal.say(("the same sources were submitted by %s, whose points stay as they are; --group"
                    + " corrects a whole group").formatted(partners));
        }
    }

    private static String listed(List<Attempt> attempts) {
        return attempts.stream()
                .map(one -> "%s (%s%s points)".formatted(
                        one.submission().substring(0, Math.min(SHOWN_DIGITS, one.submission().length())),
                        one.submittedAt().map(time -> time + ", ").orElse(""),
                        points(one.points())))
                .collect(Collectors.joining(", "));
    }

    private static String points(int hundredths) {
        return StoredScore.points(hundredths);
    }
}
