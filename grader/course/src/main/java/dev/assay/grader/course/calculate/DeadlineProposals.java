package dev.assay.grader.course.calculate;

import com.google.gson.JsonPrimitive;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.people.Person;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Words what staff can paste into the course file to settle the doubts about deadlines. */
record DeadlineProposals(Ledger ledger, Sections sections, Policy policy) {
    /** Reports the sections that have a deadline and no students. */
    void checkNames(List<String> labs, Problems problems) {
        Set<String> used = sections.used;
        String hint = used.isEmpty() ? "" : " (the class list has %s)".formatted(String.join("; ", used));
        labs.forEach(lab -> sections.listed(lab).keySet().stream()
                .filter(name -> !used.contains(name) && (policy.sections().isEmpty() || used.isEmpty()))
                .forEach(name ->
                        problems.add(ProblemType.UNKNOWN_SECTION, lab, "", quoted(name) + hint, Evidence.of(name))));
    }

    /**
     * A student can have only one entry, so it covers all assignments and is printed once.
     *
     * @param open all of the student's doubts
     * @return empty text if the doubt needs no entry
     */
    String entry(OpenDoubt doubt, List<OpenDoubt> open) {
        List<OpenDoubt> all = open.stream()
                .filter(one ->
                        one.reason() == DoubtReason.CHANGED_SECTION || one.reason() == DoubtReason.UNCLEAR_EXTENSION)
                .toList();
        if (!all.contains(doubt)) {
            return "";
        }
        if (!doubt.equals(all.getFirst())) {
            return "included in the entry shown for " + all.getFirst().mark().labId();
        }
        String id = doubt.mark().student().id();
        Map<String, Integer> extraDays = policy.of(id).extraDays();
        Map<String, ZonedDateTime> dates = new TreeMap<>();
        for (OpenDoubt one : all) {
            String lab = one.mark().labId();
            ZonedDateTime date =
                    ((Alternative.OtherDeadline) one.doubts().getFirst().alternative()).date();
            int days = one.reason() == DoubtReason.CHANGED_SECTION ? extraDays.getOrDefault(lab, 0) : 0;
            dates.merge(lab, date.plusDays(days), BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
        String due = dates.keySet().stream()
                .map(lab -> "%s: \"%s\"".formatted(quoted(lab), dates.get(lab).toOffsetDateTime()))
                .collect(Collectors.joining(", ", "\"due\": {", "}"));
        boolean hasEntry = sections.course.orElseThrow().students().keySet().stream()
                .anyMatch(name ->
                        ledger.classList().findOne(name, "").map(Person::id).equals(Optional.of(id)));
        return (hasEntry ? "merge into the student's existing entry: " + due : "%s: {%s}".formatted(quoted(id), due))
                + (dates.keySet().stream().anyMatch(extraDays::containsKey)
                        ? " in place of these assignments' extraDays"
                        : "");
    }

    /** The declaration follows a lab's students, and shares the evidence of the last, so it needs no acceptance. */
    void addDeclarations(List<OpenDoubt> open, Problems problems) {
        List<OpenDoubt> unclear = open.stream()
                .filter(one -> one.reason() == DoubtReason.UNCLEAR_SECTION)
                .toList();
        if (unclear.isEmpty() || !policy.sections().isEmpty()) {
            return;
        }
        Set<String> lectures = lectures();
        Map<String, OpenDoubt> last = new TreeMap<>();
        unclear.stream()
                .filter(one -> mayNeedDeclaration(one.mark(), lectures))
                .forEach(one -> last.put(one.mark().labId(), one));
        last.values().forEach(one -> problems.add(one, declaration(lectures)));
    }

    /** The sections that the declaration proposes to ignore: those with all students and no deadline. */
    private Set<String> lectures() {
        Set<String> common = sections.names(sections.present);
        ledger.people().stream().map(this::names).filter(own -> !own.isEmpty()).forEach(common::retainAll);
        policy.due().keySet().forEach(lab -> sections.listed(lab).keySet().forEach(common::remove));
        return common;
    }

    /** If no section has all students, any unlisted one may be a lecture. */
    private boolean mayNeedDeclaration(Mark mark, Set<String> lectures) {
        Set<String> own = names(ledger.classList().withId(mark.student().id()).orElseThrow());
        own.removeIf(name ->
                lectures.isEmpty() ? !sections.listed(mark.labId()).containsKey(name) : lectures.contains(name));
        return sections.in(mark.labId()).candidates(own).size() == 1;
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

    private static String quoted(String text) {
        return new JsonPrimitive(text).toString();
    }
}
