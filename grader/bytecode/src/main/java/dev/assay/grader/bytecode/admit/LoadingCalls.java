package dev.assay.grader.bytecode.admit;

import dev.assay.grader.bytecode.weave.junit.JUnitRuntime;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.Set;

/**
 * Redirects a student's calls of {@code ResourceBundle.getBundle}, {@code Class.forName} and
 * {@code DriverManager.registerDriver} to substitutes that load and register no classes of the student's choice.
 */
record LoadingCalls(Set<Target> targets) implements CodeTransform {
    private static final String BUNDLE = "java.util.ResourceBundle";
    private static final String CLASS = "java.lang.Class";
    private static final String DRIVERS = "java.sql.DriverManager";

    /** By the name of the method. */
    private static final Map<String, ClassDesc> SUBSTITUTES = Map.of(
            "getBundle", ClassDesc.ofInternalName(JUnitRuntime.PACKAGE + "PropertyBundles"),
            "forName", ClassDesc.ofInternalName(JUnitRuntime.PACKAGE + "DriverClasses"),
            "registerDriver", ClassDesc.ofInternalName(JUnitRuntime.PACKAGE + "DriverClasses"));

    /** How a class names the method. The owner can be a subclass of {@code ResourceBundle}. */
    record Target(ClassDesc owner, String name, MethodTypeDesc type) {}

    /** A lab that allows the whole class keeps the JDK's method. */
    static boolean mustRedirect(String declaringClass, String method, MethodTypeDesc type, AllowList allowed) {
        return switch (declaringClass) {
            case BUNDLE -> method.equals("getBundle") && !allowed.admits(BUNDLE + "$Control");
            case CLASS ->
                method.equals("forName")
                        && allowed.admits(CLASS, method, type)
                        && !allowed.admits(CLASS, "getDeclaredMethod");
            case DRIVERS ->
                method.equals("registerDriver")
                        && allowed.admits(DRIVERS, method, type)
                        && !allowed.admits(DRIVERS, "deregisterDriver");
            default -> false;
        };
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        switch (element) {
            case InvokeInstruction call
            when isTarget(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()) ->
                code.invokestatic(
                        SUBSTITUTES.get(call.name().stringValue()), call.name().stringValue(), call.typeSymbol());
            case InvokeDynamicInstruction site ->
                code.invokedynamic(site.invokedynamic()
                        .asSymbol()
                        .withArgs(site.bootstrapArgs().stream()
                                .map(this::redirect)
                                .toArray(ConstantDesc[]::new)));
            default -> code.with(element);
        }
    }

    private ConstantDesc redirect(ConstantDesc argument) {
        return argument instanceof DirectMethodHandleDesc handle
                        && isTarget(handle.owner(), handle.methodName(), handle.invocationType())
                ? MethodHandleDesc.ofMethod(
                        handle.kind(),
                        SUBSTITUTES.get(handle.methodName()),
                        handle.methodName(),
                        handle.invocationType())
                : argument;
    }

    private boolean isTarget(ClassDesc owner, String name, MethodTypeDesc type) {
        return targets.contains(new Target(owner, name, type));
    }
}
