package dev.assay.grader.bytecode.admit;

import static java.lang.constant.ConstantDescs.MTD_void;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.exam.protocol.ExaminationOrder;
import java.lang.classfile.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandaloneTestsTest {
    private static final ClassDesc TESTS = ClassDesc.of("Tests");

    @Test
    void aLabsTestsRunWithoutEachOtherUnlessOneIsCalled() {
        byte[] caller = program(code -> code.aconst_null()
                .invokevirtual(TESTS, "t3", MTD_void)
                .invokestatic(ClassDesc.of("Solution"), "t4", MTD_void));

        Map<String, byte[]> entries = StandaloneTests.ofLab(List.of(tests(11, "Timeout"), caller), List.of());

        assertEquals(
                "t0/t1/t10/t2/t4/t5/t6/t7/t8/t9",
                new String(entries.get(ExaminationOrder.STANDALONE_TESTS + "Tests"), UTF_8));
    }

    @Test
    void aSmallClassAndMethodsWithAnotherRoleStayWhole() {
        assertEquals(Map.of(), StandaloneTests.ofLab(List.of(tests(9, "Timeout")), List.of()));
        assertEquals(Map.of(), StandaloneTests.ofLab(List.of(tests(10, "BeforeEach")), List.of()));
    }

    @Test
    void nothingIsLeftOutIfATestOrTheProgramCanListMethods() {
        ClassDesc methods = ClassDesc.of(Method.class.getName()).arrayType();
        byte[] lister = program(code -> code.ldc(TESTS)
                .invokevirtual(ConstantDescs.CD_Class, "getDeclaredMethods", MethodTypeDesc.of(methods))
                .pop());

        assertEquals(Map.of(), StandaloneTests.ofLab(List.of(tests(10, "Tag"), lister), List.of()));
        assertEquals(Map.of(), StandaloneTests.ofLab(List.of(tests(10, "Tag")), List.of(lister)));
    }

    /** A class with the test methods t0, t1, ..., which also have this annotation of Jupiter. */
    private static byte[] tests(int count, String annotation) {
        List<Annotation> annotations = Stream.of("Test", annotation)
                .map(name -> Annotation.of(ClassDesc.of("org.junit.jupiter.api", name)))
                .toList();
        return ClassFile.of().build(TESTS, type -> {
            for (int i = 0; i < count; i++) {
                type.withMethod(
                        "t" + i,
                        MTD_void,
                        0,
                        method -> method.with(RuntimeVisibleAnnotationsAttribute.of(annotations))
                                .withCode(CodeBuilder::return_));
            }
        });
    }

    private static byte[] program(Consumer<CodeBuilder> body) {
        return ClassFile.of()
                .build(
                        ClassDesc.of("Program"),
                        type -> type.withMethodBody(
                                "run", MTD_void, ClassFile.ACC_STATIC, body.andThen(CodeBuilder::return_)));
    }
}
