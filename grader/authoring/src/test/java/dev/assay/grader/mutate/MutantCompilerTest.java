package dev.assay.grader.mutate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.compile.TinyLab;
import dev.assay.grader.intake.SubmittedSources;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutants that are compiled together have the code that each has alone. */
class MutantCompilerTest {
    /** All by which a change of one method could show in the code of another. */
    private static final String TANGLE = """
            package tiny;

            import java.time.DayOfWeek;
            import java.util.List;

            class Tangle {
                static final int LIMIT = 3;
                int count = 1;

                Tangle(boolean isFull) {
                    count += LIMIT;
                }

                void add(List<Integer> all) {
                    all.forEach(one -> count += one);
                }

                void add(Iterable<Integer> all) {
                    all.forEach(one -> count += 4 * one);
                }

                int first(DayOfWeek day) {
                    if (count != LIMIT) {
                        switch (day) {
                            case MONDAY: return count;
                            default:
                        }
                    }
                    return 7;
                }

                int second(DayOfWeek day) {
                    return switch (day) {
                        case FRIDAY -> 5;
                        default -> 6;
                    };
                }

                int assigned() {
                    int value;
                    value = count;
                    return value;
                }

                Runnable local() {
                    return new Runnable() {
                        public void run() {
                            count--;
                        }
                    };
                }

                record Range(int from, int to) {
                    boolean has(int number) {
                        return from <= number
                                && number < to;
                    }

                    int size() {
                        return to - from + 1;
                    }
                }
            }
            """;

    private static final SubmittedSources PROGRAM =
            TinyLab.submission(Map.of("tiny/Solution.java", TinyLab.SOLUTION, "tiny/Tangle.java", TANGLE));

    @TempDir
    static Path folder;

    private static Compiler compiler;
    private static Compiler.Contract contract;
    private static Compiled.Classes original;

    private int compilations;
    private final MutantCompiler mutants = new MutantCompiler(PROGRAM, original, program -> {
        compilations++;
        return compiler.compile(program, contract);
    });

    @BeforeAll
    static void compileOriginal() {
        compiler = new Compiler();
        contract = TinyLab.contract(folder);
        original = (Compiled.Classes) compiler.compile(PROGRAM, contract);
    }

    @AfterAll
    static void end() {
        compiler.close();
    }

    private Map<Mutant, Compiled.Classes> together(List<Mutant> some) {
        Map<Mutant, Compiled.Classes> all = new HashMap<>();
        mutants.groups(some).forEach(group -> all.putAll(mutants.compile(group)));
        return all;
    }

    private static Mutant mutant(String before, String after) {
        return Mutants.of(PROGRAM).stream()
                .filter(one -> one.before().startsWith(before) && one.after().equals(after))
                .findFirst()
                .orElseThrow();
    }

    private void assertAsAlone(List<Mutant> some) {
        Map<Mutant, Compiled.Classes> made = together(some);
        for (Mutant mutant : some) {
            Optional<Compiled.Classes> alone = Optional.of(compiler.compile(mutant.in(PROGRAM), contract))
                    .filter(Compiled.Classes.class::isInstance)
                    .map(Compiled.Classes.class::cast);
            assertEquals(
                    alone.map(MutantCompilerTest::code),
                    Optional.ofNullable(made.get(mutant)).map(MutantCompilerTest::code),
                    mutant.toString());
        }
    }

    @Test
    void eachHasTheCodeThatItHasAlone() {
        assertAsAlone(Mutants.of(PROGRAM));
    }

    @Test
    void alsoBesideOneThatNumbersTheCasesOfSwitchesAnew() {
        assertAsAlone(List.of(mutant("if (count != LIMIT) {", ""), mutant("5", "6")));
    }

    @Test
    void alsoBesideOneThatNumbersLambdasAnew() {
        assertAsAlone(List.of(mutant("all.forEach(one -> count += one);", ""), mutant("4", "5")));
    }

    @Test
    void changesOfDifferentMethodsTakeOneCompilation() {
        assertEquals(3, together(List.of(mutant("2", "3"), mutant("7", "8"), mutant("5", "6"))).size());
        assertEquals(1, compilations);
    }

    @Test
    void oneThatDoesNotCompileTakesOneMore() {
        assertEquals(2, together(List.of(mutant("value = count;", ""), mutant("7", "8"), mutant("5", "6"))).size());
        assertEquals(2, compilations);
    }

    @Test
    void linesKeepTheirNumbers() {
        Mutant shorter = mutant("from <= number\n                    && number < to", "number < to");
        ClassModel range =
                ClassFile.of().parse(together(List.of(shorter)).get(shorter).bytes().get("tiny.Tangle$Range"));
        List<Integer> lines = range.methods().stream()
                .flatMap(method -> method.code().orElseThrow().findAttribute(Attributes.lineNumberTable()).stream())
                .flatMap(table -> table.lineNumbers().stream().map(LineNumberInfo::lineNumber))
                .toList();
        assertTrue(lines.contains((int) TANGLE.substring(0, TANGLE.indexOf("to - from")).lines().count()));
    }

    /** Each method in a class file of its own, with its stack maps and without numbers of lines and lambdas. */
    private static List<String> code(Compiled.Classes classes) {
        ClassFile files = ClassFile.of(
                ClassFile.StackMapsOption.DROP_STACK_MAPS, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
        List<String> code = new ArrayList<>();
        classes.bytes().forEach((name, bytes) -> {
            ClassModel type = files.parse(bytes);
            List<String> signatures =
                    type.methods().stream().map(one -> one.methodName() + " " + one.methodType()).toList();
            assertEquals(signatures.stream().distinct().toList(), signatures);
            for (MethodModel method : type.methods()) {
                CodeModel body = method.code().orElseThrow();
                byte[] alone = files.build(type.thisClass().asSymbol(), builder -> builder.withMethodBody(
                        method.methodName().stringValue(), method.methodTypeSymbol(), method.flags().flagsMask(),
                        made -> {
                            body.forEach(made);
                            body.findAttribute(Attributes.stackMapTable())
                                    .ifPresent(table -> made.with(StackMapTableAttribute.of(table.entries())));
                        }));
                code.add(new String(alone, StandardCharsets.ISO_8859_1).replaceAll("(lambda\\$\\w+\\$)\\d", "$1"));
            }
        });
        return code.stream().sorted().toList();
    }
}
