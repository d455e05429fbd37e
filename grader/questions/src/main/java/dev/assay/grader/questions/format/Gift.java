package dev.assay.grader.questions.format;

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

    static byte[] bytes(List<Quiz> quizzes) {
        StringBuilder text = new StringBuilder();
        for (Quiz quiz : quizzes) {
            text.append("$CATEGORY: ").append(escaped(quiz.category())).append("\n\n");
            quiz.items().forEach(item -> text.append(question(item)).append("\n\n"));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** A question all of whose answers are correct is a short-answer question. */
    private static String question(Quiz.Item item) {
        StringBuilder text = new StringBuilder(
                "::%s::[html]%s{".formatted(escaped(item.name()), escaped(item.text().toString().strip())));
        item.accepted().forEach(answer -> text.append('=').append(escaped(answer)).append(' '));
        return text.append("####").append(escaped(item.feedback().toString().strip())).append('}').toString();
    }

    private static String escaped(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(special -> Matcher.quoteReplacement("\\" + special.group()))
                .replace("\n", "\\n");
    }
}
