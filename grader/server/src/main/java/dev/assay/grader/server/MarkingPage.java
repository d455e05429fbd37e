package dev.assay.grader.server;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.MarkSheet;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.serving.MarkingDesk;
import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.course.write.feedback.GradedFiles;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.reports.html.JavaStyles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The values for the page on which staff mark one student's work. */
final class MarkingPage {
    /** The page has this many lines of code, and the files with comments. Its script loads the other files. */
    private static final int MAX_INLINE_LINES = 400;

    /** Files beyond this many lines are folded, and loaded only when they are opened. */
    private static final int MAX_OPEN_LINES = 2_000;

    private final Visit visit;
    private final WorkToMark work;
    private final AssignmentText text;

    private record Item(
            String name,
            String range,
            String value,
            long seen,
            String author,
            boolean isUnconfirmed,
            String fromFile) {}

    private record Comment(
            String id, String path, int line, String value, long seen, String author, boolean isUnconfirmed) {}

    private record Line(int line, boolean isFirst, List<JavaStyles.Span> spans, List<Comment> comments) {}

    private record File(int number, String path, String size, boolean isOpen, boolean isInline, List<Line> lines) {}

    private record Request(RequestRow row, WorkToMark.Disputed disputed, String item) {}

    private record Test(String name, String points, boolean isFailed, String message) {}

    private record DiffLine(String style, String text) {}

    private record Diff(List<DiffLine> diffLines) {}

    MarkingPage(Visit visit, WorkToMark work) {
        this.visit = visit;
        this.work = work;
        text = new AssignmentText(visit.view(), work.mark().labId());
    }

    Map<String, Object> values() {
        Mark mark = work.mark();
        List<Comment> comments = work.comments().stream().map(this::comment).toList();
        MarkingDesk desk = visit.course().marking();
        Map<String, Object> values = new HashMap<>(new DesignFiles(work).values());
        values.put("title", mark.student().label());
        values.put("script", "marking.js");
        values.put("isWide", true);
        values.put("labTitle", text.title());
        values.put("markingLink", StaffPaths.marking(mark.labId()));
        values.put("link", StaffPaths.marking(mark));
        values.put("gradeLink", StaffPaths.grade(mark));
        values.put("studentId", mark.student().id());
        values.put("work", work.sheet().work().text());
        values.put("group", work.group().orElse(""));
        values.put("state", Roster.words(work.state()));
        values.put("canStillSubmit", work.isOpen());
        values.put("isPublished", work.isPublished());
        values.put("colleague", desk.reserve(work).orElse(""));
        values.put("hasAttempt", mark.attempt().isPresent());
        values.put("submittedAt", mark.submittedAt().map(text::time).orElse(""));
        values.put("isRepaired", mark.attempt().flatMap(Attempt::repair).isPresent());
        values.put(
                "uploadNotes", mark.attempt().map(GradedFiles::remarksAboutCode).orElse(List.of()));
        values.put("needsConfirmation", !work.sheet().unconfirmed().isEmpty());
        values.put("confirmation", MarkingDesk.confirmation(work.sheet()));
        values.put("diffs", work.changes().stream().map(MarkingPage::diff).toList());
        values.put("items", work.items().stream().map(this::item).toList());
        values.put("comments", comments.stream().filter(one -> one.line() == 0).toList());
        values.put("blankComment", new Comment("", "", 0, "", 0, "", false));
        values.put("reusable", desk.reusableComments(StaffPaths.reader(visit), mark.labId()));
        values.put(
                "requests",
                work.requests().stream()
                        .map(one -> new Request(
                                RequestRow.of(one, text),
                                work.disputed(one.request()),
                                one.request().isAboutTest() ? "" : one.request().subject()))
                        .toList());
        values.put("files", files(comments));
        work.results()
                .ifPresent(card -> values.putAll(results(card, mark.attempt().orElseThrow())));
        return values;
    }

