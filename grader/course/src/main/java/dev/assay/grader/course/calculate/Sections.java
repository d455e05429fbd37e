package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives students the deadlines of their sections. {@link DeadlineDoubts} reads where that is in doubt. */
final class Sections {
    /** Canvas writes a student's sections as "A and B" or "A, B, and C". */
    private static final String SEPARATOR = ",\\s+and\\s+|\\s*[,;]\\s*|\\s+and\\s+";

    /** See {@link Ledger#sectionHistory}. */
    final Map<Run, Map<String, Set<String>>> history;

    /** Empty if no course file has been recorded. */
    final Optional<CourseFile> course;

    /** The sections that have students now. */
    final Set<String> present;

    /** The sections that have ever had students. */
    final Set<String> used;

    private final Ledger ledger;
    private final Pattern nextName;
    private final Map<String, Map<ZonedDateTime, Boolean>> platformDates = new HashMap<>();

    Sections(Ledger ledger, Policy stated) {
        this.ledger = ledger;
        course = ledger.course();
        history = ledger.sectionHistory();
        // A name in the course file may itself contain a separator.
        String known = Stream.concat(
                        stated.sections().keySet().stream(),
                        course.stream()
                                .flatMap(one -> one.labs().keySet().stream())
                                .flatMap(lab -> listed(lab).keySet().stream()))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> Pattern.quote(name) + "|")
                .collect(Collectors.joining());
        nextName = Pattern.compile("(?isu)(%s.*?)(?:%s|$)".formatted(known, SEPARATOR));
        present = names(ledger.classList().people().stream()
                .flatMap(one -> ledger.sections(one).stream())
                .toList());
        used = names(history.values().stream()
                .flatMap(list -> list.values().stream().flatMap(Set::stream))
                .collect(Collectors.toSet()));
    }

    /** The sections that have their own deadline in a lab. */
    Map<String, ZonedDateTime> listed(String labId) {
        return course.flatMap(one -> one.lab(labId))
                .map(CourseFile.LabSettings::sectionDue)
                .orElse(Map.of());
    }

    /** The names in cells of a class list. The set ignores case. */
    Set<String> names(Collection<String> cells) {
        return cells.stream()
                .flatMap(cell -> nextName.matcher(cell).results().map(match -> match.group(1)))
                .filter(name -> !name.isBlank())
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
    }

    /** By lab, where one of a person's sections decides the deadline. */
    Map<String, ZonedDateTime> deadlines(Person person) {
        Set<String> names = names(ledger.sections(person));
        return course.stream()
                .flatMap(one -> one.labs().keySet().stream())
                .filter(lab -> !listed(lab).isEmpty())
                .filter(lab -> names.stream().map(listed(lab)::get).anyMatch(in(lab).of(names)::equals))
                .collect(Collectors.toMap(lab -> lab, lab -> in(lab).of(names)));
    }

    /** Whether one of a person's present or former sections is due by this time, or any section if they have none. */
    boolean hasHad(Person person, String labId, ZonedDateTime time) {
        return !listed(labId).isEmpty()
                && history.values().stream()
                        .map(list -> names(
                                list.getOrDefault(person.id(), listed(labId).keySet())))
                        .flatMap(names -> in(labId).candidates(names).stream())
                        .anyMatch(due -> !due.isAfter(time));
    }

    /** The platform's deadline for a person, unless it may be only the one that the whole class has there. */
    Optional<Instant> platformDeadline(String labId, Person person) {
        boolean isOrdinary = platformDate(labId, person)
                .filter(date -> date.equals(in(labId).due()))
                .or(() -> possibleExtension(labId, person))
                .isPresent();
        return ledger.fact(labId, person, isOrdinary ? Fact.Kind.EXTENSION : Fact.Kind.DEADLINE)
                .map(Instant::parse);
    }

    /** A date that {@link #platformDeadline} leaves out, although it could be an extension. */
    Optional<ZonedDateTime> possibleExtension(String labId, Person person) {
        return platformDate(labId, person).filter(date -> {
            Map<ZonedDateTime, Boolean> dates = platformDates.computeIfAbsent(labId, this::overrides);
            ZonedDateTime own = regular(labId, person);
            if (date.equals(in(labId).due())) {
                return dates.containsKey(own);
            }
            return !date.equals(own)
                    && (!dates.getOrDefault(date, false)
                            || (listed(labId).containsValue(date) && !dates.containsKey(own)));
        });
    }

    /**
     * Whether each of the platform's dates is clearly an override, which the worksheet does not say. It must never have
     * been {@code due}. Also, {@code due} must be as common, or each of its sections has an earlier, more common date.
     */
    private Map<ZonedDateTime, Boolean> overrides(String labId) {
        Map<ZonedDateTime, List<ZonedDateTime>> regularByDate = ledger.people().stream()
                .filter(one -> platformDate(labId, one).isPresent())
                .collect(Collectors.groupingBy(
                        one -> platformDate(labId, one).orElseThrow(),
                        Collectors.mapping(one -> regular(labId, one), Collectors.toList())));
        int withDue = regularByDate.getOrDefault(in(labId).due(), List.of()).size();
        Map<ZonedDateTime, Boolean> overrides = new HashMap<>();
        regularByDate.forEach((date, regular) -> {
            boolean wasDue = versions(labId, Instant.MAX).anyMatch(old -> isSameMinute(old.due(), date));
            Set<ZonedDateTime> withEarlier = regularByDate.entrySet().stream()
                    .filter(other ->
                            other.getKey().isBefore(date) && other.getValue().size() > regular.size())
                    .flatMap(other -> other.getValue().stream())
                    .collect(Collectors.toSet());
            overrides.put(date, !wasDue && (withDue >= regular.size() || withEarlier.containsAll(regular)));
        });
        return overrides;
    }

    private ZonedDateTime regular(String labId, Person person) {
        return in(labId).of(names(ledger.sections(person)));
    }

    /** A person's date on the platform, as one of {@link #all} if it matches; empty if no section has its own. */
    private Optional<ZonedDateTime> platformDate(String labId, Person person) {
        boolean isLocal = ledger.fact(labId, person, Fact.Kind.LOCAL_CLOCK).isPresent();
        return ledger.fact(labId, person, Fact.Kind.DEADLINE)
                .filter(_ -> !listed(labId).isEmpty())
                .map(ZonedDateTime::parse)
                .map(time -> all(labId)
                        .filter(date -> isSameMinute(time, isLocal ? date.withZoneSameLocal(ZoneOffset.UTC) : date))
                        .findFirst()
                        .orElse(
                                isLocal
                                        ? time.withZoneSameLocal(in(labId).due().getZone())
                                        : time.withZoneSameInstant(
                                                in(labId).due().getZone())));
    }

    /** The platform shows no seconds. */
    private static boolean isSameMinute(ZonedDateTime one, ZonedDateTime other) {
        return ChronoUnit.MINUTES.between(one, other) == 0;
    }

    /** A lab's deadlines in the versions of the course file up to a time, newest first. */
    Stream<Deadlines> versions(String lab, Instant until) {
        return ledger.origins().courses().headMap(until, true).descendingMap().values().stream()
                .filter(old -> old.policy().due().containsKey(lab))
                .map(old -> new Deadlines(old, lab));
    }

    /** A lab's deadline and those of its sections; empty if no section has its own. */
    Stream<ZonedDateTime> all(String labId) {
        return listed(labId).isEmpty()
                ? Stream.empty()
                : Stream.concat(Stream.of(in(labId).due()), listed(labId).values().stream());
    }

    Deadlines in(String labId) {
        return new Deadlines(course.orElseThrow(), labId);
    }
}
