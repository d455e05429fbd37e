package dev.assay.grader.course.store;

import com.google.gson.Gson;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Similarity;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Mentions;
import dev.assay.grader.course.read.CourseJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Deletes everything that a store has about one person. */
public final class Erasure {
    private static final List<String> BY_STUDENT = List.of("handin", "latest", "correction");
    private static final List<String> BY_ACCOUNT = List.of(
            "credential",
            "identity",
            "fact",
            "delivery",
            "delivery_place",
            "github_repository",
            "github_push",
            "github_pusher",
            "github_branch",
            "left_out",
            "design_version",
            "upload",
            "lowered_account",
            "released_grade");
    private static final List<String> BY_SUBMISSION = List.of("grade", "failure", "recordings", "lowered_score");
    private static final List<String> OTHER_TABLES = List.of(
            "student",
            "similarity",
            "run",
            "action",
            "submission",
            "earlier_submission",
            "upload_archive",
            "design_answer",
            "revision",
            "setting",
            "reported_grade");

    /** The tables from which an erasure removes data. */
    static final List<String> TABLES = Stream.of(BY_STUDENT, BY_ACCOUNT, BY_SUBMISSION, OTHER_TABLES)
            .flatMap(List::stream)
            .toList();

    private final StoreDatabase database;
    private final Readings readings;
    private final Request request;
    private final Mentions mentions;

    /**
     * What to erase.
     *
     * @param accounts the keys of all accounts that the student ever had
     * @param isStudent whether a text in the course file or a rubric names the student
     * @param groups the names of a lab's groups
     * @param teammates the account of one teammate for each lab that has one, who keeps the uploads to the server
     * @param partners the account of one other member for each lab with a group, who keeps its marks and design answers
     */
    public record Request(
            String studentId,
            Set<String> accounts,
            Mentions mentions,
            Predicate<String> isStudent,
            Function<String, Set<String>> groups,
            List<Handover> handovers,
            Map<String, String> teammates,
            Map<String, String> partners) {}

    /**
     * A submission of the erased student that the teammate with this account keeps.
     *
     * @param leftOut the digest of the upload's files that were not graded; empty if there are none
     */
    public record Handover(String labId, Submission submission, String leftOut, String teammate) {}

    Erasure(StoreDatabase database, Readings readings, Request request) {
        this.database = database;
        this.readings = readings;
        this.request = request;
        mentions = request.mentions();
    }

