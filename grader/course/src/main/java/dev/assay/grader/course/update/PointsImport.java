package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.RubricFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Records a file that {@code class points} was given as decisions, which add to the earlier ones. */
public final class PointsImport {
    private PointsImport() {}

    /** What a later row replaces. */
    private record Key(String labId, boolean isGroup, String recipient, String item) {}

    /**
     * Stores the rows that are not in force already, and marks the file's earlier rows that it no longer has.
     *
     * @param labId see {@link RubricFile#read}; so are the other parameters
     * @return how many rows were new or changed
     * @throws UnusableDataException if any row is invalid; nothing is stored then
     */
    public static int read(Path file, String name, String labId, Collection<String> labs, Gradebook book)
            throws IOException, UnusableDataException {
        Ledger ledger = book.ledger();
        Map<String, Set<String>> groups = new HashMap<>();
        Map<Key, Entry> wanted = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        for (Rubric.Row row : RubricFile.read(file, name, labId, labs, List.of(), _ -> {})) {
            Consumer<String> error =
                    text -> errors.add("row %d: %s".formatted(row.place().row(), text));
            boolean isGroup = groups.computeIfAbsent(
                            row.labId(), lab -> ledger.groups(lab).keySet())
                    .contains(row.recipient());
            List<Person> people = ledger.classList().find(row.recipient(), row.labId());
            if (!isGroup && people.size() != 1) {
                error.accept("\"%s\" is %s; use an id that `assay class status` lists"
                        .formatted(
                                row.recipient(),
                                people.isEmpty() ? "not a student or group" : "the name of several students"));
            } else if (row.points().isEmpty()) {
                error.accept(
                        "the points of %s must be a number, but %s has none".formatted(row.recipient(), row.item()));
            } else {
                Decision.Award award = new Decision.Award(
                        row.labId(),
                        isGroup ? row.recipient() : people.getFirst().key(),
                        isGroup,
                        row.item(),
                        row.points().get(),
                        row.place());
                if (wanted.put(key(award, ledger), Entry.of(award, row.reason())) != null) {
                    error.accept("%s has points for %s twice; keep one row".formatted(row.recipient(), row.item()));
                }
            }
        }
        RubricFile.requireNoErrors(name, errors);

        Map<Key, Entry> inForce = new HashMap<>();
        for (Entry entry : ledger.entries()) {
            if (entry.decision() instanceof Decision.Award award) {
                inForce.put(key(award, ledger), entry);
                boolean isGone = !wanted.containsKey(key(award, ledger));
                if (award.place().file().equals(name)
                        && (labId.isEmpty() || award.labId().equals(labId))
                        && isGone != ledger.isLeftOver(entry)) {
                    book.history().record("", Setting.leftOver(entry), isGone ? "true" : "");
                }
            }
        }
        inForce.forEach((key, old) -> wanted.computeIfPresent(key, (_, now) -> isSame(old, now) ? null : now));
        if (!wanted.isEmpty()) {
            book.history().addAll(List.copyOf(wanted.values()));
        }
        return wanted.size();
    }

    private static boolean isSame(Entry old, Entry now) {
        return old.decision() instanceof Decision.Award before
                && now.decision() instanceof Decision.Award after
                && before.points() == after.points()
                && old.reason().equals(now.reason())
                && !before.place().equals(Place.UNKNOWN);
    }

    private static Key key(Decision.Award award, Ledger ledger) {
        String recipient = award.isGroup()
                ? award.recipient()
                : ledger.owner(award.recipient()).map(Person::id).orElse(award.recipient());
        return new Key(award.labId(), award.isGroup(), recipient, award.item().toLowerCase(Locale.ROOT));
    }
}
