package dev.assay.grader.course;

import com.google.gson.Gson;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Deletes everything that a store has about one person. */
final class Erasure {
    private static final List<String> BY_STUDENT = List.of("handin", "latest", "correction");
    private static final List<String> BY_ACCOUNT = List.of("fact", "delivery", "action");
    private static final List<String> BY_SUBMISSION = List.of("grade", "failure", "recordings");

    private final StoreDatabase database;
    private final History history;
    private final Ledger ledger;

    Erasure(StoreDatabase database, History history, Ledger ledger) {
        this.database = database;
        this.history = history;
        this.ledger = ledger;
    }

    /** Sources stay only if another student has submitted the same ones. */
    void erase(Person person) {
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
        // The path of a run for one student is often named after that student.
        batches.add(StoreDatabase.Batch.of("update run set source = '' where id not in (select run from fact)"));
        // This also removes sources and grades that no submission refers to any longer, and so may be this student's.
        String unused = " not in (select submission from handin) and %s not in (select task_instance from"
                + " scheduled_tasks)";
        BY_SUBMISSION.forEach(table -> batches.add(
                StoreDatabase.Batch.of("delete from " + table + " where submission" + unused.formatted("submission"))));
        batches.add(StoreDatabase.Batch.of("delete from submission where digest" + unused.formatted("digest")));
        batches.add(withoutSimilarity(person, accounts));
        database.transaction(batches);
    }

    /** Includes accounts that only withdrawn runs have named. */
    private Set<String> accounts(Person person) {
        Set<String> accounts = new TreeSet<>();
        ClassList ever = new ClassList(new Facts(database, Set.of()).accounts(), Ledger.links(history.actions()));
        for (Account account : person.accounts()) {
            accounts.add(account.key());
            ever.owner(account.key()).stream()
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
