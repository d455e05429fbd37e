package dev.assay.grader.authoring.importer.assemble;

import dev.assay.grader.authoring.importer.description.CaseOptions;
import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.description.Surefire;
import dev.assay.grader.authoring.importer.files.EarlierImport;
import dev.assay.grader.authoring.importer.files.Globs;
import dev.assay.grader.authoring.importer.files.HiddenNames;
import dev.assay.grader.authoring.importer.files.JavaFile;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.files.ProjectFiles;
import dev.assay.grader.authoring.importer.files.SafeComments;
import dev.assay.grader.authoring.importer.files.UnusedTestCode;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.JUnitSources.Source;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.ProjectSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which files of a project are the solution, the starter code, the public tests and the hidden tests. */
public final class SourceRoles {
    /** The comment that a parser generator puts near the start of a file. */
    private static final Pattern GENERATED =
            Pattern.compile("(?is)\\A.{0,300}(//|/\\*) (The following code was )?generated (by|from)\\b(?! delombok)");

    private final ProjectDescription description;
    private final ProjectFiles project;
    private final Surefire surefire;
    private final EarlierImport earlier;
    private final Set<String> furtherTests;
    private final Set<String> markedTests;
    private final Notes notes;

    // The roles so far. Each rule that sources() applies refines them.
    private List<JavaFile> solution = List.of();
    private List<JavaFile> starter = List.of();
    private List<JavaFile> testCode = List.of();
    private List<JavaFile> tests = List.of();

    /**
     * What an instructor should know about the decisions is added to {@code notes}. The files at {@code furtherTests} have
     * tests, and those at {@code markedTests} have one that is marked as hidden.
     */
    public SourceRoles(
            ProjectDescription description,
            ProjectFiles project,
            Surefire surefire,
            EarlierImport earlier,
            Set<String> furtherTests,
            Set<String> markedTests,
            Notes notes) {
        this.furtherTests = furtherTests;
        this.markedTests = markedTests;
        this.surefire = surefire;
        this.earlier = earlier;
        this.description = description;
        this.project = project;
        this.notes = notes;
    }

    /**
     * The sources of the lab, without resources.
     *
     * @throws InvalidLab if the project has no tests or no solution, or the options do not fit it
     */
    public JUnitSources sources() throws IOException {
        List<JavaFile> own = withFurtherSourceSets(projectSources());
        Optional<List<JavaFile>> namedSolution = programIn(description.one(Field.SOLUTION));
        List<JavaFile> shared = usedSharedFiles(concat(own, namedSolution.orElse(List.of())));
        separateTests(own, shared);
        namedSolution.ifPresent(this::takeNamedSolution);
        starter = programIn(description.one(Field.STARTER)).orElse(starter);
        List<JavaFile> sharedCode = assignSharedFiles(shared);
        addSuppliedStarterFiles();
        List<JavaFile> helpers = JavaFile.usedBy(tests, JavaFile.without(testCode, tests));
        if (description.all(Field.TESTS).isEmpty()) {
            noteUnusedTestCode(helpers);
        } else if (description.one(Field.CASES).isEmpty()) {
            keepOnlyTestedCode(helpers);
        }
        requireSolution();
        requireDistinct(concat(solution, concat(tests, helpers)));
        List<JavaFile> supplied = supplied(sharedCode);
        List<Source> skeleton = skeleton(supplied);
        noteTestsInSolution();
        Split split = split(helpers);
        return new JUnitSources(
                JavaFile.sources(solution), skeleton, split.open(), split.hidden(), project.jars(), setup(supplied));
    }

    /** What {@link #sources} has left out because it shows no tests. */
    public UnusedTestCode unusedTestCode() {
        Globs wanted = new Globs("--tests", description.all(Field.TESTS));
        List<JavaFile> unused = JavaFile.without(testCode, concat(tests, JavaFile.usedBy(tests, testCode))).stream()
                .filter(file -> !file.declaresTests() && project.isInTestFolder(file))
                .filter(file ->
                        wanted.isEmpty() ? file.types().stream().anyMatch(surefire::selects) : wanted.select(file))
                .toList();
        return new UnusedTestCode(unused, testCode, surefire);
    }

    private List<JavaFile> projectSources() throws IOException {
        List<Path> apart = Stream.of(description.one(Field.SOLUTION), description.one(Field.STARTER))
                .flatMap(Optional::stream)
                .filter(folder -> !project.root().startsWith(folder))
                .toList();
        // The other sources of a contest package are wrong solutions and validators, not starter code.
        return isContestPackage() ? List.of() : project.sources(apart);
    }

