package dev.assay.exam.child.junit;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes a class show the {@link HiddenGuard} the operands of some calls before it makes them. The calls stay where they
 * are, because reflection checks its caller's access. No branch is added, so the stack maps remain valid.
 */
final class GuardCalls {
    private static final ClassDesc GUARD = ClassDesc.of(HiddenGuard.class.getName());
    private static final MethodTypeDesc REPORT = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);

    /**
     * Calls whose operands go to one method of the guard.
     *
     * @param calls matches the owner's internal name, a dot and the method's name
     * @param parameters matches the simple names of the types of the arguments that are shown
     */
    private record Hook(String report, Pattern calls, boolean showsReceiver, Pattern parameters) {
        Hook(String report, String calls, boolean showsReceiver, String parameters) {
            this(report, Pattern.compile(calls), showsReceiver, Pattern.compile(parameters));
        }
    }

    /** These are in a class of their own, so that a lab without guarded parts never compiles their patterns. */
    private static final class Hooks {
        static final List<Hook> REFLECTION = List.of(
                new Hook(
                        "reads",
                        "java/lang/reflect/Field\\.get(Boolean|Byte|Char|Short|Int|Long|Float|Double)?",
                        true,
                        ""),
                new Hook(
                        "reads",
                        "java/lang/invoke/.*\\.unreflect(Getter|VarHandle)|sun/misc/Unsafe\\.staticFieldBase",
                        false,
                        "Field"));

        static final List<Hook> FILES = List.of(
                new Hook(
                        "opens",
                        "java/(io/(File(Reader|Writer|InputStream|OutputStream)|RandomAccessFile|Print(Stream|Writer))"
                                + "|util/(Formatter|zip/ZipFile|jar/JarFile|logging/FileHandler))\\.<init>",
                        false,
                        "String|File"),
                new Hook(
                        "opens",
                        "java/nio/file/(Files|spi/FileSystemProvider)\\.(read(String|All.*)|lines|write(String)?|copy|mismatch"
                                + "|createFile|new(InputStream|OutputStream|Buffered.*|.*Channel))"
                                + "|java/nio/channels/.*FileChannel\\.open|java/util/Scanner\\.<init>"
                                + "|java/net/http/.*\\.ofFile|javax/(imageio|xml)/.*",
                        false,
                        "File|Path|URL"),
                new Hook("opens", "java/net/URL\\.(openStream|openConnection|getContent)|.*\\.createNewFile", true, ""),
                new Hook("moves", "java/nio/file/Files\\.move|.*\\.renameTo", true, "File|Path"));

        /** Every class file with one of those calls has one of these texts. */
        static final List<String> SIGNS = List.of(
                "reflect/Field",
                "java/io/File",
                "java/nio/file/",
                "java/net/URL",
                "java/io/RandomAccessFile",
                "java/io/Print",
                "java/util/Formatter",
                "ZipFile",
                "JarFile",
                "FileHandler",
                "createNewFile");

        static final Hook TO_SUBMISSION = new Hook("gives", ".*", false, ".*");

        /** A test may call the submission by reflection or through a function. */
        static final Hook INDIRECT =
                new Hook("gives", "(.*/)?java/(util/function|lang/reflect)/.*", false, "Object(\\[])?|Class");

        /** A test may also put its class into a collection, or call the submission through an interface. */
        static final Hook TO_JDK =
                new Hook("passes", "(.*/)?java/util/(?!Objects|logging/).*", false, "Object(\\[])?|Class");
    }

    private final HiddenGuard guard;

    /** Each test loads its classes again. */
    private final Map<String, Optional<byte[]>> rewritten = new ConcurrentHashMap<>();

    GuardCalls(HiddenGuard guard) {
        this.guard = guard;
    }

    /** The class with this binary name, with the guard's calls; empty if it needs none. */
    Optional<byte[]> addedTo(String name, byte[] classFile) {
        if (guard.classes.isEmpty() && guard.files.isEmpty()) {
            return Optional.empty();
        }
        return rewritten.computeIfAbsent(name, _ -> rewrite(name, classFile));
    }

    private Optional<byte[]> rewrite(String name, byte[] classFile) {
        boolean isTest = guard.isTestCode(name);
        String text = new String(classFile, StandardCharsets.ISO_8859_1);
        if (!isTest && Hooks.SIGNS.stream().noneMatch(text::contains)) {
            return Optional.empty();
        }
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        ClassModel type = files.parse(classFile);
        boolean hasCalls = isTest;
        for (PoolEntry entry : type.constantPool()) {
            hasCalls = hasCalls
                    || (entry instanceof MemberRefEntry called
                            && hook(called, false).isPresent());
        }
        if (!hasCalls) {
            return Optional.empty();
        }
        List<MethodHandleEntry> bridged = new ArrayList<>();
        return Optional.of(files.transformClass(type, (builder, element) -> {
            if (!(element instanceof MethodModel method)) {
                builder.with(element);
                return;
            }
            builder.transformMethod(method, (target, part) -> {
                if (!(part instanceof CodeAttribute body)) {
                    target.with(part);
                    return;
                }
                target.withCode(code -> {
                    if (guard.classes.contains(name) && method.methodName().equalsString(ConstantDescs.INIT_NAME)) {
                        code.ldc(name).invokestatic(GUARD, "constructs", REPORT);
                    }
                    for (CodeElement step : body) {
                        if (step instanceof InvokeInstruction call) {
                            hook(call.method(), isTest).ifPresent(hook -> report(code, hook, call, body.maxLocals()));
                        }
                        code.with(
                                step instanceof InvokeDynamicInstruction site && !isTest
                                        ? throughBridge(site, type, builder, bridged)
                                        : step);
                    }
                    body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
                });
            });
        }));
    }

    private Optional<Hook> hook(MemberRefEntry called, boolean isInTest) {
        String owner = called.owner().asInternalName();
        Stream<Hook> ofTest = guard.isSubmitted(owner.replace('/', '.'))
                ? Stream.of(Hooks.TO_SUBMISSION)
                : Stream.of(Hooks.INDIRECT, Hooks.TO_JDK);
        Stream<Hook> hooks = isInTest
                ? ofTest
                : Stream.concat(
                        Hooks.REFLECTION.stream().filter(_ -> !guard.classes.isEmpty()),
                        Hooks.FILES.stream().filter(_ -> !guard.files.isEmpty()));
        String name = owner + "." + called.name().stringValue();
        return hooks.filter(hook -> hook.calls().matcher(name).matches()).findFirst();
    }

    /** Saves the arguments in new local variables from {@code firstSlot} on, and shows each while it restores them. */
    private static void report(CodeBuilder code, Hook hook, InvokeInstruction call, int firstSlot) {
        List<ClassDesc> types = call.typeSymbol().parameterList();
        boolean showsReceiver = hook.showsReceiver() && call.opcode() != Opcode.INVOKESTATIC;
        int first = 0;
        while (!showsReceiver && first < types.size() && !shows(hook, types, first)) {
            first++;
        }
        for (int i = types.size() - 1; i >= first; i--) {
            code.storeLocal(TypeKind.from(types.get(i)), firstSlot + 2 * i);
        }
        if (showsReceiver) {
            code.dup().invokestatic(GUARD, hook.report(), REPORT);
        }
        for (int i = first; i < types.size(); i++) {
            code.loadLocal(TypeKind.from(types.get(i)), firstSlot + 2 * i);
            if (shows(hook, types, i)) {
                code.dup().invokestatic(GUARD, hook.report(), REPORT);
            }
        }
    }

    private static boolean shows(Hook hook, List<ClassDesc> types, int index) {
        return !types.get(index).isPrimitive()
                && hook.parameters().matcher(types.get(index).displayName()).matches();
    }

    /** Turns a reference such as {@code Files::readString} into one to a new method of the class, which makes the call. */
    private CodeElement throughBridge(
            InvokeDynamicInstruction site, ClassModel type, ClassBuilder builder, List<MethodHandleEntry> bridged) {
        var arguments = site.invokedynamic().bootstrap().arguments();
        if (!site.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                || !(arguments.get(1) instanceof MethodHandleEntry target)
                || hook(target.reference(), false).isEmpty()) {
            return site;
        }
        DirectMethodHandleDesc handle = target.asSymbol();
        Opcode opcode = switch (handle.kind()) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            default -> Opcode.INVOKESPECIAL;
        };
        // The type of a captured receiver must match exactly.
        MethodTypeDesc signature = site.typeSymbol().parameterCount() == 0
                ? handle.invocationType()
                : handle.invocationType()
                        .changeParameterType(0, site.typeSymbol().parameterType(0));
        String name = "lambda$guarded$" + bridged.size();
        bridged.add(target);
        int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
        builder.withMethodBody(name, signature, flags, code -> {
            if (handle.kind() == Kind.CONSTRUCTOR) {
                code.new_(handle.owner()).dup();
            }
            for (int i = 0; i < signature.parameterCount(); i++) {
                code.loadLocal(TypeKind.from(signature.parameterType(i)), code.parameterSlot(i));
            }
            InvokeInstruction call = InvokeInstruction.of(opcode, target.reference());
            report(code, hook(target.reference(), false).orElseThrow(), call, 2 * signature.parameterCount());
            code.with(call).return_(TypeKind.from(signature.returnType()));
        });
        boolean isInterface = (type.flags().flagsMask() & ClassFile.ACC_INTERFACE) != 0;
        ConstantDesc[] replaced = site.bootstrapArgs().toArray(ConstantDesc[]::new);
        replaced[1] = MethodHandleDesc.ofMethod(
                isInterface ? Kind.INTERFACE_STATIC : Kind.STATIC,
                type.thisClass().asSymbol(),
                name,
                signature);
        return InvokeDynamicInstruction.of(builder.constantPool()
                .invokeDynamicEntry(site.invokedynamic().asSymbol().withArgs(replaced)));
    }
}
