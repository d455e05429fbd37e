package dev.assay.grader.cli;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.GeneralCodingRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The map of the house: who may know whom. Labs are read as files, for they are on no class path of the grader. */
@DisplayName("In this house")
@Tag("slow")
@Tag("architecture")
class HouseTest {
    /** The line of the grader: a submission walks through these rooms from left to right. */
    private static final List<String> LINE =
            List.of("input.lab", "input.intake", "input.trace", "bytecode.compile", "bytecode.weave", "bytecode.admit",
                    "sandbox.examine", "rules.design", "core.score", "reports");

    /**
     * What takes the default language, charset or time zone, and has a variant that is told which. {@code
     * String.formatted} has none; for its sake all our processes begin with setting their defaults.
     */
    private static final Set<String> TAKES_DEFAULTS = Set.of(
            "java.util.Locale.getDefault()",
            "java.util.Locale.getDefault(java.util.Locale$Category)",
            "java.lang.String.toLowerCase()",
            "java.lang.String.toUpperCase()",
            "java.lang.String.format(java.lang.String, [Ljava.lang.Object;)",
            "java.io.PrintStream.printf(java.lang.String, [Ljava.lang.Object;)",
            "java.io.PrintStream.format(java.lang.String, [Ljava.lang.Object;)",
            "java.io.PrintWriter.printf(java.lang.String, [Ljava.lang.Object;)",
            "java.io.PrintWriter.format(java.lang.String, [Ljava.lang.Object;)",
            "java.util.Formatter.<init>()",
            "java.util.Formatter.<init>(java.lang.Appendable)",
            "java.text.Collator.getInstance()",
            "java.text.NumberFormat.getInstance()",
            "java.text.NumberFormat.getPercentInstance()",
            "java.text.DecimalFormat.<init>(java.lang.String)",
            "java.text.SimpleDateFormat.<init>(java.lang.String)",
            "java.text.BreakIterator.getCharacterInstance()",
            "java.text.BreakIterator.getLineInstance()",
            "java.text.BreakIterator.getWordInstance()",
            "java.time.format.DateTimeFormatter.ofPattern(java.lang.String)",
            "java.time.format.DateTimeFormatterBuilder.toFormatter()",
            "java.nio.charset.Charset.defaultCharset()",
            "java.lang.String.getBytes()",
            "java.lang.String.<init>([B)",
            "java.lang.String.<init>([B, int, int)",
            "java.io.ByteArrayOutputStream.toString()",
            "java.io.InputStreamReader.<init>(java.io.InputStream)",
            "java.io.OutputStreamWriter.<init>(java.io.OutputStream)",
            "java.io.FileReader.<init>(java.io.File)",
            "java.io.FileReader.<init>(java.lang.String)",
            "java.io.FileWriter.<init>(java.io.File)",
            "java.io.FileWriter.<init>(java.lang.String)",
            "java.io.PrintStream.<init>(java.io.OutputStream)",
            "java.io.PrintStream.<init>(java.io.OutputStream, boolean)",
            "java.io.PrintWriter.<init>(java.io.OutputStream)",
            "java.io.PrintWriter.<init>(java.io.OutputStream, boolean)",
            "java.util.Scanner.<init>(java.io.InputStream)",
            "java.lang.Process.inputReader()",
            "java.lang.Process.errorReader()",
            "java.lang.Process.outputWriter()",
            "java.util.TimeZone.getDefault()",
            "java.util.Calendar.getInstance()",
            "java.time.ZoneId.systemDefault()",
            "java.time.Clock.systemDefaultZone()",
            "java.time.LocalDate.now()",
            "java.time.LocalTime.now()",
            "java.time.LocalDateTime.now()",
            "java.time.OffsetDateTime.now()",
            "java.time.ZonedDateTime.now()");

    static final JavaClasses GRADER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.assay.grader");

    static final JavaClasses LABS = new ClassFileImporter().importPaths(outputsOfLabs());

    @Test
    @DisplayName("what student code sees depends on nothing but Java")
    void kit() {
        classes().that().resideInAPackage("dev.assay.kit..")
                .should().onlyDependOnClassesThat().resideInAnyPackage("dev.assay.kit..", "java..")
                .check(LABS);
    }

    @Test
    @DisplayName("the simulator knows the kit, and never who examines or is examined")
    void simulator() {
        classes().that().resideInAPackage("dev.assay.simulator..")
                .should().onlyDependOnClassesThat()
                .resideInAnyPackage("dev.assay.simulator..", "dev.assay.kit..", "java..", "javax.crypto..")
                .check(LABS);
    }

    @Test
    @DisplayName("the exam knows no lab, no grader and no JSON: it speaks in frames")
    void exam() {
        noClasses().that().resideInAPackage("dev.assay.exam..")
                .should().dependOnClassesThat()
                .resideInAnyPackage("dev.assay.labs..", "dev.assay.grader..", "com.google.gson..")
                .check(LABS);
    }

