package dev.assay.grader.bytecode.admit;

import dev.assay.exam.protocol.DeclaredStatements;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.bytecode.weave.JUnitMetering;
import dev.assay.grader.bytecode.weave.JUnitRewriting;
import dev.assay.grader.bytecode.weave.StandardRewriting;
import dev.assay.grader.bytecode.weave.classes.ClassPath;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SourceOutline;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Joins the tests of a JUnit lab with a submission. The tests were compiled against the reference solution. Each of
 * their instructions that does not fit the submission becomes a trap, so only the tests that reach it fail. Safe for use
 * by several threads.
 */
public final class JUnitLinker {
    private final TestJar tests;
    private final TestLibraries libraries;
    private final Compiler compiler;
    private final JUnitRewriting metering;
    private final AllowList allowed;
    private final JUnitSetup setup;
    private final CourseCode course;
    private final List<Path> classPath;
    private final Set<String> publicResources;
    private final HiddenTests hiddenTests;

    /** The classes among the tests that come from a student, and have no sources although they are no library's. */
    private final Set<String> studentTests;

    /** Changes the submission's classes, by internal name, after they get their traps and before they are metered. */
    private final UnaryOperator<Map<String, byte[]>> instrumentation;

    /** Shared by the linkers that are derived from this one, because each solution of the lab needs the same tests. */
    private final Map<StudentTestLink, SortedMap<String, byte[]>> linkedStudentTests;

    /** Everything that a student's linked tests depend on. The tests' class files are compared by identity. */
    private record StudentTestLink(Map<String, byte[]> tests, ClassDeclarations program, Set<String> library) {}

    /**
     * Prepares for some tests of a lab.
     *
     * @throws UncheckedIOException if the installation cannot be read
     */
    public JUnitLinker(Lab lab, TestJar open, TestJar hidden, Installation installation, Compiler compiler) {
        this(lab, open, hidden, LabTools.of(lab), installation, compiler);
    }

    /** The same with these tools in place of the lab's. */
    public JUnitLinker(
            Lab lab, TestJar open, TestJar hidden, List<Path> tools, Installation installation, Compiler compiler) {
        List<Path> own = Stream.of(lab.librariesJar()).filter(Files::exists).toList();
        this.setup = lab.manifest().setup();
        this.tests = open.with(hidden);
        this.publicResources = open.resources().keySet();
        this.libraries = new TestLibraries(
                installation,
                setup.has(Capability.UNMODIFIED_LIBRARIES)
                        ? Stream.concat(tools.stream(), own.stream()).toList()
                        : tools);
        this.classPath = Stream.concat(libraries.classPath().stream(), own.stream())
                .distinct()
                .toList();
        this.course = new CourseCode(lab, libraries);
        this.hiddenTests = new HiddenTests(open, hidden, course, setup);
        this.compiler = compiler;
        this.studentTests = Set.of();
        this.linkedStudentTests = new ConcurrentHashMap<>();
        this.instrumentation = UnaryOperator.identity();
        this.allowed = AllowList.of(setup.runtime());
        try {
            this.metering = !setup.has(Capability.METERING)
                    ? new StandardRewriting(libraries::classFile)
                    : new JUnitMetering(
                            ClassPath.withRuntime(List.of(), installation.simulatorJar()),
                            libraries::classFile,
                            setup.has(Capability.SIMULATED_THREADS),
                            TestLibraries.assertsEfficiency(TestJar.read(lab.contractJar())));
        } catch (IOException e) {
            throw new UncheckedIOException("the simulator's jar cannot be read; rebuild Assay", e);
        }
    }

    /**
     * A linker whose tests are a student's, with the lab's public resources. It gets no sources, because tests that it
     * compiled again would run unchecked.
     *
     * @param trapped the checked classes of the tests, by internal name
     */
    JUnitLinker(
            JUnitLinker lab, SortedMap<String, byte[]> trapped, UnaryOperator<Map<String, byte[]>> instrumentation) {
        SortedMap<String, byte[]> resources = new TreeMap<>(lab.tests.resources());
        resources.keySet().retainAll(lab.publicResources);
        this.tests = new TestJar(trapped, new TreeMap<>(), resources);
        this.studentTests = trapped.keySet();
        this.linkedStudentTests = lab.linkedStudentTests;
        this.instrumentation = instrumentation;
        this.metering = lab.metering instanceof JUnitMetering metered ? metered.forStudentTests() : lab.metering;
        this.libraries = lab.libraries;
        this.compiler = lab.compiler;
        this.allowed = lab.allowed;
        this.setup = lab.setup;
        this.course = lab.course;
        this.hiddenTests = lab.hiddenTests;
        this.classPath = lab.classPath;
        this.publicResources = lab.publicResources;
    }

    CourseCode course() {
        return course;
    }

