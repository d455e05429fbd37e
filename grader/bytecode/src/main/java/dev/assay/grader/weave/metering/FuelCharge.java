package dev.assay.grader.weave.metering;

import dev.assay.grader.weave.costs.CallPrices;
import dev.assay.grader.weave.relocation.Relocation;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** Writes what is paid for one argument, or for a receiver, before a call that looks at all of it. */
final class FuelCharge {
    private static final ClassDesc BULK = ClassDesc.of("dev.assay.simulator.fuel.Bulk");
    private static final ClassDesc TEXTS =
            ClassDesc.ofInternalName(Relocation.PREFIX + Relocation.JOINING + "Texts");
    private static final ClassDesc CHARACTERS = ClassDesc.of("java.lang.CharSequence");

    private FuelCharge() {}

    /** Replaces a student's own kind of text with a copy. */
    static void makePlain(CodeBuilder code, ClassDesc type, int slot) {
        if (type.equals(CHARACTERS)) {
            code.aload(slot)
                    .invokestatic(TEXTS, "plain", MethodTypeDesc.of(CHARACTERS, CHARACTERS))
                    .astore(slot);
        }
    }

    /**
     * @param slot where the value lies
     * @param pays whether its length counts
     * @param room whether it is a number of characters to make room for
     * @param rate the method of Bulk that texts, and what becomes texts, pay by
     */
    static void write(CodeBuilder code, ClassDesc type, int slot, boolean pays, boolean room, String rate) {
        if (pays) {
            makePlain(code, type, slot);
        }
        boolean isCharset = rate.equals(CallPrices.CHARSET);
        if ((pays || isCharset) && CallPrices.isText(type)) {
            code.aload(slot).invokestatic(BULK, rate, MethodTypeDesc.of(ConstantDescs.CD_void, CHARACTERS));
        } else if (pays && type.isArray()) {
            String ofArrays = rate.equals(CallPrices.COPIED) ? rate : isCharset ? "decoded" : "array";
            code.aload(slot)
                    .invokestatic(BULK, ofArrays, MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
        } else if (pays && type.equals(CallPrices.BUFFER)) {
            code.aload(slot).invokestatic(BULK, "buffer", MethodTypeDesc.of(ConstantDescs.CD_void, type));
        } else if (rate.equals(CallPrices.DETAIL)) {
            code.aload(slot).invokestatic(BULK, rate, MethodTypeDesc.of(type, type)).astore(slot);
        } else if (pays && CallPrices.isThrowable(type)) {
            code.aload(slot)
                    .invokestatic(BULK, "cause", MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Throwable));
        } else if (room && type.equals(ConstantDescs.CD_int)) {
            String ofNumbers = rate.equals(CallPrices.COPIED) ? "part" : isCharset ? "decodedPart" : "room";
            code.iload(slot)
                    .invokestatic(BULK, ofNumbers, MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int));
        }
    }
}
