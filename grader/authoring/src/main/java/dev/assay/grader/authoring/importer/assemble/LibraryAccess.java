package dev.assay.grader.authoring.importer.assemble;

import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.grader.authoring.importer.assemble.ProjectLibraries.MainClassPath;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.authoring.importer.libraries.TestHelperJar;
import dev.assay.grader.core.pack.JUnitBuild;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.JdkNames;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.ProjectSettings;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What student code may use of a lab's libraries. In the standard runtime, students get all libraries of the main code.
 *
 * <p>The other runtimes promise more, and a library acts for its caller. There, students get each package of a declared
 * library in which nothing leads to reflection. Of the other packages, they get the classes that the solution uses. If one
 * of these lets its caller choose what to reflect on, that limit would protect nothing, and they get the whole library.
 */
public final class LibraryAccess {
    /** The value of {@code --allow} that stands for all libraries of the main code. */
    public static final String LIBRARIES = "libraries";

    private static final Pattern REFLECTION = Pattern.compile(
            "java/lang/reflect/(Field|Method|Constructor|AccessibleObject|Proxy)"
                    + "|java/io/Object(In|Out)putStream|java/net/URLClassLoader|java/beans/(XML|Expr|Statement).*|sun/.*|javax/script/.*");

    private static final Pattern MEMBER =
            Pattern.compile("java/lang/reflect/(Field|Method|Constructor|Executable|AccessibleObject)");

    /** These only compare their arguments. The other test libraries use reflection for their callers. */
    private static final Pattern ASSERTIONS = Pattern.compile(
            "org/junit/(\\w+|function/\\w+|jupiter/api/(function/)?\\w+)|junit/framework/\\w+|org/opentest4j/\\w+");

    private static final int MAX_LINE_CHARACTERS = 2_000;

    private final Function<String, byte[]> library;

    /** The classes of the main code's jars, by file name, without those that {@link #withHelpers} closes. */
    private final Map<String, Set<String>> jars = new TreeMap<>();

    private final Map<String, TestHelperJar> withHelpers = new TreeMap<>();

    /** The library classes that use reflection, directly or through others. */
    private final Set<String> leadingToReflection = new HashSet<>();

    private final Map<String, ClassModel> models = new HashMap<>();
    private final Set<String> declared = new TreeSet<>();
    private final Set<String> whole = new TreeSet<>();
    private final Set<String> allowed = new TreeSet<>();
    private final Set<String> reflective = new TreeSet<>();
    private final Set<String> missing = new TreeSet<>();
    private final Map<String, String> excluded = new TreeMap<>();
    private final List<String> notGiven = new ArrayList<>();
    private final List<String> undeclaredUnused = new ArrayList<>();
    private final boolean isStandard;

    /**
     * What an import asks for.
     *
     * @param allowed the values of {@code --allow}
     * @param isNeeded tells whether the tests may load a class
     * @param wasLoaded tells whether they were seen to load it, perhaps by a computed name
     */
    public record Demand(
            JUnitRuntime runtime,
            List<String> allowed,
            Predicate<String> isNeeded,
            Predicate<String> wasLoaded,
            MainClassPath main) {
        /** A project with the undeclared jars that students get. An update adds none unless it is asked to. */
        public JUnitSources withUndeclaredJars(JUnitSources project, Optional<JUnitSetup> earlier) {
            ProjectSettings settings = project.setup().project();
            List<String> given = main.undeclared().stream()
                    .filter(_ -> Capability.UNMODIFIED_LIBRARIES.isOf(Optional.of(runtime)))
                    .filter(jar -> earlier.isEmpty()
                            || allowed.contains(LIBRARIES)
                            || earlier.get().project().mainLibraries().contains(jar))
                    .toList();
            return project.with(project.libraries(), project.setup().with(settings.withMainLibraries(given)));
        }
    }

