package dev.assay.grader.weave;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** In a lab with threads, gives objects a field for the race detector's data. */
record ShadowFields(ClassOwnership ownership) {
    static final ClassDesc SHADOWED = ClassDesc.of("dev.assay.simulator.races.Shadowed");

    private static final ClassDesc SHADOW = ClassDesc.of("dev.assay.simulator.races.Shadow");
    private static final String NAME = "shadow$";
    private static final int ACCESSOR = ClassFile.ACC_PUBLIC | ClassFile.ACC_SYNTHETIC;

    /** The topmost rewritten class of each line of inheritance. */
    boolean appliesTo(Type type) {
        return ownership.hasThreads()
                && !type.isInterface()
                && !ownership.isRewritten(type.parent())
                && !type.parent().equals("java/lang/Record");
    }

    void write(ClassBuilder builder, ClassDesc self) {
        builder.withField(NAME, SHADOW, ClassFile.ACC_PRIVATE | ClassFile.ACC_TRANSIENT | ClassFile.ACC_SYNTHETIC);
        builder.withMethodBody(
                NAME,
                MethodTypeDesc.of(SHADOW),
                ACCESSOR,
                code -> code.aload(0).getfield(self, NAME, SHADOW).areturn());
        builder.withMethodBody(
                NAME,
                MethodTypeDesc.of(ConstantDescs.CD_void, SHADOW),
                ACCESSOR,
                code -> code.aload(0).aload(1).putfield(self, NAME, SHADOW).return_());
    }
}
