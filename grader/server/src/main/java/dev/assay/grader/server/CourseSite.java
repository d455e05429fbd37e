package dev.assay.grader.server;

import dev.assay.grader.core.EarlierSolution;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Publication;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import dev.assay.grader.publish.Continuation;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.site.Attachments;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.site.HandoutSite;
import dev.assay.grader.publish.student.StudentPackage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Takes from a course file what students may see, and builds the projects that the course site offers. */
public final class CourseSite {
    private final Installation program;
    private final CourseFile file;
    private final Instant now;

    /** @param now the time that decides which assignments are released */
    public CourseSite(Installation program, CourseFile file, Instant now) {
        this.program = program;
        this.file = file;
        this.now = now;
    }

    /**
     * The course with some of its assignments.
     *
     * @param say is told about projects that are held back because they contain a solution
     * @throws InvalidLab if a lab's dates or overrides cannot be used
     */
    public Course course(List<String> ids, Consumer<String> say) throws IOException {
        List<Course.Assignment> labs = new ArrayList<>();
        EarlierSolutions solutions = new EarlierSolutions(program, file, now);
        Set<String> held = new HashSet<>();
        for (String id : ids) {
            checkDates(id);
            Optional<String> whyHeld = solutions.whyHeld(id);
            if (whyHeld.isPresent() && file.publications().get(id).release().isEmpty()) {
                held.add(id);
                say.accept(whyHeld.get());
            }
            if (HandoutSite.isReserved(id)) {
                throw invalid(id, "is also the name of a page of the site; rename the assignment");
            }
            labs.add(assignment(file, id, lab(id), program.labFolders()));
        }
        Policy policy = file.policy();
        Map<String, Course.LateRules> own = new HashMap<>();
        policy.lateByLab().forEach((name, rule) -> own.put(name, rules(policy, rule, Map.of())));
        Course.LateRules rules = rules(policy, policy.late(), own);
        return new Course(file.title().filter(title -> !title.isBlank()).orElse("Labs"), rules, labs, held, now);
    }

    /** An assignment's lab with its overrides. The course key is never read. */
    public Lab lab(String name) {
        return file.assigned(name, program.labFolders());
    }

    /** What students may see of an entry of a course file, whose lab already has its overrides. */
    public static Course.Assignment assignment(CourseFile file, String name, Lab lab, LabFolders installed) {
        CourseFile.LabSettings settings = file.labs().get(name);
        List<String> earlier = file.assignmentsOf(file.labOf(name)).stream()
                .takeWhile(other -> !other.equals(name))
                .toList();
        Optional<Continuation> continuation = earlier.isEmpty()
                ? Optional.empty()
                : Continuation.of(
                        lab.manifest(),
                        earlier.stream()
                                .map(other -> file.assigned(other, installed).manifest())
                                .toList(),
                        file.labs().get(earlier.getLast()).title().orElse(earlier.getLast()));
        return new Course.Assignment(
                name,
                settings.title(),
                settings.formerly(),
                continuation,
                lab.manifest(),
                text -> AssignedHandout.of(lab, text, settings.testPoints(), continuation)
                        .with(settings.title(), ""),
                settings.testPoints(),
                settings.maxPoints(),
                file.publications().get(name).release(),
                Optional.ofNullable(file.policy().due().get(name)),
                settings.sectionDue(),
                file.publications().get(name).howToSubmit(),
                file.uploads(name).flatMap(_ -> file.server().url()));
    }

    /** The site's pages. If they have no problems, it also has the projects of the released assignments. */
    public HandoutSite site(Course course, Consumer<String> progress) throws IOException {
        List<LabManifest> labs =
                course.released().stream().map(Course.Assignment::lab).toList();
        HandoutSite site = HandoutSite.of(projects(program, labs), course, beneath(program, labs), progress);
        if (site.problems().isEmpty()) {
            for (Course.Assignment one : course.released()) {
                progress.accept("packing " + one.name());
                site.files().add(one.download(), project(one, course.labIds()));
                site.keepFormerAddresses(one);
            }
        }
        return site;
    }

    /** The folders with these labs' sources, and then Assay's own. */
    public static List<Path> projects(Installation program, List<LabManifest> labs) {
        Path checkout = program.checkout();
        return Stream.concat(
                        labs.stream()
                                .flatMap(lab -> program.sources(lab.id()).stream())
                                .filter(project -> !project.equals(checkout))
                                .distinct(),
                        Stream.of(checkout))
                .toList();
    }

    /** The labs whose contracts these labs' contracts include, as that of raft-key-value includes raft-log's. */
    public static List<LabManifest> beneath(Installation program, List<LabManifest> labs) throws IOException {
        LabFolders labFolders = program.labFolders();
        List<LabManifest> beneath = new ArrayList<>();
        for (LabManifest lab : labs) {
            if (lab.has(Capability.CONTRACT)) {
                EarlierSolution.labBeneath(labFolders.lab(lab.id()), labFolders)
                        .ifPresent(earlier -> beneath.add(earlier.manifest()));
            }
        }
        return beneath;
    }

    /** The zip of an assignment's student project, with its deadline and how to submit. */
    byte[] project(Course.Assignment assignment, Attachments.Labs released) throws IOException {
        Lab lab = lab(assignment.name());
        Publication settings = file.publications().get(assignment.name());
        StudentPackage.Contents contents =
                new StudentPackage.Contents(settings.hasOpenTests(), settings.hasStressTests());
        Bundle earlierLab = new Bundle();
        if (settings.allowsOwn()) {
            Lab earlier = EarlierSolution.labBeneath(lab, program.labFolders())
                    .orElseThrow(() -> invalid(assignment.name(), "builds on no earlier lab; remove allowOwn"));
            new ProgramFiles(earlierLab, StudentPackage.HOME + "/").addPublic(program, earlier);
        }
        return new StudentPackage(program, lab, contents)
                .forAssignment(Optional.of(assignment))
                .withReleasedLabs(released)
                .bundle(earlierLab, Optional.empty())
                .zipped(assignment.name());
    }

    /** Checks the whole schedule now, so that a later unattended build does not fail on a release date. */
    private void checkDates(String id) {
        Optional<ZonedDateTime> release = file.publications().get(id).release();
        if (release.isPresent() && deadlines(id).anyMatch(release.get()::isAfter)) {
            throw invalid(id, "is due before its release; correct one of the two dates");
        }
    }

    private static Course.LateRules rules(Policy policy, LateRule rule, Map<String, Course.LateRules> byAssignment) {
        return new Course.LateRules(
                policy.attempts() == Policy.Attempts.BEST,
                rule.grace(),
                policy.freeDays(),
                rule.maxFreeDays(),
                rule.percentPerDay(),
                Optional.of(rule.maxDays()).filter(days -> days != Integer.MAX_VALUE),
                rule.maxPercent(),
                rule.isLeftToCanvas(),
                byAssignment);
    }

    private Stream<ZonedDateTime> deadlines(String id) {
        return Stream.concat(
                Stream.ofNullable(file.policy().due().get(id)), file.labs().get(id).sectionDue().values().stream());
    }

    private InvalidLab invalid(String id, String problem) {
        return new InvalidLab(List.of("%s: %s %s".formatted(file.file(), id, problem)));
    }
}
