package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.Corrections;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.decide.Selection;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.serving.DecisionDesk;
import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The instructor's pages, and the decisions that they post. */
final class DecisionRoutes {
    private static final int MAX_REMEMBERED = 1_000;

    /**
     * What the latest forms have recorded, by a digest of each form. A form has a random field, so only a double click or
     * a repeated post finds its digest here, and records nothing.
     */
    private final LinkedHashMap<String, Outcome> outcomes = new LinkedHashMap<>();

    /** What a page says about a decision that has just been made. */
    private record Outcome(List<ActionRow> actions, List<String> effects) {}

    List<Route> routes() {
        return List.of(
                Route.get("/staff", Role.INSTRUCTORS, visit -> render(visit, "staff", new StaffPage(visit).values())),
                Route.get(
                        "/staff/labs/{lab}/students/{student}",
                        Role.INSTRUCTORS,
                        visit -> render(visit, "grade", new GradePage(visit, StaffPaths.work(visit)).values())),
                Route.get("/staff/labs/{lab}/report", Role.INSTRUCTORS, DecisionRoutes::classReport),
                Route.post("/staff/labs/{lab}/publish", Role.INSTRUCTORS, this::publish),
                Route.post("/staff/problems/{id}/accept", Role.INSTRUCTORS, this::accept),
                Route.post("/staff/uploads/{id}/correct", Role.INSTRUCTORS, visit -> change(visit, Change::correct)),
                Route.post("/staff/uploads/{id}/retime", Role.INSTRUCTORS, visit -> change(visit, Change::retime)),
                Route.post("/staff/uploads/{id}/withdraw", Role.INSTRUCTORS, visit -> change(visit, Change::withdraw)),
                Route.post("/staff/actions/{n}/undo", Role.INSTRUCTORS, this::undo));
    }

    static String undoLink(long action) {
        return "/staff/actions/%d/undo".formatted(action);
    }

    private void render(Visit visit, String template, Map<String, Object> values) {
        synchronized (outcomes) {
            visit.query("done").map(outcomes::get).ifPresent(outcome -> values.put("outcome", outcome));
        }
        values.put("script", "staff.js");
        visit.render(template, values);
    }

    private static void classReport(Visit visit) throws IOException {
        String labId = StaffPaths.lab(visit);
        if (visit.view().term().marks(labId).isEmpty()) {
            throw Rejection.notFound();
        }
        String title = new AssignmentText(visit.view(), labId).title();
        visit.report(visit.course().decisions().classReport(StaffPaths.reader(visit), labId, title));
    }

    private void publish(Visit visit) {
        String labId = StaffPaths.lab(visit);
        decide(visit, decisions -> decisions.publishMarks(labId));
    }

    private void accept(Visit visit) {
        String id = visit.path("id");
        String reason = visit.form().text("reason");
        decide(
                visit,
                decisions -> visit.form()
                        .field("student")
                        .map(student -> decisions.acceptFor(student, id, reason))
                        .orElseGet(() -> decisions.accept(List.of(id), Decisions.checked(reason))));
    }

    private void undo(Visit visit) {
        String further = visit.form().text("action");
        if (!further.matches("([0-9]{1,9}( [0-9]{1,9}){0,99})?")) {
            throw Rejection.malformed("The form names no actions.");
        }
        List<Long> numbers = Stream.of(
                        (visit.number("n") + " " + further).strip().split(" ", -1))
                .map(Long::valueOf)
                .distinct()
                .toList();
        decide(visit, decisions -> decisions.undo(numbers, ""));
    }

    /** A decision about one attempt. */
    private record Change(Visit visit, WorkToMark work, Attempt attempt) {
        Recorded correct(Decisions decisions) {
            Optional<String> test = visit.form().field("test");
            String worth = DecisionDesk.share(
                    work, attempt, test, visit.form().text("points").strip());
            return new Corrections(decisions).correct(selection(), test, Optional.of(worth), reason());
        }

        Recorded retime(Decisions decisions) {
            ZoneId zone = visit.view().zone(work.mark().labId());
            Instant time = visit.form().time("time", zone);
            if (time.isAfter(visit.course().clock().instant())) {
                throw Rejection.malformed("Nothing was stored, because this time is in the future.");
            }
            return decisions.retime(selection(), time, reason());
        }

        Recorded withdraw(Decisions decisions) {
            return decisions.withdraw(selection(), false, reason());
        }

        private Selection selection() {
            return DecisionDesk.selection(
                    work, attempt, visit.form().field("group").isPresent());
        }

        private String reason() {
            return visit.form().text("reason");
        }
    }

    private void change(Visit visit, BiFunction<Change, Decisions, Recorded> decision) {
        Form form = visit.form();
        WorkToMark work = visit.course()
                .marking()
                .student(StaffPaths.reader(visit), form.text("lab"), form.text("student"))
                .orElseThrow(Rejection::notFound);
        Attempt attempt = visit.course().decisions().attempts(work).stream()
                .filter(one -> GradePage.idOf(one).equals(visit.path("id")))
                .findFirst()
                .orElseThrow(Rejection::notFound);
        decide(visit, decisions -> decision.apply(new Change(visit, work, attempt), decisions));
    }

    private void decide(Visit visit, Function<Decisions, Recorded> decision) {
        String form = visit.member().key()
                + visit.target()
                + new TreeMap<>(visit.form().fields());
        String key = Sha256.hex(form.getBytes(UTF_8)).substring(0, 32);
        synchronized (outcomes) {
            if (!outcomes.containsKey(key) || visit.form().field("nonce").isEmpty()) {
                outcomes.put(key, outcome(visit.course().decisions().decide(StaffPaths.reader(visit), decision)));
            }
            if (outcomes.size() > MAX_REMEMBERED) {
                outcomes.pollFirstEntry();
            }
        }
        String back = visit.form()
                .field("back")
                .filter(path -> path.startsWith("/staff"))
                .orElse("/staff");
        visit.redirect(back + "?done=" + key);
    }

    private static Outcome outcome(Recorded recorded) {
        GradeEffect effect = recorded.effect();
        List<String> lines = new ArrayList<>();
        recorded.notes().forEach(note -> lines.add(note.text().replace("`", "")));
        if (effect.changes().size() > Term.MAX_LISTED) {
            lines.add(Wording.count(effect.changes().size(), "grade") + " changed.");
        } else {
            effect.changes().forEach(one -> lines.add(one.sentence(one.key().studentId())));
        }
        if (!effect.released().isEmpty()) {
            lines.add("No longer withheld: %s."
                    .formatted(Wording.count(effect.released().size(), "grade")));
        }
        effect.newProblems().stream()
                .filter(Problem::needsStaff)
                .forEach(one -> lines.add("Open problem: " + one.summary()));
        List<Recorded.Action> all = recorded.actions();
        List<ActionRow> row = all.stream()
                .limit(1)
                .map(first -> new ActionRow(
                        all.stream().map(one -> Long.toString(one.number())).collect(Collectors.joining(" ")),
                        all.stream()
                                .map(one -> "Action %d: %s".formatted(one.number(), one.summary()))
                                .toList(),
                        "",
                        "",
                        undoLink(first.number())))
                .toList();
        return new Outcome(row, lines);
    }
}
