package dev.assay.grader.questions.format;

import dev.assay.grader.questions.CodeExcerpt;
import dev.assay.grader.questions.CodeExcerpt.Mark;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.report.html.Element;

/** Questions and answers as HTML that needs no style: for pages of ours, and for those of platforms. */
final class HtmlParts {
    private HtmlParts() {}

    /** The question without its answers. */
    static Element question(Question question) {
        Element whole = Element.of("div").text("p", "asked", question.text());
        question.code().ifPresent(code -> whole.add(code(code)));
        if (!question.steps().isEmpty()) {
            Element steps = Element.of("ol", "run");
            question.steps().forEach(step -> steps.text("li", "", step));
            whole.add(steps);
        }
        return whole;
    }

    /** The same for a platform, which shows it without the introduction of a sheet. */
    static Element alone(Question question) {
        Element whole = question(question);
        return question.text().contains("short test") ? whole.text("p", "", QuestionSheet.SHORT_TEST) : whole;
    }

    private static Element code(CodeExcerpt code) {
        Element lines = Element.of("pre", "code").with("tabindex", "0").with("role", "region")
                .with("aria-label", "Source of " + code.place());
        int width = code.lines().stream().mapToInt(line -> digits(line.number())).max().orElse(1);
        for (CodeExcerpt.Line line : code.lines()) {
            String number = line.number() == 0 ? "" : Integer.toString(line.number());
            String text = "%s%s %s %s".formatted(
                    " ".repeat(width - number.length()), number, line.mark().sign(), line.text());
            if (line.mark() == Mark.KEPT || line.mark() == Mark.GAP) {
                lines.lines(text + "\n");
            } else {
                lines.add(Element.of("span", line.mark() == Mark.ADDED ? "added" : "removed").lines(text)).lines("\n");
            }
        }
        return Element.of("div", "source").add(Element.of("div", "path").text("code", "", code.path()), lines);
    }

    private static int digits(int number) {
        return Integer.toString(number).length();
    }

    /** An answer. */
    static Element answer(Answer answer) {
        Element whole = Element.of("div", "answer").text(answer.words());
        answer.code().lines().forEach(line -> whole.add(Element.of("div").text("code", "", line)));
        return whole;
    }
}
