package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.CodeExcerpt.Line;
import dev.assay.grader.questions.CodeExcerpt.Mark;
import dev.assay.grader.questions.Question.Answer;
import java.util.List;
import java.util.stream.Collectors;

/** Says in words what a change does to a program. */
final class ChangeWords {
    private ChangeWords() {}

    /** The lines that a change touches: {@code Line 74} or {@code Lines 74 to 76}. */
    static String place(Mutant change) {
        int last = CodeExcerpt.lastLine(change);
        return change.line() == last
                ? "Line %d".formatted(last)
                : "Lines %d %s %d".formatted(change.line(), last == change.line() + 1 ? "and" : "to", last);
    }

    /** The change as a sentence, where the lines are shown beside it. */
    static String sentence(Mutant change) {
        String verb = change.line() == CodeExcerpt.lastLine(change) ? "is" : "are";
        if (change.kind() == Mutant.Kind.NEIGHBOURS_SWAPPED) {
            return "Two statements change places, as shown.";
        }
        return change.after().isEmpty()
                ? "%s %s left out.".formatted(place(change), verb)
                : "%s %s changed as shown.".formatted(place(change), verb);
    }

    /**
     * The change as an answer among others: where it is, and the whole lines that go ({@code -}) and come ({@code +}).
     *
     * @param source the text of its file
     */
    static Answer answer(Mutant change, String source) {
        List<Line> lines = CodeExcerpt.of(change, source).lines().stream()
                .filter(line -> line.mark() == Mark.REMOVED || line.mark() == Mark.ADDED)
                .toList();
        String method = CodeExcerpt.method(change, source).map(", in %s()"::formatted).orElse("");
        boolean isLeftOut = lines.getLast().mark() == Mark.REMOVED;
        return new Answer(
                place(change) + method + (isLeftOut ? ", left out:" : ":"),
                lines.stream()
                        .map(line -> line.mark().sign() + " " + line.text().strip())
                        .collect(Collectors.joining("\n")));
    }

    /** The name of the changed file, without its folders. */
    static String fileName(Mutant change) {
        return change.file().substring(change.file().lastIndexOf('/') + 1);
    }

    /** The change in the middle of a sentence of the key. */
    static String inPassing(Mutant change) {
        String form = switch (change.kind()) {
            case STATEMENT_LEFT_OUT -> "without line %d";
            case NEIGHBOURS_SWAPPED -> "with line %d after the next statement";
            case HALF_OF_CONDITION -> "with half of the condition in line %d";
            case CONDITION_NEGATED -> "with the contrary of the condition in line %d";
            case CONDITION_ALWAYS_TRUE -> "with a condition that is always true in line %d";
            case BOUND -> "with the other bound in line %d";
            case NUMBER -> "with another number in line %d";
            case RETURN_VALUE -> "with another value returned in line %d";
        };
        return form.formatted(change.line());
    }

    /** A question to ask aloud when the answer is known. */
    static String followUp(Mutant change) {
        return switch (change.kind()) {
            case STATEMENT_LEFT_OUT -> "Tell the shortest run in which it goes wrong: who does what, in which order?";
            case NEIGHBOURS_SWAPPED -> "What could happen between the two statements that makes their order matter?";
            case HALF_OF_CONDITION -> "Give a case in which the half that is missing alone decides.";
            case CONDITION_NEGATED, CONDITION_ALWAYS_TRUE -> "In which case is this condition false, and what is it there for?";
            case BOUND -> "What is it when both sides are equal, and how often does that happen?";
            case NUMBER -> "Where does this number come from, and which others would do?";
            case RETURN_VALUE -> "Who asks for this value, and what do they do with it?";
        };
    }
}
