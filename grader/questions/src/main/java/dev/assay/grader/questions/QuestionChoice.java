package dev.assay.grader.questions;

import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.questions.Question.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the questions of one sheet: no line twice, as many different things that go wrong as possible, those that few
 * changes break before the rest, spread over files, parts of the lab and kinds of questions.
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

    QuestionChoice(LabManifest lab, Findings findings, Draw draw, int count) {
        this.lab = lab;
        this.findings = findings;
        this.draw = draw;
        this.count = count;
    }

    /** At most so many questions as are wanted, from easy to hard; fewer if no more can be asked. */
    List<Candidate> from(List<Candidate> all) {
        record Priced(Candidate candidate, int cost) {}
        List<Candidate> left = draw.shuffled(all, QuestionChoice::label);
        while (chosen.size() < count) {
            left = left.stream().filter(this::isFree).toList();
            Optional<Priced> next =
                    left.stream().map(one -> new Priced(one, cost(one))).min(Comparator.comparingInt(Priced::cost));
            if (next.isEmpty()) {
                break;
            }
            chosen.add(next.get().candidate());
        }
        return draw.shuffled(chosen, QuestionChoice::label).stream()
                .sorted(Comparator.comparingInt(Candidate::difficulty))
                .toList();
    }

    private boolean isFree(Candidate one) {
        Kind kind = one.question().kind();
        return chosen(other -> other.question().kind() == kind) < most(kind)
                && chosen(other -> isAlike(one, other)) == 0
                && chosen(other -> other.truth().id().equals(one.truth().id())) < MOST_ALIKE;
    }

    /** Whether both are about one line, ask in the same words which line it is, or have the same true answer. */
    private static boolean isAlike(Candidate one, Candidate other) {
        Kind kind = one.question().kind();
        boolean isSameKind = kind == other.question().kind();
        return Candidate.place(one.change()).equals(Candidate.place(other.change()))
                || (isSameKind && kind == Kind.WHICH_LINE && one.question().text().equals(other.question().text()))
                || (isSameKind && kind != Kind.WHICH_LINE && one.truth().id().equals(other.truth().id()));
    }

    private int most(Kind kind) {
        return switch (kind) {
            case WHAT_BREAKS, WHICH_TEST, WHICH_LINE -> count;
            case NEXT_STEP -> Math.max(1, count / EVERY_SIXTH);
            case UNNOTICED, OWN_FAILURE -> 1;
        };
    }

    /** In hundredths; what nobody can answer costs most, and then what everybody can. */
    private int cost(Candidate one) {
        Kind kind = one.question().kind();
        if (kind == Kind.OWN_FAILURE) {
            return -1;
        }
        int ofItsOwn = 100 * findings.frequency(one.truth()) / Math.max(1, findings.changes().size())
                + switch (one.truth().form()) {
                    case BRIEF -> 0;
                    case LONG -> 60;
                    case TITLE, BARE_TITLE -> 130;
                }
                + (lab.test(one.truth().testId()).filter(LabManifest.Test::isHidden).isPresent() ? 90 : 0)
                + (one.isGuessable() ? 50 : 0)
                + switch (one.plausibility()) {
                    case FAIR -> 0;
                    case LOW -> 70;
                    case HIGH -> 160;
                    case TOO_HIGH -> 1_000;
                };
        return ofItsOwn
                + 80 * chosen(other -> other.truth().id().equals(one.truth().id()))
                + 25 * chosen(other -> !one.wrong().isEmpty() && other.wrong().equals(one.wrong()))
                + 15 * chosen(other -> other.truth().testId().equals(one.truth().testId()))
                + 8 * chosen(other -> other.change().file().equals(one.change().file()))
                + 4 * chosen(other -> part(other).equals(part(one)))
                + 60 * chosen(other -> other.question().kind() == kind) / most(kind);
    }

    private int chosen(Predicate<Candidate> condition) {
        return (int) chosen.stream().filter(condition).count();
    }

    private String part(Candidate one) {
        return lab.test(one.truth().testId()).map(LabManifest.Test::part).orElse("");
    }

    private static String label(Candidate one) {
        return "choice %s %s %s".formatted(one.question().kind(), ChangeWords.label(one.change()),
                one.truth().testId());
    }
}
