package dev.assay.grader.course.decide;

import static dev.assay.grader.course.model.StoredScore.points;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.decide.Recorded.Action;
import dev.assay.grader.course.decide.Recorded.Note;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile.LabSettings;
import dev.assay.grader.course.model.Share;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.update.EarlierScores;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.Wording;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces computed points. Like the other {@link Decisions}, it records nothing if it throws a {@link Refusal}. */
public record Corrections(Decisions decisions) {
    /**
     * Corrects a submission's total or one of its tests. By default, that is the submission that counts.
     *
     * @param testId empty for the total
     * @param worth as staff write it: {@code 15/20}, or a number on the scale of score.json with at most two decimal
     *     places; empty if the computed points count again
     * @param reason the student sees it
     */
    public Recorded correct(Selection selection, Optional<String> testId, Optional<String> worth, String reason) {
        String why = Decisions.checked(reason);
        Gradebook book = decisions.book();
        Ledger ledger = book.ledger();
        String labId = selection.labId();
        Request request = new Request(labId, ledger.course().flatMap(course -> course.lab(labId)), testId, worth);
        String student = selection.person(ledger).id();
        List<Attempt> own = attempts(labId, one -> one.student().id().equals(student));
        Attempt meant = meant(selection, selection.among(own), request);
        Set<String> ids = selection.people(ledger).stream().map(Person::id).collect(Collectors.toSet());
        Map<String, Attempt> before = withSources(labId, meant);
        List<String> partners =
                before.keySet().stream().filter(id -> !ids.contains(id)).toList();
        before.keySet().retainAll(ids);
        before.values().forEach(request::hundredths);
        request.requireScale(meant);
        Recorded recorded = decisions.record(selection, () -> {
            Map<String, Long> numbers = new TreeMap<>();
            before.forEach((id, one) ->
                    numbers.put(id, book.correct(labId, one, testId, request.hundredths(one), request.share(), why)));
            Map<String, Attempt> after = withSources(labId, meant);
            return numbers.keySet().stream()
                    .map(id -> new Action(
                            numbers.get(id),
                            "%s, %s: %s -> %s points"
                                    .formatted(id, labId, request.shown(before.get(id)), request.shown(after.get(id)))))
                    .toList();
        });
        Map<String, Attempt> after = withSources(labId, meant);
        List<Note> notes = request.notesOnScale(after.get(student));
        if (testId.isPresent() && before.keySet().stream().map(after::get).anyMatch(Attempt::isAtFloor)) {
            notes.add(new Note(
                    Topic.TEST,
                    "warning: the score that was kept after a regrade still counts, because the"
                            + " tests give less; to go below it, correct the total"));
        }
        List<Attempt> others =
                own.stream().filter(one -> !one.digest().equals(meant.digest())).toList();
        if (!others.isEmpty()) {
            notes.add(new Note(
                    Topic.SUBMISSION,
                    "%s has other submissions for this lab: %s".formatted(student, Selection.listed(others))));
        }
        if (!partners.isEmpty()) {
            notes.add(new Note(
                    Topic.GROUP,
                    "the same sources were submitted by %s, whose points are unchanged"
                            .formatted(String.join(", ", partners))));
        }
        return recorded.with(notes);
    }

    /** Keeps each score of a lab that a regrade has lowered as a minimum for those sources. */
    public Recorded keepScores(String labId, String reason) {
        String why = Decisions.checked(reason);
        EarlierScores scores = new EarlierScores(decisions.book());
        Lookup.requireLab(decisions.term(), labId);
        Map<Attempt, Integer> earlier = scores.offered(labId, decisions.term());
        if (earlier.isEmpty()) {
            throw new Refusal(
                    Topic.LAB,
                    labId
                            + " has no scores to keep: no regrade has lowered a grade, or its falls are accepted or corrected");
        }
        Recorded recorded = decisions.record(() -> earlier.keySet().stream()
                .map(one -> new Action(
                        decisions.book().keep(labId, one, earlier.get(one), why),
                        "%s, %s: %s -> %s of 100"
                                .formatted(
                                        one.student().label(), labId, points(one.points()), points(earlier.get(one)))))
                .toList());
        int older = scores.offered(labId, decisions.term()).size();
        String rest =
                "not kept: %s that fell before the upgrade, whose grades were released; to keep those too, repeat this"
                        .formatted(Wording.count(older, "score"));
        return older == 0 ? recorded : recorded.with(List.of(new Note(Topic.LAB, rest)));
    }

    private List<Attempt> attempts(String labId, Predicate<Attempt> condition) {
        return decisions.book().ledger().attempts(labId).stream()
                .filter(condition)
                .toList();
    }

    /** Each student's last attempt with the same sources, by the student's id. */
    private Map<String, Attempt> withSources(String labId, Attempt meant) {
        Map<String, Attempt> found = new TreeMap<>();
        attempts(labId, one -> one.digest().equals(meant.digest()))
                .forEach(one -> found.put(one.student().id(), one));
        return found;
    }

