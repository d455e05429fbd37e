package dev.assay.grader.questions.format;

import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.report.html.Element;
import java.util.List;
import java.util.Map;

/** Questions for Moodle's question bank, in its own XML: a category for each student. */
final class MoodleXml {
    private static final Map<String, String> HTML = Map.of("format", "html");

    private final XmlWriter xml = new XmlWriter();

    private MoodleXml() {}

    static byte[] bytes(List<QuestionSheet> sheets) {
        MoodleXml file = new MoodleXml();
        file.xml.in("quiz", () -> sheets.forEach(file::sheet));
        return file.xml.bytes();
    }

    /** Where a sheet's questions go; a slash in a name would begin another category. */
    static String category(QuestionSheet sheet) {
        String whose = sheet.student().isEmpty() ? sheet.submissionMark() : sheet.student();
        return "$course$/top/%s/%s".formatted(name(sheet.labTitle()), name(whose));
    }

    /** Moodle reads a doubled slash as one that is part of the name. */
    private static String name(String text) {
        return text.replace("/", "//");
    }

    private void sheet(QuestionSheet sheet) {
        xml.in("question", Map.of("type", "category"), () ->
                xml.in("category", () -> xml.text("text", category(sheet))));
        for (int i = 0; i < sheet.questions().size(); i++) {
            question(sheet.questions().get(i), i + 1);
        }
    }

    private void question(Question question, int number) {
        xml.in("question", Map.of("type", "multichoice"), () -> {
            xml.in("name", () -> xml.text("text", "Question %02d".formatted(number)));
            html("questiontext", HtmlParts.alone(question));
            html("generalfeedback", feedback(question));
            xml.text("defaultgrade", "1").text("penalty", "0.3333333").text("hidden", "0");
            xml.text("single", "true").text("shuffleanswers", "0").text("answernumbering", "ABCD");
            for (int i = 0; i < question.answers().size(); i++) {
                int answer = i;
                xml.in("answer", Map.of("fraction", i == question.right() ? "100" : "0", "format", "html"), () -> {
                    xml.text("text", HtmlParts.answer(question.answers().get(answer)).toString());
                    html("feedback", Element.of("span").text(question.key().others().get(answer)));
                });
            }
        });
    }

    /** Platforms show it to students after the quiz, so it is not the key's reason, which quotes hidden tests. */
    static Element feedback(Question question) {
        return Element.of("p").text("To think about: " + question.key().followUp());
    }

    private void html(String name, Element content) {
        xml.in(name, HTML, () -> xml.text("text", content.toString()));
    }
}
