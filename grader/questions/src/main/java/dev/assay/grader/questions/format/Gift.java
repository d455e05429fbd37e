package dev.assay.grader.questions.format;

import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.report.html.Element;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Questions in GIFT, the text format of Moodle that other platforms read too. A question stands in one line, for an
 * empty line would end it, and one that begins with {@code //} would be a comment.
 */
final class Gift {
    /** What means something in GIFT wherever it stands. */
    private static final Pattern SPECIAL = Pattern.compile("[\\\\~=#{}:]");

    private Gift() {}

    static byte[] bytes(List<QuestionSheet> sheets) {
        StringBuilder text = new StringBuilder();
        for (QuestionSheet sheet : sheets) {
            text.append("$CATEGORY: ").append(escaped(MoodleXml.category(sheet))).append("\n\n");
            for (int i = 0; i < sheet.questions().size(); i++) {
                text.append(question(sheet.questions().get(i), i + 1)).append("\n\n");
            }
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String question(Question question, int number) {
        StringBuilder text = new StringBuilder("::Question %02d::[html]%s{".formatted(
                number, escaped(HtmlParts.alone(question).toString().strip())));
        for (int i = 0; i < question.answers().size(); i++) {
            text.append(i == question.right() ? '=' : '~')
                    .append(escaped(HtmlParts.answer(question.answers().get(i)).toString().strip()))
                    .append('#')
                    .append(escaped(Element.of("span").text(question.key().others().get(i)).toString()))
                    .append(' ');
        }
        return text.append("####").append(escaped(MoodleXml.feedback(question).toString().strip())).append('}').toString();
    }

    private static String escaped(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(special -> Matcher.quoteReplacement("\\" + special.group()))
                .replace("\n", "\\n");
    }
}
