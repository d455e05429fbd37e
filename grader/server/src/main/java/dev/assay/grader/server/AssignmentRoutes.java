package dev.assay.grader.server;

import dev.assay.grader.course.serving.AssignmentState;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.RequestDesk;
import dev.assay.grader.course.serving.UploadDesk;
import dev.assay.grader.course.serving.UploadDesk.Answer;
import dev.assay.grader.course.serving.UploadState;
import dev.assay.grader.input.intake.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The list of assignments, an assignment's page, and its forms for uploads and regrade requests. */
final class AssignmentRoutes {
    private final ServedSite site;

    AssignmentRoutes(ServedSite site) {
        this.site = site;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/", Role.MEMBERS, this::home),
                Route.get("/labs/{lab}", Role.MEMBERS, visit -> page(visit, assignment(visit), "")),
                Route.get("/labs/{lab}/report", Role.STUDENTS, AssignmentRoutes::gradeReport),
                Route.get("/labs/{lab}/review", Role.STUDENTS, AssignmentRoutes::review),
                Route.post("/labs/{lab}/requests", Role.STUDENTS, AssignmentRoutes::ask),
                Route.upload("/labs/{lab}/uploads", Role.UPLOADERS, this::upload),
                Route.upload("/staff/labs/{lab}/uploads", Role.INSTRUCTORS, AssignmentRoutes::uploadForStudent));
    }

    private void home(Visit visit) {
        List<Map<String, Object>> labs = visit.course().students().assignments(visit.member()).stream()
                .map(state -> summary(visit, state))
                .toList();
        boolean isInstructor = Role.of(visit.member()) == Role.INSTRUCTOR;
        visit.render(
                "home",
                Map.of(
                        "title",
                        "Assignments",
                        "labs",
                        labs,
                        "siteProblems",
                        isInstructor ? site.problems() : List.of()));
    }

    private static AssignmentState assignment(Visit visit) {
        return visit.course()
                .students()
                .assignment(visit.member(), visit.path("lab"))
                .orElseThrow(Rejection::notFound);
    }

    /** What the list and the assignment's own page both show. */
    private Map<String, Object> summary(Visit visit, AssignmentState state) {
        AssignmentText text = new AssignmentText(visit.view(), state.labId());
        Instant now = visit.course().clock().instant();
        Map<String, byte[]> files = site.files(visit.view());
        String name = Visit.encoded(state.labId());
        Map<String, Object> values = new HashMap<>();
        values.put("title", text.title());
        values.put("labId", state.labId());
        values.put("labLink", text.link());
        values.put("isUnreleased", !visit.view().isShown(state.labId(), now));
        values.put("handout", files.containsKey(state.labId() + ".html") ? "/site/%s.html".formatted(name) : "");
        boolean hasProject = files.containsKey("downloads/%s.zip".formatted(state.labId()));
        values.put("project", hasProject ? "/site/downloads/%s.zip".formatted(name) : "");
        state.deadline().ifPresent(deadline -> {
            values.put("due", text.time(deadline.toInstant()));
            values.put("timeLeft", timeLeft(Duration.between(now, deadline.toInstant())));
        });
        state.grade().ifPresent(grade -> {
            values.put("grade", grade);
            values.put("commentCount", grade.comments() == 0 ? "" : Wording.count(grade.comments(), "comment"));
        });
        if (visit.member() instanceof Member.Staff staff && staff.hasDutiesIn(state.labId())) {
            values.put("markingLink", StaffPaths.marking(state.labId()));
        }
        values.put("isStudent", visit.member() instanceof Member.Student);
        values.put("isOpen", state.whyClosed().isEmpty());
        state.uploads().stream().findFirst().ifPresent(upload -> values.put("latest", text.upload(upload)));
        return values;
    }

    /** Rounds down, so that nobody thinks that they have more time than they do. */
    static String timeLeft(Duration left) {
        if (left.isNegative()) {
            return "passed";
        } else if (left.toDays() >= 2) {
            return "in " + Wording.count(left.toDays(), "day");
        } else if (left.toHours() >= 2) {
            return "in " + Wording.count(left.toHours(), "hour");
        }
        return left.toMinutes() == 0 ? "in under a minute" : "in " + Wording.count(left.toMinutes(), "minute");
    }

    /** @param problem why the form's upload was not stored; empty text if none was sent */
    private void page(Visit visit, AssignmentState state, String problem) {
        AssignmentText text = new AssignmentText(visit.view(), state.labId());
        Map<String, Object> values = summary(visit, state);
        values.put("script", "uploads.js");
        values.put("problem", problem);
        values.put("maxBytes", UploadDesk.MAX_BYTES);
        values.put("maxMegabytes", UploadDesk.MAX_BYTES >> 20);
        visit.course()
                .requests()
                .of(visit.member(), state.labId())
                .ifPresent(requests -> values.putAll(requests(visit, text, requests)));
        values.put("zone", text.zone());
        state.freeDaysLeft().ifPresent(days -> values.put("freeDays", Wording.count(days, "day") + " left"));
        if (state.hasDailyLimit()) {
            values.put(
                    "resultsLeft",
                    state.nextResultAt()
                            .map(time -> "None left until %s. Uploads still count.".formatted(text.time(time)))
                            .orElse("%d left. Each one comes back after 24 hours.".formatted(state.resultsLeft())));
        }
        values.put(
                "awaitsGrade",
                visit.member() instanceof Member.Student
                        && state.grade().isEmpty()
                        && state.deadline()
                                .filter(due -> due.toInstant()
                                        .isBefore(visit.course().clock().instant()))
                                .isPresent());
        state.group().ifPresent(group -> values.put("group", group));
        state.howToSubmit().ifPresent(how -> values.put("howToSubmit", how));
        state.whyClosed().ifPresent(why -> values.put("whyClosed", why));
        values.put("lateCost", state.lateCost().orElse(""));
        values.put("hasGradeReport", state.grade().isPresent() && hasGradeReport(visit, state));
        values.put(
                "uploads",
                state.uploads().stream().map(one -> row(text, state, one)).toList());
        values.put(
                "pending",
                state.uploads().reversed().stream()
                        .filter(AssignmentText::isPending)
                        .findFirst()
                        .map(one -> "/uploads/" + one.id())
                        .orElse(""));
        visit.render("assignment", values);
    }

    /** Work from another platform has a report but no upload, and missing work has neither. */
    private static boolean hasGradeReport(Visit visit, AssignmentState state) {
        return state.countingUpload().isPresent()
                || visit.course()
                        .students()
                        .gradeReport(visit.member(), state.labId())
                        .isPresent();
    }

    private static Map<String, Object> row(AssignmentText text, AssignmentState state, UploadState upload) {
        Map<String, Object> values = text.upload(upload);
        values.put("counts", state.countingUpload().equals(Optional.of(upload.id())));
        return values;
    }

    /** A confirmation is valid only for the cost that the student has read, and not for that of a day later. */
    private void upload(Visit visit) {
        AssignmentState state = assignment(visit);
        try {
            boolean confirmsLate =
                    state.lateCost().isPresent() && visit.form().field("late").equals(state.lateCost());
            byte[] zip = Uploads.archive(visit.form().files());
            showReceipt(
                    visit,
                    visit.course()
                            .uploads()
                            .accept(
                                    visit.member(),
                                    state.labId(),
                                    zip,
                                    visit.receivedAt(),
                                    Optional.empty(),
                                    confirmsLate));
        } catch (Rejection rejection) {
            String problem = rejection.kind() == Rejection.Kind.LATE
                    ? "Nothing was stored yet. Confirm the late upload above, and send it again."
                    : rejection.getMessage();
            page(visit.status(rejection.kind().status), assignment(visit), problem);
        }
    }

    private static void uploadForStudent(Visit visit) {
        String labId = assignment(visit).labId();
        Form form = visit.form();
        showReceipt(
                visit,
                visit.course()
                        .uploads()
                        .acceptFor(
                                (Member.Staff) visit.member(),
                                form.field("student").orElse("").strip(),
                                labId,
                                Uploads.archive(form.files()),
                                form.time("time", visit.view().zone(labId)),
                                form.field("reason").orElse("")));
    }

    /** Redirects, so that reloading the receipt sends nothing again. */
    private static void showReceipt(Visit visit, Answer answer) {
        Answer.Stored stored = Uploads.stored(visit, answer);
        visit.redirect("/uploads/" + stored.upload().id() + (stored.isRetry() ? "?retry=true" : ""));
    }

    private static Map<String, Object> requests(Visit visit, AssignmentText text, RequestDesk.Requests requests) {
        Instant now = visit.course().clock().instant();
        return Map.of(
                "hasRequests",
                !requests.made().isEmpty() || !requests.subjects().isEmpty(),
                "requests",
                requests.made().stream().map(one -> RequestRow.of(one, text)).toList(),
                "canAsk",
                !requests.subjects().isEmpty(),
                "subjects",
                requests.subjects(),
                "requestsUntil",
                requests.until().map(text::time).orElse(""),
                "areRequestsOver",
                requests.until().filter(now::isAfter).isPresent());
    }

    private static void ask(Visit visit) {
        String labId = assignment(visit).labId();
        String[] subject = visit.form().text("subject").split(":", 2);
        visit.course()
                .requests()
                .ask(
                        visit.member(),
                        labId,
                        subject[0].equals("test"),
                        subject[subject.length - 1],
                        visit.form().text("text"));
        visit.redirect(new AssignmentText(visit.view(), labId).link());
    }

    private static void review(Visit visit) {
        visit.report(visit.course()
                .students()
                .review(visit.member(), visit.path("lab"))
                .orElseThrow(Rejection::notFound));
    }

    private static void gradeReport(Visit visit) {
        visit.report(visit.course()
                .students()
                .gradeReport(visit.member(), visit.path("lab"))
                .orElseThrow(Rejection::notFound));
    }
}
