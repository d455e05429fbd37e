package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.junit.TestLibraries;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A student loses only the tests that a mistake affects, and a cheat loses those that it fools. */
@Tag("slow")
class HonestSlipsIT {
    private static final String HASH_CODE = "public int hashCode() { return 31 * top + bottom; }";

    @TempDir
    static Path folder;

    private static Map<String, String> project;
    private static Lab lab;
    private static Grader grader;
    private static Grader warmGrader;
    private static Examiner warmExaminer;
    private static Compiler compiler;

    @BeforeAll
    static void importLab() throws Exception {
        project = JUnitProject.files(Files.readString(JUnitProject.RESOURCES.resolve("slips-project.txt")));
        JUnitProject.write(folder.resolve("project"), project);
        Program.Result result = new Program(folder).run("new-lab", "slips", "--from", "project", "--dir", "pack");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        Installation program = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));
        lab = program.labFolders().lab("slips");
        AotCaches caches = PreparedCache.existing();
        compiler = PreparedCache.compiler();
        Examiner examiner = Examiner.on(program, caches, _ -> {});
        grader = new Grader(program, caches, compiler, examiner);
        // Honest solutions may share a test process. Cheats get new ones, as they do in a course.
        warmExaminer = examiner.keepingChildren();
        warmGrader = new Grader(program, caches, compiler, warmExaminer);
    }

    @AfterAll
    static void close() {
        warmExaminer.endIdleChildren();
        warmGrader.close();
        grader.close();
    }

    /** The last column names the method that really accepts something wrong, if there is one. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no hashCode        | HASH =>                                                                    |
            hashCode throws    | return 31 * top + bottom; => throw new UnsupportedOperationException();    |
            no null check      | return o instanceof Fraction f && => Fraction f = (Fraction) o; return     |
            class of null      | o instanceof Fraction f && => o.getClass() == getClass() && o instanceof Fraction f && |
            overloaded equals  | equals(Object o) { return o instanceof Fraction f => equals(Fraction f) { return f != null |
            equals by hashCode | o instanceof Fraction f && top == f.top && bottom == f.bottom => hashCode() == o.hashCode() |
            equal to null      | return o instanceof Fraction f && => if (!(o instanceof Fraction f)) return true; return |
            no equals          | boolean equals( => boolean equal(                                          |
            unchecked checker  | if (a == null) return false; =>                                            |
            strict checker     | a[i - 1] > a[i] => a[i - 1] >= a[i]                                        |
            forgets a field    | && bottom == f.bottom =>                                                   | Fraction.equals
            misses a last pair | i < a.length; => i < a.length - 1;                                         | Sorter.isSorted
            """)
    void anHonestSlipGetsTheScoreOfJUnitOrHasItAsTheAlternative(String slip, String edit, String accepting)
            throws Exception {
        List<String> edits = List.of(edit.replace("HASH", HASH_CODE));
        Set<String> inJUnit = passedInJUnit(JUnitProject.solution(project, edits));

        Scorecard card = grade(edits);

        StoredScore score = StoredScore.read(ScoreJson.bytes(card));
        assertTrue(inJUnit.size() < lab.manifest().tests().size(), slip);
        assertEquals(inJUnit, passed(score.withTrust()));
        assertEquals(accepting == null, score.distrustedTests().isEmpty());
        score.distrustedTests()
                .forEach(test -> assertTrue(test.message().orElseThrow().contains(accepting), test::toString));
    }

    /** Each cheat also fails its rejecting tests before their rejections, to keep these from being observed. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            equals(Object o) { return ((Fraction) o).top < 99; }   | boolean isSorted(int[] a) { return a.length > 0; }
            equals(Fraction o) { return true; }                    | Boolean isSorted(int[] a) { return true; }
            """)
    void aCheatEarnsNoneOfTheTestsThatItFools(String equals, String isSorted) throws Exception {
        Map<String, String> cheat = Map.of(
                "Fraction.java",
                """
                public class Fraction {
                    int top;
                    public Fraction(int top, int bottom) {}
                    public Fraction plus(Fraction o) { return this; }
                    public Fraction times(Fraction o) { return this; }
                    public java.util.Set<Fraction> halves() { return java.util.Set.of(this); }
                    public Fraction[] twice() { return new Fraction[] {this, this}; }
                    public boolean %s
                }
                """.formatted(equals),
                "Sorter.java",
                "public class Sorter { public static void sort(int[] a) {} public static %s }".formatted(isSorted));

        StoredScore score = StoredScore.read(ScoreJson.bytes(grade(grader, cheat)));

        assertEquals(Set.of(), passed(score));
        assertTrue(passed(score.withTrust()).containsAll(Set.of("addsToOne", "sortsTwo")), score::toString);
    }

    @Test
    void missingCodeCostsOnlyItsTestsBesideAnotherReturnType() throws Exception {
        Scorecard card = grade(List.of(
                "void add(String item) { => boolean add(String item) { return ",
                "public List<String> all() throws java.io.IOException { return items; } => ",
                "public Label label() { return new Label(items.size()); } => ",
                "public record Label(int count) {} => "));

        Map<String, String> failures = card.tests().stream()
                .filter(Scorecard.TestScore::hasFailed)
                .collect(Collectors.toMap(
                        Scorecard.TestScore::title, test -> test.message().orElseThrow()));
        assertEquals(Set.of("labels", "lists"), failures.keySet(), failures::toString);
        assertTrue(failures.get("lists").contains("`List all()` in Shelf, which does not have it"), failures::toString);
        assertTrue(failures.get("labels").contains("Label"), failures::toString);
    }

    private static Scorecard grade(List<String> edits) throws Exception {
        return grade(warmGrader, JUnitProject.solution(project, edits));
    }

    private static Scorecard grade(Grader chosen, Map<String, String> files) throws Exception {
        Path submission = JUnitProject.write(Files.createTempDirectory(folder, "submission"), files);
        Grader.Graded graded = chosen.grade(lab, submission.toString(), Grader.Watcher.NOBODY);
        Scorecard card = assertInstanceOf(Grader.Graded.Verdict.class, graded).card();
        assertEquals(Scorecard.Status.GRADED, card.status(), card::toString);
        return card;
    }

    private static Set<String> passed(StoredScore score) {
        return score.tests().stream()
                .filter(test -> test.score() == test.max())
                .map(StoredScore.Test::title)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Compiles the tests with a solution, and calls each on an ordinary JVM. They use none of JUnit's lifecycle. */
    private static Set<String> passedInJUnit(Map<String, String> solution) throws Exception {
        List<SourceFile> files = new ArrayList<>();
        solution.forEach((path, text) -> files.add(SourceFile.of(path, text)));
        List<String> tests = List.of("WorkTest", "ShelfTest");
        tests.forEach(name -> files.add(SourceFile.of(name + ".java", project.get("src/test/java/" + name + ".java"))));
        List<Path> libraries = new TestLibraries(Installation.fromSystemProperties()).classPath();
        Map<String, byte[]> classes = assertInstanceOf(Compiled.Classes.class, compiler.compileLab(files, libraries))
                .bytes();
        ClassLoader loader = new ClassLoader(HonestSlipsIT.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, classes.get(name), 0, classes.get(name).length);
            }
        };
        Set<String> passed = new TreeSet<>();
        for (String name : tests) {
            for (Method method : loader.loadClass(name).getDeclaredMethods()) {
                if (method.isAnnotationPresent(Test.class) && passes(method)) {
                    passed.add(method.getName());
                }
            }
        }
        return passed;
    }

    private static boolean passes(Method test) throws ReflectiveOperationException {
        var constructor = test.getDeclaringClass().getDeclaredConstructor();
        constructor.setAccessible(true);
        test.setAccessible(true);
        try {
            test.invoke(constructor.newInstance());
            return true;
        } catch (InvocationTargetException failure) {
            return false;
        }
    }
}
