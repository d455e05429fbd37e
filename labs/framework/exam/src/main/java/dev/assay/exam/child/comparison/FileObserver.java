package dev.assay.exam.child.comparison;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.assay.exam.child.junit.Databases;
import dev.assay.exam.child.loopback.ChannelStreams;
import dev.assay.exam.protocol.EmbeddedDatabase;
import dev.assay.exam.protocol.PlainEvent;
import dev.assay.exam.protocol.PlainEvent.Kind;
import dev.assay.exam.protocol.PlainOrder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The agent with which a {@link PlainRun} sees which files are used. It adds a call to the few methods of the JDK through
 * which all file access passes on Linux, so the project and its libraries change only in the streams of channels.
 */
public final class FileObserver implements ClassFileTransformer {
    /** Receives a class and method name, and the method's first two arguments. The JDK's classes find it by reflection. */
    public static volatile BiConsumer<String, Object[]> hook = (_, _) -> {};

    private static final String NIO = "sun.nio.fs.UnixNativeDispatcher";
    /** SQLite opens its files in native code. */
    private static final String SQLITE = "org/sqlite/core/NativeDB";

    /** These open no file when they connect to a database that is already open. */
    private static final String HSQLDB = "org/hsqldb/DatabaseManager";

    private static final String H2 = "org/h2/engine/Engine";

    private static final String METHODS =
            "_open|getDatabase|createSession|open|opendir|list|stat|stat2|lstat|access|hasBooleanAttributes|checkAccess"
                    + "|getLength|createFileExclusively|rename|unlink|delete|mkdir|createDirectory";

    // From fcntl.h. RandomAccessFile has the same bit for writing.
    private static final int WRITING = 0b11;
    private static final int READ_WRITE = 0b10;
    private static final int TRUNCATING = 0x200;

    private static Instrumentation instrumentation;

    private final Consumer<PlainEvent> events;

    private FileObserver(Consumer<PlainEvent> events) {
        this.events = events;
    }

    /** Called by the JVM. */
    public static void premain(String options, Instrumentation given) {
        instrumentation = given;
    }

    /** Opens a package of {@code java.base} to the class path. Doing so on the command line would rule out the start-up cache. */
    static void open(String packageName) {
        Map<String, Set<Module>> opens = Map.of(packageName, Set.of(FileObserver.class.getModule()));
        instrumentation.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    }

    /** Reports each use of a path below the root from now on. */
    static void start(Path root, Set<String> solution, Consumer<PlainEvent> events)
            throws ClassNotFoundException, UnmodifiableClassException {
        Set<String> classFiles = ConcurrentHashMap.newKeySet();
        BiConsumer<Kind, Object> report = (kind, file) -> {
            Path path = Path.of(file.toString()).toAbsolutePath().normalize();
            String name = root.relativize(path).toString();
            boolean isClass = name.endsWith(".class");
            if (path.startsWith(root) && (!isClass || (kind == Kind.READ && !classFiles.add(name)))) {
                events.accept(new PlainEvent(isClass ? Kind.RELOADED : kind, name));
            }
            if (path.startsWith(root) && !isClass) {
                user(kind, solution).ifPresent(user -> events.accept(new PlainEvent(user, name)));
            }
        };
        // Reporting may itself load classes.
        ScopedValue<Boolean> reporting = ScopedValue.newInstance();
        hook = (method, arguments) -> {
            if (!reporting.isBound()) {
                ScopedValue.where(reporting, true).run(() -> observe(method, arguments, report));
            }
        };
        instrumentation.addTransformer(new FileObserver(events), true);
        instrumentation.retransformClasses(
                java.io.FileInputStream.class,
                java.io.FileOutputStream.class,
                java.io.RandomAccessFile.class,
                Class.forName("java.io.UnixFileSystem"),
                Class.forName(NIO));
    }

