package dev.assay.grader.server;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.serving.CourseView;
import dev.assay.grader.course.serving.UploadState;
import dev.assay.grader.course.serving.UploadState.State;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.site.HandoutSite;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Words one assignment's times and results for the templates. It shows all that the desk has given the reader. */
final class AssignmentText {
    /** The report has the rest. */
    private static final int MAX_FINDINGS = 10;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE d MMM, HH:mm:ss", Locale.ENGLISH);

    private final CourseView view;
    private final String labId;
    private final LabManifest lab;

    private record Finding(String subject, String text) {}

    private record Part(String name, String points) {}

    AssignmentText(CourseView view, String labId) {
        if (!view.labs().containsKey(labId)) {
            throw Rejection.notFound();
        }
        this.view = view;
        this.labId = labId;
        this.lab = view.labs().get(labId).manifest();
    }

    String title() {
        return view.term().settings(labId).titleOf(labId, lab);
    }

    String link() {
        return "/labs/" + Visit.encoded(labId);
    }

    /** With the year and the time zone, as the site writes deadlines. */
    String time(Instant time) {
        return HandoutSite.date(time.atZone(view.zone(labId)));
    }

    String briefTime(Instant time) {
        return TIME.format(time.atZone(view.zone(labId)));
    }

    /** The name of the time zone in which forms take times. */
    String zone() {
        return view.zone(labId).normalized().getId().replaceFirst("^Z$", "UTC");
    }

    /** An upload's receipt, and its result in a few words. */
    Map<String, Object> upload(UploadState upload) {
        Map<String, Object> values = new HashMap<>();
        values.put("uploadLink", "/uploads/" + upload.id());
        values.put("uploader", upload.uploader());
        values.put("receivedAt", time(upload.receivedAt()));
        values.put("briefTime", briefTime(upload.receivedAt()));
        values.put("notes", upload.notes());
        values.put("isPending", isPending(upload));
        values.put("isDelayed", upload.state() == State.DELAYED);
        values.put("limitedUntil", upload.limitedUntil().map(this::time).orElse(""));
        values.put(
                "isUngradable",
                upload.score()
                        .or(upload::publicResults)
                        .filter(AssignmentText::isUngradable)
                        .isPresent());
        values.put(
                "result",
                switch (upload.state()) {
                    case WAITING -> "Being graded";
                    case DELAYED -> "Grading is delayed";
                    case LIMITED ->
                        isUngradable(upload.publicResults().orElseThrow()) ? "Cannot be graded" : "Score not shown yet";
                    case GRADED -> score(upload.score().orElseThrow());
                });
        return values;
    }

    static boolean isPending(UploadState upload) {
        return upload.state() == State.WAITING || upload.state() == State.DELAYED;
    }

    private String score(Scorecard card) {
        Scorecard shown = scaled(card);
        return isUngradable(card) ? "Cannot be graded" : points(shown.score(), shown.max()) + " points";
    }

    private Scorecard scaled(Scorecard card) {
        return view.term().settings(labId).shown(labId, lab, card);
    }

    /** What a student should look at first: why nothing could be graded, or else the parts and the failed tests. */
    Map<String, Object> findings(UploadState upload) {
        return upload.score()
                .or(upload::publicResults)
                .map(card -> findings(card, upload.state()))
                .orElse(Map.of());
    }

    private Map<String, Object> findings(Scorecard card, State state) {
        List<Finding> findings = new ArrayList<>();
        card.diagnostics().stream()
                .filter(one -> one.severity().equals("error"))
                .forEach(one -> findings.add(new Finding(place(one.file(), one.line()), one.message())));
        card.refusals()
                .forEach(one -> findings.add(
                        new Finding(place(one.file(), one.line()), (one.message() + "\n" + one.instead()).strip())));
        List<Scorecard.TestScore> tests = isUngradable(card) ? List.of() : card.tests();
        List<Scorecard.TestScore> failed = tests.stream()
                .filter(test ->
                        test.status() == Scorecard.TestStatus.FAILED || test.status() == Scorecard.TestStatus.SPENT)
                .toList();
        failed.forEach(test -> findings.add(new Finding(
                "%s failed: %s".formatted(test.id(), test.title()),
                test.message().or(test::hint).orElse(""))));
        long passed = tests.stream()
                .filter(test -> test.status() == Scorecard.TestStatus.PASSED)
                .count();
        List<Part> parts = state == State.LIMITED || isUngradable(card)
                ? List.of()
                : scaled(card).parts().stream()
                        .filter(part -> part.max() > 0)
                        .map(part -> new Part(part.title(), points(part.score(), part.max())))
                        .toList();
        String kind = state == State.LIMITED ? "Public tests" : "Tests";
        return Map.of(
                "tests",
                tests.isEmpty() ? "" : "%s passed: %d of %d.".formatted(kind, passed, tests.size()),
                "hasParts",
                parts.size() > 1,
                "parts",
                parts,
                "findings",
                findings.stream().limit(MAX_FINDINGS).toList(),
                "hasMoreFindings",
                findings.size() > MAX_FINDINGS);
    }

    private static boolean isUngradable(Scorecard card) {
        return card.status() == Scorecard.Status.UNGRADABLE;
    }

    static String points(int score, int max) {
        return "%s of %s".formatted(Points.words(score), Points.words(max));
    }

    private static String place(String file, int line) {
        if (file.isEmpty()) {
            return "Your upload";
        }
        return line > 0 ? "%s, line %d".formatted(file, line) : file;
    }
}
