package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.submissions.ContentDigest;
import dev.assay.grader.course.store.Readings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Repeats the reading of unchanged files when its context has changed: the class list, the published resources, or the
 * deadlines and git objects of an incomplete history. A repetition is stored only if it finds something else.
 *
 * <p>Suppose that the downloads {@code first} and {@code second} are read, {@code second} is deleted, and the class list
 * then explains a folder of {@code first}. Without times, the order of the runs says which attempt is the latest. The new
 * reading of {@code first} is therefore followed by a copy of the stored reading of {@code second}.
 *
 * @param before the lab's runs before this update
 */
record Rereading(Gradebook book, CourseFile course, String labId, List<Run> before) {

    /** Reads the files of a run again; empty if they are not at hand. */
    interface Reader {
        Optional<Reading> read(Path place, Run run) throws IOException, UnusableDataException;
    }

    /** Takes the lab's downloads and submission lists by name. Their files must not have changed since they were read. */
    void repeat(Map<String, Path> places, Reader reader) throws IOException, UnusableDataException {
        Ledger ledger = book.ledger();
        Map<String, Run> latest = new TreeMap<>();
        ledger.runs(labId).stream()
                .filter(run -> run.is(Source.Role.DOWNLOAD) || run.is(Source.Role.ROSTER))
                .filter(run -> places.containsKey(run.source().name()))
                .forEach(run -> latest.put(run.source().name(), run));
        Map<Run, Reading> changed = new HashMap<>();
        Map<String, String> contexts = new TreeMap<>();
        for (Run run : latest.values()) {
            Path place = places.get(run.source().name());
            String setting = "context of " + CourseFolder.digest(run.source().name());
            Optional<String> recorded = ledger.setting(labId, setting);
            Reading stored = stored(run);
            String context = context(place, stored, ledger);
            // Without a record, only an account that the class list lacks suggests that the list has changed.
            boolean isOutdated = recorded.map(old -> !old.equals(context)).orElseGet(() -> hasStranger(stored, ledger));
            if (isOutdated && before.contains(run)) {
                Optional<Reading> again = reader.read(place, run);
                if (again.isPresent() && differ(again.get(), stored)) {
                    changed.put(
                            run,
                            new Reading(
                                    run.source(),
                                    again.get().facts(),
                                    again.get().rows()));
                }
                if (again.isPresent()) {
                    contexts.put(setting, context(place, again.get(), ledger));
                }
            } else if (!recorded.equals(Optional.of(context))) {
                contexts.put(setting, context);
            }
        }
        store(changed, ledger);
        contexts.forEach((setting, context) -> book.history().record(labId, setting, context));
    }

    private static boolean differ(Reading one, Reading other) {
        return !one.rows().equals(other.rows()) || !Set.copyOf(one.facts()).equals(Set.copyOf(other.facts()));
    }

    private Reading stored(Run run) {
        Readings readings = book.store().readings();
        return new Reading(run.source(), readings.facts(run), readings.rows(run, Set.of()));
    }

    private void store(Map<Run, Reading> changed, Ledger ledger) {
        Readings readings = book.store().readings();
        Function<Run, Reading> current = run -> changed.containsKey(run) ? changed.get(run) : stored(run);
        List<Reading> downloads = ledger.runs(labId).stream()
                .filter(run -> run.is(Source.Role.DOWNLOAD))
                .dropWhile(run -> !changed.containsKey(run))
                .map(current)
                .toList();
        if (!downloads.isEmpty()) {
            readings.addAll(downloads);
        }
        List<Run> lists = ledger.runs(labId).stream()
                .filter(run -> run.is(Source.Role.ROSTER))
                .toList();
        if (lists.stream().anyMatch(changed::containsKey)) {
            Revision same = ledger.revision(labId, Source.Role.ROSTER).orElseThrow();
            readings.add(same, "", lists.stream().map(current).toList());
        }
    }

    /** Only what staff state counts, because the accounts that downloads add would make every reading outdate itself. */
    private String context(Path place, Reading reading, Ledger ledger) throws IOException, UnusableDataException {
        List<Object> parts = new ArrayList<>();
        parts.add(ledger.revision("", Source.Role.CLASS_LIST).map(Revision::digest));
        new TreeMap<>(course.students()).forEach((student, settings) -> {
            if (!settings.accounts().isEmpty()) {
                parts.add(student + settings.accounts());
            }
        });
        ledger.entries().stream()
                .filter(entry -> entry.decision() instanceof Decision.Link)
                .map(Entry::number)
                .forEach(parts::add);
        parts.add(ledger.setting(labId, Setting.PUBLISHED_RESOURCES));
        List<CloneFinding> findings = CloneFinding.among(reading.facts()).toList();
        if (findings.stream().anyMatch(CloneFinding::dependsOnDeadlines)) {
            parts.add(course.possibleCutoffs(labId));
        }
        boolean lacksCommit = reading.rows().stream()
                .anyMatch(row -> !row.wasRead() && row.origin().startsWith("git:"));
        if (lacksCommit || findings.stream().anyMatch(CloneFinding::mayLackObjects)) {
            parts.add(ContentDigest.ofGitObjects(place));
        }
        return CourseFolder.digest(parts.toString());
    }

    private static boolean hasStranger(Reading reading, Ledger ledger) {
        return ledger.revision("", Source.Role.CLASS_LIST).isPresent()
                && reading.facts().stream()
                        .filter(fact -> fact.kind() == Fact.Kind.NAME)
                        .flatMap(fact -> ledger.classList().owner(fact.account()).stream())
                        .anyMatch(person -> !person.isListed());
    }
}
