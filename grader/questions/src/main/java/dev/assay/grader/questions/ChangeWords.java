package dev.assay.grader.questions;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.CodeExcerpt.Line;
import dev.assay.grader.questions.CodeExcerpt.Mark;
import dev.assay.grader.questions.Question.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in words what a change does to a submission. */
final class ChangeWords {
    private static final int LEAST_NAME_CHARS = 5;
    private static final Pattern GUARD =
            Pattern.compile("\\s*(?:if\\b[^;]*\\bthrow\\b|throw\\b|(?:\\w+\\.)?(?:require|check)\\w*\\()");
    private static final Pattern NULL_CHECK = Pattern.compile("\\w+ [!=]= null");
    /** Such a line says nothing without the one before it. */
    private static final Pattern BARE_JUMP = Pattern.compile("\\s*(?:break|continue|return(?: \\w+)?);");

    private final Map<String, String> sources;
    private final Map<String, List<String>> lines = new HashMap<>();
    /** Kept, because every change is weighed as an answer to many questions. */
    private final Map<Mutant, CodeExcerpt> excerpts = new HashMap<>();
    private final Map<Mutant, String> texts = new HashMap<>();
    private final Map<Mutant, Optional<String>> methods = new HashMap<>();

    ChangeWords(SubmittedSources submission) {
        this.sources = submission.files().stream().collect(Collectors.toMap(SourceFile::path, SourceFile::text));
    }

    /** Tells a change from all others. */
    static String label(Mutant change) {
        return change.file() + ":" + change.start() + ":" + change.before() + ":" + change.after();
    }

    /** The change, with the lines around it. */
    CodeExcerpt excerpt(Mutant change) {
        return excerpts.computeIfAbsent(change, _ -> CodeExcerpt.of(
                change, lines(change), Comments.removedFrom(change.in(sources.get(change.file()))).lines().toList()));
    }

    /** Those of the file that is changed, without comments. */
    private List<String> lines(Mutant change) {
        return lines.computeIfAbsent(change.file(), file -> Comments.removedFrom(sources.get(file)).lines().toList());
    }

    /** Whether a sentence names something that stands in the changed code, or the method that it is in. */
    boolean givesAway(Consequence consequence, Mutant change) {
        List<String> said = List.of(consequence.words().split("\\W+"));
        // A word in small letters is one of the sentence's own language.
        return Stream.of(String.join(" ", change.before(), change.after(), method(change).orElse("")).split("\\W+"))
                .filter(name -> name.length() >= LEAST_NAME_CHARS && !name.equals(name.toLowerCase(Locale.ROOT)))
                .anyMatch(said::contains);
    }

    /** Whether the code that one change replaces calls the method of another, or makes a message of that name. */
    boolean namesMethodOf(Mutant change, Mutant other) {
        return method(other).filter(name -> Stream.of(change.before().split("\\W+")).anyMatch(name::equalsIgnoreCase))
                .isPresent();
    }

    /** Whether a change is to a check of input: what breaks then is plain to all, or breaks every test alike. */
    boolean isToGuard(Mutant change) {
        List<String> source = lines(change);
        String around = String.join(" ", source.subList(change.line() - 1, Math.min(source.size(), change.line() + 1)));
        return GUARD.matcher(around).lookingAt() || NULL_CHECK.matcher(change.before()).matches();
    }

    private Optional<String> method(Mutant change) {
        return methods.computeIfAbsent(change, _ -> CodeExcerpt.method(change, lines(change)));
    }

    private List<Line> marked(Mutant change, Mark mark) {
        return excerpt(change).lines().stream().filter(line -> line.mark() == mark).toList();
    }

    /** The lines that a change touches: {@code Line 74} or {@code Lines 74 to 76}. */
    private String lineNumbers(Mutant change) {
        int first = marked(change, Mark.REMOVED).getFirst().number();
        int last = marked(change, Mark.REMOVED).getLast().number();
        return first == last
                ? "Line %d".formatted(last)
                : "Lines %d %s %d".formatted(first, last == first + 1 ? "and" : "to", last);
    }