    private boolean isContestPackage() {
        Optional<Path> cases = description.one(Field.CASES).map(CaseOptions::folder);
        Optional<Path> folder = description.one(Field.SOLUTION);
        if (cases.isEmpty() || folder.isEmpty()) {
            return false;
        }
        boolean hasValidator = !description.all(Field.VALIDATOR_FLAGS).isEmpty();
        return folder.get().endsWith("submissions/accepted")
                || (hasValidator && cases.get().startsWith(project.root().resolve("data")));
    }

    /** Further source sets give their fixtures, and their tests only if these are asked for or there are no others. */
    private List<JavaFile> withFurtherSourceSets(List<JavaFile> usual) throws IOException {
        List<JavaFile> further = notDeclaredIn(usual, project.otherSourceSets());
        List<JavaFile> all = concat(usual, JavaFile.usedBy(usual, further));
        further = JavaFile.without(further, all);
        if (!description.all(Field.TESTS).isEmpty() || all.stream().noneMatch(JavaFile::declaresTests)) {
            all = concat(all, further);
        } else if (!further.isEmpty()) {
            notes.add("Warning: these tests are outside src/test/java. They are imported only if --tests selects them: "
                    + Notes.places(further));
        }
        return all;
    }

    private Optional<List<JavaFile>> programIn(Optional<Path> folder) throws IOException {
        return folder.isPresent() ? Optional.of(project.programIn(folder.get())) : Optional.empty();
    }

    private List<JavaFile> usedSharedFiles(List<JavaFile> users) throws IOException {
        return JavaFile.usedBy(users, notDeclaredIn(users, project.shared()));
    }

    private void separateTests(List<JavaFile> own, List<JavaFile> shared) {
        testCode = forTesting(concat(own, shared));
        tests = JavaFile.without(selectedTests(testCode), shared);
        solution = JavaFile.without(own, testCode);
        starter = List.of();
    }

    /** The project's own code becomes the starter code, and adds to the solution what that needs and lacks. */
    private void takeNamedSolution(List<JavaFile> own) {
        List<JavaFile> main = solution;
        List<JavaFile> others = notDeclaredIn(own, main);
        List<JavaFile> needed = JavaFile.usedBy(own, others);
        if (!tests.isEmpty() && tests.stream().noneMatch(project::isInTestFolder)) {
            // Without a folder for tests, a class that only the tests use is their helper, not starter code.
            testCode = concat(testCode, JavaFile.without(others, needed));
            starter = JavaFile.without(main, testCode);
        } else {
            needed = JavaFile.usedBy(concat(own, concat(tests, JavaFile.usedBy(tests, testCode))), others);
            starter = main;
        }
        solution = concat(own, needed);
        takeMainClassFromStarter(JavaFile.without(others, needed));
    }

    /** Cases need a main class. If the solution has none, it is among the remaining files. */
    private void takeMainClassFromStarter(List<JavaFile> rest) {
        if (description.one(Field.CASES).isPresent()
                && solution.stream().allMatch(file -> file.mainClasses().isEmpty())) {
            solution = concat(solution, rest);
            starter = concat(JavaFile.without(starter, rest), rest);
            testCode = JavaFile.without(testCode, rest);
        }
    }

    /** Returns the files of other modules that the solution uses, and that join it. The others serve the tests. */
    private List<JavaFile> assignSharedFiles(List<JavaFile> shared) {
        List<JavaFile> sharedCode = JavaFile.usedBy(solution, shared);
        solution = concat(solution, sharedCode);
        testCode = concat(JavaFile.without(testCode, shared), JavaFile.without(shared, sharedCode));
        return sharedCode;
    }

    private Globs suppliedGlobs() {
        return new Globs("--supplied", description.all(Field.SUPPLIED));
    }

    private void addSuppliedStarterFiles() {
        suppliedGlobs().requireEachToSelect(concat(solution, starter), List.of());
        solution = concat(
                solution,
                notDeclaredIn(solution, starter).stream()
                        .filter(suppliedGlobs()::select)
                        .toList());
    }

    private void noteUnusedTestCode(List<JavaFile> helpers) {
        List<JavaFile> unused = JavaFile.without(testCode, concat(tests, helpers));
        List<JavaFile> unselected =
                unused.stream().filter(JavaFile::declaresTests).toList();
        if (!unselected.isEmpty()) {
            notes.add(
                    "Left out, because the build would not run them (\"selection\" in the project description). To import them, name all tests with --tests: "
                            + Notes.places(unselected));
        }
        unused = JavaFile.without(unused, unselected);
        if (!unused.isEmpty()) {
            notes.add("Left out, because no test uses them: " + Notes.places(unused));
        }
    }