    void erase(History history, String reason) {
        // Recorded first, so that the numbers of the deleted actions are never used again.
        long number = history.add(new Decision.Erased(), mentions.replaceIn(reason, "[student]"));
        Set<String> accounts = request.accounts();
        List<List<Object>> keys = accounts.stream().map(List::<Object>of).toList();
        List<StoreDatabase.Batch> batches = new ArrayList<>(
                request.handovers().stream().map(Erasure::handOver).toList());
        request.handovers().forEach(one -> batches.addAll(handOverRepairs(one)));
        request.handovers().forEach(one -> batches.add(handOverLeftOutFiles(one)));
        batches.addAll(handOverUploads());
        batches.addAll(handOverMarks());
        batches.add(new StoreDatabase.Batch(
                "delete from upload_archive where id in (select id from upload where account = ?)", keys));
        batches.add(new StoreDatabase.Batch("delete from student where id = ?", keys));
        BY_STUDENT.forEach(
                table -> batches.add(new StoreDatabase.Batch("delete from " + table + " where student = ?", keys)));
        BY_ACCOUNT.forEach(
                table -> batches.add(new StoreDatabase.Batch("delete from " + table + " where account = ?", keys)));
        for (String condition :
                List.of("value = ? and kind in ('MERGE', 'SEPARATE')", "account = ? and kind <> 'GROUP_POINTS'")) {
            batches.add(new StoreDatabase.Batch(
                    "insert into setting select '', '%s' || id, cast(recorded_at as text) from action where %s"
                            .formatted(StorePosition.ERASED_ACTION, condition),
                    keys));
            batches.add(new StoreDatabase.Batch("delete from action where " + condition, keys));
        }
        batches.add(
                new StoreDatabase.Batch("delete from github_pusher where lower('github:' || pusher) = lower(?)", keys));
        batches.add(new StoreDatabase.Batch("delete from setting where name = '" + History.EXPORTED + "' || ?", keys));
        batches.add(StoreDatabase.Batch.of("delete from reported_grade where student = ?", request.studentId()));
        // The number keeps two groups apart that were named after different erased students.
        batches.addAll(withoutMentions(text -> mentions.replaceIn(text, "[student " + number + "]")));
        // The path of a run for one student is often named after that student.
        readings.runs().stream()
                .filter(run -> readings.facts(run).stream()
                        .allMatch(fact -> fact.kind() == Fact.Kind.RECEIPT || accounts.contains(fact.account())))
                .forEach(run ->
                        batches.add(StoreDatabase.Batch.of("update run set source = '' where id = ?", run.number())));
        batches.add(StoreDatabase.Batch.of("delete from setting where name like ?", History.UPLOAD + "%"));
        // This also removes sources and grades that no submission refers to any longer, and so may be this student's.
        String unused =
                " not in (select submission from handin union select submission from delivery union select source_digest"
                        + " from upload) and %s not in (select task_instance from scheduled_tasks)";
        BY_SUBMISSION.forEach(table -> batches.add(
                StoreDatabase.Batch.of("delete from " + table + " where submission" + unused.formatted("submission"))));
        // A spare copy or a branch that has not been graded is referred to only by its receipt or finding.
        batches.add(
                StoreDatabase.Batch.of(
                        "delete from submission where digest" + unused.formatted("digest")
                                + " and not exists (select 1 from fact where kind = 'RECEIPT'"
                                + " and value like '%\"sources\":\"'  || submission.digest || '%')"
                                + " and not exists (select 1 from fact where kind = 'UNMERGED_BRANCHES'"
                                + " and value like '%' || submission.digest || '%')"
                                + " and digest not in (select submission from github_branch union select submission from github_push)"));
        batches.add(StoreDatabase.Batch.of(
                "delete from setting where name like ? and name not in (select ? || digest from submission)",
                Setting.audit("%"),
                Setting.audit("")));
        batches.add(StoreDatabase.Batch.of(
                "delete from earlier_submission where digest not in (select digest from submission)"));
        batches.add(StoreDatabase.Batch.of(
                "delete from design_answer where digest not in (select digest from design_version)"));
        batches.add(withoutSimilarity());
        batches.addAll(HistoryChecksum.reset());
        database.transaction(batches);
    }

    private List<StoreDatabase.Batch> withoutMentions(UnaryOperator<String> redact) {
        Predicate<String> isErased = request.isStudent().or(request.accounts()::contains);
        List<StoreDatabase.Batch> batches = new ArrayList<>(List.of(
                rewrite("fact", "value", "kind in ('GROUP', 'TEAM', 'SKIPPED_ENTRY')", redact),
                rewrite("fact", "value", "kind = 'UNMERGED_BRANCHES'", lines -> CloneFinding.redacted(lines, redact)),
                rewrite("fact", "value", "kind = 'RECEIPT'", json -> Receipt.redacted(json, redact)),
                rewrite("delivery", "origin", "true", redact),
                rewrite("run", "source", "true", redact),
                rewrite("action", "reason", "true", redact),
                rewrite("action", "account", "kind = 'GROUP_POINTS'", redact),
                rewrite("action", "subject", "kind like '%POINTS'", redact),
                rewrite(
                        "action",
                        "value",
                        "kind like '%POINTS'",
                        value -> value.replaceFirst("(?s):.*", "") + redact.apply(value.replaceFirst("^[^:]*", ""))),
                rewrite("upload", "reason", "true", redact),
                rewrite("correction", "reason", "true", redact),
                rewrite("setting", "value", "name like 'problem %'", redact),
                rewrite(
                        "reported_grade",
                        "grade",
                        "true",
                        json -> new Gson()
                                .toJson(new Gson()
                                        .fromJson(json, ReportedGrade.class)
                                        .redacted(redact)))));
        for (Revision revision : readings.revisions()) {
            Set<String> groups =
                    revision.role() == Source.Role.RUBRIC ? request.groups().apply(revision.labId()) : Set.of();
            String content = switch (revision.role()) {
                case COURSE -> CourseJson.without(readings.content(revision), isErased, redact);
                case RUBRIC ->
                    Rubric.fromJson(readings.content(revision))
                            .without(isErased.and(text -> !groups.contains(text)), redact)
                            .toJson();
                default -> "";
            };
            batches.add(
                    StoreDatabase.Batch.of("update revision set content = ? where id = ?", content, revision.number()));
        }
        return batches;
    }