    @Test
    @DisplayName("the words between parent and child are plain Java, so that both can speak them")
    void protocol() {
        classes().that().resideInAPackage("dev.assay.exam.protocol..")
                .should().onlyDependOnClassesThat().resideInAnyPackage("dev.assay.exam.protocol..", "java..")
                .check(LABS);
    }

    @Test
    @DisplayName("the loopback network depends only on the JDK")
    void loopback() {
        classes().that().resideInAPackage("dev.assay.exam.child.loopback..")
                .should().onlyDependOnClassesThat()
                .resideInAnyPackage("dev.assay.exam.child.loopback..", "java..", "com.sun.management..")
                .check(LABS);
    }

    @Test
    @DisplayName("a lab's contract is made of the kit and itself, so a student can read all of it")
    void contract() {
        classes().that(describe("are in a lab's contract", type -> type.getSource().stream()
                        .anyMatch(source -> source.getUri().getPath().contains("/target/classes/dev/assay/labs/"))))
                .should().onlyDependOnClassesThat()
                .resideInAnyPackage("dev.assay.labs..", "dev.assay.kit..", "java..", "javax.crypto..")
                .check(LABS);
    }

    @Test
    @DisplayName("each room of the line knows the rooms before it and none behind it")
    void line() {
        for (int here = 0; here < LINE.size(); here++) {
            String[] behind =
                    LINE.subList(here + 1, LINE.size()).stream().map(HouseTest::room).toArray(String[]::new);
            if (behind.length > 0) {
                noClasses().that().resideInAPackage(room(LINE.get(here)))
                        .should().dependOnClassesThat().resideInAnyPackage(behind)
                        .allowEmptyShould(false)
                        .check(GRADER);
            }
        }
    }

    @Test
    @DisplayName("no room of the line knows who is beside it: not verify, mutate, skeleton, handout or publish, not"
            + " the command line")
    void besideTheLine() {
        noClasses().that().resideInAnyPackage(LINE.stream().map(HouseTest::room).toArray(String[]::new))
                .should().dependOnClassesThat()
                .resideInAnyPackage(
                        room("authoring.coverage"), room("authoring.solution"),
                        room("authoring.verify"), room("authoring.mutate"), room("authoring.skeleton"), room("authoring.handout"), room("publish"),
                        room("course"), room("questions"), room("explore"), room("cli"))
                .check(GRADER);
    }

    @Test
    @DisplayName("the sandbox knows nothing of labs, submissions and scores")
    void walls() {
        classes().that().resideInAPackage(room("sandbox.isolate"))
                .should().onlyDependOnClassesThat().resideInAnyPackage(room("sandbox.isolate"), room("input.io"), "java..")
                .check(GRADER);
    }

    @Test
    @DisplayName("what makes starts cheap knows nothing of what is started")
    void aot() {
        classes().that().resideInAPackage(room("bytecode.aot"))
                .should().onlyDependOnClassesThat().resideInAnyPackage(room("bytecode.aot"), room("input.io"), "java..")
                .check(GRADER);
    }

    @Test
    @DisplayName("only who starts children knows the sandbox, and who reports on it")
    void wallsAreKnownToFew() {
        noClasses().that().resideOutsideOfPackages(room("sandbox.isolate"), room("sandbox.examine"), room("reports"), room("cli"))
                .and().doNotHaveFullyQualifiedName("dev.assay.grader.core.Stages")
                .and().haveNameNotMatching(".*\\.RunReport(\\$.*)?")
                .should().dependOnClassesThat().resideInAPackage(room("sandbox.isolate"))
                .check(GRADER);
    }

    @Test
    @DisplayName("packages depend on each other in one direction, at every depth")
    void circles() {
        slices().matching("dev.assay.grader.(*)..").should().beFreeOfCycles().check(GRADER);
        slices().matching("dev.assay.(*)..").should().beFreeOfCycles().check(LABS);
        // These two packages are released API, so their classes cannot move.
        assertEquals(
                Set.of("dev.assay.simulator -> dev.assay.simulator.play", "dev.assay.simulator.play -> dev.assay.simulator"),
                dependenciesInCycles(LABS));
        assertEquals(Set.of(), dependenciesInCycles(GRADER));
    }

    /** Treats every package by itself, at any depth. With such slices, ArchUnit's rule reports only some of the cycles. */
    private static Set<String> dependenciesInCycles(JavaClasses classes) {
        Map<String, Set<String>> uses = new HashMap<>();
        classes.forEach(type -> type.getDirectDependenciesFromSelf().stream()
                .map(use -> use.getTargetClass().getBaseComponentType().getPackageName())
                .filter(used -> !used.equals(type.getPackageName()))
                .forEach(uses.computeIfAbsent(type.getPackageName(), name -> new HashSet<>())::add));
        Set<String> found = new TreeSet<>();
        uses.forEach((from, targets) -> targets.stream()
                .filter(to -> reaches(uses, to, from, new HashSet<>()))
                .forEach(to -> found.add(from + " -> " + to)));
        return found;
    }