    /**
     * Decides what a lab allows.
     *
     * @param mainLibraries the jars of the main code that the solution does not use
     * @param earlier the setup of a lab that is updated, whose access widens only as far as the demand allows
     * @throws InvalidLab if the demand allows something that neither the JDK nor a library has
     */
    public LibraryAccess(JUnitBuild build, List<String> mainLibraries, Optional<JUnitSetup> earlier, Demand demand)
            throws IOException {
        library = name -> build.libraries().get(name + ".class");
        isStandard = Capability.UNMODIFIED_LIBRARIES.isOf(Optional.of(demand.runtime()));
        requireKnown(demand.allowed(), libraryClasses(build).toList());
        demand.allowed().stream().filter(entry -> !entry.equals(LIBRARIES)).forEach(allowed::add);
        earlier.ifPresent(old -> allowed.addAll(old.libraryClasses()));
        if (allowed.contains(JUnitSetup.ALL)) {
            return;
        }
        findReflection(build);
        List<String> ofSolution = named(build.reference().values())
                .filter(name -> library.apply(name) != null)
                .toList();
        List<String> mentioned =
                named(tested(build)).filter(name -> library.apply(name) != null).toList();
        Set<String> reached = ClassReferences.closure(ofSolution, library).keySet();
        Set<String> idle = new TreeSet<>();
        Set<String> driverJars = new HashSet<>();
        for (Path jar : build.usedLibraries()) {
            String file = jar.getFileName().toString();
            List<String> classes = ProjectLibraries.classes(jar).stream()
                    .filter(name -> !name.startsWith("META-INF/") && library.apply(name) != null)
                    .toList();
            if (classes.stream().noneMatch(demand.isNeeded())) {
                idle.addAll(classes);
            }
            List<String> drivers = Stream.of(EmbeddedDatabase.values())
                    .map(EmbeddedDatabase::driver)
                    .filter(classes::contains)
                    .toList();
            if (allowed.contains(JUnitSetup.JDBC) && !drivers.isEmpty()) {
                // A driver's tools can run any code, so students get only the classes that the solution uses.
                drivers.forEach(driver -> allowed.add(shown(driver)));
                driverJars.add(file);
                continue;
            }
            boolean isOnMainClassPath = demand.main().jars().contains(file)
                    && !demand.main().excluded().containsKey(file);
            if (mainLibraries.contains(file)
                    || !Collections.disjoint(reached, classes)
                    || (isStandard && isOnMainClassPath)) {
                // A jar that the solution does not use may be a tool for tests, whose reflection students do not need.
                boolean isUnused = Collections.disjoint(reached, classes);
                Optional<TestHelperJar> divided = TestHelperJar.of(
                        jar,
                        classes,
                        build,
                        reached,
                        name -> demand.wasLoaded().test(name) || (isUnused && leadingToReflection.contains(name)));
                divided.ifPresent(found -> withHelpers.put(file, found));
                jars.put(file, divided.map(TestHelperJar::open).orElseGet(() -> new TreeSet<>(classes)));
            }
        }
        excluded.putAll(demand.main().excluded());
        excluded.keySet().removeAll(jars.keySet());
        excluded.keySet().removeAll(driverJars);
        demand.main().undeclared().stream()
                .filter(jar -> !jars.containsKey(jar) && !driverJars.contains(jar))
                .forEach(notGiven::add);
        demand.main().undeclared().stream()
                .filter(jar -> jars.containsKey(jar) && Collections.disjoint(reached, jars.get(jar)))
                .forEach(undeclaredUnused::add);
        declared.addAll(mainLibraries);
        jarsWith(ofSolution).forEach(declared::add);
        // A library that no test runs is not worth the risk of its reflection.
        List<String> used = mentioned.stream()
                .filter(name -> !idle.contains(name)
                        || earlier.filter(old -> old.allows(name)).isPresent()
                        || !leadingToReflection.contains(name))
                .toList();
        List<String> ofTests = isStandard ? testLibrariesOf(build) : List.of();
        Stream.concat(
                        ofTests.stream().filter(ASSERTIONS.asMatchPredicate().negate()),
                        used.stream().filter(leadingToReflection::contains))
                .forEach(name -> reflective.add(shown(name)));
        if (isStandard && (earlier.isEmpty() || demand.allowed().contains(LIBRARIES))) {
            allowWholeJars(build);
            Stream.concat(ofTests.stream(), used.stream())
                    .filter(name -> !isAllowed(name) || ofTests.contains(name))
                    .forEach(name -> allowed.add(shown(name)));
            return;
        }
        if (earlier.isPresent()) {
            Stream.concat(ofTests.stream(), used.stream())
                    .filter(name -> !isAllowed(name))
                    .forEach(name -> missing.add(shown(name)));
            return;
        }
        Set<String> stated = Set.copyOf(allowed);
        findWholeLibraries(used);
        packages(whole).forEach(allowed::add);
        Set<String> closed =
                leadingToReflection.stream().map(LibraryAccess::packageOf).collect(Collectors.toSet());
        List<String> offered = jars.keySet().stream()
                .filter(jar -> packages(List.of(jar)).noneMatch(closed::contains)
                        || !Collections.disjoint(jars.get(jar), used))
                .toList();
        Stream.concat(packages(offered), used.stream().map(LibraryAccess::packageOf))
                .filter(all -> !closed.contains(all))
                .forEach(allowed::add);
        used.forEach(name -> allowed.add(allowed.contains(packageOf(name)) ? packageOf(name) : shown(name)));
        withHelpers
                .values()
                .forEach(jar -> jar.closed().forEach(name -> {
                    if (!stated.contains(packageOf(name)) && allowed.remove(packageOf(name))) {
                        Stream.concat(jars.values().stream().flatMap(Set::stream), used.stream())
                                .filter(other -> packageOf(other).equals(packageOf(name)))
                                .forEach(other -> allowed.add(shown(other)));
                    }
                }));
    }

