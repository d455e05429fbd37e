package dev.assay.grader.course.calculate;

import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Person;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the other deadlines that a student could have, and reports those under which a grade would differ. */
record DeadlineChecks(Ledger ledger, Sections sections, Policy policy, Problems problems) {
    private record Doubt(ProblemType type, String labId, ZonedDateTime other, String detail, Evidence evidence) {
        boolean needsEntry() {
            return type == ProblemType.CHANGED_SECTION || type == ProblemType.UNCLEAR_EXTENSION;
        }
    }

    void check(List<String> labs, Map<String, List<Mark>> byStudent) {
        if (sections.course.isEmpty()) {
            return;
        }
        Set<String> used = sections.names(sections.history.values().stream()
                .flatMap(list -> list.values().stream().flatMap(Set::stream))
                .collect(Collectors.toSet()));
        String hint = used.isEmpty() ? "" : " (the class list has %s)".formatted(String.join("; ", used));
        labs.forEach(lab -> sections.listed(lab).keySet().stream()
                .filter(name -> !used.contains(name) && (policy.sections().isEmpty() || used.isEmpty()))
                .forEach(name ->
                        problems.add(ProblemType.UNKNOWN_SECTION, lab, "", quoted(name) + hint, Evidence.of(name))));
        Set<String> lectures = lectures();
        Map<String, Map.Entry<String, Evidence>> lastUnclear = new HashMap<>();
        for (Person person : ledger.people()) {
            List<Mark> marks = byStudent.getOrDefault(person.id(), List.of());
            checkUndeclared(person, marks);
            List<Doubt> doubts = new ArrayList<>();
            for (Mark mark : marks) {
                String lab = mark.labId();
                if (policy.due().containsKey(lab)
                        && !policy.of(person.id()).due().containsKey(lab)) {
                    checkCanvas(person, mark);
                    changedSection(person, lab).ifPresent(doubts::add);
                    if (used.stream().anyMatch(sections.listed(lab)::containsKey)) {
                        doubts.addAll(doubts(person, lab));
                    }
                }
                // A student's own due chooses among the course's dates, but does not explain another, later one.
                ZonedDateTime own = policy.of(person.id()).due().get(lab);
                sections.possibleExtension(lab, person)
                        .filter(date -> own == null
                                ? date.isAfter(regular(person, lab))
                                : (date.isAfter(own) && sections.all(lab).noneMatch(date::equals)))
                        .ifPresent(date -> doubts.add(new Doubt(
                                ProblemType.UNCLEAR_EXTENSION, lab, date, "", Evidence.of(date.toInstant()))));
            }
            doubts.removeIf(one -> one.other().isEqual(regular(person, one.labId()))
                    || problems.isAccepted(one.type(), one.labId(), person.id(), one.evidence()));
            List<Doubt> open =
                    doubts.stream().filter(one -> matters(one, doubts, marks)).toList();
            for (Doubt doubt : open) {
                problems.add(
                        doubt.type(),
                        doubt.labId(),
                        person.student(),
                        doubt.detail() + (doubt.needsEntry() ? entry(person, doubt, open) : ""),
                        doubt.evidence());
                if (doubt.type() == ProblemType.UNCLEAR_SECTION
                        && mayNeedDeclaration(person, doubt.labId(), lectures)) {
                    lastUnclear.put(doubt.labId(), Map.entry(person.id(), doubt.evidence()));
                }
            }
        }
        // The declaration follows the students, and shares the evidence of the last, so it needs no acceptance.
        lastUnclear.forEach((lab, last) ->
                problems.add(ProblemType.UNCLEAR_SECTION, lab, last.getKey(), declaration(lectures), last.getValue()));
    }

    /** An undeclared section could have any deadline. Beside a declared one it can only extend, as the latest applies. */
    private void checkUndeclared(Person person, List<Mark> marks) {
        ProblemType type = ProblemType.UNDECLARED_SECTION;
        Set<String> names = names(person);
        List<String> undeclared = names.stream()
                .filter(name ->
                        !policy.sections().isEmpty() && !policy.sections().containsKey(name))
                // One acceptance covers all assignments. Version 0.6.0 stored it without one.
                .filter(name -> Stream.concat(Stream.of(""), marks.stream().map(Mark::labId))
                        .noneMatch(lab -> problems.isAccepted(type, lab, person.id(), Evidence.of(name))))
                .toList();
        if (undeclared.isEmpty() || marks.isEmpty()) {
            return;
        }
        for (int years : List.of(1, -1)) {
            Map<String, ZonedDateTime> others = policy.due().keySet().stream()
                    .filter(lab -> !policy.of(person.id()).due().containsKey(lab))
                    .filter(lab ->
                            years > 0 || sections.in(lab).candidates(names).isEmpty())
                    .collect(Collectors.toMap(
                            lab -> lab, lab -> regular(person, lab).plusYears(years)));
            Iterator<Optional<Integer>> moved = points(marks, others).iterator();
            for (Mark mark : marks) {
                if (!moved.next().equals(mark.points())) {
                    undeclared.forEach(
                            name -> problems.add(type, mark.labId(), person.student(), name, Evidence.of(name)));
                }
            }
        }
    }

