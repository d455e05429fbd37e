package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives students the deadlines of their sections, and reports where the course file and the class list disagree. */
final class Sections {
    /** Canvas writes a student's sections as "A and B" or "A, B, and C". */
    private static final String SEPARATOR = "\\s*[,;]\\s*|\\s+and\\s+";

    private final Ledger ledger;
    private final Map<String, Map<String, ZonedDateTime>> byLab = new HashMap<>();
    private final Map<String, List<Set<String>>> regular = new HashMap<>();
    private final Policy stated;

    /** A policy file replaces all deadlines of the course file, including those of sections. */
    Sections(Ledger ledger, Policy stated) {
        this.ledger = ledger;
        this.stated = stated;
        ledger.course()
                .filter(course -> course.policy().equals(stated))
                .ifPresent(course -> course.labs().forEach((name, lab) -> byLab.put(name, lab.sectionDue())));
        byLab.values().removeIf(Map::isEmpty);
    }

    /** By lab. A student in several sections gets the latest deadline. */
    Map<String, ZonedDateTime> deadlines(Person person) {
        Map<String, ZonedDateTime> deadlines = new HashMap<>();
        byLab.keySet()
                .forEach(lab -> candidates(lab, person)
                        .max(Comparator.naturalOrder())
                        .ifPresent(time -> deadlines.put(lab, time)));
        return deadlines;
    }

    /** The deadlines of a person's sections; empty if the course file names none of them. */
    private Stream<ZonedDateTime> candidates(String labId, Person person) {
        List<String> named = named(labId, person);
        boolean isAlsoRegular = !named.isEmpty()
                && regular.computeIfAbsent(labId, this::regularSections).stream()
                        .anyMatch(unnamed(labId, person)::containsAll);
        return Stream.concat(
                named.stream().map(byLab.get(labId)::get),
                Stream.ofNullable(isAlsoRegular ? stated.due().get(labId) : null));
    }

    /**
     * The combinations of sections that students take instead of a named one, and which therefore have the lab's
     * deadline. One that usually accompanies a named section is a lecture, even if some students have nothing else.
     */
    private List<Set<String>> regularSections(String labId) {
        List<Set<String>> alone = new ArrayList<>();
        List<Set<String>> beside = new ArrayList<>();
        ledger.classList()
                .people()
                .forEach(one -> (named(labId, one).isEmpty() ? alone : beside).add(unnamed(labId, one)));
        return alone.stream()
                .distinct()
                .filter(sections -> {
                    long both = beside.stream()
                            .filter(own -> own.containsAll(sections))
                            .count();
                    long namedInstead = beside.stream()
                            .filter(own -> own.size() < sections.size())
                            .count();
                    long maxBoth = namedInstead == 0 ? 1 : namedInstead + Collections.frequency(alone, sections);
                    return !sections.isEmpty() && both <= maxBoth;
                })
                .toList();
    }

    private Set<String> unnamed(String labId, Person person) {
        List<String> named = named(labId, person);
        return ledger.sections(person).stream()
                .flatMap(cell -> Stream.of(cell.toLowerCase(Locale.ROOT).split(",\\s+and\\s+|" + SEPARATOR, -1)))
                .filter(part -> !part.isBlank() && named.stream().noneMatch(name -> lists(name, part)))
                .collect(Collectors.toSet());
    }

    /** Those of a person's sections that have a deadline, as the course file spells them. */
    private List<String> named(String labId, Person person) {
        Set<String> names = byLab.get(labId).keySet();
        return ledger.sections(person).stream()
                .flatMap(cell -> names.stream().anyMatch(cell::equalsIgnoreCase)
                        ? names.stream().filter(cell::equalsIgnoreCase)
                        : names.stream().filter(name -> lists(cell, name)))
                .toList();
    }

    private static boolean lists(String cell, String name) {
        return cell.matches("(?isu)(?:.*(?:%s))?%s(?:(?:%s).*)?".formatted(SEPARATOR, Pattern.quote(name), SEPARATOR));
    }

    /** Checks the sections of a lab, and those of its grades that are calculated. */
    void check(String labId, List<Mark> marks, Policy policy, Problems problems) {
        if (!byLab.containsKey(labId)) {
            return;
        }
        Set<String> unused = new TreeSet<>(byLab.get(labId).keySet());
        Set<String> others = new TreeSet<>();
        for (Person person : ledger.classList().people()) {
            List<String> own = named(labId, person);
            own.forEach(unused::remove);
            if (own.isEmpty()) {
                others.addAll(ledger.sections(person));
            }
        }
        String hint = others.isEmpty() ? "" : " (the class list has %s)".formatted(String.join("; ", others));
        unused.forEach(name ->
                problems.add(ProblemType.UNKNOWN_SECTION, labId, "", "\"" + name + "\"" + hint, Evidence.of(name)));
        others.forEach(name -> problems.note(ProblemType.SECTION_WITHOUT_DEADLINE, labId, name));
        if (unused.size() < byLab.get(labId).size()) {
            marks.stream()
                    .filter(mark -> !policy.of(mark.student().id()).due().containsKey(labId))
                    .forEach(mark -> checkStudent(mark, policy, problems));
        }
    }

    private void checkStudent(Mark mark, Policy policy, Problems problems) {
        String labId = mark.labId();
        Person person = ledger.classList().withId(mark.student().id()).orElseThrow();
        List<String> cells = ledger.sections(person);
        Stream<ZonedDateTime> possible = cells.isEmpty()
                ? Stream.concat(Stream.of(policy.due().get(labId)), byLab.get(labId).values().stream())
                : candidates(labId, person);
        int extraDays = policy.of(person.id()).extraDays().getOrDefault(labId, 0);
        List<Instant> cutoffs = possible.map(
                        due -> due.plusDays(extraDays).plus(policy.grace()).toInstant())
                .distinct()
                .sorted()
                .toList();
        if (cutoffs.size() > 1
                && mark.basis().standing().attempts().stream()
                        .filter(one -> mark.attempt().equals(Optional.of(one)) || one.points() > mark.reached())
                        .flatMap(one -> one.submittedAt().stream())
                        .anyMatch(cutoffs.getFirst()::isBefore)) {
            problems.add(
                    ProblemType.UNCLEAR_SECTION,
                    labId,
                    mark.student(),
                    cells.isEmpty() ? "no section" : String.join("; ", cells),
                    Evidence.of(cells));
        }
    }
}
