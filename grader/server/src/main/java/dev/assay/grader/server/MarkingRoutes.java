package dev.assay.grader.server;

import static dev.assay.grader.server.StaffPaths.lab;
import static dev.assay.grader.server.StaffPaths.reader;
import static dev.assay.grader.server.StaffPaths.work;

import com.google.gson.JsonObject;
import dev.assay.grader.course.calculate.MarkSheet;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.serving.MarkingDesk;
import dev.assay.grader.course.serving.RequestDesk;
import dev.assay.grader.course.serving.WorkToMark;
import java.util.List;
import java.util.Map;

/** The list of an assignment's students, the marking page with its parts, and what that page saves. */
final class MarkingRoutes {
    private static final String LAB = "/marking/{lab}";
    private static final String STUDENT = LAB + "/{student}";

    List<Route> routes() {
        return List.of(
                Route.get(LAB, Role.STAFF, visit -> visit.render("roster", new Roster(visit, lab(visit)).page())),
                Route.post(LAB, Role.STAFF, MarkingRoutes::next),
                Route.get(
                        STUDENT,
                        Role.STAFF,
                        visit -> visit.render("marking", page(visit).values())),
                Route.get(STUDENT + "/files/{n}", Role.STAFF, MarkingRoutes::file),
                Route.get(STUDENT + "/design/{n}", Role.STAFF, visit -> new DesignFiles(work(visit)).send(visit)),
                Route.get(STUDENT + "/report", Role.STAFF, MarkingRoutes::report),
                Route.get(STUDENT + "/history", Role.STAFF, MarkingRoutes::history),
                Route.post(STUDENT + "/points", Role.STAFF, MarkingRoutes::savePoints),
                Route.post(STUDENT + "/comments", Role.STAFF, MarkingRoutes::saveComment),
                Route.post(STUDENT + "/confirm", Role.STAFF, MarkingRoutes::confirm),
                Route.post(STUDENT + "/undo", Role.STAFF, MarkingRoutes::undo),
                Route.post("/staff/requests/{id}/answer", Role.STAFF, MarkingRoutes::answer));
    }

    private static MarkingPage page(Visit visit) {
        return new MarkingPage(visit, work(visit));
    }

    private static void next(Visit visit) {
        String labId = lab(visit);
        visit.redirect(visit.course()
                .marking()
                .next(reader(visit), labId, visit.form().field("after").orElse(""))
                .map(work -> StaffPaths.marking(work.mark()))
                .orElse(StaffPaths.marking(labId) + "?finished=true"));
    }

    /** The lines of a file that the page has left folded. They must be of the work that the page shows. */
    private static void file(Visit visit) {
        WorkToMark work = work(visit);
        if (visit.query("work")
                .filter(one -> !one.equals(work.sheet().work().text()))
                .isPresent()) {
            throw new Rejection(Rejection.Kind.CONFLICT, "Other work counts now. Reload the page.");
        }
        visit.renderPart("lines", new MarkingPage(visit, work).lines(visit.number("n")));
    }

    private static void report(Visit visit) {
        visit.report(work(visit).report().orElseThrow(Rejection::notFound));
    }

    private static void history(Visit visit) {
        WorkToMark work = work(visit);
        String undo = StaffPaths.marking(work.mark()) + "/undo";
        visit.renderPart("actions", Map.of("actions", ActionRow.of(work.history(), visit, _ -> undo)));
    }

    private static void savePoints(Visit visit) {
        WorkToMark work = work(visit);
        Form form = visit.form();
        MarkingDesk desk = visit.course().marking();
        sendSlot(visit, work, desk.savePoints(work, read(form), form.text("item"), value(form), form.number("seen")));
    }

    private static void saveComment(Visit visit) {
        WorkToMark work = work(visit);
        Form form = visit.form();
        int line = form.number("line");
        if (form.text("path").isEmpty() != (line == 0)) {
            throw Rejection.malformed("A comment needs both a file and a line, or neither.");
        }
        LineComment comment = new LineComment(form.text("path"), line, value(form));
        MarkingDesk desk = visit.course().marking();
        sendSlot(visit, work, desk.saveComment(work, read(form), form.text("id"), comment, form.number("seen")));
    }

    /** An empty value removes a mark, so a missing one must not count as empty. */
    private static String value(Form form) {
        if (!form.fields().containsKey("value")) {
            throw Rejection.malformed("The form has no value, so nothing was stored. Reload the page.");
        }
        return form.text("value");
    }

    /** The work that the page shows. */
    private static MarkedWork read(Form form) {
        if (!form.fields().containsKey("work") || !form.text("work").matches("[\\w :-]{0,10000}")) {
            throw Rejection.malformed("The form names no work.");
        }
        return MarkedWork.parse(form.text("work"));
    }

    /** Tells the page's script what a slot now has. After a conflict, that is another marker's version. */
    private static void sendSlot(Visit visit, WorkToMark work, MarkingDesk.Slot slot) {
        JsonObject json = new JsonObject();
        json.addProperty("seen", slot.entry().map(Entry::number).orElse(0L));
        json.addProperty(
                "value", slot.entry().map(one -> MarkSheet.marking(one).value()).orElse(""));
        json.addProperty("author", slot.entry().map(work::authorOf).orElse("A colleague"));
        json.addProperty("isOutdated", !read(visit.form()).equals(work.sheet().work()));
        json.addProperty(
                "state", Roster.words(visit.course().marking().reread(work).state()));
        visit.status(slot.isConflict() ? 409 : 200).json(json);
    }

    private static void confirm(Visit visit) {
        WorkToMark work = work(visit);
        visit.course().marking().confirm(work, visit.form().text("seen"));
        visit.redirect(StaffPaths.marking(work.mark()));
    }

    private static void undo(Visit visit) {
        WorkToMark work = work(visit);
        visit.course().marking().undo(work, visit.form().number("action"));
        visit.redirect(StaffPaths.marking(work.mark()));
    }

    private static void answer(Visit visit) {
        RequestDesk desk = visit.course().requests();
        int number = visit.number("id");
        WorkToMark work = desk.workOf(reader(visit), number).orElseThrow(Rejection::notFound);
        Form form = visit.form();
        desk.answer(
                work,
                number,
                form.text("text"),
                form.field("points").map(typed -> new RequestDesk.NewPoints(typed, read(form), form.number("seen"))));
        visit.redirect(StaffPaths.marking(work.mark()));
    }
}
