package dev.assay.grader.course.workflow;

import dev.assay.grader.core.pack.SolutionDigests;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.LastDeadline;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.LabPack;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds back an assignment whose student project contains the solution to another lab of the course, until that lab's
 * last deadline. A project contains a solution if its starter code has one of that solution's files, apart from
 * comments, spacing and imports. Whatever makes a package for students must ask this class first.
 */
public final class EarlierSolutions {
    /** Built-in labs whose projects have other labs' solutions in another form. */
    private static final Map<String, List<String>> BUILT_IN =
            Map.of("raft-log", List.of("raft-election"), "raft-key-value", List.of("raft-election", "raft-log"));

    private final Installation program;
    private final CourseFile course;
    private final Instant now;
    private final Map<String, Optional<SolutionDigests>> solutions = new HashMap<>();

    public EarlierSolutions(Installation program, CourseFile course, Instant now) {
        this.program = program;
        this.course = course;
        this.now = now;
    }

    /**
     * Why students must not get an assignment yet, and how to release it; empty if they may.
     *
     * @param name an assignment, or the id of a lab that the course does not list
     * @throws InvalidLab if the other lab has no deadline, or ends after this one's stated release or deadline
     */
    public Optional<String> whyHeld(String name) throws IOException {
        Optional<Publication> settings =
                Optional.ofNullable(course.publications().get(name));
        if (settings.filter(Publication::allowsEarlySolution).isPresent()) {
            return Optional.empty();
        }
        Optional<ZonedDateTime> release = settings.flatMap(Publication::release);
        String remedy = "to release it anyway, add \"allowEarlySolution\": true to labs." + name;
        Optional<String> reason = Optional.empty();
        ZonedDateTime latest = now.atZone(ZoneOffset.UTC);
        for (String other : course.labs().keySet()) {
            Optional<ZonedDateTime> end = new LastDeadline(
                            course.policy(),
                            other,
                            course.labs().get(other).sectionDue().values())
                    .withFreeDays();
            boolean isOver = end.isPresent() && end.get().toInstant().isBefore(now);
            if (isOver || !containsSolution(course.labOf(name), course.labOf(other))) {
                continue;
            }
            String fact = "%s contains the solution to %s, ".formatted(name, other)
                    + end.map(time -> "whose last deadline is " + LastDeadline.text(time))
                            .orElse("which has no deadline");
            if (end.isEmpty()) {
                throw invalid("%s; set labs.%s.due, or %s".formatted(fact, other, remedy));
            }
            Optional<ZonedDateTime> planned =
                    release.or(() -> Optional.ofNullable(course.policy().due().get(name)));
            if (planned.isPresent() && planned.get().isBefore(end.get())) {
                String field = release.isPresent() ? "release" : "due";
                throw invalid("%s, including extensions and free days; move labs.%s.%s after that, or %s"
                        .formatted(fact, name, field, remedy));
            }
            if (!end.get().isBefore(latest)) {
                latest = end.get();
                reason = Optional.of("%s, so it is held back until then; %s".formatted(fact, remedy));
            }
        }
        return reason;
    }

    /**
     * The same for a lab that is published as it is, under no assignment's name. It is held back until students may get
     * one of its assignments.
     *
     * @throws InvalidLab as {@link #whyHeld} does
     */
    public Optional<String> whyLabHeld(String labId) throws IOException {
        List<String> names = course.assignmentsOf(labId);
        Optional<String> reason = Optional.empty();
        for (String name : names.isEmpty() ? List.of(labId) : names) {
            reason = whyHeld(name);
            if (reason.isEmpty()) {
                break;
            }
        }
        return reason;
    }

    private boolean containsSolution(String labId, String otherId) throws IOException {
        if (BUILT_IN.getOrDefault(labId, List.of()).contains(otherId)) {
            return true;
        }
        if (labId.equals(otherId) || !program.labFolders().ids().contains(labId)) {
            return false;
        }
        if (!solutions.containsKey(otherId)) {
            solutions.put(otherId, SolutionDigests.find(withCoursePacks(), otherId));
        }
        List<SourceFile> starter = program.labFolders().lab(labId).skeleton().entrySet().stream()
                .map(file -> SourceFile.of(file.getKey(), file.getValue()))
                .toList();
        return solutions
                .get(otherId)
                .filter(digests -> !digests.matches(SubmittedSources.of(starter, List.of()))
                        .isEmpty())
                .isPresent();
    }

    /** The open lab may be in a pack of the course that the caller has not loaded. */
    private Installation withCoursePacks() {
        Stream<LabPack> ofCourse = course.packs().stream().flatMap(place -> LabPack.in(place).stream());
        return program.with(Stream.concat(program.packs().stream(), ofCourse).toList());
    }

    private InvalidLab invalid(String problem) {
        return new InvalidLab(List.of("%s: %s".formatted(course.file(), problem)));
    }
}