    private StoreDatabase.Batch rewrite(String table, String column, String condition, UnaryOperator<String> change) {
        return new StoreDatabase.Batch(
                "update %s set %s = ? where %s = ? and %s".formatted(table, column, column, condition),
                database
                        .query(
                                "select distinct %s from %s where %s".formatted(column, table, condition),
                                row -> row.getString(1))
                        .stream()
                        .filter(mentions::areIn)
                        .map(text -> List.<Object>of(change.apply(text), text))
                        .toList());
    }

    private static StoreDatabase.Batch handOver(Handover one) {
        return StoreDatabase.Batch.of(
                """
                insert into handin
                select lab, ?, submission, submitted_at, lab_digest, grader, jdk, score_digest from handin
                where lab = ? and student = ? and submission = ? and submitted_at = ?
                on conflict do nothing""",
                one.teammate(),
                one.labId(),
                one.submission().account(),
                one.submission().digest(),
                StoreDatabase.millis(one.submission().submittedAt()));
    }

    /** An attempt without a score disappears with its delivery, so its upload is filed again for the teammate. */
    private List<StoreDatabase.Batch> handOverUploads() {
        List<StoreDatabase.Batch> batches = new ArrayList<>();
        request.teammates().forEach((labId, teammate) -> {
            for (String account : request.accounts()) {
                batches.add(StoreDatabase.Batch.of("""
                        update upload set run = 0, submission = '' where lab = ? and account = ? and not exists (
                            select 1 from handin h
                            where h.lab = upload.lab and h.student = upload.account and h.submission = upload.submission)""", labId, account));
                batches.add(StoreDatabase.Batch.of(
                        "update upload set account = ?, idempotency_key = null where lab = ? and account = ?",
                        teammate,
                        labId,
                        account));
            }
        });
        return batches;
    }

    private List<StoreDatabase.Batch> handOverMarks() {
        List<StoreDatabase.Batch> batches = new ArrayList<>();
        request.partners().forEach((labId, partner) -> {
            for (String account : request.accounts()) {
                Stream.of(
                                "update action set account = ? where kind in ('ITEM', 'COMMENT') and account = ? and lab = ?",
                                "insert into design_version select lab, ?, origin, committed_at, ordinal, digest"
                                        + " from design_version where account = ? and lab = ? on conflict do nothing")
                        .forEach(sql -> batches.add(StoreDatabase.Batch.of(sql, partner, account, labId)));
            }
        });
        return batches;
    }

    private static StoreDatabase.Batch handOverLeftOutFiles(Handover one) {
        return StoreDatabase.Batch.of(
                "insert into left_out select ?, digest, files from left_out where account = ? and digest = ?"
                        + " on conflict do nothing",
                one.teammate(),
                one.submission().account(),
                one.leftOut());
    }

    /** Each teammate gets the receipts. The first gets the repairs, which count for the whole team. */
    private static List<StoreDatabase.Batch> handOverRepairs(Handover one) {
        return Stream.of(
                        "insert into fact select run, ?, kind, value from fact where kind = 'RECEIPT' and account = ?"
                                + " and run in (select id from run where lab = ?)",
                        "update action set account = ? where kind = 'REPAIR' and account = ? and lab = ?")
                .map(sql -> StoreDatabase.Batch.of(
                        sql, one.teammate(), one.submission().account(), one.labId()))
                .toList();
    }

    private StoreDatabase.Batch withoutSimilarity() {
        Predicate<String> isErased =
                id -> id.equals(request.studentId()) || request.accounts().contains(id);
        return new StoreDatabase.Batch(
                "update similarity set result = ? where lab = ?",
                database.query("select result, lab from similarity", row -> {
                    Similarity before = new Gson().fromJson(row.getString(1), Similarity.class);
                    Similarity after = before.map(id -> Optional.of(id).filter(isErased.negate()));
                    return List.of(new Gson().toJson(after), row.getString(2));
                }));
    }
}