    private Item item(WorkToMark.Item item) {
        RubricItem declared = item.declared();
        String bounds = "%s to %s".formatted(StoredScore.points(declared.min()), StoredScore.points(declared.max()));
        String range = switch (declared.kind()) {
            case POINTS -> bounds;
            case DEDUCTION -> "deducts " + bounds;
            case AS_WRITTEN -> "added as written";
            case LISTED, IGNORED -> "no longer declared";
        };
        Optional<Entry> filled =
                item.entered().filter(one -> !MarkSheet.marking(one).isCleared());
        return new Item(
                declared.name(),
                range + (declared.isOptional() ? ", optional" : ""),
                filled.map(one -> MarkSheet.marking(one).value()).orElse(""),
                item.entered().map(Entry::number).orElse(0L),
                filled.map(work::authorOf).orElse(""),
                filled.filter(one -> !work.sheet().isCurrent(one)).isPresent(),
                item.fromFile()
                        .map(one -> "%s from %s".formatted(StoredScore.points(one.points()), one.source()))
                        .orElse(""));
    }

    private Comment comment(WorkToMark.Comment one) {
        LineComment content = one.content();
        return new Comment(
                one.id(),
                content.path(),
                content.line(),
                content.text(),
                one.entry().number(),
                work.authorOf(one.entry()),
                !work.sheet().isCurrent(one.entry()));
    }

    private List<File> files(List<Comment> comments) {
        List<File> files = new ArrayList<>();
        long shown = 0;
        for (SourceFile file : work.sources()) {
            List<Comment> own = comments.stream()
                    .filter(one -> one.path().equals(file.path()))
                    .toList();
            long length = file.text().lines().count();
            boolean isInline = shown + length <= MAX_INLINE_LINES || !own.isEmpty();
            boolean isOpen = isInline || shown + length <= MAX_OPEN_LINES;
            shown += isOpen ? length : 0;
            files.add(new File(
                    files.size(),
                    file.path(),
                    Wording.count(length, "line"),
                    isOpen,
                    isInline,
                    isInline ? lines(file, own) : List.of()));
        }
        return files;
    }

    /** The values for the lines of one source file, counted from 0. */
    Map<String, Object> lines(int number) {
        SourceFile file = work.sources().stream().skip(number).findFirst().orElseThrow(Rejection::notFound);
        List<Comment> own = work.comments().stream()
                .filter(one -> one.content().path().equals(file.path()))
                .map(this::comment)
                .toList();
        return Map.of("lines", lines(file, own));
    }

    private static List<Line> lines(SourceFile file, List<Comment> comments) {
        List<Line> lines = new ArrayList<>();
        for (List<JavaStyles.Span> spans : JavaStyles.byLine(file.text())) {
            int number = lines.size() + 1;
            lines.add(new Line(
                    number,
                    number == 1,
                    spans.stream()
                            .map(one -> new JavaStyles.Span(one.style(), legible(one.text())))
                            .toList(),
                    comments.stream().filter(one -> one.line() == number).toList()));
        }
        return lines;
    }

    /** Invisible characters could make code look different from what runs. */
    private static String legible(String code) {
        return PrintableText.lines(code, Integer.MAX_VALUE);
    }

    private static Diff diff(String unified) {
        return new Diff(unified.lines()
                .map(line -> new DiffLine(
                        line.startsWith("+") ? "passed" : line.startsWith("-") ? "failed" : "", legible(line)))
                .toList());
    }

    private Map<String, Object> results(Scorecard card, Attempt attempt) {
        int scale = work.scaleOf(attempt);
        List<Test> tests = card.tests().stream()
                .filter(_ -> attempt.score().isGraded())
                .map(test -> new Test(
                        "%s: %s".formatted(test.id(), test.title()),
                        AssignmentText.points(
                                attempt.pointsOfTest(test.id(), scale).orElseThrow(), Points.scaled(test.max(), scale)),
                        test.status() != Scorecard.TestStatus.PASSED && test.max() > 0,
                        legible(test.message().orElse(""))))
                .toList();
        return Map.of(
                "testScore",
                attempt.hasPoints()
                        ? AssignmentText.points(attempt.scaledPoints(scale, 0), scale) + " points"
                        : "Cannot be graded",
                "failedTests",
                tests.stream().filter(Test::isFailed).toList(),
                "otherTests",
                tests.stream().filter(one -> !one.isFailed()).toList(),
                "otherCount",
                tests.stream().allMatch(Test::isFailed)
                        ? ""
                        : Wording.count(
                                tests.stream().filter(one -> !one.isFailed()).count(), "test"));
    }
}