    /** The change as a sentence, where the lines are shown beside it. */
    String sentence(Mutant change) {
        if (change.kind() == Mutant.Kind.NEIGHBOURS_SWAPPED) {
            return "Two statements are swapped, as shown.";
        }
        return "%s %s %s.".formatted(
                lineNumbers(change), marked(change, Mark.REMOVED).size() == 1 ? "is" : "are",
                marked(change, Mark.ADDED).isEmpty() ? "left out" : "changed as shown");
    }

    /**
     * The change as an answer among others: where it is, and the whole lines that go ({@code -}) and come ({@code +}).
     *
     * @param withFile whether its file is named
     */
    Answer answer(Mutant change, boolean withFile) {
        List<Line> all = excerpt(change).lines();
        List<Line> shown = new ArrayList<>(
                all.stream().filter(line -> line.mark() == Mark.REMOVED || line.mark() == Mark.ADDED).toList());
        int first = all.indexOf(shown.getFirst());
        if (first > 0 && all.get(first - 1).mark() == Mark.KEPT
                && BARE_JUMP.matcher(shown.getFirst().text()).matches()) {
            shown.addFirst(all.get(first - 1));
        }
        String method = method(change).map(", in %s()"::formatted).orElse("");
        String how = change.kind() == Mutant.Kind.NEIGHBOURS_SWAPPED
                ? ", in the other order"
                : marked(change, Mark.ADDED).isEmpty() ? ", left out" : "";
        return new Answer(
                lineNumbers(change) + (withFile ? " of " + fileName(change) : "") + method + how + ":",
                shown.stream()
                        .map(line -> line.mark().sign() + " " + line.text().strip())
                        .collect(Collectors.joining("\n")));
    }

    /** All that an answer can show of a change, in one line. */
    String text(Mutant change) {
        return texts.computeIfAbsent(change, _ -> answer(change, true).line());
    }

    /** The name of the changed file, without its folders. */
    static String fileName(Mutant change) {
        return change.file().substring(change.file().lastIndexOf('/') + 1);
    }

    /** The change in the middle of a sentence of the key. */
    static String inPassing(Mutant change) {
        String form = switch (change.kind()) {
            case STATEMENT_LEFT_OUT -> "without line %d";
            case NEIGHBOURS_SWAPPED -> "with line %d moved after the next statement";
            case HALF_OF_CONDITION -> "with half of the condition in line %d";
            case CONDITION_NEGATED -> "with the condition in line %d negated";
            case CONDITION_ALWAYS_TRUE -> "with the condition in line %d always true";
            case BOUND -> "with the boundary of the comparison in line %d changed";
            case NUMBER -> "with a different number in line %d";
            case RETURN_VALUE -> "with a different return value in line %d";
        };
        return form.formatted(change.line());
    }

    /**
     * A question to ask aloud when the answer is known.
     *
     * @param test the title of a test that the change makes fail
     */
    String followUp(Mutant change, String test) {
        String form = switch (change.kind()) {
            case STATEMENT_LEFT_OUT -> "What is the purpose of %s?";
            case NEIGHBOURS_SWAPPED -> "Why does %s have to come before the next statement?";
            case HALF_OF_CONDITION -> "In which case does the removed half of the condition in %s matter?";
            case CONDITION_NEGATED, CONDITION_ALWAYS_TRUE -> "When is the condition in %s false?";
            case BOUND -> "When are both sides of the comparison in %s equal, and what must happen then?";
            case NUMBER -> "Where does the number in %s come from, and which other values would work?";
            case RETURN_VALUE -> "Which code uses the value that %s returns, and for what?";
        };
        return form.formatted("line " + change.line() + method(change).map(" of %s()"::formatted).orElse(""))
                + " Explain step by step why the test \u201c%s\u201d fails.".formatted(test);
    }
}
