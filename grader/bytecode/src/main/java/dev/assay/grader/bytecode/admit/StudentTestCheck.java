package dev.assay.grader.bytecode.admit;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.bytecode.compile.WorkLimit;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.LabTools;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compiles the tests that a student submits, and checks them as untrusted code. They are checked again for each program
 * that they run on, because a call that reaches the student's own method in one can reach an inherited method of the
 * JDK in another.
 */
public final class StudentTestCheck {
    private final JUnitLinker linker;
    private final AdmissionCheck programs;
    private final TestJar publicTests;
    private final Compiler compiler;
    private final List<Path> classPath;
    private final int release;
    private final AllowList allowed;
    private final Replacements replacements;
    private final VisibleClasses libraries;

    /** Prepares for one JUnit lab. */
    public StudentTestCheck(Lab lab, Installation installation, Compiler compiler) {
        this.publicTests = TestJar.read(lab.publicJar());
        this.linker = new JUnitLinker(lab, publicTests, TestJar.EMPTY, installation, compiler);
        this.programs = AdmissionCheck.of(linker);
        this.compiler = compiler;
        this.release = lab.manifest().setup().release();
        this.allowed = linker.course().extend(AllowList.of(linker.runtime())).and("allow-list-tests.txt");
        this.replacements = Replacements.of(linker.runtime());
        this.libraries = VisibleClasses.forTests(linker.course()::anyClassFile);
        // Only what every package of the lab has, so that the tests compile in all of them or in none.
        List<Path> tools = LabTools.of(lab);
        Stream<Path> junit5 = new TestLibraries(installation, tools)
                .classPath().stream()
                        .filter(jar -> installation.childJars().contains(jar)
                                && !jar.getFileName().toString().startsWith("jqwik"));
        this.classPath = Stream.of(
                        junit5,
                        tools.stream(),
                        TestLibraries.withThoseForStudentTests(lab, installation).stream(),
                        Stream.of(lab.librariesJar()).filter(Files::exists))
                .flatMap(jars -> jars)
                .toList();
    }

    /**
     * The result of checking tests for one program.
     *
     * @param isRefused whether none of them can run
     * @param refusals the forbidden places, sorted
     * @param trapped the classes with their traps, by internal name
     * @param blocked the methods that a forbidden declaration keeps from running, as {@code pkg.Type#name}
     */
    public record Checked(
            boolean isRefused, List<Refusal> refusals, SortedMap<String, byte[]> trapped, Set<String> blocked) {}

    /**
     * Compiles tests against a program. Its errors may be shown only if that is the student's. The result includes
     * the classes of the public tests that they use. Those are checked too, since a helper might use reflection.
     */
    public Compiled compile(List<SourceFile> sources, Compiled.Classes program) {
        TreeMap<String, byte[]> helpers = new TreeMap<>(publicTests.classes());
        helpers.keySet()
                .removeIf(name -> linker.course().anyClassFile(name) != null
                        || program.bytes().containsKey(ClassNameForms.binary(TestLinkage.outermost(name))));
        SortedMap<String, byte[]> visible = AdmissionCheck.byBinaryName(helpers);
        visible.putAll(program.bytes());
        Compiled compiled = compiler.compileLab(sources, classPath, visible, release);
        if (!(compiled instanceof Compiled.Classes own)) {
            return compiled;
        }
        helpers.keySet().removeIf(name -> own.bytes().containsKey(ClassNameForms.binary(TestLinkage.outermost(name))));
        List<String> named = own.bytes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .toList();
        SortedMap<String, byte[]> classes = new TreeMap<>(own.bytes());
        Map<String, String> paths = new HashMap<>(own.sources());
        ClassReferences.closure(named, helpers::get).forEach((name, bytes) -> {
            classes.put(ClassNameForms.binary(name), bytes);
            paths.put(ClassNameForms.binary(name), SubmittedSources.TEST_ROOT + publicTests.sourceOf(name));
        });
        return new Compiled.Classes(classes, paths, List.of());
    }

    /**
     * Checks compiled tests, under limits on time and memory.
     *
     * @param program the classes that they will run on, by binary name
     * @throws AdmissionCheck.Failure if the check itself fails
     */
    public Checked check(Compiled.Classes tests, ClassDeclarations program) {
        try {
            return WorkLimit.STANDARD.run("admission", () -> examined(tests, program.classFiles()));
        } catch (WorkLimit.Exceeded e) {
            return refused(List.of(new Refusal(
                    "", 0, Refusal.Rule.SIZE, "checking the tests takes too much " + e.getMessage(), "fewer tests")));
        } catch (ExecutionException e) {
            throw new AdmissionCheck.Failure(e.getCause());
        }
    }

