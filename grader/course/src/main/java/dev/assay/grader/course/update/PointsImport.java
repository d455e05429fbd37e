package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.RubricProposal;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.RubricFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Records a file that {@code class points} was given as decisions, which add to the earlier ones. */
public final class PointsImport {
    private PointsImport() {}

    /** What a later row replaces. */
    private record Key(String labId, boolean isGroup, String recipient, String item) {}

    /**
     * Stores the rows that are not in force already, and marks the file's earlier rows that it no longer has.
     *
     * @param labId see {@link RubricFile#read}; so are the other parameters
     * @param say gets what was skipped or assumed
     * @return how many rows were new or changed
     * @throws UnusableDataException if any row is invalid; nothing is stored then
     */
    public static int read(
            Path file, String name, String labId, Collection<String> labs, Gradebook book, Consumer<String> say)
            throws IOException, UnusableDataException {
        Ledger ledger = book.ledger();
        Map<String, Set<String>> groups = new HashMap<>();
        Map<Key, Entry> wanted = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        Function<String, List<RubricItem>> items = lab -> ledger.course()
                .flatMap(course -> course.lab(lab))
                .map(CourseFile.LabSettings::items)
                .orElse(List.of());
        Rubric rubric = RubricFile.read(file, name, labId, labs, items.apply(labId), say);
        Set<String> doubts = new LinkedHashSet<>();
        for (Rubric.Flaw flaw : rubric.flaws()) {
            switch (flaw.kind()) {
                case INVALID ->
                    errors.add("row %d: %s".formatted(flaw.cell().place().row(), flaw.text()));
                case UNCOUNTED, TOTAL -> doubts.add(flaw.cell().item() + " " + flaw.text());
                case IGNORED ->
                    say.accept(
                            "%s: the column %s %s".formatted(name, flaw.cell().item(), flaw.text()));
            }
        }
        for (Rubric.Row row : rubric.rows()) {
            if (ledger.course().stream().anyMatch(course -> course.lacksDeclaration(row.labId()))) {
                doubts.add("this course requires a declared rubric, and %s has none".formatted(row.labId()));
            }
            Optional<RubricItem> declared = RubricItem.find(items.apply(row.labId()), row.item())
                    .filter(item -> item.kind() != RubricItem.Kind.LISTED);
            if (row.points().isEmpty()
                    && declared.filter(RubricItem::isOptional).isPresent()) {
                continue;
            }
            if (declared.isEmpty() && row.points().orElse(0) > 0 && RubricItem.soundsLikeDeduction(row.item())) {
                doubts.add(row.item() + " would add points; write a deduction as a negative number");
            }
            Consumer<String> error =
                    text -> errors.add("row %d: %s".formatted(row.place().row(), text));
            boolean isGroup = groups.computeIfAbsent(
                            row.labId(), lab -> ledger.groups(lab).keySet())
                    .contains(row.recipient());
            List<Person> people = ledger.classList().find(row.recipient(), row.labId());
            if (!isGroup && ledger.hasLeftUnlisted(row.recipient())) {
                say.accept("%s: skipped, because %s is dropped".formatted(row.place(), row.recipient()));
            } else if (!isGroup && people.size() != 1) {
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
        if (!doubts.isEmpty()) {
            errors.addAll(doubts);
            errors.add("check these items and add them to the lab in the course file, or correct the file: "
                    + RubricProposal.items(rubric.rows(), rubric.flaws(), 0));
        }
        if (!errors.isEmpty()) {
            throw new UnusableDataException("%s was not imported:\n  %s"
                    .formatted(
                            name, String.join("\n  ", errors.stream().distinct().toList())));
        }
        if (ledger.course().flatMap(course -> course.lab(labId)).isEmpty()) {
            say.accept("%s: Assay assumes the formula %s".formatted(name, RubricProposal.formula(rubric.rows())));
        }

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
