package dev.assay.grader.questions.format;

import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.QuestionSheet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A sheet of questions in Markdown (CommonMark), and the same with its answers. */
final class MarkdownSheet {
    private static final int MOST_CHARS = 2_000;
    /** What can mean something within a line. */
    private static final Pattern PUNCTUATION = Pattern.compile("[\\\\`*_\\[\\]<>|~&!#:@$]");
    private static final Pattern TICKS = Pattern.compile("`+");
    private static final int SHORTEST_FENCE = 3;

    private final List<String> lines = new ArrayList<>();

    private MarkdownSheet() {}

    static byte[] questions(QuestionSheet sheet) {
        return new MarkdownSheet().written("Questions about your program", sheet, false);
    }

    static byte[] key(QuestionSheet sheet) {
        return new MarkdownSheet().written("Answers", sheet, true);
    }

    private byte[] written(String what, QuestionSheet sheet, boolean withAnswers) {
        lines.add("# %s: %s".formatted(what, plain(sheet.title())));
        paragraph("Each question has one correct answer. " + QuestionSheet.SHORT_TEST);
        for (int i = 0; i < sheet.questions().size(); i++) {
            Question question = sheet.questions().get(i);
            paragraph("## Question " + (i + 1));
            asked(question);
            answers(question, withAnswers);
            if (withAnswers) {
                paragraph("**%s is correct.** %s".formatted(
                        Question.letter(question.right()), plain(question.key().because())));
                paragraph("**Follow-up question:** " + plain(question.key().followUp()));
            }
        }
        paragraph("Submission `%s`".formatted(sheet.submissionMark()));
        return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private void paragraph(String text) {
        lines.add("");
        lines.add(text);
    }

    private void asked(Question question) {
        paragraph(plain(question.text()));
        question.code().ifPresent(code -> {
            String text = PrintableText.lines(code.text(), MOST_CHARS);
            String fence = "`".repeat(Math.max(SHORTEST_FENCE, longestTicks(text) + 1));
            paragraph(code(code.path()));
            paragraph(fence);
            lines.add(text);
            lines.add(fence);
        });
        if (!question.steps().isEmpty()) {
            lines.add("");
            for (int i = 0; i < question.steps().size(); i++) {
                lines.add("%d. %s".formatted(i + 1, plain(question.steps().get(i))));
            }
        }
    }

    private void answers(Question question, boolean withAnswers) {
        lines.add("");
        for (int i = 0; i < question.answers().size(); i++) {
            String why = withAnswers && i != question.right() ? question.key().others().get(i) : "";
            lines.add("- **%s** %s%s".formatted(
                    Question.letter(i), answer(question.answers().get(i)), why.isEmpty() ? "" : " (%s)".formatted(plain(why))));
        }
    }

    private static String answer(Answer answer) {
        return Stream.concat(Stream.of(plain(answer.words())), answer.code().lines().map(MarkdownSheet::code))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\\\n  "));
    }

    /** Code within a line, between more backticks than it has itself. */
    private static String code(String text) {
        String line = PrintableText.line(text, MOST_CHARS);
        String ticks = "`".repeat(longestTicks(line) + 1);
        boolean isPadded = line.startsWith("`") || line.endsWith("`");
        return isPadded ? "%s %s %s".formatted(ticks, line, ticks) : ticks + line + ticks;
    }

    private static int longestTicks(String text) {
        return TICKS.matcher(text).results().mapToInt(run -> run.group().length()).max().orElse(0);
    }

    private static String plain(String text) {
        return PUNCTUATION.matcher(PrintableText.line(text, MOST_CHARS)).replaceAll("\\\\$0");
    }
}