    /**
     * Checks the values of {@code --allow}.
     *
     * @param classes the internal names of the libraries' classes
     * @throws InvalidLab if a value names nothing of the JDK or of these libraries
     */
    static void requireKnown(List<String> entries, Collection<String> classes) {
        for (String entry : entries) {
            boolean isKnown = List.of(JUnitSetup.ALL, JUnitSetup.JDBC, JUnitSetup.JDBC_ROUTINES, LIBRARIES)
                            .contains(entry)
                    || JdkNames.has(entry)
                    || classes.stream().anyMatch(name -> entry.equals(shown(name)) || entry.equals(packageOf(name)));
            if (!isKnown) {
                throw new InvalidLab(List.of(
                        ("--allow %s: neither the JDK nor a library that students get has this. Give the full name of a top-level"
                                        + " class, such as java.lang.reflect.Proxy, a package followed by .*, or the word libraries or all")
                                .formatted(entry)));
            }
        }
    }

    /** A package that a jar shares with one that students may not use is listed class by class. */
    private void allowWholeJars(JUnitBuild build) {
        Set<String> offered = jars.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        Set<String> shared = libraryClasses(build)
                .filter(name -> !offered.contains(name))
                .map(LibraryAccess::packageOf)
                .collect(Collectors.toSet());
        offered.forEach(name -> allowed.add(shared.contains(packageOf(name)) ? shown(name) : packageOf(name)));
    }

    private static Stream<String> libraryClasses(JUnitBuild build) {
        return build.libraries().keySet().stream()
                .filter(path -> path.endsWith(".class") && !path.startsWith("META-INF/"))
                .map(path -> path.substring(0, path.lastIndexOf('.')));
    }

    private boolean isAllowed(String name) {
        return allowed.contains(shown(name)) || allowed.contains(packageOf(name));
    }

    private void findReflection(JUnitBuild build) {
        Map<String, List<String>> users = new HashMap<>();
        build.libraries().forEach((path, bytes) -> {
            if (path.endsWith(".class") && !path.startsWith("META-INF/")) {
                String user = path.substring(0, path.lastIndexOf('.'));
                ClassReferences.of(bytes).stream()
                        .filter(name -> !MEMBER.matcher(name).matches() || findsOrUsesMembers(user))
                        .forEach(name -> users.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(user));
            }
        });
        Deque<String> next = new ArrayDeque<>();
        users.keySet().stream().filter(REFLECTION.asMatchPredicate()).forEach(next::add);
        while (!next.isEmpty()) {
            users.getOrDefault(next.pop(), List.of()).stream()
                    .filter(leadingToReflection::add)
                    .forEach(next::add);
        }
    }

