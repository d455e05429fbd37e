package dev.assay.grader.weave;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Each simulated process has its own pool of interned strings. In a submission that uses it, literals go through that
 * pool too, so that {@code text.intern() == "literal"} means what it means in Java.
 */
final class InternedLiterals {
    private InternedLiterals() {}

    static boolean callsIntern(ClassModel model) {
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof MethodRefEntry method
                    && method.name().equalsString("intern")
                    && method.owner().name().equalsString("java/lang/String")) {
                return true;
            }
        }
        return false;
    }

    static byte[] rewrite(byte[] bytes, ClassFile writer) {
        return writer.transformClass(writer.parse(bytes), ClassTransform.transformingMethodBodies((code, element) -> {
            code.with(element);
            if (element instanceof ConstantInstruction constant && constant.constantValue() instanceof String) {
                code.invokevirtual(ConstantDescs.CD_String, "intern", MethodTypeDesc.of(ConstantDescs.CD_String));
            }
        }));
    }
}
