package dev.assay.grader.input.junit;

import dev.assay.grader.input.io.Resources;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** JUnit and the assertion libraries that come with Assay. Safe for use by several threads. */
public final class TestLibraries {
    /** The resource of a lab's contract jar that lists the file names of the libraries that its tests need. */
    public static final String LIST = "libraries.txt";

    /** The file name of the efficiency assertions. */
    public static final String EFFICIENCY = "assay-efficiency.jar";

    /** The file name of the code that runs the cases of console labs. */
    public static final String CASES = "assay-cases.jar";

    private static final Pattern JUNIT_5 = Pattern.compile("(junit-|opentest4j-|apiguardian-|jqwik-).*");

    /** Classes that run tests or change other classes. Student code may use only those that a lab lists by name. */
    public static final Pattern FRAMEWORK_CLASS =
            Pattern.compile("(junit|org/(junit|opentest4j|apiguardian|hamcrest|assertj"
                    + "|mockito|objenesis)|net/(jqwik|bytebuddy)|com/google/common/truth)/.*");

    /** For each kind of class that a test may name, the artifacts that it then needs besides JUnit 5. */
    private static final Map<Pattern, List<String>> NEEDS = Map.of(
            Pattern.compile("(junit|org/junit(?!/jupiter/|/platform/))/.*"),
            List.of("junit", "junit-vintage-engine", "hamcrest"),
            Pattern.compile("dev/assay/efficiency/.*"),
            List.of(EFFICIENCY),
            Pattern.compile("dev/assay/cases/.*"),
            List.of(CASES),
            Pattern.compile("org/hamcrest/.*"),
            List.of("hamcrest"),
            Pattern.compile("org/assertj/.*"),
            List.of("assertj-core"),
            Pattern.compile("org/assertj/.*(Soft|Assumptions).*"),
            List.of("byte-buddy"),
            Pattern.compile("org/mockito/.*"),
            List.of("mockito-core", "mockito-junit-jupiter", "byte-buddy", "byte-buddy-agent", "objenesis"),
            Pattern.compile("net/bytebuddy/.*|org/objenesis/.*"),
            List.of("byte-buddy", "byte-buddy-agent", "objenesis"),
            Pattern.compile("com/google/common/.*"),
            List.of("truth", "guava", "failureaccess", "junit", "hamcrest"));

    private static final Set<String> FOR_STUDENT_TESTS =
            Set.of("junit", "junit-vintage-engine", "hamcrest", "assertj-core");

    private final List<Path> optional;
    private final List<Path> classPath;
    private final ClassLoader finder;
    private final Map<String, Optional<byte[]>> known = new ConcurrentHashMap<>();

    /** The libraries of an installation. */
    public TestLibraries(Installation installation) {
        this(installation, List.of());
    }

    /** The same, followed by a lab's own jars. If these include JUnit, it replaces the installation's. */
    public TestLibraries(Installation installation, List<Path> more) {
        optional = LabTools.notReplaced(installation.testLibraries(), more);
        classPath = Stream.concat(
                        LabTools.notReplaced(installation.childJars(), more).stream()
                                .filter(jar -> JUNIT_5.matcher(fileName(jar)).matches()),
                        Stream.concat(optional.stream(), more.stream()))
                .toList();
        // Lombok's classes exist only while sources are compiled.
        finder = new URLClassLoader(
                classPath.stream()
                        .filter(jar -> !LabTools.isLombok(jar))
                        .map(TestLibraries::url)
                        .toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
    }

    /** The jars that tests are compiled against. */
    public List<Path> classPath() {
        return classPath;
    }

    /** The class file of a class of these libraries or of the JDK, by internal name; null if there is none. */
    public byte[] classFile(String name) {
        return known.computeIfAbsent(name, this::read).orElse(null);
    }

    private Optional<byte[]> read(String name) {
        return Resources.classFile(finder, name);
    }

    /** The text of the {@link #LIST} for code with these class files, which also imports these internal names. */
    public String listFor(Collection<byte[]> tests, Collection<String> imported) {
        Set<String> named = new TreeSet<>(imported);
        tests.forEach(bytes -> named.addAll(ClassReferences.of(bytes)));
        Set<String> artifacts = NEEDS.entrySet().stream()
                .filter(need -> named.stream().anyMatch(need.getKey().asMatchPredicate()))
                .flatMap(need -> need.getValue().stream())
                .collect(Collectors.toSet());
        return optional.stream()
                .map(TestLibraries::fileName)
                .filter(name -> artifacts.contains(artifact(name)))
                .map(name -> name + "\n")
                .collect(Collectors.joining());
    }

    /**
     * The jars that a lab's tests need besides JUnit 5; none unless it is a JUnit lab.
     *
     * @throws InvalidLab if the installation lacks one of them
     */
    public static List<Path> neededBy(Lab lab, Installation installation) {
        if (!lab.manifest().has(Capability.LINKED_TESTS)) {
            return List.of();
        }
        return listed(TestJar.read(lab.contractJar()))
                .map(needed -> installation.testLibraries().stream()
                        .filter(jar -> artifact(fileName(jar)).equals(artifact(needed)))
                        .findFirst()
                        .orElseThrow(() -> new InvalidLab(
                                List.of("%s needs %s, which is missing in %s; use a complete installation of Assay"
                                        .formatted(
                                                lab.manifest().id(),
                                                needed,
                                                installation.home().resolve(Installation.TEST_LIBRARIES))))))
                .toList();
    }

    /** The same, and in a lab with goals also JUnit 4 and AssertJ, which students' tests may always use. */
    public static List<Path> withThoseForStudentTests(Lab lab, Installation installation) {
        List<Path> needed = neededBy(lab, installation);
        return LabTools.notReplaced(installation.testLibraries(), LabTools.of(lab)).stream()
                .filter(jar -> needed.contains(jar)
                        || (!lab.stated().goals().isEmpty() && FOR_STUDENT_TESTS.contains(artifact(fileName(jar)))))
                .toList();
    }

    /** Whether the JUnit lab with this contract jar has efficiency assertions. */
    public static boolean assertsEfficiency(TestJar contract) {
        return listed(contract).anyMatch(EFFICIENCY::equals);
    }

    private static Stream<String> listed(TestJar contract) {
        return new String(contract.resources().getOrDefault(LIST, new byte[0]), StandardCharsets.UTF_8).lines();
    }

    /** Whether a JUnit lab has property tests. */
    public static boolean needsJqwik(Lab lab) {
        return Stream.of(lab.publicJar(), lab.hiddenJar())
                .flatMap(jar -> TestJar.read(jar).sources().values().stream())
                .anyMatch(text -> text.contains("net.jqwik."));
    }

    private static String artifact(String fileName) {
        return fileName.replaceFirst("-\\d.*", "");
    }

    private static String fileName(Path jar) {
        return jar.getFileName().toString();
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(jar + " cannot be opened", e);
        }
    }
}