    /** Reports the classes outside the JDK's core that have been loaded so far. */
    static void reportLoadedClasses(Consumer<String> internalNames) {
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (type.getClassLoader() != null && !type.isHidden() && !type.isArray()) {
                internalNames.accept(type.getName().replace('.', '/'));
            }
        }
    }

    private static void observe(String method, Object[] arguments, BiConsumer<Kind, Object> report) {
        if (method.equals(SQLITE.replace('/', '.') + "#_open")) {
            Databases.sqliteFile((String) arguments[0]).ifPresent(file -> {
                report.accept(Kind.READ, file);
                report.accept(Kind.UPDATED, file);
            });
            return;
        }
        if (method.startsWith("org.hsqldb.") || method.startsWith("org.h2.")) {
            Optional<String> file = method.startsWith("org.h2.")
                    ? Databases.h2File(arguments[0])
                    : Databases.hsqldbFile(arguments[0], arguments[1]);
            file.filter(name -> new java.io.File(name).isFile()).ifPresent(name -> report.accept(Kind.READ, name));
            return;
        }
        int flags = arguments[1] instanceof Integer number ? number : 0;
        Kind kind = switch (method) {
            case "java.io.FileInputStream#open", "java.io.UnixFileSystem#list", NIO + "#opendir" -> Kind.READ;
            case "java.io.FileOutputStream#open" -> flags == 0 ? Kind.REPLACED : Kind.UPDATED;
            case "java.io.RandomAccessFile#open" -> (flags & READ_WRITE) == 0 ? Kind.READ : Kind.UPDATED;
            case NIO + "#open" ->
                (flags & WRITING) == 0 ? Kind.READ : (flags & TRUNCATING) == 0 ? Kind.UPDATED : Kind.REPLACED;
            case "java.io.UnixFileSystem#rename", NIO + "#rename" -> Kind.UPDATED;
            case "java.io.UnixFileSystem#createDirectory", NIO + "#mkdir" -> Kind.REPLACED;
            // Files.delete inspects the file first, so only File.delete can make a file an output.
            case "java.io.UnixFileSystem#delete", NIO + "#unlink" -> Kind.REPLACED;
            default -> Kind.INSPECTED;
        };
        try {
            report.accept(kind, arguments[0]);
            boolean isOfClassPath = arguments[0].toString().contains(PlainOrder.CLASSES);
            if (kind == Kind.READ && method.endsWith("#open") && isOfClassPath && !isLoadingResource()) {
                report.accept(Kind.OPENED_BY_PATH, arguments[0]);
            }
            if (method.endsWith("#rename")) {
                report.accept(Kind.REPLACED, arguments[1]);
            }
        } catch (InvalidPathException noFile) {
            // The JDK is about to refuse this name too.
        }
    }

    /** The event that says for whom a file is being used, if there is one. */
    private static Optional<Kind> user(Kind use, Set<String> solution) {
        List<Class<?>> callers = StackWalker.getInstance(
                        Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES))
                .walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                        .filter(type -> type.getModule().getName() == null
                                && !type.getName().startsWith("dev.assay.exam."))
                        .toList());
        boolean isForSolution = callers.stream()
                .anyMatch(type -> solution.contains(type.getNestHost().getName()) || solution.contains(type.getName()));
        if (isForSolution || callers.stream().noneMatch(FileObserver::isOfTests)) {
            return use == Kind.INSPECTED ? Optional.empty() : Optional.of(Kind.OPENED_BY_SOLUTION);
        }
        Class<?> opener = callers.getFirst();
        return isOfTests(opener) || isOfDatabase(opener) ? Optional.of(Kind.NAMED_BY_TEST) : Optional.empty();
    }

    /** A database looks for no resource by itself. It opens what the test has named in a URL or in SQL. */
    private static boolean isOfDatabase(Class<?> type) {
        String name = type.getName().replace('.', '/');
        return Stream.of(EmbeddedDatabase.values()).anyMatch(database -> database.hasClass(name));
    }

    /** Whether a class is JUnit's, or was compiled from the project, whereas libraries are jars. */
    private static boolean isOfTests(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return type.getName().startsWith("org.junit.")
                || (source != null && String.valueOf(source.getLocation()).endsWith(PlainOrder.CLASSES));
    }

    private static boolean isLoadingResource() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .anyMatch(name -> name.startsWith("sun.net.www.") || name.startsWith("jdk.internal.loader.")));
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
        if (loader != null && !loader.getClass().getModule().isNamed()) {
            events.accept(new PlainEvent(Kind.DEFINED, ""));
        }
        boolean isDriver = SQLITE.equals(name) || HSQLDB.equals(name) || H2.equals(name);
        if (!isDriver && ClassLoader.getSystemClassLoader().equals(loader) && !name.startsWith("dev/assay/exam/")) {
            return ChannelStreams.redirected(bytes).orElse(null);
        }
        if (!isDriver && (loaded == null || !name.matches("java/io/(\\w*File\\w*)|sun/nio/fs/UnixNativeDispatcher"))) {
            return null;
        }
        ClassTransform hooks = (type, part) -> {
            if (part instanceof MethodModel method
                    && method.methodName().stringValue().matches(METHODS)
                    && method.methodTypeSymbol().parameterCount() > 0) {
                type.transformMethod(method, (builder, element) -> {
                    if (element instanceof CodeModel body) {
                        builder.withCode(code -> {
                            callHook(
                                    code,
                                    name.replace('/', '.') + "#" + method.methodName(),
                                    method.methodTypeSymbol());
                            body.forEach(code);
                        });
                    } else {
                        builder.with(element);
                    }
                });
            } else {
                type.with(part);
            }
        };
        return ClassFile.of().transformClass(ClassFile.of().parse(bytes), hooks);
    }

    private static void callHook(CodeBuilder code, String method, MethodTypeDesc type) {
        ClassDesc loader = ClassDesc.of("java.lang.ClassLoader");
        ClassDesc field = ClassDesc.of("java.lang.reflect.Field");
        ClassDesc integer = ClassDesc.of("java.lang.Integer");
        ClassDesc consumer = ClassDesc.of(BiConsumer.class.getName());
        code.invokestatic(loader, "getSystemClassLoader", MethodTypeDesc.of(loader))
                .ldc(FileObserver.class.getName())
                .invokevirtual(loader, "loadClass", MethodTypeDesc.of(CD_Class, CD_String))
                .ldc("hook")
                .invokevirtual(CD_Class, "getField", MethodTypeDesc.of(field, CD_String))
                .aconst_null()
                .invokevirtual(field, "get", MethodTypeDesc.of(CD_Object, CD_Object))
                .checkcast(consumer)
                .ldc(method)
                .iconst_2()
                .anewarray(CD_Object);
        for (int i = 0; i < Math.min(2, type.parameterCount()); i++) {
            TypeKind kind = TypeKind.from(type.parameterType(i)).asLoadable();
            code.dup().loadConstant(i).loadLocal(kind, code.parameterSlot(i));
            if (kind == TypeKind.INT) {
                code.invokestatic(integer, "valueOf", MethodTypeDesc.of(integer, CD_int));
            }
            code.aastore();
        }
        code.invokeinterface(consumer, "accept", MethodTypeDesc.of(CD_void, CD_Object, CD_Object));
    }
}
