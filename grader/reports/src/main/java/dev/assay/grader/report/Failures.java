package dev.assay.grader.report;

import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorecard.TestScore;
import dev.assay.grader.score.Scorecard.TestStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The failures that a report explains one by one. Tests that stopped at a stub belong to {@link NotStarted}. */
public final class Failures {
    private static final Pattern SOURCE_LINE = Pattern.compile("([^\\s\\[(]{1,300}\\.java):(\\d{1,9})");

    private Failures() {}

    /** A line of a submitted file, counted from 1; 0 if only the file is known. */
    record Place(String file, int line) {
        static Place of(Scorecard.UnwrittenMethod method) {
            return new Place(method.file(), method.line());
        }

        @Override
        public String toString() {
            return Sentences.line(file) + ":" + line;
        }
    }

    /** First the failure to start with, then the others in the lab's order. Those that ran through a stub come last. */
    public static List<TestScore> of(Scorecard card) {
        return card.tests().stream()
                .filter(test -> test.hasFailed() && !test.isStretchGoal() && !test.notStarted())
                .sorted(Comparator.comparing((TestScore test) -> !test.startHere())
                        .thenComparing(test -> test.stub().isPresent()))
                .toList();
    }

    /** The skipped tests, except those that wait only for unwritten code. */
    public static List<TestScore> skipped(Scorecard card) {
        List<TestScore> waiting = NotStarted.of(card).map(NotStarted::tests).orElse(List.of());
        return card.tests().stream()
                .filter(test -> test.status() == TestStatus.SKIPPED && !test.isStretchGoal() && !waiting.contains(test))
                .toList();
    }

    /** The heading of the list of {@link #skipped} tests. */
    public static String skippedTitle(Scorecard card) {
        return skipped(card).stream().anyMatch(TestScore::isNotCounted) ? "Not counted" : "Not run";
    }

    /** A sentence about the stub that a failed test ran through, which may or may not be the cause. */
    public static Optional<String> todo(TestScore test) {
        return test.stub()
                .map(stub -> "This test ran %s, which still has a TODO (%s)."
                        .formatted(Sentences.line(stub.name()), Place.of(stub)));
    }

    /** Where a test failed. Monitors and testbeds name the line only in their messages. */
    static Optional<Place> place(Scorecard card, TestScore test) {
        return test.file()
                .map(file -> new Place(file, test.line().orElse(0)))
                .or(() -> SOURCE_LINE
                        .matcher(test.message().orElse(""))
                        .results()
                        .map(found -> new Place(found.group(1), Integer.parseInt(found.group(2))))
                        .filter(place -> card.submission().files().stream()
                                .anyMatch(file -> file.path().equals(place.file())))
                        .findFirst());
    }

    /** An earlier failure with the same rule, message and line. Without a known line, no two failures are the same. */
    static Optional<TestScore> sameAs(Scorecard card, TestScore test) {
        return place(card, test)
                .filter(place -> place.line() > 0)
                .flatMap(place -> of(card).stream()
                        .takeWhile(earlier -> !earlier.id().equals(test.id()))
                        .filter(earlier -> earlier.rule().equals(test.rule())
                                && earlier.message().equals(test.message())
                                && place(card, earlier).equals(Optional.of(place)))
                        .findFirst());
    }
}