    /** Labs share the free days, so several other deadlines together can change a grade although none does alone. */
    private boolean matters(Doubt doubt, List<Doubt> all, List<Mark> marks) {
        Comparator<ZonedDateTime> order = Comparator.naturalOrder();
        return Stream.of(
                        Map.<String, ZonedDateTime>of(),
                        all.stream().collect(Collectors.toMap(Doubt::labId, Doubt::other, BinaryOperator.minBy(order))),
                        all.stream().collect(Collectors.toMap(Doubt::labId, Doubt::other, BinaryOperator.maxBy(order))))
                .distinct()
                .anyMatch(others -> {
                    Map<String, ZonedDateTime> dates = new HashMap<>(others);
                    dates.remove(doubt.labId());
                    List<Optional<Integer>> without = points(marks, dates);
                    dates.put(doubt.labId(), doubt.other());
                    return !points(marks, dates).equals(without);
                });
    }

    /** One student's grades under other deadlines. */
    private List<Optional<Integer>> points(List<Mark> marks, Map<String, ZonedDateTime> others) {
        Student student = marks.getFirst().student();
        Policy.Exceptions own = policy.of(student.id());
        Map<String, ZonedDateTime> dates = new HashMap<>(own.sectionDue());
        dates.putAll(others);
        Map<String, ZonedDateTime> due = new HashMap<>(own.due());
        due.replaceAll(others::getOrDefault);
        var moved = new Policy.Exceptions(
                own.extraDays(), due, own.excused(), own.extraCredit(), dates, own.extraFreeDays());
        Policy rules = policy.with(Map.of(student.id(), moved), policy.checkpoints());
        Map<String, Standing> byLab = marks.stream()
                .collect(Collectors.toMap(Mark::labId, mark -> mark.basis().standing()));
        List<Mark> recalculated =
                Calculation.marks(rules, "", byLab.keySet(), List.of(student), (lab, _) -> byLab.get(lab));
        return recalculated.stream().map(Mark::points).toList();
    }

    private List<Doubt> doubts(Person person, String lab) {
        List<Doubt> doubts = new ArrayList<>();
        List<String> cells = ledger.sections(person);
        Set<String> names = names(person);
        List<ZonedDateTime> own = sections.in(lab).candidates(names);
        String detail = cells.isEmpty() ? "no section" : String.join("; ", cells);
        (own.isEmpty() ? sections.all(lab) : own.stream())
                .forEach(date ->
                        doubts.add(new Doubt(ProblemType.UNCLEAR_SECTION, lab, date, detail, Evidence.of(cells))));
        ZonedDateTime regular = regular(person, lab);
        // The lab's deadline at the time when the section got its present one.
        ZonedDateTime due = policy.due().get(lab);
        sections.versions(lab, Instant.MAX)
                .takeWhile(old -> old.declared().equals(policy.sections())
                        || old.declared().isEmpty())
                .takeWhile(old -> old.of(names).isEqual(regular))
                .takeWhile(old -> names.stream().anyMatch(old.listed()::containsKey))
                .map(Deadlines::due)
                .reduce((_, older) -> older)
                .filter(then -> then.isBefore(due) && !regular.isEqual(due))
                .map(then -> regular.plus(Duration.between(then, due)))
                .ifPresent(date -> doubts.add(
                        new Doubt(ProblemType.UNMOVED_SECTION, lab, date, detail, Evidence.of(date.toInstant()))));
        return doubts;
    }

    /** A student's section for a lab is settled once its deadline has passed and submissions have been read. */
    private Optional<Doubt> changedSection(Person person, String lab) {
        Set<String> settled = Set.of();
        Set<String> previous = Set.of();
        long lastChange = 0;
        for (var list : sections.history.entrySet()) {
            Set<String> cells = list.getValue().getOrDefault(person.id(), previous);
            if (settled.isEmpty() || (!cells.equals(previous) && mayMove(person, lab, settled, cells, list.getKey()))) {
                settled = cells;
            }
            lastChange = cells.equals(previous) ? lastChange : list.getKey().number();
            previous = cells;
        }
        List<String> now = ledger.sections(person);
        if (settled.isEmpty() || sections.names(settled).equals(sections.names(now))) {
            return Optional.empty();
        }
        Set<String> names = sections.names(settled);
        ZonedDateTime date = lastKnowing(lab, names).of(names);
        String detail = "from %s to %s; "
                .formatted(String.join("; ", settled), now.isEmpty() ? "none" : String.join("; ", now));
        return Optional.of(
                new Doubt(ProblemType.CHANGED_SECTION, lab, date, detail, Evidence.of(settled, now, lastChange)));
    }

