package dev.assay.grader.course.model;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Overrides;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of a course (schema {@code assay/course/v1}). Paths in the file are relative to its folder; here they
 * are
 * resolved.
 *
 * @param store a file or a PostgreSQL URL
 * @param zone the time zone of times without an offset
 * @param dateOrder how to read ambiguous dates in rosters and worksheets
 * @param isFullFeedback whether students see the values of hidden failures
 * @param classLists exports of the class list, which are imported when they change
 * @param packs the lab packs that commands load after those of {@code --labs}
 * @param labs the assignments by name, in the order of the file. The gradebook calls that name a lab id; see
 *     {@link #labOf}
 * @param students by the text that names each of them in the file
 * @param publications what the course site shows, for each lab in {@code labs}; no grade depends on it
 */
public record CourseFile(
        Path file,
        Optional<String> title,
        Optional<String> store,
        Optional<ZoneId> zone,
        Optional<DateOrder> dateOrder,
        Optional<Path> courseKey,
        boolean isFullFeedback,
        List<Path> classLists,
        List<Path> packs,
        Policy policy,
        Map<String, LabSettings> labs,
        Map<String, StudentSettings> students,
        Map<String, Publication> publications,
        ServerSettings server) {

    /** The name under which commands look for it in the working directory. */
    public static final String NAME = "course.json";

    /** The name of its JSON Schema. */
    public static final String SCHEMA_FILE = "course-v1.schema.json";

    /** The value of its field {@code schema}. */
    public static final String SCHEMA = "assay/course/v1";

    /** Copies the collections. */
    public CourseFile {
        classLists = List.copyOf(classLists);
        labs = Collections.unmodifiableMap(new LinkedHashMap<>(labs));
        publications = Map.copyOf(publications);
    }

    /**
     * The settings of one lab. Its deadline is part of the policy.
     *
     * @param lab the id of the lab that is assigned; empty if that is the entry's name
     * @param title what students and the gradebook call the assignment; no record depends on it
     * @param formerly its earlier names, whose records it keeps
     * @param steps the assigned steps; see {@link CourseFile#assigned}
     * @param notes a Markdown file for the top of the handout
     * @param sectionDue the deadlines that replace the policy's, by section, including those from declared offsets
     * @param groups lists of the lab's groups
     * @param testPoints what a full score is worth, in hundredths of a point
     * @param maxPoints what the lab is worth, in hundredths of a point
     * @param column the title of the assignment in Canvas
     * @param repositoryPrefix what precedes the account in the names of git repositories
     * @param submissions downloads and rosters
     * @param items what markers give points for; see {@link RubricItem#declared}
     * @param caps the limits on the grade, in the order of the file
     * @param github where on GitHub its submissions are; empty if they are not there
     * @param uploads the field of that name; {@link CourseFile#uploads} says whether the assignment accepts uploads
     * @param hasGradingFields whether the entry says how its work is collected or marked, so that its name is no typo
     */
    public record LabSettings(
            Optional<String> lab,
            Optional<String> title,
            List<String> formerly,
            Optional<List<String>> steps,
            Optional<Path> notes,
            Map<String, ZonedDateTime> sectionDue,
            Optional<Path> overrides,
            List<Path> groups,
            int testPoints,
            int maxPoints,
            Optional<String> column,
            Optional<String> repositoryPrefix,
            List<Path> submissions,
            Optional<Path> worksheet,
            List<Path> rubric,
            List<RubricItem> items,
            List<Cap> caps,
            Optional<GitHubSettings> github,
            Optional<UploadSettings> uploads,
            boolean hasGradingFields) {
        /** For a lab that no course file lists. */
        public static final LabSettings DEFAULT = new LabSettings(
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                LabManifest.MAX_POINTS,
                LabManifest.MAX_POINTS,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false);

        /** The title of the assignment with this name. */
        public String titleOf(String name, LabManifest manifest) {
            return title.orElse(
                    name.equals(manifest.id()) ? manifest.title() : "%s (%s)".formatted(manifest.title(), name));
        }

        /** The same settings on another scale, in hundredths of a point, and with other caps. */
        public LabSettings withPoints(int ofTests, int max, List<Cap> otherCaps) {
            return new LabSettings(
                    lab,
                    title,
                    formerly,
                    steps,
                    notes,
                    sectionDue,
                    overrides,
                    groups,
                    ofTests,
                    max,
                    column,
                    repositoryPrefix,
                    submissions,
                    worksheet,
                    rubric,
                    items,
                    otherCaps,
                    github,
                    uploads,
                    hasGradingFields);
        }

        /** A scorecard with that title, on the scale of the tests' points if they have any. */
        public Scorecard shown(String name, LabManifest manifest, Scorecard card) {
            return card.asAssignment(titleOf(name, manifest), testPoints > 0 ? testPoints : card.max());
        }

        /** Whether the entry changes its lab's steps, points or handout. */
        public boolean changesLab() {
            return overrides.isPresent() || steps.isPresent() || notes.isPresent();
        }

        private Lab applyTo(Lab stock, String place) {
            return !changesLab()
                    ? stock
                    : stock.with(overrides
                            .map(path -> Overrides.read(path, stock.manifest()))
                            .orElseGet(() -> new Overrides(stock.manifest(), new TreeMap<>(), new TreeSet<>()))
                            .with(steps, notes, place));
        }

        /** Whether {@code class update} has a place to read submissions from. */
        public boolean namesSubmissions() {
            return !submissions.isEmpty() || github.isPresent() || uploads.isPresent();
        }

        private boolean wantsUploads() {
            return uploads.isPresent() || !namesSubmissions();
        }
    }

    /**
     * What the course file says about a student, apart from the policy.
     *
     * @param grades by lab id
     * @param accounts further ids of the student
     * @param dropped why the student has left the course; empty if they have not
     * @param withheld why staff withhold a grade, by lab id; only staff may see the reason
     */
    public record StudentSettings(
            Map<String, SetGrade> grades,
            List<String> accounts,
            Optional<String> dropped,
            Map<String, String> withheld) {}

    /**
     * A final grade that the instructor has set, in hundredths of a point.
     *
     * @param outOf its scale; empty for the lab's maximum at the time when it was set
     */
    public record SetGrade(int points, Optional<Integer> outOf, String reason) {
        /** The points in a lab with this maximum. */
        public int scaledTo(int maxPoints) {
            return (int) Math.round((double) points * maxPoints / outOf.orElse(maxPoints));
        }
    }

    /**
     * The settings of an assignment's uploads; empty if it accepts none. It accepts them if it has the field
     * {@code uploads}, or names no other source, unless there is an {@link #objectionToUploads}.
     */
    public Optional<UploadSettings> uploads(String name) {
        return lab(name)
                .filter(lab -> lab.wantsUploads() && !policy.lateIn(name).isLeftToCanvas())
                .map(lab -> lab.uploads().orElse(UploadSettings.DEFAULT));
    }

    /** A message with the remedy if an assignment would accept uploads whose lateness nobody deducts; else empty. */
    public Optional<String> objectionToUploads(String name) {
        if (lab(name).filter(LabSettings::wantsUploads).isEmpty()
                || !policy.lateIn(name).isLeftToCanvas()) {
            return Optional.empty();
        }
        return Optional.of("accepts uploads, but \"late\" is \"canvas\", and Canvas cannot tell when an upload"
                + " arrived; state the late rule, or name its \"submissions\" and leave out \"uploads\"");
    }

    /** What a lab is worth, in hundredths of a point. */
    public int maxPoints(String labId) {
        return lab(labId).orElse(LabSettings.DEFAULT).maxPoints();
    }

    /** The last punctual moment under each deadline that a student could have in an assignment, extensions included. */
    public List<Instant> possibleCutoffs(String name) {
        List<ZonedDateTime> regular = new ArrayList<>(
                lab(name).orElse(LabSettings.DEFAULT).sectionDue().values());
        Optional.ofNullable(policy.due().get(name)).ifPresent(regular::add);
        List<ZonedDateTime> all = new ArrayList<>(regular);
        for (Policy.Exceptions student : policy.students().values()) {
            List<ZonedDateTime> own =
                    student.due().containsKey(name) ? List.of(student.due().get(name)) : regular;
            own.forEach(due -> all.add(due.plusDays(student.extraDays().getOrDefault(name, 0))));
        }
        return all.stream()
                .map(due -> due.toInstant().plus(policy.lateIn(name).grace()))
                .distinct()
                .toList();
    }

    /** The id of the lab that an assignment uses. It is the name itself unless the entry has the field {@code lab}. */
    public String labOf(String name) {
        return lab(name).flatMap(LabSettings::lab).orElse(name);
    }

    /**
     * An assignment's lab with its overrides, steps and notes, but without the course key.
     *
     * @throws dev.assay.grader.input.lab.InvalidLab if they do not fit the lab
     */
    public Lab assigned(String name, LabFolders installed) {
        return lab(name).orElse(LabSettings.DEFAULT).applyTo(installed.lab(labOf(name)), file + ": labs." + name);
    }

    /** The assignments that a command's argument selects: the one of that name, or else all of the lab with that id. */
    public List<String> select(String text) {
        return labs.containsKey(text) ? List.of(text) : assignmentsOf(text);
    }

    /** The name of the assignment that lists this one in {@code formerly}, or else the name itself. */
    public String currentName(String name) {
        return labs.keySet().stream()
                .filter(one -> labs.get(one).formerly().contains(name))
                .findFirst()
                .orElse(name);
    }

    /** The same values, under the current names of their assignments. */
    public <T> Map<ReportedGrade.Key, T> renamed(Map<ReportedGrade.Key, T> values) {
        Map<ReportedGrade.Key, T> renamed = new LinkedHashMap<>();
        values.forEach(
                (key, value) -> renamed.put(new ReportedGrade.Key(currentName(key.labId()), key.studentId()), value));
        return renamed;
    }

    /** A message with the remedy if the course lists assignments, and none has this name; else empty. */
    public Optional<String> unknownName(String text) {
        if (labs.isEmpty() || labs.containsKey(text)) {
            return Optional.empty();
        }
        List<String> meant = select(currentName(text));
        return Optional.of(
                meant.isEmpty()
                        ? "%s is not in %s; add it there, or choose from %s".formatted(text, file, labs.keySet())
                        : "the course assigns %s as %s; pass an assignment's name"
                                .formatted(text, String.join(" and ", meant)));
    }

    /** The names of a lab's assignments, earliest deadline first. */
    public List<String> assignmentsOf(String labId) {
        return labs.keySet().stream()
                .filter(name -> labOf(name).equals(labId))
                .sorted(Comparator.comparing(policy::dueOrNever))
                .toList();
    }

    /** What the names of a listed assignment's repositories on GitHub start with, including the hyphen. */
    public String repositoryPrefix(String name) {
        return labs.get(name).repositoryPrefix().orElse(labOf(name)).replaceFirst("-$", "") + "-";
    }

    /**
     * The assignments of one lab that are graded from the same repositories on GitHub as this one, earliest deadline
     * first. The list includes this one.
     */
    public List<String> sharingRepositories(String name) {
        Optional<GitHubSettings> own = lab(name).flatMap(LabSettings::github);
        return own.isEmpty()
                ? List.of(name)
                : assignmentsOf(labOf(name)).stream()
                        .filter(other -> labs.get(other)
                                        .github()
                                        .filter(own.get()::mayShareOwner)
                                        .isPresent()
                                && repositoryPrefix(other).equalsIgnoreCase(repositoryPrefix(name)))
                        .toList();
    }

    /**
     * The other assignments for which students keep working in this one's repository. Unlike {@link #sharingRepositories},
     * this includes those that are graded from clones, or are not published on GitHub yet.
     */
    public List<String> otherCheckpoints(String name) {
        return assignmentsOf(labOf(name)).stream()
                .filter(other -> labs.containsKey(name)
                        && !other.equals(name)
                        && repositoryPrefix(other).equalsIgnoreCase(repositoryPrefix(name)))
                .toList();
    }

    /** A message with the remedy if an assignment of one lab is named after another of these labs; else empty. */
    public Optional<String> nameCollision(Collection<String> labIds) {
        return labs.keySet().stream()
                .filter(name -> labIds.contains(name) && !labOf(name).equals(name))
                .findFirst()
                .map(name ->
                        "%s: labs.%s assigns %s, but %s is the id of another lab; rename the assignment, for example to %s-1"
                                .formatted(file, name, labOf(name), name, labOf(name)));
    }

    /** The settings of a lab; empty if the course does not list it. */
    public Optional<LabSettings> lab(String labId) {
        return Optional.ofNullable(labs.get(labId));
    }
}