    /** Reading the name and the types of a member that the caller passes in, as ASM does, gives no access to it. */
    private boolean findsOrUsesMembers(String name) {
        for (PoolEntry entry : parse(name).constantPool()) {
            if (entry instanceof MemberRefEntry used
                    && library.apply(used.owner().asInternalName()) == null) {
                boolean describes = used.name().stringValue().matches("get(Name|Type|ReturnType|ParameterTypes)");
                if (!describes
                        && MEMBER.matcher(used.owner().asInternalName() + used.type())
                                .find()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A library includes the jars that its class needs, and those that extend it, as Jackson's formats do. */
    private void findWholeLibraries(List<String> used) {
        Map<String, CallerReflection> analyses = new HashMap<>();
        Function<String, CallerReflection> analyze = jar ->
                new CallerReflection(jars.get(jar).stream().map(this::parse).toList());
        List<String> offering = withSupertypes(used)
                .distinct()
                .filter(name -> jarsWith(List.of(name))
                        .anyMatch(jar -> analyses.computeIfAbsent(jar, analyze).isOfferedBy(name)))
                .toList();
        jarsWith(ClassReferences.closure(offering, library).keySet()).forEach(whole::add);
        Set<String> base =
                jarsWith(offering).flatMap(jar -> jars.get(jar).stream()).collect(Collectors.toSet());
        jars.keySet().stream()
                .filter(jar -> !base.isEmpty() && withSupertypes(jars.get(jar)).anyMatch(base::contains))
                .forEach(whole::add);
    }

    /** The value of {@code libraryClasses} in lab.json. */
    public List<String> allowed() {
        return List.copyOf(allowed);
    }

    /** Says what is allowed, what that risks, and how to allow more. */
    public void report(Notes notes) {
        if (!missing.isEmpty() && isStandard) {
            notes.addCause(
                    "An update never widens access to libraries unasked. The solution needs %s. To allow that, update again with --allow %s"
                            .formatted(Notes.list(List.copyOf(missing)), LIBRARIES));
        } else if (!missing.isEmpty()) {
            notes.addCause(
                    "An update never widens access to libraries. If student code needs %s, as the solution does, put this line into lab.json and update again:\n%s"
                            .formatted(Notes.list(List.copyOf(missing)), lineWith(missing.stream())));
        }
        withHelpers.forEach((file, jar) -> notes.addWarning(describe(file, jar)));
        if (isStandard) {
            reportJars(notes);
            return;
        }
        if (!allowed.isEmpty()) {
            notes.add("Student code may use these parts of the libraries; see `libraryClasses` in lab.json: "
                    + Notes.list(allowed()));
        }
        if (!reflective.isEmpty()) {
            notes.add(
                    "Warning: these library classes use reflection, so a student might forge a result or read hidden tests through them: "
                            + Notes.list(List.copyOf(reflective)));
        }
        if (!whole.isEmpty()) {
            notes.add(
                    "These whole libraries are allowed, because a class that the solution uses already lets its caller choose what to reflect on: %s\nReflection can get around the allow-list, so only the operating system's sandbox confines such code (docs/reference/security.md)."
                            .formatted(String.join(", ", whole)));
        }
        List<String> restricted = jars.keySet().stream()
                .filter(jar -> declared.contains(jar)
                        && !withHelpers.containsKey(jar)
                        && !packages(List.of(jar)).allMatch(allowed::contains))
                .toList();
        if (!restricted.isEmpty()) {
            String line = lineWith(packages(restricted));
            notes.add(
                    "Submissions compile against all of %s, but a test fails if it reaches a class that is not allowed. If a library has any class that uses reflection, an import limits it by what the tested solution uses. To allow the rest of these libraries, including such classes, %s"
                            .formatted(
                                    Notes.list(restricted),
                                    line.length() <= MAX_LINE_CHARACTERS
                                            ? "put this line into lab.json:\n" + line
                                            : "add their packages to `libraryClasses` in lab.json: "
                                                    + Notes.list(packages(restricted)
                                                            .distinct()
                                                            .sorted()
                                                            .toList())));
        }
    }

    private String describe(String file, TestHelperJar jar) {
        Map<Boolean, List<String>> classes = Stream.concat(jar.open().stream(), jar.closed().stream())
                .filter(name -> !name.contains("$"))
                .collect(Collectors.partitioningBy(
                        this::isAllowed, Collectors.mapping(LibraryAccess::shown, Collectors.toList())));
        String open = classes.get(true).isEmpty() ? "none of its classes" : Notes.list(classes.get(true));
        String text =
                "%s has test helpers, so it is allowed class by class. Student code may use %s.".formatted(file, open);
        return classes.get(false).isEmpty()
                ? text
                : text
                        + "\nIt may not use %s. If a correct solution may need one, %s."
                                .formatted(
                                        Notes.list(classes.get(false)),
                                        isStandard
                                                ? "update with --allow CLASS"
                                                : "add it to `libraryClasses` in lab.json");
    }

    private void reportJars(Notes notes) {
        Map<Boolean, List<String>> isWhole = jars.keySet().stream()
                .filter(jar ->
                        !withHelpers.containsKey(jar) || !jars.get(jar).stream().allMatch(this::isAllowed))
                .collect(Collectors.partitioningBy(jar -> jars.get(jar).stream().allMatch(this::isAllowed)));
        if (!isWhole.get(true).isEmpty()) {
            notes.add("Student code may use all of these libraries: " + Notes.list(isWhole.get(true)));
        }
        excluded.keySet().stream()
                .collect(Collectors.groupingBy(excluded::get, TreeMap::new, Collectors.toList()))
                .forEach((reason, names) -> notes.add(
                        "Student code may not use these libraries (%s): %s".formatted(reason, Notes.list(names))));
        if (!undeclaredUnused.isEmpty()) {
            notes.addWarning(
                    "Students get these jars, although the solution does not use them. Remove any that they must not have, and import again: "
                            + String.join(", ", undeclaredUnused));
        }
        List<String> limited =
                Stream.concat(isWhole.get(false).stream(), notGiven.stream()).toList();
        if (!limited.isEmpty()) {
            notes.addWarning(
                    "Student code may not use all of %s, which can cost students points. To allow all libraries of the main code, update again with --allow %s"
                            .formatted(Notes.list(limited), LIBRARIES));
        }
        Stream<String> reflectiveJars = jars.keySet().stream()
                .filter(jar ->
                        jars.get(jar).stream().anyMatch(name -> isAllowed(name) && leadingToReflection.contains(name)));
        Stream<String> otherClasses = reflective.stream()
                .filter(name ->
                        jarsWith(List.of(name.replace('.', '/'))).findAny().isEmpty());
        List<String> risky = Stream.concat(reflectiveJars, otherClasses).toList();
        if (!risky.isEmpty()) {
            notes.addWarning(
                    "Warning: these libraries use reflection, so a student might forge a result or read hidden tests through them: %s\nTo narrow what students may use, remove entries from `libraryClasses` in lab.json (docs/reference/security.md)."
                            .formatted(Notes.list(risky)));
        }
    }

    private String lineWith(Stream<String> more) {
        return Stream.concat(allowed.stream(), more)
                .distinct()
                .sorted()
                .collect(Collectors.joining("\", \"", "\"libraryClasses\": [\"", "\"],"));
    }

    private Stream<String> jarsWith(Collection<String> classes) {
        return jars.keySet().stream().filter(jar -> !Collections.disjoint(classes, jars.get(jar)));
    }

    private Stream<String> packages(Collection<String> files) {
        return files.stream().flatMap(jar -> jars.get(jar).stream()).map(LibraryAccess::packageOf);
    }

    private Stream<String> withSupertypes(Collection<String> classes) {
        return classes.stream().flatMap(name -> CallerReflection.withSupertypes(name, this::parse));
    }

    private ClassModel parse(String name) {
        return library.apply(name) == null
                ? null
                : models.computeIfAbsent(name, _ -> ClassFile.of().parse(library.apply(name)));
    }

    private static String shown(String name) {
        return name.replaceFirst("\\$.*", "").replace('/', '.');
    }

    private static String packageOf(String name) {
        return shown(name).replaceFirst("[^.]*$", "*");
    }

    private static Stream<String> named(Collection<byte[]> classes) {
        return classes.stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .distinct();
    }

    /** The top-level classes of JUnit, Mockito and the like that the tested part of the solution uses. */
    private static List<String> testLibrariesOf(JUnitBuild build) {
        return named(tested(build))
                .filter(TestLibraries.FRAMEWORK_CLASS.asMatchPredicate())
                .map(name -> name.replaceFirst("\\$.*", ""))
                .distinct()
                .toList();
    }

    public static boolean testsUseMockito(JUnitBuild build) {
        return named(build.publicTests().with(build.hiddenTests()).classes().values())
                .anyMatch(name -> name.startsWith("org/mockito/"));
    }

    /** The classes of the solution that the tests can reach. */
    public static Collection<byte[]> tested(JUnitBuild build) {
        List<String> roots = named(
                        build.publicTests().with(build.hiddenTests()).classes().values())
                .toList();
        Collection<byte[]> reached = ClassReferences.closure(
                        roots, name -> build.reference().get(name.replace('/', '.')))
                .values();
        // Tests that name no class find them by reflection.
        return reached.isEmpty() ? build.reference().values() : reached;
    }

    public static boolean usesReflection(Collection<byte[]> classes) {
        return named(classes).anyMatch(REFLECTION.asMatchPredicate());
    }
}
