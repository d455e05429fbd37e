package dev.assay.grader.sandbox.examine;

import dev.assay.grader.bytecode.admit.Admission;
import dev.assay.grader.bytecode.admit.AdmissionCheck;
import dev.assay.grader.bytecode.admit.JUnitLinker;
import dev.assay.grader.bytecode.admit.StandaloneTests;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.TrainingRun;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.junit.TestMethods;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the test process for JUnit labs does while its start-up cache is made. It runs built-in tests, a few for each
 * library that is installed, so the cache serves every lab and no lab's code runs outside the sandbox.
 *
 * @param junit the checked jars that replace JUnit 5, if any
 * @param existing the caches that the compiler may use; it must not build one during a training
 */
record JUnitTraining(Installation installation, boolean hasThreads, List<Path> junit, AotCaches existing)
        implements TrainingRun {
    private static final long FUEL = 100_000_000;
    private static final int TIMEOUT_FACTOR = 10;

    @Override
    public void with(Process process) throws IOException {
        TestLibraries libraries = new TestLibraries(installation, junit);
        SortedMap<String, byte[]> classes = new TreeMap<>();
        try (Compiler compiler = new Compiler(existing)) {
            List<SourceFile> sources = sources().stream()
                    .filter(source -> libraries.classFile(source.path()) != null)
                    .map(source -> SourceFile.of(
                            source.text().replaceFirst("(?s).*?class (\\w+).*", "$1.java"), source.text()))
                    .toList();
            if (!(compiler.compileLab(sources, libraries.classPath()) instanceof Compiled.Classes compiled)) {
                throw new IOException("the built-in tests do not compile");
            }
            classes.putAll(compiled.bytes());
            TestJar tests = new TestJar(classes, new TreeMap<>(), new TreeMap<>());
            Admission admission = AdmissionCheck.of(
                            new JUnitLinker(lab(classes), tests, TestJar.EMPTY, junit, installation, compiler))
                    .admit(new Compiled.Classes(new TreeMap<>(), Map.of(), List.of()));
            SortedMap<String, byte[]> entries = new TreeMap<>(((Admission.Admitted) admission).classes());
            entries.putAll(StandaloneTests.entries(classes.values()));
            ChildTraining.run(
                    process, ExaminationRequest.of(lab(classes), entries).order());
        }
    }

    /** The sections of the resource. The path of each is a class of the library that it needs. */
    private static List<SourceFile> sources() throws IOException {
        try (InputStream in = JUnitTraining.class.getResourceAsStream("junit-training.txt")) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^// needs "))
                    .skip(1)
                    .map(section -> section.split("\\R", 2))
                    .map(nameAndText -> SourceFile.of(nameAndText[0], nameAndText[1]))
                    .toList();
        }
    }

    private Lab lab(Map<String, byte[]> classes) {
        List<LabManifest.Test> tests = TestMethods.in(classes.keySet(), classes::get).stream()
                .map(test -> new LabManifest.Test(
                        test.method(),
                        "A",
                        test.title(),
                        LabManifest.Visibility.PUBLIC,
                        1,
                        1,
                        "",
                        LabManifest.Feedback.HINT,
                        List.of(),
                        test.method()))
                .toList();
        JUnitSettings settings = new JUnitSettings(
                List.of(),
                Map.of(),
                Set.of(),
                tests.stream()
                        .filter(test -> test.method().contains("#timed"))
                        .collect(Collectors.toMap(LabManifest.Test::id, _ -> TIMEOUT_FACTOR)),
                Map.of(),
                Map.of(),
                List.of(),
                JUnitSetup.DEFAULT.in(hasThreads ? JUnitRuntime.THREADS : JUnitRuntime.DETERMINISTIC));
        return new Lab(
                LabManifest.ofJUnit(
                        "training", "Training", "1", FUEL, List.of(), tests, List.of(), List.of(), settings),
                installation.home());
    }
}