    /**
     * Joins a program with the tests that were checked for it.
     *
     * @param instrumentation changes the program's classes, by internal name, before they are metered
     * @throws AdmissionCheck.Failure if the check itself fails
     */
    public Admission link(Checked tests, Compiled.Classes program, UnaryOperator<Map<String, byte[]>> instrumentation) {
        return programs.with(new JUnitLinker(linker, tests.trapped(), instrumentation))
                .admit(program);
    }

    private static Checked refused(List<Refusal> refusals) {
        return new Checked(true, refusals, new TreeMap<>(), Set.of());
    }

    private Checked examined(Compiled.Classes tests, Map<String, byte[]> program) {
        RefusalCollector findings = new RefusalCollector(tests.sources());
        SortedMap<String, ClassModel> models = new TreeMap<>();
        tests.bytes().forEach((name, bytes) -> models.put(name, ClassFile.of().parse(bytes)));
        Map<String, ClassOutline> shapes = new HashMap<>();
        program.forEach((name, bytes) -> {
            // The library's class runs in place of a student's copy.
            if (!linker.course().has(TestLinkage.outermost(ClassNameForms.internal(name)))) {
                shapes.put(name, ClassOutline.of(ClassFile.of().parse(bytes)));
            }
        });
        models.forEach((name, model) -> {
            refuseTakenName(name, program.containsKey(name), findings);
            shapes.put(name, ClassOutline.of(model));
        });
        AdmissionCheck.measure(tests, models, ClassLimits.STANDARD, findings);
        Inheritance.examine(shapes, ClassLimits.STANDARD, findings);
        if (findings.isFatal()) {
            return refused(findings.sorted());
        }
        VisibleClasses world = libraries
                .withLibrary(linker.course().allowedFor(tests.bytes().values()))
                .with(shapes);
        TestDeclarations declarations = new TestDeclarations(world, allowed, models.keySet(), findings);
        ForbiddenSupertypes supertypes = new ForbiddenSupertypes(world, allowed, _ -> false);
        ClassFile writer = ClassFileCheck.writer(world);
        SortedMap<String, byte[]> trapped = new TreeMap<>();
        Set<String> blocked = new HashSet<>();
        models.forEach((name, original) -> {
            TestDeclarations.Checked checked = declarations.check(original);
            ClassModel model = checked.model();
            Traps traps = new ClassScan(model, world, allowed, replacements, ClassLimits.STANDARD, supertypes, findings)
                    .run();
            model.methods().stream()
                    .filter(method -> method.code().isPresent()
                            && checked.blocked().contains(method.methodName().stringValue()))
                    .forEach(method -> traps.replace(
                            method,
                            TestDeclarations.firstLine(
                                    model, method.methodName().stringValue())));
            checked.blocked().forEach(method -> blocked.add(name + "#" + method));
            if (!findings.isFatal()) {
                trapped.put(
                        ClassNameForms.internal(name),
                        TestParameters.guarded(traps.keepingDeclarations().write(writer, false), writer));
            }
        });
        return findings.isFatal()
                ? refused(findings.sorted())
                : new Checked(false, withClasses(findings.sorted(), tests, models, shapes), trapped, blocked);
    }

    /** Adds the refused classes in the standard runtime, where staff can allow them. */
    private List<Refusal> withClasses(
            List<Refusal> refusals,
            Compiled.Classes tests,
            Map<String, ClassModel> models,
            Map<String, ClassOutline> shapes) {
        if (refusals.isEmpty() || !Capability.UNMODIFIED_LIBRARIES.isOf(Optional.of(linker.runtime()))) {
            return refusals;
        }
        return RefusedClasses.addTo(refusals, further -> {
            CourseCode course = linker.course().allowing(further);
            AllowList wider = course.extend(allowed);
            VisibleClasses world = libraries
                    .withLibrary(course.allowedFor(tests.bytes().values()))
                    .with(shapes);
            ForbiddenSupertypes supertypes = new ForbiddenSupertypes(world, wider, _ -> false);
            RefusalCollector findings = new RefusalCollector(tests.sources());
            models.values()
                    .forEach(model -> new ClassScan(
                                    model, world, wider, replacements, ClassLimits.STANDARD, supertypes, findings)
                            .run());
            return findings.refusedUses();
        });
    }

    private void refuseTakenName(String name, boolean isOfProgram, RefusalCollector findings) {
        String internal = ClassNameForms.internal(name);
        boolean isOfLibrary = linker.course().anyClassFile(internal) != null
                || TestLibraries.FRAMEWORK_CLASS.matcher(internal).matches()
                || internal.matches("(java|dev/assay)/.*");
        if (isOfProgram || isOfLibrary) {
            findings.add(
                    name,
                    0,
                    Refusal.Rule.UNLISTED,
                    "your tests may not declare the class %s: its name belongs to %s"
                            .formatted(
                                    ClassNameForms.shown(name), isOfProgram ? "your program" : "the JDK or a library"),
                    "another name or package");
        }
    }
}
