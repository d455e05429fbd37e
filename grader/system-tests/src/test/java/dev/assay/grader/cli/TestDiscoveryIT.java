package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.junit.TestMethods;
import dev.assay.grader.input.lab.Installation;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Assay reads from class files the same tests and tags that JUnit's own discovery finds by reflection. */
class TestDiscoveryIT {
    private static final int HIERARCHIES = Integer.getInteger("assay.hierarchies", 60);

    @TempDir
    Path folder;

    @Test
    void generatedHierarchiesHaveTheTestsAndTagsThatJUnitFinds() throws Exception {
        List<Path> libraries = new TestLibraries(Installation.fromSystemProperties()).classPath();
        int compared = 0;
        try (Compiler compiler = PreparedCache.compiler();
                URLClassLoader junit = loader(libraries, TestDiscoveryIT.class.getClassLoader())) {
            for (int seed = 0; seed < HIERARCHIES; seed++) {
                Map<String, String> sources = TestHierarchies.generate(seed);
                List<SourceFile> files = Stream.concat(
                                sources.entrySet().stream(), TestHierarchies.SHARED.entrySet().stream())
                        .map(source -> SourceFile.of(source.getKey(), source.getValue()))
                        .toList();
                if (compiler.compileLab(files, libraries) instanceof Compiled.Classes compiled) {
                    Map<String, List<Set<String>>> expected =
                            ofJUnit(compiled.bytes(), junit, folder.resolve("s" + seed));
                    Map<String, Set<String>> found = ofAssay(compiled.bytes());
                    Set<String> different = new TreeSet<>(expected.keySet());
                    different.addAll(found.keySet());
                    // A package-private test is not overridden in another package. Assay runs both methods as one test.
                    different.removeIf(test -> expected.getOrDefault(test, List.of()).stream()
                            .anyMatch(tags -> tags.equals(found.get(test))));
                    assertEquals(
                            List.of(),
                            different.stream()
                                    .map(test -> "%s: JUnit %s, Assay %s"
                                            .formatted(test, expected.get(test), found.get(test)))
                                    .toList(),
                            "seed " + seed + "\n" + String.join("", sources.values()));
                    compared += expected.size();
                }
            }
        }
        assertTrue(compared > 5 * HIERARCHIES, "only " + compared + " tests were compared");
    }

    private static Map<String, Set<String>> ofAssay(Map<String, byte[]> classes) {
        List<String> names =
                classes.keySet().stream().map(name -> name.replace('.', '/')).toList();
        return TestMethods.in(names, name -> classes.get(name.replace('/', '.'))).stream()
                .collect(Collectors.toMap(
                        TestMethod::method, test -> test.groups().tags()));
    }

    private static URLClassLoader loader(List<Path> classPath, ClassLoader parent) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), parent);
    }

    private static Map<String, List<Set<String>>> ofJUnit(Map<String, byte[]> classes, ClassLoader junit, Path root)
            throws Exception {
        for (Map.Entry<String, byte[]> type : classes.entrySet()) {
            Path file = root.resolve(type.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, type.getValue());
        }
        Map<String, List<Set<String>>> tests = new TreeMap<>();
        try (URLClassLoader loader = loader(List.of(Files.createDirectories(root)), junit)) {
            LauncherDiscoveryRequestBuilder request =
                    LauncherDiscoveryRequestBuilder.request().enableImplicitConfigurationParameters(false);
            for (String name : classes.keySet()) {
                Class<?> type = loader.loadClass(name);
                if (!type.isMemberClass() || Modifier.isStatic(type.getModifiers())) {
                    request.selectors(DiscoverySelectors.selectClass(type));
                }
            }
            for (String engine : List.of(
                    "org.junit.jupiter.engine.JupiterTestEngine", "org.junit.vintage.engine.VintageTestEngine")) {
                TestEngine instance = loader.loadClass(engine)
                        .asSubclass(TestEngine.class)
                        .getConstructor()
                        .newInstance();
                LauncherConfig only = LauncherConfig.builder()
                        .enableTestEngineAutoRegistration(false)
                        .addTestEngines(instance)
                        .build();
                TestPlan plan = LauncherFactory.create(only).discover(request.build());
                plan.getRoots().forEach(node -> collect(plan, node, "", tests));
            }
        }
        return tests;
    }

    private static void collect(TestPlan plan, TestIdentifier node, String path, Map<String, List<Set<String>>> tests) {
        TestSource source = node.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            // JUnit 3 reports a class without tests as a failing test of its own.
            if (!method.getClassName().startsWith("junit.")) {
                tests.computeIfAbsent(path + "#" + method.getMethodName(), _ -> new ArrayList<>())
                        .add(node.getTags().stream().map(TestTag::getName).collect(Collectors.toSet()));
            }
            return;
        }
        String inner = path;
        if (source instanceof ClassSource type) {
            Class<?> outer = type.getJavaClass().getEnclosingClass();
            boolean isPlain =
                    path.isEmpty() || (outer != null && outer.getName().equals(path));
            inner = isPlain ? type.getClassName() : path + "/" + type.getClassName();
        }
        for (TestIdentifier child : plan.getChildren(node)) {
            collect(plan, child, inner, tests);
        }
    }
}
