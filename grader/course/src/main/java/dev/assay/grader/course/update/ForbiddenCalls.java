package dev.assay.grader.course.update;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.ScoreDoubts;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.RefusedClass;
import dev.assay.grader.reports.ForbiddenUses;
import dev.assay.grader.reports.ScoreJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells staff about the points that were lost to the allow-list, and how to allow more. */
public final class ForbiddenCalls {
    private static final Optional<String> RULE = Optional.of("FORBIDDEN");
    private static final int MAX_NAMED_STUDENTS = 5;

    private final Map<String, Set<String>> studentsByCall = new TreeMap<>();

    /** How to allow the classes behind a lab's open problem with forbidden calls; empty if that would not help. */
    public static List<String> remedy(Term term, String labId, LabManifest lab, String regradeCommand) {
        List<RefusedClass> classes = term.doubts(labId).refusedClasses();
        List<String> lines =
                new ArrayList<>(classes.isEmpty() ? List.of() : ForbiddenUses.howToAllow(classes, lab.setup()));
        if (!lines.isEmpty()) {
            lines.add("After editing labs/%s/lab.json in the lab's pack, regrade: %s"
                    .formatted(lab.id(), regradeCommand));
        }
        if (term.doubts(labId).haveFixedAllowList()) {
            lines.add(
                    "This lab's runtime has a fixed list of allowed classes. To allow others, import the lab again with"
                            + " --update --runtime standard, and regrade: " + regradeCommand);
        }
        return lines.stream().map(Wording::oneLine).toList();
    }

    /**
     * One line for each forbidden call that tests reached in a lab's counted attempts, where no problem lists the
     * classes. Students for whom the lab is open can still remove theirs.
     */
    public static List<String> of(Gradebook book, Term term, String labId) {
        ForbiddenCalls calls = new ForbiddenCalls();
        Ledger ledger = book.ledger();
        term.marks().stream()
                .filter(mark -> mark.labId().equals(labId) && !term.isOpen(mark))
                .flatMap(mark -> mark.attempt().stream())
                .filter(attempt -> areIn(attempt.score()))
                .filter(attempt -> attempt.score().isMetered() || ScoreDoubts.areChecksWaived(ledger, labId, attempt))
                .forEach(attempt -> calls.add(
                        attempt.student().id(), ScoreJson.read(book.store().scoreJson(attempt.grade()))));
        return calls.lines();
    }

    /** Whether a test of this score has reached a forbidden call. */
    private static boolean areIn(StoredScore score) {
        return score.tests().stream().anyMatch(test -> test.rule().equals(RULE));
    }

    /** Adds the forbidden calls on the lines at which a student's tests were stopped. */
    void add(String studentId, Scorecard card) {
        card.tests().stream()
                .filter(test -> test.rule().equals(RULE))
                .flatMap(test -> reached(test, card).stream())
                .forEach(call -> studentsByCall
                        .computeIfAbsent(call, _ -> new TreeSet<>())
                        .add(studentId));
    }

    /** A call in code that the course supplies has no refusal, and the test's message describes it. */
    private static List<String> reached(Scorecard.TestScore test, Scorecard card) {
        List<String> calls = card.refusals().stream()
                .filter(one -> one.line() == test.line().orElse(-1))
                .filter(one -> ("/" + one.file()).endsWith("/" + test.file().orElse("")))
                .map(one -> one.message()
                        + (card.lab().canVary() ? "; `assay grade` on that submission prints how to allow it" : ""))
                .toList();
        return calls.isEmpty() ? List.of(test.statement().or(test::message).orElse("see the student's report")) : calls;
    }

    /** One line for each call, starting with the one that the most students reached. */
    List<String> lines() {
        return studentsByCall.entrySet().stream()
                .sorted(Comparator.comparingInt(call -> -call.getValue().size()))
                .map(call -> Wording.oneLine("%s reached a forbidden call (%s%s): %s"
                        .formatted(
                                Wording.count(call.getValue().size(), "student"),
                                call.getValue().stream()
                                        .limit(MAX_NAMED_STUDENTS)
                                        .collect(Collectors.joining(", ")),
                                call.getValue().size() > MAX_NAMED_STUDENTS ? ", ..." : "",
                                call.getKey())))
                .toList();
    }
}
