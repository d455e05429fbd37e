package dev.assay.grader.course.write.feedback;

import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.reports.html.Element;
import dev.assay.grader.reports.html.HtmlPage;
import dev.assay.grader.reports.html.JavaStyles;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A student's code with the markers' comments.
 *
 * @param comments by file and line
 */
record CodeReview(String title, List<SourceFile> sources, List<LineComment> comments) {
    private static final int MAX_QUOTED_CHARS = 200;
    private static final HtmlPage PAGE = HtmlPage.likeTheReport(Resources.text(CodeReview.class, "review.css"));

    /** Each comment under the line that it is about, for a file or a platform's text field. */
    String text() {
        StringBuilder text = new StringBuilder("\nComments on your work:\n");
        for (LineComment comment : comments) {
            text.append('\n');
            if (!comment.path().isEmpty()) {
                text.append(PrintableText.line(comment.place(), Integer.MAX_VALUE))
                        .append(":\n");
            }
            sources.stream()
                    .filter(file -> file.path().equals(comment.path()))
                    .flatMap(file ->
                            file.text().lines().skip(comment.line() - 1L).limit(1))
                    .forEach(line ->
                            text.append("    %s\n".formatted(PrintableText.lines(line.strip(), MAX_QUOTED_CHARS))));
            text.append(PrintableText.prose(comment.text())).append('\n');
        }
        return text.toString();
    }

    /** A page without scripts. The files with comments come first, and the others are folded. */
    byte[] page() {
        Element main = Element.of("main").add(commentsOn("", 0));
        Set<String> commented = comments.stream().map(LineComment::path).collect(Collectors.toSet());
        sources.stream()
                .sorted(Comparator.comparing(file -> !commented.contains(file.path())))
                .map(file -> commented.contains(file.path()) ? file(file).with("open", "") : file(file))
                .forEach(main::add);
        Element header = Element.of("header")
                .text("h1", "", "Review of " + title)
                .text("p", "quiet", Wording.count(comments.size(), "comment"));
        return PAGE.bytes("Review of " + title, Element.of("div", "page review").add(header, main));
    }

    private Element file(SourceFile file) {
        Element listing = Element.of("details", "listing").text("summary", "", file.path());
        int number = 0;
        for (List<JavaStyles.Span> line : JavaStyles.byLine(file.text())) {
            Element code = Element.of("code");
            line.forEach(span -> code.add(Element.of("span", span.style()).lines(span.text())));
            listing.add(Element.of("div", "row")
                            .text("span", "row-number", Integer.toString(++number))
                            .add(code))
                    .add(commentsOn(file.path(), number));
        }
        return listing;
    }

    private List<Element> commentsOn(String path, int line) {
        return comments.stream()
                .filter(one -> one.line() == line && one.path().equals(path))
                .map(one -> Element.of("p", "said").remark(one.text()))
                .toList();
    }
}
