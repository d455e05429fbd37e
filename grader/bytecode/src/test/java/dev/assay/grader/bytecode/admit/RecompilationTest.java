package dev.assay.grader.bytecode.admit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Traps remove calls from a test, which must not hide that a submission has taken over another. */
class RecompilationTest {
    private static final List<String> BEFORE = List.of("Shelf.size", "Assertions.assertTrue", "Assertions.assertNull");

    @Test
    void callsMayDisappearOnlyBehindTraps() {
        assertTrue(meansTheSame(List.of("Shelf.size", "Assertions.assertTrue"), true));
        assertFalse(meansTheSame(List.of("Shelf.size", "Assertions.assertTrue"), false));
    }

    @Test
    void anAssertionMayNotMoveToAnotherClass() {
        assertFalse(meansTheSame(List.of("Shelf.size", "Shelf.assertTrue"), true));
        assertFalse(meansTheSame(List.of("Shelf.size", "ShelfTest.assertTrue"), true));
    }

    private static boolean meansTheSame(List<String> after, boolean hasTraps) {
        return new Recompilation("", calling(BEFORE), calling(after), hasTraps).meansTheSame(Set.of("Shelf"));
    }

    private static Map<String, byte[]> calling(List<String> methods) {
        return Map.of(
                "ShelfTest",
                ClassFile.of()
                        .build(
                                ClassDesc.of("ShelfTest"),
                                type -> type.withMethodBody("test", ConstantDescs.MTD_void, 0, code -> {
                                    for (String method : methods) {
                                        String[] names = method.split("\\.", 2);
                                        code.invokestatic(ClassDesc.of(names[0]), names[1], ConstantDescs.MTD_void);
                                    }
                                    code.return_();
                                })));
    }
}
