package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.LabVersions;
import dev.assay.grader.course.workflow.CourseStore;
import dev.assay.grader.course.workflow.CourseStore.Use;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.UserPath;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The course file and the store, which every command about a class needs. An option wins over an environment variable,
 * and that wins over the course file.
 */
final class StoreOption implements LabPacks.OfCourse {
    static final String VARIABLE = "ASSAY_STORE";
    static final String DEFAULT = "class.db";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--course",
            order = 70,
            paramLabel = "FILE",
            description = "The course file, or the folder that contains it (default: course.json in the current"
                    + " folder, if it exists).")
    private Path courseFile;

    @Option(
            names = "--store",
            order = 70,
            converter = PossiblePath.class,
            paramLabel = "STORE",
            // Not shown as it is: there may be a password in it.
            description = "The grade database: a file, or `postgresql://HOST/DATABASE?user=...&password=...`. Without"
                    + " this option, Assay uses the environment variable ASSAY_STORE, or else the course file's"
                    + " setting. If neither is set, it uses class.db.")
    private String place;

    @Option(
            names = "--backed-up",
            order = 70,
            description = "Confirm that you have a backup of an older PostgreSQL database, so that Assay may convert it.")
    private boolean isBackedUp;

    private CourseFile course;
    private Use use = Use.IMPORT;

    /** For a command that loads the lab, and so finds out itself whether it is an older one. */
    StoreOption forGrading() {
        use = Use.GRADE;
        return this;
    }

    /** For a report on final grades: changed files are applied to a temporary copy of the store. */
    StoreOption asPreview() {
        use = Use.PREVIEW;
        return this;
    }

    /** For a report on what is stored: changed files are not read. */
    StoreOption asStored() {
        use = Use.IGNORE;
        return this;
    }

    /** Ends the command if grading with this lab, or with the course file's overrides, would undo a regrade. */
    void refuseReplaced(Gradebook store, Assignment assignment, Grader grader, CourseChoices choices) throws IOException {
        LabVersions versions = new LabVersions(store, assignment.name());
        Optional<String> objection = versions.objectionTo(assignment.lab(), grader);
        if (objection.isEmpty() && course().isPresent() && !choices.hasOverrides()) {
            objection = versions.overridesReplacedAt(assignment.lab(), grader, course().get()).map(versions::overridesAdvice);
        }
        if (objection.isPresent()) {
            throw usage(objection.get());
        }
    }

    /**
     * The course file; empty if there is none.
     *
     * @throws ParameterException if it cannot be used
     */
    Optional<CourseFile> course() {
        Path file = courseFile == null
                ? Path.of(CourseFile.NAME)
                : Files.isDirectory(courseFile) ? courseFile.resolve(CourseFile.NAME) : courseFile;
        if (course == null && (courseFile != null || Files.exists(file))) {
            try {
                course = CourseJson.read(file);
            } catch (UnusableDataException unfit) {
                throw usage(unfit.getMessage());
            }
        }
        return Optional.ofNullable(course);
    }

    /** Uses this version of the course file from now on, whatever is on disk. */
    void use(CourseFile version) {
        course = version;
    }

    /** The same for the text of the file that {@code --course} names. */
    void useText(String text) {
        try {
            use(CourseJson.parse(Objects.requireNonNullElse(courseFile, Path.of(CourseFile.NAME)), text));
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage());
        }
    }

    /**
     * The course file, for a command that cannot use a recorded one.
     *
     * @throws ParameterException if there is none
     */
    CourseFile requireCourse() throws IOException {
        if (course().isPresent()) {
            return course;
        }
        CourseStore database = at(place());
        String advice = "create it with `assay class init --lab LAB --submissions PATH`, or pass --course";
        if (database.mayExist()) {
            database.check();
            try (Gradebook store = database.connect()) {
                advice = store.ledger().course().isPresent() ? "pass --course" : "pass --course, or " + initAdvice(store);
            }
        }
        throw usage("there is no course.json here; " + advice);
    }

    private String initAdvice(Gradebook store) {
        return new InitAdvice(store.ledger(), Optional.ofNullable(place), LabPacks.places(spec), installedLabs()).text();
    }

    @Override
    public List<Path> coursePacks() {
        return course().map(CourseFile::packs).orElse(List.of());
    }

    /**
     * The assignment that {@code --lab} names.
     *
     * @throws ParameterException if the course assigns that lab only under other names
     */
    Assignment assignment(String name, Installation program, CourseChoices choices) {
        return new Assignment(name, choices.assigned(program.labFolders(), name, course()));
    }

    /** The names of a lab's assignments; the text itself if it is not the id of an assigned lab. */
    List<String> namesFor(String text) {
        return course().map(file -> file.assignmentsOf(text)).filter(names -> !names.isEmpty()).orElse(List.of(text));
    }

    /** The course file's settings for a lab; empty if there are none. */
    Optional<CourseFile.LabSettings> lab(String labId) {
        return course().flatMap(file -> file.lab(labId));
    }

    /** The course's time zone, or else the one that was stored without a course file. */
    Optional<ZoneId> zone(Gradebook store) {
        return course().or(() -> store.ledger().course()).flatMap(CourseFile::zone)
                .or(() -> store.history().setting("", "time zone").map(ZoneId::of));
    }

    /** The store that the environment names. */
    static Optional<String> fromEnvironment() {
        return Optional.ofNullable(System.getenv(VARIABLE)).filter(text -> !text.isBlank()).map(UserPath::expanded);
    }

    String place() {
        if (place != null) {
            return place;
        }
        Optional<String> ofCourse = course().flatMap(CourseFile::store);
        Optional<String> ofEnvironment = fromEnvironment();
        if (ofEnvironment.isPresent() && ofCourse.isPresent() && !ofCourse.equals(ofEnvironment)) {
            say("using the grade database from %s instead of the one in the course file".formatted(VARIABLE));
        }
        return ofEnvironment
                .or(() -> ofCourse)
                .orElseGet(() -> course().map(file -> file.file().resolveSibling(DEFAULT).toString()).orElse(DEFAULT));
    }

    /** Opens the store for a worker, which needs no class list; makes it where there is none. */
    Gradebook openForWorker() {
        return at(place()).connect();
    }

    /**
     * Opens the store, and imports the course's lists if they have changed. It is created only for a class list.
     *
     * @throws ParameterException if there is no such file
     */
    Gradebook openExisting() throws IOException {
        boolean hasClassList = course().filter(file -> !file.classLists().isEmpty()).isPresent();
        return place == null && hasClassList ? withLists(place(), false) : openGraded();
    }

    /** The same for a command that gives access to the course's server, which may come before the first update. */
    Gradebook openForSignIn() throws IOException {
        return course().isPresent() ? withLists(place(), false) : openGraded();
    }

    /** The same for a command that is useless without scores, and so never creates the store. */
    Gradebook openGraded() throws IOException {
        return withLists(existingPlace(), false);
    }

    /**
     * The same for a command that releases grades.
     *
     * @throws ParameterException if there is no course file, neither here nor recorded, to state the rules
     */
    Gradebook openForRelease() throws IOException {
        return withLists(existingPlace(), true);
    }

    private String existingPlace() throws IOException {
        String where = place();
        if (!at(where).mayExist()) {
            try {
                at(where).check();
            } catch (StoreException lost) {
                throw new ParameterException(spec.commandLine(), lost.getMessage(), lost);
            }
            String creation = course().isPresent()
                    ? "`assay class update` creates it"
                    : "`assay class init --lab LAB --submissions PATH` and `assay class update` create it";
            throw usage("the grade database %s does not exist; %s, or use --store to select another. If it is lost, restore it from a backup"
                    .formatted(where, creation));
        }
        return where;
    }

    CourseStore at(String where) {
        return new CourseStore(course(), where, place != null, isBackedUp, this::say);
    }

    /** The ids of the built-in labs and of those in the command's packs. */
    List<String> installedLabs() {
        return LabPacks.asBuilt(spec).labFolders().ids();
    }

    private Gradebook withLists(String where, boolean releases) throws IOException {
        CourseStore.Opened opened = at(where).open(use, LabPacks.places(spec), installedLabs());
        Gradebook store = opened.book();
        try {
            opened.effect().ifPresent(effect -> new EffectLines(effect, false).changes().forEach(this::say));
            if (course().isEmpty()) {
                explainMissingCourse(store, releases);
            }
            AssignmentName.in(spec).forEach(name -> Lookup.requireAssignment(store.ledger(), name));
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void explainMissingCourse(Gradebook store, boolean releases) {
        if (store.ledger().course().isPresent()) {
            say("there is no course file here, so the course's settings are those that the grade database last"
                    + " recorded; pass --course to apply newer edits");
        } else if (releases) {
            throw usage("no grade is released without a course file; " + initAdvice(store));
        } else {
            say("there is no course file, so no deadline or other rule applies to these grades; " + initAdvice(store));
        }
    }

    Person person(Gradebook store, String text, String labId) {
        return Lookup.person(store.ledger().classList(), text, labId);
    }

    /** The marks of the students that {@code --student} names; all marks if it names none. */
    List<Mark> marksOf(List<String> students, Gradebook store, String labId, List<Mark> all) {
        Set<String> ids = students.stream().map(text -> person(store, text, labId).id()).collect(Collectors.toSet());
        return students.isEmpty() ? all : all.stream().filter(mark -> ids.contains(mark.student().id())).toList();
    }

    /**
     * The final grades in all labs. Free late days are spent over the whole course, so one lab's grades can depend on
     * the labs due before it.
     *
     * @param students the ids of the only students whom the term must have; none for everyone
     */
    Term term(Gradebook store, String... students) {
        return store.term(installedLabs(), Set.of(students));
    }

    /** The whole term, after checking that a lab has final grades and printing its warnings. */
    Term termWith(Gradebook store, String labId) {
        Term term = term(store);
        Lookup.requireLab(term, labId);
        term.warnings(List.of(labId)).forEach(this::say);
        return term;
    }

    /** Prints a warning on standard error, on one line and whole. */
    void say(String text) {
        spec.commandLine().getErr().println("assay: " + WorkflowCommands.inert(PrintableText.line(text, Integer.MAX_VALUE)));
    }

    /** The exception that ends a command with exit code 2. */
    ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
