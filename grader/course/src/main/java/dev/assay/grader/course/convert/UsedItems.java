package dev.assay.grader.course.convert;

import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Standing;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Rubric.Flaw;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.RubricFile;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.NearName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records the rubric items that version 0.12.0 used without a declaration as {@link Setting#RUBRIC_ITEMS}. An item
 * that it doubted is left out, so the same grades stay withheld until staff declare it.
 */
final class UsedItems {
    private static final Pattern MAXIMUM =
            Pattern.compile("(?i)(?:[(\\[/]|out of|max|\\b(?=\\d+ *p))\\D{0,8}\\d[^(\\[/]*$");
    private static final Pattern UNIT = Pattern.compile("(?i)(?<!\\p{L})(?:pts|points|marks|score)\\W*$");
    private static final int EVIDENCE_DIGITS = 16;

    private final Ledger ledger;
    private final String labId;
    private final Rubric rubric;
    private final List<RubricItem> stated;
    private final List<Mark> marks;
    private final long graded;
    private final Set<String> accepted = new HashSet<>();

    /** How many students have points for each item, not counting deductions. */
    private final Map<String, Integer> holders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private UsedItems(Ledger ledger, Term term, String labId) {
        this.ledger = ledger;
        this.labId = labId;
        rubric = ledger.rubrics().getOrDefault(labId, Rubric.NONE);
        stated = term.settings(labId).items();
        marks = term.marks(labId).stream()
                .filter(mark -> !mark.isExcused() && !mark.isSet())
                .toList();
        graded = marks.stream().filter(mark -> mark.attempt().isPresent()).count();
        marks.stream()
                .flatMap(mark -> mark.basis().standing().manualPoints().stream())
                .filter(item -> item.points() >= 0)
                .forEach(item -> holders.merge(item.name(), 1, Integer::sum));
        for (Entry entry : ledger.entries()) {
            if (entry.decision() instanceof Decision.Accept accept) {
                accepted.addAll(accept.evidence());
            }
        }
    }

    /** Must run before any step that asks which grades are withheld. */
    static void record(ClassStore store) {
        Ledger ledger = new Ledger(store.snapshot());
        boolean hasPoints = !ledger.rubrics().isEmpty()
                || ledger.entries().stream().anyMatch(entry -> entry.decision() instanceof Decision.Award);
        boolean wereRequired = ledger.revision("", Source.Role.COURSE)
                .map(course -> JsonParser.parseString(store.readings().content(course)))
                .map(json -> json.getAsJsonObject().get("requireDeclaredRubrics"))
                .equals(Optional.of(new JsonPrimitive(true)));
        if (!hasPoints || wereRequired) {
            return;
        }
        Term term = Term.of(ledger, List.of());
        for (String lab : term.labs()) {
            if (!RubricItem.areDeclared(term.settings(lab).items())) {
                List<RubricItem> items = new UsedItems(ledger, term, lab).items();
                if (!items.isEmpty()) {
                    store.history().record(lab, Setting.RUBRIC_ITEMS, RubricItem.toJson(items));
                }
            }
        }
    }

    private List<RubricItem> items() {
        Map<String, RubricItem> items = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Stream<String> awarded = ledger.entries().stream()
                .flatMap(entry -> entry.decision() instanceof Decision.Award award
                                && award.labId().equals(labId)
                        ? Stream.of(award.item())
                        : Stream.empty());
        Stream<String> unreadable =
                flaws(Flaw.Kind.INVALID).map(flaw -> flaw.cell().item());
        Stream.of(rubric.rows().stream().map(Rubric.Row::item), awarded, unreadable)
                .flatMap(names -> names)
                .forEach(name -> items.putIfAbsent(name, counted(name)));
        // A column of totals is still compared with the items, and one with only text may get points later.
        flaws(Flaw.Kind.IGNORED)
                .map(Flaw::cell)
                .filter(cell -> cell.points().isPresent() && !(RubricFile.isTotal(cell.item()) && isBesideItems(cell)))
                .forEach(
                        cell -> items.putIfAbsent(cell.item(), RubricItem.named(cell.item(), RubricItem.Kind.IGNORED)));
        for (Flaw flaw : rubric.flaws()) {
            if (isDoubtAboutItem(flaw)) {
                items.remove(flaw.cell().item());
            }
        }
        marks.stream().flatMap(this::misspelledItems).forEach(items::remove);
        return new ArrayList<>(items.values());
    }

    private Stream<Flaw> flaws(Flaw.Kind kind) {
        return rubric.flaws().stream().filter(flaw -> flaw.kind() == kind);
    }

    private boolean isBesideItems(Rubric.Row cell) {
        return rubric.rows().stream().anyMatch(row -> row.place().equals(cell.place()));
    }

    /** An item was required if it was listed, or if most students had it. One that sounded like a deduction could not add points. */
    private RubricItem counted(String name) {
        int count = holders.getOrDefault(name, 0);
        boolean leavesRoom = marks.stream()
                .anyMatch(mark -> mark.lab().testPoints() < mark.lab().maxPoints());
        boolean isRequired = stated.isEmpty()
                ? leavesRoom && 2L * count > graded
                : count > 0 && RubricItem.find(stated, name).isPresent();
        int max = RubricItem.soundsLikeDeduction(name) ? 0 : RubricItem.LIMIT;
        return new RubricItem(name, RubricItem.Kind.AS_WRITTEN, -RubricItem.LIMIT, max, !isRequired);
    }

    /** These doubts would not return when the file is read again. */
    private boolean isDoubtAboutItem(Flaw flaw) {
        String column = flaw.cell().item() + " in " + flaw.cell().place().file();
        return switch (flaw.kind()) {
            case TOTAL -> !isAccepted("DOUBTFUL_ITEM", "", column + ", TOTAL");
            case INVALID ->
                flaw.text().contains("may be a second header row")
                        || flaw.text().startsWith("it names no item");
            case UNCOUNTED, IGNORED -> false;
        };
    }

    /** Of each two spellings under which a student seemed to have one item, the rarer one. */
    private Stream<String> misspelledItems(Mark mark) {
        List<String> own = mark.basis().standing().manualPoints().stream()
                .map(Standing.Item::name)
                .toList();
        List<List<String>> pairs = new ArrayList<>();
        for (String name : own) {
            List<String> others =
                    own.stream().filter(other -> !other.equals(name)).toList();
            for (String spelling : List.of(name, MAXIMUM.matcher(name).replaceFirst(""))) {
                own.stream()
                        .filter(other -> key(other).equals(key(spelling)))
                        .findFirst()
                        .filter(others::contains)
                        .ifPresent(other -> pairs.add(List.of(other, name)));
            }
            if (holders.getOrDefault(name, 0) < graded && name.matches("\\D*\\p{L}{4}")) {
                NearName.of(name, others)
                        .filter(other -> Math.abs(name.length() - other.length()) <= 1)
                        .ifPresent(other -> pairs.add(List.copyOf(new TreeSet<>(List.of(name, other)))));
            }
        }
        return pairs.stream()
                .filter(pair -> !isAccepted("ITEM_SPELLED_TWICE", mark.student().id(), String.join(" and ", pair)))
                .map(pair -> holders.getOrDefault(pair.getFirst(), 0) < holders.getOrDefault(pair.getLast(), 0)
                        ? pair.getFirst()
                        : pair.getLast());
    }

    private static String key(String name) {
        return Names.letters(UNIT.matcher(name).replaceFirst("").replace('.', 'x'));
    }

    private boolean isAccepted(String type, String studentId, String facts) {
        Stream<String> formerNames = ledger.renames().entrySet().stream()
                .filter(rename -> rename.getValue().equals(labId))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(labId), formerNames)
                .map(lab -> String.join("\n", type, lab, studentId, "[" + facts + "]"))
                .map(text -> Sha256.hex(text.getBytes(StandardCharsets.UTF_8)).substring(0, EVIDENCE_DIGITS))
                .anyMatch(accepted::contains);
    }
}