    private static boolean reaches(Map<String, Set<String>> uses, String from, String to, Set<String> visited) {
        return from.equals(to) || visited.add(from)
                && uses.getOrDefault(from, Set.of()).stream().anyMatch(next -> reaches(uses, next, to, visited));
    }

    @Test
    @DisplayName("the grader knows labs by their manifests and children by their frames, never by their classes")
    void strangers() {
        noClasses().should().dependOnClassesThat(
                        resideInAnyPackage(
                                        "dev.assay.labs..", "dev.assay.kit..", "dev.assay.simulator..", "org.junit..")
                                .or(resideInAPackage("dev.assay.exam..")
                                        .and(not(resideInAPackage("dev.assay.exam.protocol..")))))
                .check(GRADER);
    }

    @Test
    @DisplayName("only the command line knows picocli")
    void picocli() {
        noClasses().that().resideOutsideOfPackage(room("cli"))
                .should().dependOnClassesThat().resideInAPackage("picocli..")
                .check(GRADER);
    }

    @Test
    @DisplayName("only the command line speaks to people")
    void voices() {
        // The compiler's process has a standard output too; it is how it answers us. So does a probe in a child.
        noClasses().that().resideOutsideOfPackage(room("cli")).and().doNotHaveSimpleName("CompilerMain")
                .and().doNotHaveSimpleName("CheckstyleMain")
                .and().doNotHaveSimpleName("BlockProbe").and().doNotHaveSimpleName("CallProbe")
                .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
                .check(GRADER);
    }

    @Test
    @DisplayName("a page is made of elements, which escape; nobody else puts markup together")
    void pages() {
        noClasses().that().resideInAPackage(room("reports.html"))
                .and().doNotHaveSimpleName("Element").and().doNotHaveSimpleName("HtmlPage")
                .and().doNotHaveSimpleName("Anchor")
                .should().dependOnClassesThat().haveFullyQualifiedName("java.lang.StringBuilder")
                .check(GRADER);
    }

    @Test
    @DisplayName("SHA-256, HTML escaping and XML writing each have one implementation")
    void plumbing() {
        noClasses().that().doNotHaveSimpleName("Sha256")
                .should().callMethod(MessageDigest.class, "getInstance", String.class)
                .check(GRADER);
        noClasses().should().dependOnClassesThat().haveNameMatching(
                        "org\\.jsoup\\.nodes\\.Entities|org\\.apache\\.commons\\..*\\.(DigestUtils|StringEscapeUtils)")
                .check(GRADER);
        noClasses().that().doNotHaveSimpleName("XmlText").and().doNotHaveSimpleName("XmlWriter")
                .should().dependOnClassesThat().haveNameMatching(".*\\.(XMLOutputFactory|TransformerFactory)")
                .check(GRADER);
    }

    @Test
    @DisplayName("nothing that can change hangs on a class")
    void statics() {
        fields().that().areStatic().should().beFinal().check(GRADER);
    }

    @Test
    @DisplayName("everybody has a name that says what they do")
    void names() {
        for (JavaClasses floor : List.of(GRADER, LABS)) {
            noClasses().should().haveNameMatching(".*(Util|Utils|Helper|Manager|Impl)").check(floor);
        }
    }

    @Test
    @DisplayName("nobody asks the machine for its language, its charset or its time zone")
    void defaults() {
        for (JavaClasses floor : List.of(GRADER, LABS)) {
            // Like the JDK class that it replaces, SimpleFormatter follows the defaults, which the test process sets.
            noClasses().that().doNotHaveFullyQualifiedName("dev.assay.simulator.fuel.environment.SimpleFormatter")
                    .should().accessTargetWhere(describe(
                            "takes what the machine is set to",
                            access -> TAKES_DEFAULTS.contains(access.getTarget().getFullName())))
                    .check(floor);
        }
    }

    private static String room(String name) {
        return "dev.assay.grader." + name + "..";
    }

    /** The classes of kit, simulator and exam, and of every lab all that it consists of: its tests are the lab. */
    private static List<Path> outputsOfLabs() {
        try (Stream<Path> modules = Files.walk(Checkout.root().resolve("labs"), 2)) {
            return modules
                    .flatMap(module -> Files.exists(module.resolve("lab.json"))
                            ? Stream.of("classes", "test-classes", "hidden-classes", "run-classes")
                                    .map(name -> module.resolve("target").resolve(name))
                            : Stream.of(module.resolve("target/classes")))
                    .filter(Files::isDirectory)
                    .toList();
        } catch (IOException e) {
            throw new IllegalStateException("labs/ cannot be listed", e);
        }
    }

    @Test
    @DisplayName("every violation of the simulator and of our labs has a statement that students can read")
    void statements() {
        noClasses().that().doNotHaveFullyQualifiedName("dev.assay.simulator.Violation")
                .and().resideOutsideOfPackage("dev.assay.exam..")
                .should().callConstructorWhere(describe("makes a violation of a plain string", call ->
                        call.getTargetOwner().getName().equals("dev.assay.simulator.Violation")))
                .orShould().dependOnClassesThat().haveFullyQualifiedName("dev.assay.exam.Expect")
                .check(LABS);
    }
}
