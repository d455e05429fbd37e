package dev.assay.grader.authoring.importer.assemble;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.input.junit.TestJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssertingClassesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [Same]  | BiConsumer<Integer, Integer> eq = Same::as; void test() { eq.accept(1, Calc.one()); }
            [Same]  | static IntConsumer eq = a -> Same.as(1, a); void test() { eq.accept(Calc.one()); }
            [Check] | void test() { Check.equal(1, Calc.one()); }
            [Check] | void test() { BiConsumer<Integer, Integer> eq = Check::equal; eq.accept(1, Calc.one()); }
            [Check] | void test() { Check.equal(1, Calc.one()); assertTrue(true); }
            []      | void test() { Fill.with(new int[1], Calc.one()); } void test2() { int[] a = {0}; Fill.with(a, 1); assertEquals(1, a[0]); }
            []      | void test() { Check.equal(1, 1); }
            []      | void test() { Engine.run(1); }
            [Sure]  | void test() { Sure.isOne(1); }
            [Sure]  | void test() { Sure.isPositive(1); }
            []      | void test() { new Account().add(Calc.one()); }
            []      | void test() { assertDoesNotThrow(() -> Check.equal(1, Calc.one())); }
            []      | void test() { Check.equal(1, Calc.one()); } void test2() { assertThrows(Exception.class, () -> Check.equal(1, 2)); }
            """)
    @Tag("slow")
    void aHelperIsToldFromCodeThatMustNotThrow(String expected, String tests, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("CalcTest.java"), """
            import static org.junit.jupiter.api.Assertions.*;
            import java.util.function.*;
            class Calc { static int one() { return 1; } }
            class Same { static void as(int a, int b) { assertEquals(a, b); } }
            class Check { static void equal(int a, int b) { if (a != b) throw new IllegalStateException(); } }
            class Account { int sum; void add(int a) { if (a < 0) throw new IllegalArgumentException(); sum += a; } }
            class Fill { static void with(int[] a, int b) { a[0] = b; assert a[0] == b; } }
            class Plan { static int of(int a) { assert a > 0; return a; } static void require(boolean b) { assert b; } }
            class Engine { static void run(int a) { System.out.println(Plan.of(a)); } }
            class Sure { static void isOne(int a) { assert a == Calc.one(); } static void isPositive(int a) { Plan.require(a > 0); } }
            class CalcTest { %s }
            """.formatted(tests));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()));
        TreeMap<String, byte[]> solution = new TreeMap<>();
        for (String name : new String[] {"Calc", "Same", "Check", "Account", "Fill", "Plan", "Engine", "Sure"}) {
            solution.put(name, Files.readAllBytes(folder.resolve(name + ".class")));
        }
        TestJar jar = new TestJar(
                new TreeMap<>(Map.of("CalcTest", Files.readAllBytes(folder.resolve("CalcTest.class")))),
                new TreeMap<>(Map.of("CalcTest.java", Files.readString(file))),
                new TreeMap<>());
        assertEquals(expected, AssertingClasses.in(solution, jar).toString());
    }
}