    private void keepOnlyTestedCode(List<JavaFile> helpers) {
        List<JavaFile> used = JavaFile.usedBy(concat(tests, helpers), solution);
        starter = notDeclaredIn(JavaFile.without(solution, used), starter);
        solution = used;
    }

    private void requireSolution() {
        if (solution.isEmpty()) {
            throw new InvalidLab(List.of(
                    "%s has tests, but no solution; name its folder with --solution".formatted(description.named())));
        }
    }

    private List<JavaFile> supplied(List<JavaFile> sharedCode) {
        List<JavaFile> supplied = solution.stream()
                .filter(file -> sharedCode.contains(file)
                        || suppliedGlobs().select(file)
                        || earlier.supplied().contains(file.source().path()))
                .toList();
        for (JavaFile file : supplied) {
            if (file.source().text().contains(JUnitSources.SOLUTION_MARK)) {
                throw new InvalidLab(List.of("%s has a part for students to write, so it cannot be --supplied"
                        .formatted(file.source().place())));
            }
        }
        return supplied;
    }

    private List<Source> skeleton(List<JavaFile> supplied) {
        List<Source> skeleton =
                new ArrayList<>(starter(JavaFile.without(solution, supplied), notDeclaredIn(supplied, starter)));
        if (!supplied.isEmpty()) {
            notes.add("Students get these files whole, and grading uses the course's copy: " + Notes.places(supplied));
            skeleton.addAll(skeleton.isEmpty() ? List.of() : JavaFile.sources(supplied));
        }
        return skeleton;
    }

    private void noteTestsInSolution() {
        List<JavaFile> selfTesting = solution.stream()
                .filter(file -> file.usesTestLibrary() && file.declaresTests())
                .toList();
        if (!selfTesting.isEmpty()) {
            notes.add("The tests inside these files of the solution get no points, because students could change them: "
                    + Notes.places(selfTesting));
        }
    }

    private JUnitSetup setup(List<JavaFile> supplied) {
        List<String> paths =
                JavaFile.sources(supplied).stream().map(Source::path).toList();
        boolean usesTestLibraries = solution.stream().anyMatch(JavaFile::usesTestLibrary);
        return new JUnitSetup(JUnitSetup.DEFAULT.runtime(), 0, paths, List.of())
                .with(new ProjectSettings(new TreeMap<>(), List.of(), usesTestLibraries, List.of()));
    }

    private record Split(JUnitSources.Tests open, JUnitSources.Tests hidden) {}

    /** The files in the folders for tests, and the tests outside them. What a file imports does not decide this. */
    private List<JavaFile> forTesting(List<JavaFile> all) {
        return JavaFile.withSubclasses(
                all.stream()
                        .filter(file -> project.isInTestFolder(file)
                                || all.stream().anyMatch(file::extendsTestIn)
                                || isNamedAsTest(file)
                                || (file.isTestCode() && !isTested(file, all)))
                        .toList(),
                all);
    }

    /** A test that {@code --tests} selects stays a test if other code uses it, as a course's own runner does. */
    private boolean isNamedAsTest(JavaFile file) {
        return file.declaresTests()
                && file.isNamedLikeTest()
                && new Globs("--tests", description.all(Field.TESTS)).select(file);
    }

    /** A class may check itself with a test method, and still be what other code uses. */
    private boolean isTested(JavaFile file, List<JavaFile> all) {
        boolean hasTestFolder = all.stream().anyMatch(project::isInTestFolder);
        return file.declaresTests()
                && (hasTestFolder || !file.isNamedLikeTest())
                && all.stream()
                        .filter(other -> !other.equals(file) && !(other.isTestCode() && !other.declaresTests()))
                        .filter(other -> !hasTestFolder || project.isInTestFolder(other) || !other.isTestCode())
                        .anyMatch(other -> other.uses(file) && !other.inheritsFrom(file));
    }

