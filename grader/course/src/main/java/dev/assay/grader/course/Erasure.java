package dev.assay.grader.course;

import com.google.gson.Gson;
import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.GradeChanges;
import dev.assay.grader.course.gradebook.Rubric;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Mentions;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Deletes everything that a store has about one person. */
final class Erasure {
    private static final List<String> BY_STUDENT = List.of("handin", "latest", "correction");
    private static final List<String> BY_ACCOUNT =
            List.of("fact", "delivery", "delivery_place", "github_repository", "github_push");
    private static final List<String> BY_SUBMISSION = List.of("grade", "failure", "recordings");

    private final StoreDatabase database;
    private final History history;
    private final Ledger ledger;

    private final Readings readings;
    private final Person person;
    private final Mentions mentions;

    Erasure(StoreDatabase database, History history, Readings readings, Ledger ledger, Person person) {
        this.database = database;
        this.history = history;
        this.readings = readings;
        this.ledger = ledger;
        this.person = person;
        mentions = new Mentions(person, ledger.classList());
    }

    /** Returns what stays in the database. */
    List<String> erase(String reason) {
        // Recorded first, so that the numbers of the deleted actions are never used again.
        long number = history.add(new Decision.Erased(), mentions.replaceIn(reason, "[student]"));
        Set<String> accounts = accounts(person);
        List<List<Object>> keys = accounts.stream().map(List::<Object>of).toList();
        List<StoreDatabase.Batch> batches = new ArrayList<>(handOver(person, accounts));
        batches.add(new StoreDatabase.Batch("delete from student where id = ?", keys));
        BY_STUDENT.forEach(
                table -> batches.add(new StoreDatabase.Batch("delete from " + table + " where student = ?", keys)));
        BY_ACCOUNT.forEach(
                table -> batches.add(new StoreDatabase.Batch("delete from " + table + " where account = ?", keys)));
        batches.add(
                new StoreDatabase.Batch("delete from action where value = ? and kind in ('MERGE', 'SEPARATE')", keys));
        batches.add(new StoreDatabase.Batch("delete from action where account = ? and kind <> 'GROUP_POINTS'", keys));
        batches.add(StoreDatabase.Batch.of("delete from reported_grade where student = ?", person.id()));
        // The number keeps two groups apart that were named after different erased students.
        batches.addAll(withoutMentions(accounts, text -> mentions.replaceIn(text, "[student " + number + "]")));
        // The path of a run for one student is often named after that student.
        batches.add(StoreDatabase.Batch.of("update run set source = '' where id not in (select run from fact)"));
        // This also removes sources and grades that no submission refers to any longer, and so may be this student's.
        String unused =
                " not in (select submission from handin union select submission from delivery) and %s not in (select task_instance from"
                        + " scheduled_tasks)";
        BY_SUBMISSION.forEach(table -> batches.add(
                StoreDatabase.Batch.of("delete from " + table + " where submission" + unused.formatted("submission"))));
        batches.add(StoreDatabase.Batch.of("delete from submission where digest" + unused.formatted("digest")));
        batches.add(withoutSimilarity(person, accounts));
        database.transaction(batches);
        return ledger.labs().stream()
                .filter(lab -> ledger.submissions(lab).getOrDefault(person.id(), List.of()).stream()
                        .anyMatch(one -> !database.query(
                                        "select 1 from submission where digest = ?", _ -> 1, one.digest())
                                .isEmpty()))
                .map(
                        "the source files for %s, which also count for another student and may name their author"
                                ::formatted)
                .toList();
    }

    private List<StoreDatabase.Batch> withoutMentions(Set<String> accounts, UnaryOperator<String> redact) {
        Predicate<String> isErased = text ->
                accounts.contains(text) || ledger.classList().findOne(text, "").equals(Optional.of(person));
        List<StoreDatabase.Batch> batches = new ArrayList<>(List.of(
                rewrite("fact", "value", "kind in ('GROUP', 'TEAM')", redact),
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
                rewrite("correction", "reason", "true", redact),
                rewrite("setting", "value", "name like 'problem %'", redact),
                rewrite(
                        "reported_grade",
                        "grade",
                        "true",
                        json -> new Gson()
                                .toJson(new Gson()
                                        .fromJson(json, GradeChanges.Grade.class)
                                        .redacted(redact)))));
        for (Revision revision : readings.revisions()) {
            Set<String> groups = revision.role() == Source.Role.RUBRIC
                    ? ledger.groups(revision.labId()).keySet()
                    : Set.of();
            String content = switch (revision.role()) {
                case COURSE -> CourseFile.without(readings.content(revision), isErased, redact);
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

    /** Includes accounts that only withdrawn runs have named. */
    private Set<String> accounts(Person person) {
        Set<String> accounts = new TreeSet<>();
        ClassList ever = ledger.ofAllRuns();
        for (Account account : person.accounts()) {
            accounts.add(account.key());
            ever.owner(account.key()).stream()
                    // A namesake in a withdrawn run is not this student.
                    .filter(owner -> ever.notices().stream()
                            .noneMatch(notice ->
                                    notice.isJoined() && notice.people().contains(owner) && notice.isByName()))
                    .flatMap(owner -> owner.accounts().stream())
                    .map(Account::key)
                    .filter(key -> ledger.classList().owner(key).isEmpty())
                    .forEach(accounts::add);
        }
        return accounts;
    }

    /** Teammates keep a submission that this student uploaded for the team. */
    private List<StoreDatabase.Batch> handOver(Person person, Set<String> accounts) {
        List<StoreDatabase.Batch> batches = new ArrayList<>();
        for (String lab : ledger.labs()) {
            ledger.submissions(lab)
                    .forEach((id, submissions) -> submissions.stream()
                            .filter(one -> !id.equals(person.id()) && accounts.contains(one.account()))
                            .forEach(one -> batches.add(StoreDatabase.Batch.of(
                                    """
                            insert into handin
                            select lab, ?, submission, submitted_at, lab_digest, grader, jdk, score_digest from handin
                            where lab = ? and student = ? and submission = ? and submitted_at = ?
                            on conflict do nothing""",
                                    ledger.classList().withId(id).orElseThrow().key(),
                                    lab,
                                    one.account(),
                                    one.digest(),
                                    StoreDatabase.millis(one.storedAt())))));
        }
        return batches;
    }

    private StoreDatabase.Batch withoutSimilarity(Person person, Set<String> accounts) {
        Predicate<String> isErased = id -> id.equals(person.id()) || accounts.contains(id);
        return new StoreDatabase.Batch(
                "update similarity set result = ? where lab = ?",
                database.query("select result, lab from similarity", row -> {
                    Similarity before = new Gson().fromJson(row.getString(1), Similarity.class);
                    Similarity after = before.map(id -> Optional.of(id).filter(isErased.negate()));
                    return List.of(new Gson().toJson(after), row.getString(2));
                }));
    }
}