    /** Prepares for the public and hidden tests of a built lab. */
    public static JUnitLinker of(Lab lab, Installation installation, Compiler compiler) {
        return new JUnitLinker(
                lab, TestJar.read(lab.publicJar()), TestJar.read(lab.hiddenJar()), installation, compiler);
    }

    /** Only the metered runtimes replace {@code System.exit}, and only in submissions. */
    AllowList allowedToSubmissions() {
        return course.extend(setup.has(Capability.CONSOLE_PROGRAM) ? allowed.and("allow-list-exit.txt") : allowed);
    }

    JUnitRuntime runtime() {
        return setup.runtime();
    }

    /** The places in the tests' sources that cannot run with any submission, such as the start of a thread. */
    public List<Diagnostic> unsupportedPlaces(Compiled.Classes reference) {
        TestLinkage linkage = linkage(byInternalName(reference.bytes()), tests.classes());
        return tests.classes().keySet().stream()
                .filter(name -> tests.sources().containsKey(tests.sourceOf(name)))
                .flatMap(name -> linkage.obstacles(name).stream()
                        .map(found -> Diagnostic.error(
                                tests.sourceOf(name),
                                found.line(),
                                found.obstacle().reason())))
                .distinct()
                .toList();
    }

    /**
     * By binary name, the supplied classes and the library classes that students may use, each with the methods that
     * students can call and that can reach something that cannot run.
     */
    public SortedMap<String, List<String>> unsupportedCourseMethods(Admission.Admitted reference) {
        Map<String, byte[]> offered = new HashMap<>(course.offered());
        Map<String, byte[]> all = new HashMap<>(course.rewrittenWith(offered.values()));
        all.putAll(offered);
        TestLinkage linkage = linkage(Map.of(), Map.copyOf(all));
        offered.putAll(reference.given());
        all.putAll(reference.given());
        BlockedMethods blocked = new BlockedMethods(
                all,
                (name, element) -> reference.given().containsKey(name)
                        ? Traps.isInGivenClass(element)
                        : linkage.isUsable(name)
                                && linkage.obstacle(name, element)
                                        .filter(found -> found.cause() == TestLinkage.Cause.UNSUPPORTED_BY_RUNTIME)
                                        .isPresent());
        SortedMap<String, List<String>> found = new TreeMap<>();
        offered.keySet().forEach(name -> found.put(ClassNameForms.binary(name), blocked.of(name)));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    /** Compiles a student's own tests against the student's program and the lab's public tests. */
    public Compiled compileOwnTests(List<SourceFile> sources, Compiled.Classes program) {
        SortedMap<String, byte[]> visible = AdmissionCheck.byBinaryName(tests.classes());
        visible.putAll(program.bytes());
        return compiler.compileLab(sources, classPath, visible, setup.release());
    }

    /** The entries that compiled own tests add to an examination. */
    public SortedMap<String, byte[]> linkOwnTests(Compiled.Classes own, Compiled.Classes program) {
        Map<String, byte[]> all = new HashMap<>(tests.classes());
        Map<String, byte[]> added = byInternalName(own.bytes());
        added.putAll(course.rewrittenWith(own.bytes().values()));
        all.putAll(course.rewrittenWith(program.bytes().values()));
        all.putAll(added);
        return link(byInternalName(program.bytes()), all, added.keySet(), ExaminationOrder.OWN_CLASS);
    }

    AdmissionCheck.Rewriting rewriting() {
        return new AdmissionCheck.Rewriting() {
            @Override
            public Compiled.Classes select(Compiled.Classes compiled, RefusalCollector findings) {
                SortedMap<String, byte[]> own = new TreeMap<>(compiled.bytes());
                own.keySet().removeIf(name -> course.has(TestLinkage.outermost(ClassNameForms.internal(name))));
                own.keySet().removeIf(name -> course.has(ClassNameForms.internal(name)));
                if (!allowsAll()) {
                    removeReservedNames(own, compiled, findings);
                }
                Compiled.Classes selected = withoutCopiesOfTests(compiled.only(own));
                course.refuseCapturedNames(selected, findings);
                selected.bytes().keySet().stream()
                        .filter(name -> libraries.classFile(ClassNameForms.internal(name)) != null)
                        .forEach(name -> findings.add(
                                name,
                                0,
                                Refusal.Rule.UNLISTED,
                                "the class %s may not be declared: it belongs to the JDK or to a test library"
                                        .formatted(ClassNameForms.shown(name)),
                                "another name or package"));
                return selected;
            }

            @Override
            public Map<String, byte[]> library(Compiled.Classes compiled) {
                return course.allowedFor(compiled.bytes().values());
            }

            @Override
            public AdmissionCheck.Access accessAllowing(Compiled.Classes compiled, Set<String> further) {
                CourseCode wider = course.allowing(further);
                return new AdmissionCheck.Access(
                        wider.extend(allowed), wider.allowedFor(compiled.bytes().values()));
            }

            @Override
            public boolean allowsAll() {
                return setup.allowsAll();
            }

            @Override
            public boolean removesImpostors() {
                return true;
            }

            @Override
            public int sizeFactor() {
                return course.sizeFactor();
            }

            @Override
            public boolean trustsGivenCode() {
                return setup.has(Capability.UNMODIFIED_LIBRARIES);
            }

            @Override
            public Admission.Admitted rewrite(
                    Compiled.Classes compiled,
                    Map<String, byte[]> trapped,
                    ClassFile writer,
                    RefusalCollector findings) {
                Map<String, byte[]> library =
                        course.rewrittenWith(compiled.bytes().values());
                SortedMap<String, byte[]> entries = AdmissionCheck.byBinaryName(
                        metering.weaveSubmission(instrumentation.apply(trapped), library, findings.unlistedTypes()));
                Map<String, byte[]> submission = byInternalName(compiled.bytes());
                entries.putAll(
                        studentTests.isEmpty()
                                ? linkLabTests(submission, library)
                                : linkStudentTests(new ClassDeclarations(submission), library));
                tests.resources()
                        .forEach((path, bytes) -> entries.put(
                                (setup.has(Capability.PRIVATE_FOLDER) && !publicResources.contains(path)
                                                ? ExaminationOrder.HIDDEN_RESOURCE
                                                : ExaminationOrder.RESOURCE)
                                        + path,
                                bytes));
                addProjectSettings(compiled, entries);
                if (studentTests.isEmpty()) {
                    entries.putAll(DeclaredStatements.among(tests.literals()).entries());
                    hiddenTests.markIn(entries);
                }
                Map<String, byte[]> given = new HashMap<>(trapped);
                given.keySet().removeIf(name -> !compiled.isGiven(ClassNameForms.binary(name)));
                return new Admission.Admitted(entries, entries, findings.sorted(), findings.excused(), given);
            }
        };
    }

    /** Adds the names of the supplied classes, the system properties, and the submitted sources where the tests read them, each in its package's folder. */
    private void addProjectSettings(Compiled.Classes compiled, SortedMap<String, byte[]> entries) {
        compiled.bytes().keySet().stream()
                .filter(name -> compiled.isGiven(name)
                        && setup.supplied().contains(compiled.sources().get(name)))
                .forEach(name -> entries.put(ExaminationOrder.SUPPLIED_CLASS + name, new byte[0]));
        compiled.bytes().keySet().stream()
                .filter(name -> setup.has(Capability.CONSOLE_PROGRAM) && compiled.isGiven(name))
                .forEach(name -> entries.put(ExaminationOrder.GIVEN_CLASS + name, new byte[0]));
        setup.project()
                .properties()
                .forEach((name, value) ->
                        entries.put(ExaminationOrder.PROPERTY + name, value.getBytes(StandardCharsets.UTF_8)));
        for (String folder : setup.project().sourceFolders()) {
            for (SourceFile file : compiled.files()) {
                String path = "%s/%s/%s"
                        .formatted(
                                folder,
                                SourceOutline.of(file.text()).packageName().replace('.', '/'),
                                file.path().substring(file.path().lastIndexOf('/') + 1));
                byte[] text = file.text().getBytes(StandardCharsets.UTF_8);
                // Of two files with one name, neither may hide the other from the tests.
                entries.merge(
                        ExaminationOrder.RESOURCE
                                + ExaminationOrder.WORKING_FILE
                                + path.replaceAll("^\\./+|(?<=/)/", ""),
                        text,
                        (other, _) -> (new String(other, StandardCharsets.UTF_8) + "\n" + file.text())
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /**
     * A class with a {@linkplain ClassScan#reservedName reserved name} never reaches the test process. Its uses then
     * become traps, like those of any unknown class.
     */
    private void removeReservedNames(Map<String, byte[]> own, Compiled.Classes compiled, RefusalCollector findings) {
        for (String name : List.copyOf(own.keySet())) {
            Optional<String> simple = name.contains("$") && own.containsKey(name) && !compiled.isGiven(name)
                    ? ClassScan.reservedName(ClassFile.of().parse(own.get(name)), !looksLikeCourseCode(name, compiled))
                    : Optional.empty();
            if (simple.isPresent()) {
                own.keySet().removeIf(other -> (other + "$").startsWith(name + "$") && !compiled.isGiven(other));
                findings.addTrapped(
                        name,
                        0,
                        Refusal.Rule.UNLISTED,
                        "the class %s was left out: with its dollar sign, it looks like generated code or like a part of a class of the course"
                                .formatted(PrintableText.line(simple.get(), 200)),
                        "a name without a dollar sign, if your solution needs this class");
            }
        }
    }

    /** Whether a class has the binary name of a test's class, or of a member of a class that is not the student's. */
    private boolean looksLikeCourseCode(String name, Compiled.Classes compiled) {
        String outermost = TestLinkage.outermost(ClassNameForms.internal(name));
        return tests.classes().containsKey(ClassNameForms.internal(name))
                || tests.classes().containsKey(outermost)
                || course.anyClassFile(outermost) != null
                || compiled.isGiven(ClassNameForms.binary(outermost));
    }

    /** Students submit the tests' helper classes along with their own. Those that they do not use are left out. */
    private Compiled.Classes withoutCopiesOfTests(Compiled.Classes compiled) {
        Map<String, byte[]> all = byInternalName(compiled.bytes());
        List<String> others = all.keySet().stream()
                .filter(name -> !tests.classes().containsKey(TestLinkage.outermost(name))
                        || course.isForStudents(TestLinkage.outermost(name)))
                .toList();
        if (others.size() == all.size()) {
            return compiled;
        }
        return compiled.only(AdmissionCheck.byBinaryName(ClassReferences.closure(others, all::get)));
    }

    private Map<String, byte[]> fitted(Map<String, byte[]> submission) {
        return new FittedTests(tests, compiler, classPath, setup.release())
                .to(submission, linkage(submission, tests.classes()));
    }

    private SortedMap<String, byte[]> linkLabTests(Map<String, byte[]> submission, Map<String, byte[]> library) {
        Map<String, byte[]> fitted = fitted(submission);
        SortedMap<String, byte[]> entries = link(submission, fitted, library);
        if (!course.hasLibraries()) {
            entries.putAll(StandaloneTests.ofLab(fitted.values(), submission.values()));
        }
        return entries;
    }

    private SortedMap<String, byte[]> linkStudentTests(ClassDeclarations program, Map<String, byte[]> library) {
        return linkedStudentTests.computeIfAbsent(
                new StudentTestLink(tests.classes(), program, Set.copyOf(library.keySet())), _ -> {
                    Map<String, byte[]> all =
                            new HashMap<>(course.rewrittenWith(tests.classes().values()));
                    all.putAll(library);
                    SortedMap<String, byte[]> entries = link(program.classFiles(), tests.classes(), all);
                    entries.putAll(StandaloneTests.entries(tests.classes().values()));
                    return entries;
                });
    }

    private SortedMap<String, byte[]> link(
            Map<String, byte[]> submission, Map<String, byte[]> testClasses, Map<String, byte[]> library) {
        Map<String, byte[]> all = new TreeMap<>(library);
        all.putAll(testClasses);
        return link(submission, all, all.keySet(), ExaminationOrder.TEST_CLASS);
    }

    private SortedMap<String, byte[]> link(
            Map<String, byte[]> submission, Map<String, byte[]> allTests, Set<String> wanted, String prefix) {
        TestLinkage linkage = linkage(submission, allTests);
        SortedMap<String, byte[]> entries = new TreeMap<>();
        Map<String, byte[]> trapped = new HashMap<>();
        Set<String> unlisted = new TreeSet<>();
        for (String name : wanted) {
            linkage.unusableParts(name)
                    .forEach((part, reason) -> entries.put(
                            ExaminationOrder.UNUSABLE_CLASS + ClassNameForms.binary(part),
                            reason.getBytes(StandardCharsets.UTF_8)));
            if (linkage.isUsable(name)) {
                boolean isOfLibrary = course.has(name)
                        || (tests.classes().containsKey(name)
                                && !studentTests.contains(name)
                                && !tests.sources().containsKey(tests.sourceOf(name)));
                trapped.put(
                        name,
                        isOfLibrary && setup.has(Capability.UNMODIFIED_LIBRARIES)
                                ? allTests.get(name)
                                : TestTraps.write(name, linkage, isOfLibrary));
                unlisted.addAll(ClassReferences.of(trapped.get(name)));
            }
        }
        unlisted.removeIf(name -> !name.startsWith("java/") || allowed.admits(ClassNameForms.binary(name)));
        Map<String, byte[]> others = new HashMap<>(allTests);
        others.putAll(submission);
        metering.weaveTests(trapped, others, unlisted)
                .forEach((name, bytes) -> entries.put(prefix + ClassNameForms.binary(name), bytes));
        return entries;
    }

    private TestLinkage linkage(Map<String, byte[]> submission, Map<String, byte[]> testClasses) {
        return new TestLinkage(
                submission, testClasses, libraries, new UnsupportedCalls(allowed, metering, course, testClasses));
    }

    static Map<String, byte[]> byInternalName(Map<String, byte[]> classes) {
        Map<String, byte[]> renamed = new TreeMap<>();
        classes.forEach((name, bytes) -> renamed.put(ClassNameForms.internal(name), bytes));
        return renamed;
    }
}