    /** The project has tests, but Surefire's patterns match none of them. */
    public static final class NoneSelected extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** The files that declare or inherit tests, as far as {@code --tests} or else Surefire selects them. */
    private List<JavaFile> selectedTests(List<JavaFile> candidates) {
        // A class may also inherit its tests from a library, or mark them with a library's annotation.
        List<JavaFile> found = JavaFile.withSubclasses(
                candidates.stream()
                        .filter(file -> file.declaresTests()
                                || furtherTests.contains(file.source().place())
                                || file.source().path().matches(".*Tests?\\.java"))
                        .toList(),
                candidates);
        if (found.isEmpty()
                && description.one(Field.CASES).isPresent()
                && description.all(Field.TESTS).isEmpty()) {
            return found;
        }
        if (found.isEmpty()) {
            throw new InvalidLab(
                    List.of(("%s has no JUnit tests. Assay looks for methods with @Test in src/test/java, or"
                                    + " in all sources if the project has no src/main/java. To grade by input and output files, add --cases DIR")
                            .formatted(description.named())));
        }
        Globs wanted = new Globs("--tests", description.all(Field.TESTS));
        wanted.requireEachToSelect(found, List.of());
        boolean needsTestFolder =
                !surefire.equals(Surefire.ALL) && found.stream().anyMatch(project::isInTestFolder);
        List<JavaFile> selected = found.stream()
                .filter(file -> wanted.isEmpty()
                        ? file.types().stream().anyMatch(surefire::selects)
                                && (!needsTestFolder || project.isInTestFolder(file))
                        : wanted.select(file))
                .toList();
        if (selected.isEmpty()) {
            throw new NoneSelected();
        }
        return selected;
    }

    private List<Source> starter(List<JavaFile> solution, List<JavaFile> found) {
        if (solution.isEmpty()) {
            return List.of();
        }
        List<Source> reference = JavaFile.sources(solution);
        List<Source> starter = JavaFile.sources(found);
        boolean isSolution = reference.stream()
                .allMatch(source ->
                        starter.stream().anyMatch(start -> start.text().equals(source.text())));
        if (!starter.isEmpty() && !isSolution) {
            requireDistinct(found);
            return starter;
        }
        List<JavaFile> unmarked = solution.stream()
                .filter(file -> !file.source().text().contains(JUnitSources.SOLUTION_MARK))
                .toList();
        if (unmarked.size() < solution.size()) {
            if (!unmarked.isEmpty()) {
                notes.add("Students get these files of the solution in full, because they have no %s: %s"
                        .formatted(JUnitSources.SOLUTION_MARK, Notes.places(unmarked)));
            }
            return List.of();
        }
        List<Source> stubs = Stubs.of(reference);
        List<JavaFile> emptied =
                solution.stream().filter(file -> !stubs.contains(file.source())).toList();
        notes.addAboutSolution(
                "The project has no starter code, so the skeleton is the solution without method bodies and private"
                        + " members. It keeps headers, Javadoc and the TODOs outside methods; review them. Students have to write all of these files. If the course"
                        + " provides one, repeat the import with --update --supplied NAME: ",
                emptied.stream().map(file -> file.source().place()).toList());
        List<String> generated = reference.stream()
                .filter(source -> GENERATED.matcher(source.text()).find())
                .map(Source::place)
                .toList();
        if (emptied.stream().anyMatch(file -> generated.contains(file.source().place()))) {
            notes.add(
                    "Warning: students would have to write files that are marked as generated. To provide them, repeat"
                            + " the import with --update --supplied " + String.join(" --supplied ", generated));
        }
        return withSafeComments(stubs, reference);
    }

    private List<Source> withSafeComments(List<Source> stubs, List<Source> reference) {
        List<Source> cleaned = new ArrayList<>();
        List<String> places = new ArrayList<>();
        for (Source stub : stubs) {
            SafeComments comments = SafeComments.in(stub.text());
            Source original = reference.get(cleaned.size());
            comments.linesIn(original.text()).forEach(line -> places.add(stub.place() + ":" + line));
            cleaned.add(new Source(stub.path(), stub.place(), comments.rest()));
            if (stub.equals(original)) {
                // Students need not write a file that equals the solution's, so the lab's copy of it changes too.
                JavaFile given = new JavaFile(stub.place(), comments.rest());
                solution = solution.stream()
                        .map(file -> file.source().equals(original) ? given : file)
                        .toList();
            }
        }
        if (!places.isEmpty()) {
            notes.add("These comments were removed from the skeleton, because they may show the solution: "
                    + String.join(", ", places));
        }
        return cleaned;
    }

