package dev.assay.grader.questions;

import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.questions.Question.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the questions of one sheet: no line twice, as many different things that go wrong as possible, those that few
 * changes break before the rest, spread over the parts of the lab and the kinds of questions.
 */
final class QuestionChoice {
    /** So many answers of a sheet may tell of the same thing, if there are not enough others. */
    private static final int MOST_ALIKE = 2;
    private static final int EVERY_SIXTH = 6;

    private final LabManifest lab;
    private final Findings findings;
    private final Draw draw;
    private final int count;
    private final List<Candidate> chosen = new ArrayList<>();
    private final Set<String> asked = new HashSet<>();
    private final Set<String> shown = new HashSet<>();
    private final Map<String, Integer> truths = new HashMap<>();
    private final Map<String, Integer> parts = new HashMap<>();
    private final Map<Kind, Integer> kinds = new HashMap<>();

    QuestionChoice(LabManifest lab, Findings findings, Draw draw, int count) {
        this.lab = lab;
        this.findings = findings;
        this.draw = draw;
        this.count = count;
    }

    /** At most so many questions as are wanted, from easy to hard; fewer if no more can be asked. */
    List<Candidate> from(List<Candidate> all) {
        List<Candidate> left = new ArrayList<>(all);
        while (chosen.size() < count) {
            Optional<Candidate> next = left.stream()
                    .filter(this::isFree)
                    .min(Comparator.comparingInt(this::cost).thenComparingLong(this::drawn));
            if (next.isEmpty()) {
                break;
            }
            take(next.get());
            left.remove(next.get());
        }
        return chosen.stream()
                .sorted(Comparator.comparingInt(Candidate::difficulty).thenComparingLong(this::drawn))
                .toList();
    }

    private boolean isFree(Candidate one) {
        Kind kind = one.question().kind();
        return kinds.getOrDefault(kind, 0) < most(kind)
                && asked.stream().noneMatch(place(one)::equals)
                && chosen.stream().noneMatch(other -> isAlike(one, other))
                && truths.getOrDefault(one.truth().id(), 0) < MOST_ALIKE;
    }

    /** Whether both ask which line it is, in the same words or among the same lines. */
    private static boolean isAlike(Candidate one, Candidate other) {
        return one.question().kind() == Kind.WHICH_LINE
                && other.question().kind() == Kind.WHICH_LINE
                && (one.question().text().equals(other.question().text()) || one.places().equals(other.places()));
    }

    private int most(Kind kind) {
        return switch (kind) {
            case WHAT_BREAKS, WHICH_LINE -> count;
            case NEXT_STEP -> Math.max(1, count / EVERY_SIXTH);
            case UNNOTICED, OWN_FAILURE -> 1;
        };
    }

    private void take(Candidate one) {
        chosen.add(one);
        asked.add(place(one));
        shown.addAll(one.places());
        truths.merge(one.truth().id(), 1, Integer::sum);
        parts.merge(part(one), 1, Integer::sum);
        kinds.merge(one.question().kind(), 1, Integer::sum);
    }

    private static String place(Candidate one) {
        return one.change().file() + ":" + one.change().line();
    }

    /** In hundredths; what everybody would answer at once costs most. */
    private int cost(Candidate one) {
        if (one.question().kind() == Kind.OWN_FAILURE) {
            return -1;
        }
        int share = 100 * findings.frequency(one.truth()) / Math.max(1, findings.changes().size());
        int sameTruth = truths.getOrDefault(one.truth().id(), 0) * 100;
        int samePart = parts.getOrDefault(part(one), 0) * 10;
        int sameKind = 30 * kinds.getOrDefault(one.question().kind(), 0) / most(one.question().kind());
        int isVague = one.truth().isTitle() ? 50 : 0;
        int isSubtle = one.isSubtle() ? 80 : 0;
        int seenBefore = 5 * (int) one.places().stream().filter(shown::contains).count();
        return share + sameTruth + samePart + sameKind + isVague + isSubtle + seenBefore;
    }

    private String part(Candidate one) {
        return lab.test(one.truth().testId()).map(LabManifest.Test::part).orElse("");
    }

    private long drawn(Candidate one) {
        return draw.number("choice %s %s:%d %s".formatted(
                one.question().kind(), one.change().file(), one.change().start(), one.change().after()));
    }
}
