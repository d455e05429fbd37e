package dev.assay.grader.course.convert;

import dev.assay.grader.course.calculate.GradeChanges;
import dev.assay.grader.course.calculate.Step;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Waiver;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.History;
import dev.assay.grader.course.store.HistoryChecksum;
import dev.assay.grader.course.store.StoreCopy;
import dev.assay.grader.course.store.StoreDatabase;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.input.io.Resources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Opens a grade database of any release, and converts it first if it is an older one. */
public final class Conversion {
    /** Set while the released grades await {@link #complete}. */
    private static final String AWAITS_COURSE = "conversion awaits course file";

    /** Set if the grades were released before schema 12, and have no record of that yet. */
    private static final String HAS_UNRECORDED_RELEASES = "inherits releases";

    private final StoreDatabase database;
    private final ClassStore store;
    private final int version;

    private Conversion(StoreDatabase database) {
        this.database = database;
        store = new ClassStore(database);
        version = database.version();
    }

    /**
     * Opens a store, and makes it where there is none. An older SQLite file is {@linkplain Backups copied} and converted.
     *
     * @param place see {@link ClassStore#open}
     * @param isBackedUp whether staff have confirmed their own backup, without which a server's database is not converted
     * @param say is told of a conversion
     * @throws StoreException if it cannot be opened or converted, which leaves it as it was
     */
    public static ClassStore open(String place, boolean isBackedUp, Consumer<String> say) {
        StoreDatabase database = StoreDatabase.open(place);
        try {
            if (database.version() < StoreDatabase.VERSION) {
                if (database.file().isEmpty() && !isBackedUp) {
                    throw new StoreException(
                            ("the grade database %s has to be converted, and earlier versions of Assay cannot open it"
                                            + " afterward. Stop all workers, back it up with pg_dump, and then run `assay"
                                            + " class update --backed-up`")
                                    .formatted(StoreDatabase.shown(place)),
                            null);
                }
                convert(database, database.file().isPresent()).forEach(say);
            }
            return new ClassStore(database);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Makes a {@linkplain StoreCopy copy} for a dry run, and converts only that. */
    public static void copy(String place, Path file) {
        StoreCopy.write(place, file);
        try (StoreDatabase copy = StoreDatabase.open(file.toString())) {
            convert(copy, false);
        }
    }

    /** Returns what to tell staff; nothing if the database is current, or another command has just converted it. */
    private static List<String> convert(StoreDatabase database, boolean makesBackup) {
        List<String> messages = new ArrayList<>();
        database.atomically(locked -> {
            Conversion conversion = new Conversion(locked);
            if (conversion.version < StoreDatabase.VERSION) {
                String done = "converted the grade database from schema %d to %d"
                        .formatted(conversion.version, StoreDatabase.VERSION);
                conversion.run(messages::add);
                // Other connections see no change until the commit, and nobody else can write. The backup therefore has
                // exactly what was converted, and a conversion that keeps failing does not fill the disk with copies.
                messages.addFirst(
                        makesBackup ? done + "; its backup is " + Backups.write(database, conversion.version) : done);
            }
        });
        return messages;
    }

    private void run(Consumer<String> say) {
        database.addTables();
        HistoryChecksum.rewriting(database, () -> {
            database.runScript(Resources.text(Conversion.class, "rows.sql"));
            new OldValues(database).convert();
        });
        database.update("update assay_store set version = ?", StoreDatabase.VERSION);
        waive("run", take("last run of schema 9"), Waiver.LAST_OF_EQUAL_ATTEMPTS, Waiver.CHANGE_AFTER_WITHDRAWAL);
        waive("run", take("last run of schema 10"), Waiver.CHECKS_OF_SOURCES);
        waive("action", take("last action of schema 10"), Waiver.CHECKS_OF_REPAIR);
        Optional<String> lastRunOf11 = take("last run of schema 11");
        waive("run", lastRunOf11, Waiver.CLONE_FINDINGS);
        UsedItems.record(store);
        long lastRun = database.query("select coalesce(max(id), 0) from run", row -> row.getLong(1))
                .getFirst();
        String checklists = Sparing.checklists(lastRunOf11.map(Long::valueOf).orElse(0L), lastRun);
        store.history().record("", Setting.CHECKLISTS, checklists);
        if (take("free days compared").isEmpty()) {
            List<String> changed =
                    ofFreeDays(store.reportedGrades().read(), GradeChanges.of(term(new Ledger(store.snapshot()))));
            if (!changed.isEmpty()) {
                say.accept("this version of Assay spends free late days only if they raise a grade; export these"
                        + " changed grades again: " + String.join(", ", changed));
            }
        }
        store.history().record("", AWAITS_COURSE, "true");
        complete(store);
    }

    /**
     * Finishes a conversion once the database has a course file. Without one, the deadlines are unknown, and so are the
     * grades that were released. It must precede the reading of other files, whose changes would pass for released
     * grades. It does nothing in any other database, and can be repeated after an interruption.
     */
    public static void complete(ClassStore store) {
        History history = store.history();
        if (history.setting("", AWAITS_COURSE).filter("true"::equals).isEmpty()) {
            return;
        }
        Ledger ledger = new Ledger(store.snapshot());
        if (ledger.course().isPresent()) {
            Sparing sparing = new Sparing(ledger, term(ledger));
            boolean areRecorded = ledger.setting("", HAS_UNRECORDED_RELEASES).isEmpty();
            store.releases().write(areRecorded ? sparing.ofRecorded() : sparing.ofUnrecorded());
            history.record("", AWAITS_COURSE, "");
            history.record("", HAS_UNRECORDED_RELEASES, "");
        }
    }

    private static Term term(Ledger ledger) {
        return Term.of(
                ledger, ledger.course().map(course -> course.labs().keySet()).orElse(Set.of()));
    }

    /** Reads and deletes a setting that only earlier versions use. */
    private Optional<String> take(String name) {
        Optional<String> value = store.history().setting("", name);
        database.update("delete from setting where name = ?", name);
        return value;
    }

    /** Exempts the rows of a table up to a number. The number 0 stands for the run of an erased teammate's upload. */
    private void waive(String table, Optional<String> last, Waiver... waivers) {
        if (last.isEmpty()) {
            return;
        }
        List<String> numbers = database.query(
                "select 0 union select id from %s where id <= ? order by 1".formatted(table),
                row -> row.getString(1),
                Long.valueOf(last.get()));
        for (Waiver waiver : waivers) {
            store.history().record("", waiver.setting(), String.join(" ", numbers));
        }
    }

    /** The changed grades of the students who spend another number of free days on the same attempt and deadline. */
    private static List<String> ofFreeDays(
            Map<ReportedGrade.Key, ReportedGrade> before, Map<ReportedGrade.Key, ReportedGrade> after) {
        Set<String> students = new HashSet<>();
        after.forEach((key, now) -> {
            Predicate<String> isSame = topic -> Objects.equals(
                    before.getOrDefault(key, GradeChanges.NONE).inputs().get(topic),
                    now.inputs().get(topic));
            if (isSame.test(Step.ATTEMPT) && isSame.test(Step.DEADLINE) && !isSame.test(Step.LATE)) {
                students.add(key.studentId());
            }
        });
        return GradeChanges.between(before, after).keySet().stream()
                .filter(key -> students.contains(key.studentId()) && before.containsKey(key) && after.containsKey(key))
                .map(key -> "%s in %s (%s -> %s)"
                        .formatted(
                                key.studentId(),
                                key.labId(),
                                before.get(key).value(),
                                after.get(key).value()))
                .toList();
    }
}