    private boolean mayMove(Person person, String lab, Set<String> from, Set<String> to, Run list) {
        Set<String> before = sections.names(from);
        Set<String> after = sections.names(to);
        List<ZonedDateTime> dates = lastKnowing(lab, before).candidates(before);
        boolean isClarified = (dates.isEmpty() || before.containsAll(after))
                && !problems.isAccepted(ProblemType.UNCLEAR_SECTION, lab, person.id(), Evidence.of(from));
        boolean isInTime = Stream.concat(
                        dates.stream(), Stream.of(lastKnowing(lab, after).of(after)))
                .allMatch(date -> date.toInstant().isAfter(list.startedAt().orElseThrow()));
        List<Run> runs = ledger.deliveringRuns(lab);
        return isClarified
                || runs.isEmpty()
                || (isInTime ? runs.getLast() : runs.getFirst()).number() > list.number()
                || problems.isAccepted(
                        ProblemType.CHANGED_SECTION, lab, person.id(), Evidence.of(from, to, list.number()));
    }

    /** The present deadlines, or earlier ones if one of these sections has since been closed or renamed. */
    private Deadlines lastKnowing(String lab, Set<String> names) {
        Set<String> closed = sections.names(names);
        sections.present.forEach(closed::remove);
        return sections.versions(lab, Instant.MAX)
                .filter(old -> closed.stream()
                        .anyMatch(name ->
                                old.declared().containsKey(name) || old.listed().containsKey(name)))
                .findFirst()
                .orElse(sections.in(lab));
    }

    /** Canvas's file names say only whether work met the deadline that applied when they were downloaded. */
    private void checkCanvas(Person person, Mark mark) {
        String lab = mark.labId();
        mark.attempt()
                .filter(one -> one.submittedAt().isEmpty()
                        && !mark.isSet()
                        && policy.lateIn(lab).needsTimes())
                .filter(one -> LabChecks.canvasNames(one).stream().anyMatch(name -> !name.isLate()))
                .flatMap(one -> one.provenance().run().startedAt())
                .filter(read -> Calculation.daysLate(policy, mark, read) > 0)
                .flatMap(read -> sections.versions(lab, read).findFirst())
                .filter(old -> old.candidates(names(person)).size() <= 1)
                .filter(old -> old.of(names(person)).isAfter(regular(person, lab)))
                .ifPresent(_ -> problems.add(
                        ProblemType.EARLIER_THAN_CANVAS,
                        lab,
                        person.student(),
                        "",
                        Evidence.of(regular(person, lab).toInstant())));
    }

    /** The sections that the declaration proposes to ignore: those with all students and no deadline. */
    private Set<String> lectures() {
        Set<String> common = sections.names(sections.present);
        ledger.people().stream().map(this::names).filter(own -> !own.isEmpty()).forEach(common::retainAll);
        policy.due().keySet().forEach(lab -> sections.listed(lab).keySet().forEach(common::remove));
        return common;
    }

    /** If no section has all students, any unlisted one may be a lecture. */
    private boolean mayNeedDeclaration(Person person, String lab, Set<String> lectures) {
        Set<String> own = names(person);
        own.removeIf(name -> lectures.isEmpty() ? !sections.listed(lab).containsKey(name) : lectures.contains(name));
        return policy.sections().isEmpty() && sections.in(lab).candidates(own).size() == 1;
    }

    private String declaration(Set<String> lectures) {
        Set<String> all = sections.names(sections.present);
        policy.due().keySet().forEach(lab -> all.addAll(sections.listed(lab).keySet()));
        return all.stream()
                .map(name -> quoted(name) + (lectures.contains(name) ? ": {\"ignore\": true}" : ": {}"))
                .collect(Collectors.joining(", ", "to check and paste into the course file: \"sections\": {", "}"));
    }

    private Set<String> names(Person person) {
        return sections.names(ledger.sections(person));
    }

    private ZonedDateTime regular(Person person, String lab) {
        return policy.regularDue(person.id(), lab).orElseThrow();
    }

    /** A student can have only one entry, so it covers all assignments and is printed once. */
    private String entry(Person person, Doubt doubt, List<Doubt> open) {
        List<Doubt> all = open.stream().filter(Doubt::needsEntry).toList();
        if (!doubt.equals(all.getFirst())) {
            return "included in the entry shown for " + all.getFirst().labId();
        }
        Map<String, Integer> extraDays = policy.of(person.id()).extraDays();
        Map<String, ZonedDateTime> dates = new TreeMap<>();
        all.forEach(one -> dates.merge(
                one.labId(),
                one.other()
                        .plusDays(
                                one.type() == ProblemType.CHANGED_SECTION ? extraDays.getOrDefault(one.labId(), 0) : 0),
                BinaryOperator.maxBy(Comparator.naturalOrder())));
        String due = dates.keySet().stream()
                .map(lab -> "%s: \"%s\"".formatted(quoted(lab), dates.get(lab).toOffsetDateTime()))
                .collect(Collectors.joining(", ", "\"due\": {", "}"));
        boolean hasEntry = sections.course.orElseThrow().students().keySet().stream()
                .anyMatch(name -> ledger.classList().findOne(name, "").equals(Optional.of(person)));
        return (hasEntry
                        ? "merge into the student's existing entry: " + due
                        : "%s: {%s}".formatted(quoted(person.id()), due))
                + (dates.keySet().stream().anyMatch(extraDays::containsKey)
                        ? " in place of these assignments' extraDays"
                        : "");
    }

    private static String quoted(String text) {
        return new JsonPrimitive(text).toString();
    }
}
