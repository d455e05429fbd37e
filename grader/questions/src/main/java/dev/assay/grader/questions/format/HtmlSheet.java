package dev.assay.grader.questions.format;

import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.report.html.Element;
import dev.assay.grader.report.html.HtmlPage;
import dev.assay.grader.report.html.TraceFigure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A sheet of questions as a page, for screen and paper, and the page with its answers. */
final class HtmlSheet {
    private static final HtmlPage PAGE = HtmlPage.likeTheReport(style());

    private HtmlSheet() {}

    private static String style() {
        try (InputStream in = HtmlSheet.class.getResourceAsStream("questions.css")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("questions.css cannot be read; rebuild Assay", e);
        }
    }

    static byte[] questions(QuestionSheet sheet) {
        Element main = Element.of("main");
        for (int i = 0; i < sheet.questions().size(); i++) {
            main.add(asked(sheet.questions().get(i), i + 1));
        }
        String student = sheet.student().isEmpty() ? "Name:" : sheet.student();
        return page(sheet, "Questions about your program", student, "Each question has one correct answer. All"
                + " questions are about the code that you submitted, and you do not need to run anything. "
                + QuestionSheet.SHORT_TEST,
                main);
    }

    static byte[] key(QuestionSheet sheet) {
        Element main = Element.of("main");
        for (int i = 0; i < sheet.questions().size(); i++) {
            main.add(answered(sheet.questions().get(i), i + 1));
        }
        return page(sheet, "Answers", sheet.student(), "For instructors. Every answer was determined by changing the"
                + " program and running the tests. The short tests are " + String.join(", ", sheet.tests())
                + ".", main);
    }

    private static byte[] page(QuestionSheet sheet, String what, String whose, String about, Element main) {
        Element header = Element.of("header", "sheet")
                .text("p", "kicker", sheet.labTitle())
                .text("h1", "", what)
                .text("p", "name", whose)
                .text("p", "quiet", about);
        Element footer = Element.of("footer").add(Element.of("p")
                .text("Submission ").text("code", "", sheet.submissionMark()));
        return PAGE.bytes("%s: %s".formatted(what, sheet.title()), Element.of("div", "page questions").add(
                header, main, footer));
    }

    private static Element asked(Question question, int number) {
        Element answers = Element.of("ol", "answers");
        question.answers().forEach(answer -> answers.add(Element.of("li").add(HtmlParts.answer(answer))));
        return article(question, number).add(answers);
    }

    private static Element article(Question question, int number) {
        return Element.of("article", "question").text("h2", "", "Question " + number).add(HtmlParts.question(question));
    }

    private static Element answered(Question question, int number) {
        Element answers = Element.of("ol", "answers");
        for (int i = 0; i < question.answers().size(); i++) {
            Element answer = Element.of("li", i == question.right() ? "right" : "")
                    .add(HtmlParts.answer(question.answers().get(i)));
            if (i == question.right()) {
                answer.text("strong", "truth", " \u2713 correct");
            } else if (!question.key().others().get(i).isEmpty()) {
                answer.text("div", "quiet", question.key().others().get(i));
            }
            answers.add(answer);
        }
        Element article = article(question, number).add(answers)
                .add(Element.of("p", "because").text("strong", "", "Why: ").text(question.key().because()))
                .add(Element.of("p", "aloud").text("strong", "", "Follow-up question: ").text(question.key().followUp()));
        question.key().run().ifPresent(run -> article.add(Element.of("details", "story").add(
                Element.of("summary").text("Diagram of the failing run"),
                Element.of("div", "drawing").with("tabindex", "0").with("role", "region")
                        .with("aria-label", "Diagram for question " + number)
                        .add(TraceFigure.element(run, "run_" + number, "What happens in question " + number)))));
        return article;
    }
}