    private Attempt meant(Selection selection, List<Attempt> fitting, Request request) {
        if (selection.digest().isPresent() || selection.submittedAt().isPresent()) {
            return fitting.getLast();
        }
        String student = fitting.getLast().student().id();
        Attempt counted = Lookup.counted(decisions.term(student), selection.labId(), student)
                .orElse(fitting.getLast());
        // The correction to remove may be the reason why its attempt no longer counts.
        return Stream.concat(Stream.of(counted), fitting.reversed().stream())
                .filter(attempt -> request.worth().isEmpty()
                        && attempt.corrections().stream()
                                .anyMatch(one -> one.testId().equals(request.testId())))
                .findFirst()
                .orElse(counted);
    }

    /** The points that are asked for, and the scales on which they can be read. */
    private record Request(String labId, Optional<LabSettings> lab, Optional<String> testId, Optional<String> worth) {
        /** The points for this attempt, if it can have them; empty for those that were computed. */
        Optional<Integer> hundredths(Attempt attempt) {
            int max = max(attempt);
            if (testId.isPresent() && attempt.correctedSum().isPresent()) {
                throw new Refusal(
                        Topic.TEST,
                        "the total score of this submission is corrected, so a correction of one"
                                + " test would have no effect; correct the total again, or first remove its correction");
            }
            if (worth.isEmpty()) {
                return Optional.empty();
            }
            try {
                int given = numbers().getFirst();
                int whole = numbers().size() == 1 ? max : numbers().getLast();
                if (given >= 0 && given <= whole) {
                    return Optional.of(
                            numbers().size() == 1 ? given : (int) (((long) given * max + whole / 2) / whole));
                }
                throw outOfRange(max);
            } catch (ArithmeticException | NumberFormatException e) {
                throw outOfRange(max);
            }
        }

        private Refusal outOfRange(int max) {
            return new Refusal(
                    Topic.POINTS,
                    "the points are \"%s\"; %s is worth 0 to %s points, with at most two decimal places, or a share such as 15/20%s"
                            .formatted(
                                    worth.orElseThrow(),
                                    testId.map(id -> "test " + id).orElse("a submission"),
                                    points(max),
                                    testId.isEmpty() ? ". To award more, use extraCredit in the course file" : ""));
        }

        private int max(Attempt attempt) {
            StoredScore score = attempt.score();
            if (testId.isPresent() && !score.isGraded()) {
                throw new Refusal(
                        Topic.TEST,
                        "this submission could not be graded, so it has no test results; correct the total");
            }
            List<String> tests =
                    score.tests().stream().map(StoredScore.Test::id).toList();
            if (!testId.stream().allMatch(tests::contains)) {
                throw new Refusal(
                        Topic.TEST,
                        "%s has no test \"%s\"; its tests are: %s"
                                .formatted(labId, testId.orElseThrow(), String.join(", ", tests)));
            }
            return Correction.testMaxIn(score, testId).orElse(score.max());
        }

        private List<Integer> numbers() {
            return worth.stream()
                    .flatMap(text -> Stream.of(text.split("/", 2)))
                    .map(text -> new BigDecimal(text.strip().replace(',', '.'))
                            .movePointRight(2)
                            .intValueExact())
                    .toList();
        }

        Optional<Share> share() {
            return numbers().size() < 2
                    ? Optional.empty()
                    : Optional.of(new Share(numbers().getFirst(), numbers().getLast()));
        }

        /** A share is shown on the assignment's scale, and a bare number on its own. */
        String shown(Attempt attempt) {
            LabSettings scale = share().isPresent() ? lab.orElse(LabSettings.DEFAULT) : LabSettings.DEFAULT;
            return points(attempt.scaledPoints(scale.testPoints(), 0));
        }

        /** Refuses a bare number that could be on the scale of score.json or on that of the assignment. */
        void requireScale(Attempt attempt) {
            if (lab.isEmpty() || share().isPresent()) {
                return;
            }
            int max = max(attempt);
            int ofTests = Points.scaled(max, lab.get().testPoints());
            int given = hundredths(attempt).orElse(0);
            int scale = testId.isEmpty() && given > ofTests ? lab.get().maxPoints() : ofTests;
            if (given > 0 && given <= scale && ofTests != max && scale != max) {
                throw new Refusal(
                        Topic.POINTS,
                        "%1$s could be out of %2$s, as in %4$s, or out of %3$s, as in score.json; write %1$s/%2$s or %1$s/%3$s"
                                .formatted(points(given), points(scale), points(max), labId));
            }
        }

        /** Says what the points have become in an assignment with another scale. */
        List<Note> notesOnScale(Attempt corrected) {
            List<Note> notes = new ArrayList<>();
            if (lab.isEmpty() || worth.isEmpty()) {
                return notes;
            }
            int ofTests = lab.get().testPoints();
            boolean isOtherShare = share().isPresent() && numbers().getLast() != ofTests;
            if (testId.isEmpty() && isOtherShare && ofTests != lab.get().maxPoints()) {
                notes.add(new Note(
                        Topic.POINTS,
                        ("warning: %s is a share of the tests' %s points; to set the final grade,"
                                        + " write grade in the course file")
                                .formatted(worth.get(), points(ofTests))));
            }
            if (ofTests != corrected.score().max()) {
                notes.add(new Note(
                        Topic.POINTS,
                        "%s of %s counts as %s of %s points in %s"
                                .formatted(
                                        points(hundredths(corrected).orElseThrow()),
                                        points(max(corrected)),
                                        points(corrected.corrections().getLast().scaledPoints(ofTests)),
                                        points(Points.scaled(max(corrected), ofTests)),
                                        labId)));
            }
            return notes;
        }
    }
}