    private Split split(List<JavaFile> helpers) {
        Globs globs = new Globs("--hidden", description.all(Field.HIDDEN));
        List<JavaFile> all = concat(tests, helpers);
        // This finds most typing errors at once. Which of the other files the lab has is known only later.
        List<String> files = Stream.concat(project.contents().keySet().stream(), project.casePaths().stream())
                .toList();
        globs.requireEachToSelect(all, files);
        Globs published = new Globs("--public", description.all(Field.PUBLIC));
        published.requireEachToSelect(all, files);
        List<JavaFile> invisible = tests.stream()
                .filter(file -> earlier.hid(file).orElse(file.hasGradedTests())
                        && !globs.select(file)
                        && !published.select(file))
                .toList();
        // A course's copy of the annotation goes wherever a test needs it.
        List<JavaFile> annotation = invisible.stream()
                .filter(file -> file.types().stream().allMatch(type -> type.matches("(.*\\.)?GradedTest"))
                        && !file.usesTestLibrary())
                .toList();
        if (invisible.size() > annotation.size()) {
            notes.add("Hidden, because they have @GradedTest or were hidden before; --public GLOB publishes them: "
                    + Notes.places(JavaFile.without(invisible, annotation)));
        }
        // A suite that lists such classes is hidden with them.
        List<JavaFile> dependent = tests.stream()
                .filter(file -> !published.select(file) && earlier.hid(file).isEmpty())
                .filter(file -> !JavaFile.usedBy(List.of(file), invisible).isEmpty())
                .toList();
        List<JavaFile> chosen = concat(
                concat(invisible, dependent), all.stream().filter(globs::select).toList());
        List<JavaFile> secret = concat(chosen, hiddenByName(all, chosen, published));
        List<JavaFile> openTests = JavaFile.without(tests, secret);
        List<JavaFile> openHelpers = JavaFile.usedBy(openTests, JavaFile.without(all, openTests));
        List<JavaFile> leaked = JavaFile.without(openHelpers, annotation).stream()
                .filter(secret::contains)
                .toList();
        if (!leaked.isEmpty()) {
            throw new InvalidLab(
                    List.of(("public tests use %s, which would be hidden; hide those tests too, or move what"
                                    + " they share into a public file")
                            .formatted(Notes.places(leaked))));
        }
        List<JavaFile> open = concat(openTests, openHelpers);
        List<JavaFile> hidden = JavaFile.without(all, open);
        if (!openHelpers.isEmpty()) {
            notes.add("Students get these files with the public tests: " + Notes.places(openHelpers));
        }
        return new Split(
                new JUnitSources.Tests(JavaFile.sources(open), new TreeMap<>()),
                new JUnitSources.Tests(JavaFile.sources(hidden), new TreeMap<>()));
    }

    /** The other files whose names or tags say that they are hidden, and the tests that cannot be compiled without them. */
    private List<JavaFile> hiddenByName(List<JavaFile> all, List<JavaFile> hidden, Globs published) {
        HiddenNames names = new HiddenNames(solution);
        List<JavaFile> undecided = JavaFile.without(all, hidden).stream()
                .filter(file -> !published.select(file) && !earlier.published(file))
                .toList();
        List<JavaFile> named = undecided.stream()
                .filter(file -> names.select(file.source().place()))
                .toList();
        List<JavaFile> marked = tests.stream()
                .filter(file -> markedTests.contains(file.source().place()))
                .toList();
        List<JavaFile> secret = concat(named, marked);
        List<JavaFile> users = JavaFile.without(undecided, secret).stream()
                .filter(file -> tests.contains(file) && !secret.isEmpty())
                .filter(file -> !Collections.disjoint(JavaFile.usedBy(List.of(file), all), secret))
                .toList();
        if (!named.isEmpty()) {
            notes.addCause("Hidden, because their names say so; --public GLOB publishes them: " + Notes.places(named));
        }
        if (!marked.isEmpty()) {
            notes.addCause(
                    "Hidden with all their tests, because the tag hidden or a nested class's name marks one; --public GLOB publishes them: "
                            + Notes.places(marked));
        }
        if (!users.isEmpty()) {
            notes.addCause("Hidden, because they use those files: " + Notes.places(users));
        }
        return concat(secret, users);
    }

    private static void requireDistinct(List<JavaFile> files) {
        Map<String, JavaFile> byPath = new HashMap<>();
        for (JavaFile file : files) {
            JavaFile other = byPath.putIfAbsent(file.source().path(), file);
            if (other != null) {
                throw new InvalidLab(List.of(("%s and %s are the same class. If they are the solution and the starter"
                                + " code, name their folders with --solution and --starter")
                        .formatted(other.source().place(), file.source().place())));
            }
        }
    }

    private static List<JavaFile> notDeclaredIn(List<JavaFile> program, List<JavaFile> files) {
        return files.stream()
                .filter(file -> program.stream().noneMatch(file::declaresSameTypeAs))
                .toList();
    }

    private static List<JavaFile> concat(List<JavaFile> first, List<JavaFile> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
