package dev.assay.grader.importer.assemble;

import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.junit.TestLibraries;
import dev.assay.grader.pack.JUnitBuild;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * What student code may use of a lab's libraries. A library acts for its caller, so students get a whole package only if
 * nothing in it leads to reflection. Otherwise they get the classes that the solution uses.
 *
 * @param allowed as in lab.json
 * @param reflective those of the allowed classes that lead to reflection
 */
public record LibraryAccess(List<String> allowed, List<String> reflective) {
    private static final Pattern REFLECTION = Pattern.compile(
            "java/lang/reflect/(Field|Method|Constructor|AccessibleObject|Proxy)"
                    + "|java/io/(FileDescriptor|Object(In|Out)putStream)|java/net/URLClassLoader|java/beans/(XML|Expr|Statement).*|sun/.*|javax/script/.*");

    /** These only compare their arguments. The other test libraries use reflection for their callers. */
    private static final Pattern ASSERTIONS = Pattern.compile(
            "org/junit/(\\w+|function/\\w+|jupiter/api/(function/)?\\w+)|junit/framework/\\w+|org/opentest4j/\\w+");

    public static LibraryAccess of(JUnitBuild build) {
        Function<String, byte[]> library = name -> build.libraries().get(name + ".class");
        Set<String> allowed = new TreeSet<>();
        Set<String> reflective = new TreeSet<>();
        Map<String, Boolean> isSafePackage = new HashMap<>();
        for (String name : testLibrariesOf(build)) {
            allowed.add(name.replace('/', '.'));
            if (!ASSERTIONS.matcher(name).matches()) {
                reflective.add(name.replace('/', '.'));
            }
        }
        tested(build).stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .distinct()
                .filter(name -> library.apply(name) != null)
                .forEach(name -> {
                    String folder = name.substring(0, name.lastIndexOf('/') + 1);
                    String shown = name.replaceFirst("\\$.*", "").replace('/', '.');
                    boolean isSafe = isSafePackage.computeIfAbsent(
                            folder,
                            _ -> !usesReflection(ClassReferences.closure(
                                            build.libraries().keySet().stream()
                                                    .filter(path -> path.startsWith(folder))
                                                    .map(path -> path.replace(".class", ""))
                                                    .toList(),
                                            library)
                                    .values()));
                    allowed.add(isSafe ? folder.replace('/', '.') + "*" : shown);
                    if (!isSafe
                            && usesReflection(ClassReferences.closure(List.of(name), library)
                                    .values())) {
                        reflective.add(shown);
                    }
                });
        return new LibraryAccess(List.copyOf(allowed), List.copyOf(reflective));
    }

    /** The top-level classes of JUnit, Mockito and the like that the tested part of the solution uses. */
    public static List<String> testLibrariesOf(JUnitBuild build) {
        return tested(build).stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .filter(TestLibraries.FRAMEWORK_CLASS.asMatchPredicate())
                .map(name -> name.replaceFirst("\\$.*", ""))
                .distinct()
                .toList();
    }

    public static boolean testsUseMockito(JUnitBuild build) {
        return build.publicTests().with(build.hiddenTests()).classes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .anyMatch(name -> name.startsWith("org/mockito/"));
    }

    /** The classes of the solution that the tests can reach. */
    private static Collection<byte[]> tested(JUnitBuild build) {
        List<String> roots = build.publicTests().with(build.hiddenTests()).classes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .toList();
        Collection<byte[]> reached = ClassReferences.closure(
                        roots, name -> build.reference().get(name.replace('/', '.')))
                .values();
        // Tests that name no class find them by reflection.
        return reached.isEmpty() ? build.reference().values() : reached;
    }

    public static boolean usesReflection(Collection<byte[]> classes) {
        return classes.stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .anyMatch(REFLECTION.asMatchPredicate());
    }
}
