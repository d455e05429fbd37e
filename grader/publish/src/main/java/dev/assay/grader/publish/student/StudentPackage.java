package dev.assay.grader.publish.student;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.authoring.importer.files.ImportRecord;
import dev.assay.grader.authoring.importer.review.UndeclaredTests;
import dev.assay.grader.authoring.skeleton.Skeleton;
import dev.assay.grader.authoring.skeleton.TestSettings;
import dev.assay.grader.bytecode.admit.AllowedPage;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.update.Edition;
import dev.assay.grader.core.update.SubmitSettings;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.SuppliedTests;
import dev.assay.grader.input.lab.TextFile;
import dev.assay.grader.publish.AssignedHandout;
import dev.assay.grader.publish.ClosedClasses;
import dev.assay.grader.publish.GeneratorComments;
import dev.assay.grader.publish.LabRows;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.publish.TestApiSources;
import dev.assay.grader.publish.TestExample;
import dev.assay.grader.publish.site.Attachments;
import dev.assay.grader.publish.site.Course;
import dev.assay.grader.publish.site.OfflineHandout;
import dev.assay.grader.publish.site.SubmissionText;
import dev.assay.grader.rules.checkstyle.CheckstyleRun;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A lab as a student gets it: the skeleton with the public tests, what there is to read, and an Assay of its own, which
 * needs no build, no network and no Maven. Assay lies in the folder {@value #HOME}, which has the shape of the built
 * program's folder. Whoever takes in submissions passes over it, as over all folders that begin with a dot.
 */
public final class StudentPackage {
    /** The folder of the program in a project. No other folder of ours has one, so it marks what we have written. */
    public static final String HOME = Edition.HOME;

    private static final Set<String> NOT_FROM_SKELETON = Set.of("README.md", "pom.xml", ".gitignore");
    private static final String TESTS = "src/test/java/";
    private static final String WRITING_TESTS = "docs/how-to/writing-tests.md";
    private static final String RUNNING = "docs/how-to/run.md";
    private static final String UPDATING = "docs/how-to/update-a-project.md";
    private static final List<String> GUIDES = List.of(
            "docs/how-to/reading-a-failure.md",
            "docs/how-to/explore.md",
            UPDATING,
            "docs/reference/submissions.md",
            "docs/reference/what-you-may-use.md");

    private static final String WITHOUT_PLAYGROUND = """
            RandomStream random = schedule.stream("input");
                        int size = 1 + random.nextInt(20);
                        // Build an input of this size, pass it to `solution`, and check the result with Require.""";
    private static final String STRESS = "`./assay stress` searches for bugs that the tests miss, usually within a minute. ";
    private static final String HIDDEN_TESTS =
            "The tests here give no points. Your score comes from hidden tests, which check more.";
    private static final String OPEN_TESTS = "`./assay check` runs the graded tests and shows a practice score."
            + " A course grades with other random schedules, and may add tests that you do not have.";

    private static final String JUNIT_ALLOWED = "docs/reference/what-you-may-use-junit.md";
    private static final List<String> JUNIT_GUIDES = List.of(UPDATING, "docs/reference/submissions.md");
    private static final String SOME_HIDDEN = "Your score comes from the tests here and from hidden tests.";
    private static final String NONE_HIDDEN = "Your score comes from the tests here.";
    private static final String FAULTS = " Tests have [network faults](docs/reference/what-you-may-use-junit.md).";
    private static final String GOALS = "Your own tests earn points in this lab, as the end of the handout explains.";
    private static final String NO_GOALS = "They give no points, and are never run for your grade.";

    private final Installation installation;
    private final Lab lab;
    private final Contents contents;
    private final String readmeSection;
    private final Optional<Course.Assignment> assignment;
    private final UnassignedTests unassigned;
    private final Attachments.Labs released;

    /**
     * What the instructor puts into a package besides the public tests.
     *
     * @param hasOpenTests whether the tests with points are in it, except closed ones
     * @param hasStress whether the stress tests are in it
     * @param isForExam whether it becomes an {@link ExamProject}, whose tasks may need any public test
     * @param hasClosedTests whether a lab with a contract opens its closed tests too, without their sources
     */
    public record Contents(boolean hasOpenTests, boolean hasStress, boolean isForExam, boolean hasClosedTests) {
        /** Stress tests, and no tests with points. */
        public static final Contents DEFAULT = new Contents(false, true);

        /** Those of a {@link LearnerProject} for a built-in lab, and never of a course's project. */
        public static final Contents FOR_LEARNER = new Contents(true, true, false, true);

        /** The contents of a course's project. */
        public Contents(boolean hasOpenTests, boolean hasStress, boolean isForExam) {
            this(hasOpenTests, hasStress, isForExam, false);
        }

        /** The contents of an ordinary project. */
        public Contents(boolean hasOpenTests, boolean hasStress) {
            this(hasOpenTests, hasStress, false);
        }
    }

    /**
     * @param installation the built program, with its checkout
     * @param lab one of its labs
     */
    public StudentPackage(Installation installation, Lab lab) {
        this(installation, lab, Contents.DEFAULT);
    }

    /** The same with other contents. */
    public StudentPackage(Installation installation, Lab lab, Contents contents) {
        this(installation, lab, contents, "", Optional.empty(), new Attachments.Labs(Set.of(lab.manifest().id()), Set.of()));
    }

    /** The same with Markdown added to the end of the README. */
    public StudentPackage withReadmeSection(String markdown) {
        return new StudentPackage(installation, lab, contents, markdown, assignment, released);
    }

    /** The same with an assignment's title, points, deadlines and how to submit in the README and the handout. */
    public StudentPackage forAssignment(Optional<Course.Assignment> assigned) {
        return new StudentPackage(installation, lab, contents, readmeSection, assigned, released);
    }

    /** The same, where the handout may also link to the files of these labs. */
    public StudentPackage withReleasedLabs(Attachments.Labs ids) {
        return new StudentPackage(installation, lab, contents, readmeSection, assignment, ids);
    }

    private StudentPackage(
            Installation installation, Lab lab, Contents contents, String readmeSection, Optional<Course.Assignment> assignment,
            Attachments.Labs released) {
        this.released = released;
        this.assignment = assignment;
        this.unassigned = new UnassignedTests(lab);
        this.readmeSection = readmeSection;
        this.installation = installation;
        this.lab = lab;
        this.contents = contents;
    }

    /**
     * All files of the project.
     *
     * @throws InvalidLab if the lab has no skeleton, or hidden tests have got among the public ones, or may have
     * @throws IOException if something cannot be read
     */
    public Bundle bundle() throws IOException {
        return bundle(new Bundle(), Optional.empty());
    }

    /**
     * The project with further files. Files that are added afterwards are not part of its {@link Edition}, so
     * {@code assay update} ignores them.
     *
     * @param previous the edition that this one replaces, so that an update back to it gets a warning
     * @throws InvalidLab as {@link #bundle()} does
     * @throws IOException if something cannot be read
     */
    public Bundle bundle(Bundle more, Optional<Edition> previous) throws IOException {
        Bundle bundle = lab.manifest().isJUnit() ? junitBundle() : contractBundle();
        // An exam's code must not become an attempt at the assignment.
        if (assignment.isPresent() && !contents.isForExam()) {
            Course.Assignment own = assignment.get();
            bundle.add(SubmitSettings.FILE, new SubmitSettings(own.name(), own.server().map(URI::toString), own.howToSubmit()).json());
        }
        more.items().forEach((path, item) -> {
            if (item.isExecutable()) {
                bundle.addProgram(path, item.bytes());
            } else {
                bundle.add(path, item.bytes());
            }
        });
        Map<String, byte[]> files = new TreeMap<>();
        bundle.items().forEach((path, item) -> files.put(path, item.bytes()));
        List<String> scripts = files.keySet().stream().filter(path -> bundle.items().get(path).isExecutable()).toList();
        Edition.filesFor(lab.manifest().id(), files, scripts, previous).forEach(bundle::add);
        return bundle;
    }

    /** The lab.json of a project's copy of the lab, the files in its public.jar by name, and what its libraries lack. */
    public record LabCopy(LabManifest manifest, SortedMap<String, byte[]> tests, ClosedClasses closed) {}

    /** What a project with these contents gets of a lab. */
    public static LabCopy copyOf(Lab lab, Contents contents) throws IOException {
        if (lab.manifest().isJUnit()) {
            PublishedJUnitTests tests = PublishedJUnitTests.of(lab, contents);
            return new LabCopy(tests.manifest().forStudents(), tests.jar().entries(), tests.closed());
        }
        PublishedTests tests = new PublishedTests(lab, contents);
        return new LabCopy(tests.manifest().forStudents(), tests.files(), ClosedClasses.NONE);
    }

    private Bundle contractBundle() throws IOException {
        Bundle bundle = new Bundle();
        PublishedTests tests = new PublishedTests(lab, contents);
        Map<String, String> skeleton = new Skeleton(installation, lab.manifest().id()).files(HOME);
        String plugins = "</testSourceDirectory>\n    <plugins>\n";
        bundle.add("pom.xml", skeleton.get("pom.xml").replace(plugins, plugins + Resources.text(StudentPackage.class, "contract-sources.xml.template")));
        for (Map.Entry<String, String> file : skeleton.entrySet()) {
            String path = file.getKey();
            boolean isLeftOut = !contents.hasStress()
                    && path.startsWith(TESTS)
                    && !tests.hasSource(path.substring(TESTS.length()));
            if (!NOT_FROM_SKELETON.contains(path) && !isLeftOut) {
                addSource(bundle, path, file.getValue());
            }
        }
        addOpenSources(bundle, tests);
        bundle.add("README.md", readme(Resources.text(StudentPackage.class, "README.md.template")));
        addProgram(bundle, tests.manifest(), tests.jar(), ClosedClasses.NONE);
        addPages(bundle);
        return bundle;
    }

    private Bundle junitBundle() throws IOException {
        // With open tests, the instructor has chosen to give students the hidden ones too.
        if (!contents.hasOpenTests() && !contents.isForExam()) {
            UndeclaredTests.requireNone(installation, lab);
        }
        Bundle bundle = new Bundle();
        PublishedJUnitTests tests = PublishedJUnitTests.of(lab, contents);
        Path labFolder = sources().resolve("labs").resolve(lab.manifest().id());
        List<Path> libraries = JUnitSources.librariesOf(tests.jar(), lab, labFolder);
        Skeleton skeleton = new Skeleton(installation, lab.manifest().id());
        skeleton.files(HOME).forEach((path, text) -> {
            if (!NOT_FROM_SKELETON.contains(path) && !path.startsWith(TESTS)) {
                addSource(bundle, path, text);
            }
        });
        bundle.add("pom.xml", skeleton.junitPom(libraries, JUnitSources.LIBRARIES, "${project.basedir}/" + HOME));
        tests.jar().sources().forEach((path, text) -> addSource(bundle, TESTS + path, text));
        boolean hidesTests = tests.manifest().tests().stream().anyMatch(LabManifest.Test::isHidden);
        boolean hasGoals = !lab.manifest().goals().isEmpty();
        boolean hasFaults = tests.manifest().declaredTests().stream()
                .anyMatch(test -> !lab.manifest().setup().threads().faults().of(test.id()).isEmpty());
        boolean isTesting = lab.manifest().gradesOnlyStudentTests();
        bundle.add("README.md", readme(Resources.text(StudentPackage.class, "junit-README.md.template")
                .replace("@contents@", isTesting ? "the code to test" : "code to complete, the tests,")
                .replace("@run@", isTesting ? "your tests" : "them")
                .replace("@steps@", Resources.text(StudentPackage.class, isTesting ? "testing-steps.md.template" : "junit-steps.md.template"))
                .replace("@graded@", isTesting ? "`src/test/java`" : hasGoals ? "`src/main/java` and `src/test/java`" : "`src/main/java`")
                .replace("@points@", isTesting ? GOALS : (hidesTests ? SOME_HIDDEN : NONE_HIDDEN) + (hasGoals ? " " + GOALS : "") + (hasFaults ? FAULTS : ""))));
        Bundle jar = new Bundle();
        tests.jar().entries().forEach(jar::add);
        addProgram(bundle, tests.manifest(), jar.zipped(), tests.closed());
        // After the program, whose notices are about Assay's own libraries.
        for (Path library : libraries) {
            bundle.add(JUnitSources.LIBRARIES + "/" + JUnitSources.libraryPath(library), tests.closed().copyOf(library));
        }
        bundle.add(WRITING_TESTS, Resources.text(StudentPackage.class, "junit-writing-tests.md.template").replace("@worth@", hasGoals ? GOALS + " Tests that you add to a supplied file count too." : NO_GOALS));
        Map<String, String> guides = pages(JUNIT_GUIDES, bundle);
        guides.replaceAll((_, text) -> text.replace("](what-you-may-use.md)", "](what-you-may-use-junit.md)"));
        guides.put(JUNIT_ALLOWED, AllowedPage.markdown(tests.manifest()));
        addLinked(bundle, guides);
        List<String> ofMain = ImportRecord.in(sources(), lab.manifest().id()).mainResources();
        tests.jar().resources().forEach((path, bytes) -> {
            String folder = ofMain.contains(path) ? "src/main/resources/" : "src/test/resources/";
            String place = (folder + path).replaceFirst(".*" + ExaminationOrder.WORKING_FILE, "");
            if (!bundle.items().containsKey(place)) {
                bundle.add(place, bytes);
            }
        });
        if (lab.stated().checkstyle().isPresent()) {
            // Copies for reading and for an IDE's plugin. `assay check` uses those in the lab.
            lab.checkstyleConfig().forEach((entry, bytes) -> {
                String path = entry.substring(entry.indexOf('/') + 1);
                if (entry.startsWith(CheckstyleRun.FILES + "/") && !bundle.items().containsKey(path)) {
                    bundle.add(path, bytes);
                }
            });
        }
        return bundle;
    }

    private String readme(String template) {
        AssignedHandout page = new AssignedHandout(filled(template), Map.of());
        return assignment.map(one -> page.with(one.ownTitle(), SubmissionText.of(one))).orElse(page).markdown() + readmeSection;
    }

    private void addSource(Bundle bundle, String path, String text) {
        if (path.endsWith(".java")) {
            bundle.add(path, path.startsWith(TESTS) ? unassigned.disabledIn(text) : UnassignedTodos.removedFrom(text, lab));
        } else {
            bundle.add(path, text);
        }
    }

    /** Adds Assay with the lab, once the tests' sources are in the bundle. */
    private void addProgram(Bundle bundle, LabManifest manifest, byte[] tests, ClosedClasses closed) throws IOException {
        TestSettings.files(manifest, "./assay").forEach(bundle::add);
        bundle.add(".gitattributes", Resources.text(StudentPackage.class, "gitattributes.template"));
        bundle.add(".gitignore", Resources.text(StudentPackage.class, "gitignore.template"));
        bundle.addProgram("mvnw", Resources.text(StudentPackage.class, "mvnw").getBytes(StandardCharsets.UTF_8));
        bundle.add("mvnw.cmd", Resources.text(StudentPackage.class, "mvnw.cmd").replace("\n", "\r\n"));
        bundle.add(".mvn/wrapper/maven-wrapper.properties", Resources.text(StudentPackage.class, "maven-wrapper.properties"));
        ProgramFiles program = new ProgramFiles(bundle, HOME + "/");
        program.addRunner(installation, lab);
        program.addTestLibraries(installation, List.of(lab));
        program.addJars(installation, lab);
        String programId = program.id();
        bundle.addProgram("assay", launcher("assay", "\n", programId));
        bundle.add("assay.cmd", launcher("assay.cmd", "\r\n", programId));
        program.addPublic(lab, manifest, tests, closed);
        bundle.add(
                "%s/labs/%s/%s".formatted(HOME, lab.manifest().id(), SuppliedTests.FILE),
                SuppliedTests.list(below(bundle, TESTS)));
        if (lab.manifest().has(Capability.CONTRACT)) {
            bundle.add(
                    "%s/labs/%s/%s".formatted(HOME, lab.manifest().id(), SuppliedTests.SKELETON_FILE),
                    SuppliedTests.list(below(bundle, "src/main/java/")));
        }
        bundle.add(HOME + "/LICENSE", Files.readString(installation.checkout().resolve("LICENSE")));
    }

    private void addOpenSources(Bundle bundle, PublishedTests tests) {
        Path hidden = sources().resolve("labs/%s/src/hidden/java".formatted(lab.manifest().id()));
        // An installed program has hidden tests in compiled form only.
        if (contents.hasOpenTests() && Files.isDirectory(hidden)) {
            new Bundle().addAll("", hidden).items().forEach((path, source) -> {
                if (tests.hasSource(path) && !bundle.items().containsKey(TESTS + path)) {
                    addSource(bundle, TESTS + path, new String(source.bytes(), StandardCharsets.UTF_8));
                }
            });
        }
    }

    private static Map<String, String> below(Bundle bundle, String folder) {
        Map<String, String> texts = new TreeMap<>();
        bundle.items().forEach((path, item) -> {
            if (path.startsWith(folder)) {
                texts.put(path.substring(folder.length()), new String(item.bytes(), StandardCharsets.UTF_8));
            }
        });
        return texts;
    }

    /** What there is to read lies as it does in the checkout, so that its links lead somewhere. */
    private void addPages(Bundle bundle) throws IOException {
        Path checkout = installation.checkout();
        Map<String, String> pages = pages(GUIDES, bundle);
        if (Files.exists(lab.runJar())) {
            pages.put(RUNNING, guide(RUNNING));
        }
        String general = writingTests(guide(WRITING_TESTS), bundle);
        pages.put(WRITING_TESTS, TestExample.of(sources(), lab.manifest().id()).map(own -> own.insertInto(general)).orElse(general));
        TestApiSources.addTo(bundle, checkout, _ -> HOME + "/sources/");
        bundle.addAll("contract/", sources().resolve("labs/%s/src/main/java".formatted(lab.manifest().id())));
        List<Bundle.Item> users = bundle.items().entrySet().stream()
                .filter(item -> item.getKey().startsWith("contract/") || item.getKey().startsWith("src/main/"))
                .map(Map.Entry::getValue)
                .toList();
        Bundle kit = new Bundle().addAll("contract/", checkout.resolve("labs/kit/src/main/java"));
        ContractSources.used(kit.items(), users).forEach((path, source) -> bundle.add(path, source.bytes()));
        addLinked(bundle, pages);
    }

    /** The texts of these guides and of the handout, by path. The handout's figures and HTML file are added to the bundle. */
    private Map<String, String> pages(List<String> guides, Bundle bundle) throws IOException {
        Map<String, String> pages = new TreeMap<>();
        for (String page : guides) {
            pages.put(page, guide(page));
        }
        if (hasHandout()) {
            Path source = sources().resolve(handout());
            String text = Files.exists(source) ? TextFile.read(source).text() : "";
            AssignedHandout assigned = assignment.map(one -> one.handout().apply(text).with(Optional.empty(), SubmissionText.of(one)))
                    .orElseGet(() -> AssignedHandout.of(lab, text, ""));
            pages.put(handout(), assigned.markdown());
            bundle.add(offlineHandout(), OfflineHandout.of(List.of(sources(), installation.checkout()), lab.manifest(), assigned, released));
            assigned.images().forEach(bundle::add);
            String figures = "handouts/figures/%s/".formatted(lab.manifest().id());
            if (Files.isDirectory(sources().resolve(figures))) {
                new Bundle().addAll(figures, sources().resolve(figures)).items().entrySet().stream()
                        .filter(file -> !file.getKey().endsWith(".dot"))
                        .forEach(file -> bundle.add(file.getKey(), file.getValue().bytes()));
            }
            for (Map.Entry<String, Path> file : new Attachments(List.of(sources()), released).of(handout(), assigned.markdown()).entrySet()) {
                if (!bundle.items().containsKey(file.getKey())) {
                    bundle.add(file.getKey(), Files.readAllBytes(file.getValue()));
                }
            }
        }
        return pages;
    }

    private String guide(String path) throws IOException {
        return LabRows.only(lab.manifest().id(), Files.readString(installation.checkout().resolve(path)));
    }

    private static void addLinked(Bundle bundle, Map<String, String> pages) {
        Set<String> files = new HashSet<>(bundle.items().keySet());
        files.addAll(pages.keySet());
        pages.forEach((path, text) -> bundle.add(path, PackageLinks.within(files, path, GeneratorComments.removedFrom(text))));
    }

    /** The page's example is for key-value-server; here it gets this lab's names. */
    private String writingTests(String page, Bundle bundle) {
        LabManifest manifest = lab.manifest();
        String solution = manifest.solution().substring(manifest.solution().lastIndexOf('.') + 1);
        boolean hasPlayground =
                bundle.items().containsKey(TESTS + manifest.contract().replace('.', '/') + "/testbed/Plays.java");
        String fitting = hasPlayground
                ? page
                : page.replaceAll("import .*\\.(ClientMoves|Plays);\n", "")
                        .replace("Three random requests break no rule", "Describe what this test checks")
                        .replaceFirst("(?s)ClientMoves clients = .*?checks the outcome", WITHOUT_PLAYGROUND);
        return fitting.replace("dev.assay.labs.keyvalue.KeyValueSolution", manifest.solution())
                .replace("dev.assay.labs.keyvalue", manifest.contract())
                .replace("KeyValueSolution", solution)
                .replace("package keyvalue", "package " + manifest.studentPackage())
                .replace("java/keyvalue/", "java/" + manifest.studentPackage().replace('.', '/') + "/");
    }

    /** Where the lab was written, which need not be our checkout. */
    private Path sources() {
        return installation.checkout(lab.manifest().id());
    }

    private String handout() {
        return "handouts/%s.md".formatted(lab.manifest().id());
    }

    private String offlineHandout() {
        return "handouts/%s.html".formatted(lab.manifest().id());
    }

    /** A lab that is still being written may be tried by students before its handout is. */
    private boolean hasHandout() {
        return Files.exists(sources().resolve(handout())) || lab.notes().isPresent();
    }

    private byte[] launcher(String name, String lineEnd, String programId) throws IOException {
        String text = Files.readString(installation.checkout().resolve(name));
        return filled(Launcher.forStudents(name, text, lineEnd))
                .replace("@program.id@", programId)
                .getBytes(StandardCharsets.UTF_8);
    }

    private String filled(String template) {
        LabManifest manifest = lab.manifest();
        String handout = "the [handout](%s) (open `%s` in a browser)".formatted(handout(), offlineHandout());
        return template.replace("@task@", hasHandout() ? handout + " and " : "")
                .replace("@reading@", hasHandout() ? handout + ". Look up each type when you need it, at the end of that page or" : "the interfaces")
                .replace("@stress@", contents.hasStress() && !manifest.guidance().stress().isEmpty() ? STRESS : "")
                .replace("@points@", contents.hasOpenTests() ? OPEN_TESTS : HIDDEN_TESTS)
                .replace("@lab.id@", manifest.id())
                .replace("@lab.title@", manifest.title())
                .replace("@lab.package@", manifest.studentPackage().replace('.', '/'));
    }
}
