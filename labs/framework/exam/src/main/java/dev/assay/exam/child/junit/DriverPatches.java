package dev.assay.exam.child.junit;

import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.exam.protocol.EmbeddedDatabase.Route;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes a few methods of a database's driver as it is loaded, so that they first call {@link Databases}. */
final class DriverPatches {
    private static final ClassDesc HOOKS = ClassDesc.of(Databases.class.getName());
    private static final MethodTypeDesc OF_OBJECT = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);
    private static final String NATIVE_SQLITE = "org/sqlite/core/NativeDB";
    private static final String HSQLDB_MANAGER = "org/hsqldb/DatabaseManager";
    private static final String H2_ENGINE = "org/h2/engine/Engine";

    private static final int HSQLDB_LACKS_PRIVILEGE = 5501;

    private DriverPatches() {}

    /** The class with this internal name, patched; empty if it needs no patch. */
    static Optional<byte[]> appliedTo(String name, byte[] classFile, boolean allowsRoutines) {
        List<Route> routes = Stream.of(EmbeddedDatabase.values())
                .flatMap(database -> database.routes().stream())
                .filter(route -> !allowsRoutines && route.type().equals(name))
                .toList();
        if (routes.isEmpty()
                && !List.of(NATIVE_SQLITE, HSQLDB_MANAGER, H2_ENGINE).contains(name)) {
            return Optional.empty();
        }
        // No branch is added, so the stack maps remain valid.
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return Optional.of(files.transformClass(files.parse(classFile), (type, element) -> {
            if (!(element instanceof MethodModel method)) {
                type.with(element);
                return;
            }
            boolean isDisabled = routes.stream().anyMatch(route -> route.matches(method));
            if (isDisabled && method.code().isEmpty()) {
                // Every connection to SQLite calls this native method, and 0 reports success. Extensions stay off.
                int flags = method.flags().flagsMask() & ~ClassFile.ACC_NATIVE;
                type.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        flags,
                        code -> code.iconst_0().ireturn());
                return;
            }
            Optional<Consumer<CodeBuilder>> call =
                    isDisabled ? Optional.of(refusal(name, method)) : report(name, method);
            if (call.isEmpty()) {
                type.with(method);
                return;
            }
            type.transformMethod(method, (target, part) -> {
                if (part instanceof CodeAttribute body) {
                    target.withCode(code -> {
                        call.get().accept(code);
                        body.forEach(code);
                        body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
                    });
                } else {
                    target.with(part);
                }
            });
        }));
    }

    private static Consumer<CodeBuilder> refusal(String type, MethodModel method) {
        if (type.startsWith("org/hsqldb/")) {
            // HSQLDB reports any exception but its own as "General error".
            MethodTypeDesc makesError = MethodTypeDesc.of(
                    ClassDesc.of("org.hsqldb.HsqlException"), ConstantDescs.CD_int, ConstantDescs.CD_String);
            return code -> code.loadConstant(HSQLDB_LACKS_PRIVILEGE)
                    .ldc(EmbeddedDatabase.DISABLED)
                    .invokestatic(ClassDesc.of("org.hsqldb.error.Error"), "error", makesError)
                    .invokestatic(HOOKS, "refuseWith", OF_OBJECT);
        }
        return method.methodName().equalsString("loadUserClass")
                ? code -> code.aload(0).invokestatic(HOOKS, "loadsClass", OF_OBJECT)
                : code -> code.invokestatic(HOOKS, "refuse", ConstantDescs.MTD_void);
    }

    /** The {@link HiddenGuard} sees no file if SQLite opens it in native code, or if a database is already open. */
    private static Optional<Consumer<CodeBuilder>> report(String type, MethodModel method) {
        String signature =
                method.methodName().stringValue() + method.methodType().stringValue();
        if (type.equals(HSQLDB_MANAGER) && signature.startsWith("getDatabase(Ljava/lang/String;Ljava/lang/String;")) {
            MethodTypeDesc ofTwo = OF_OBJECT.insertParameterTypes(0, ConstantDescs.CD_Object);
            return Optional.of(code -> code.aload(0).aload(1).invokestatic(HOOKS, "opensHsqldb", ofTwo));
        }
        if (type.equals(H2_ENGINE) && signature.startsWith("createSession(Lorg/h2/engine/ConnectionInfo;)")) {
            return Optional.of(code -> code.aload(code.parameterSlot(0)).invokestatic(HOOKS, "opensH2", OF_OBJECT));
        }
        if (!type.equals(NATIVE_SQLITE) || method.code().isEmpty()) {
            return Optional.empty();
        }
        return switch (method.methodName().stringValue()) {
            case "_open" ->
                Optional.of(code -> code.aload(1)
                        .invokestatic(HOOKS, "opens", OF_OBJECT)
                        .aload(0)
                        .invokestatic(HOOKS, "connects", OF_OBJECT));
            case "backup", "restore" -> Optional.of(code -> code.aload(2).invokestatic(HOOKS, "opens", OF_OBJECT));
            case "prepare", "_exec" -> Optional.of(code -> code.aload(1).invokestatic(HOOKS, "runs", OF_OBJECT));
            default -> Optional.empty();
        };
    }
}
