package dev.assay.grader.cli;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.sandbox.examine.TestProcessPool;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The process of a {@link WarmGrader}. It reads commands from file descriptor 3 and writes their exit codes to
 * descriptor 4, so that the standard streams belong to the commands alone.
 */
final class WarmGraderMain {
    static final List<String> FLAGS = List.of(
            "--add-opens=java.base/java.io=ALL-UNNAMED",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.fs=ALL-UNNAMED",
            // Unlike a launch, this JVM runs long enough for the usual thresholds of the JIT compiler.
            "-XX:CompileThresholdScaling=1",
            "-XX:Tier3BackEdgeThreshold=60000");

    /** The tests alternate between a few labs and runtimes, and each idle process takes up to 512 MB. */
    private static final int MAX_LAUNCHES = 6;

    /** The names of the shutdown hooks that would end what the pool keeps. */
    private static final Set<String> POOLED = Set.of("end test process", "close sandbox");

    private WarmGraderMain() {}

    public static void main(String[] none) {
        // The last entry has this class, and a real launch lacks it.
        String classPath = System.getProperty("java.class.path");
        System.setProperty("java.class.path", classPath.substring(0, classPath.lastIndexOf(File.pathSeparator)));
        try (DataInputStream commands = new DataInputStream(new FileInputStream("/dev/fd/3"));
                OutputStream exitCodes = new FileOutputStream("/dev/fd/4");
                CompilerPool compilers = new CompilerPool();
                TestProcessPool testProcesses = new TestProcessPool(MAX_LAUNCHES)) {
            while (commands.read() >= 0) {
                boolean isFresh = commands.readBoolean();
                Set<Thread> earlier = shutdownHooks();
                exitCodes.write(run(
                        commands, new Processes(compilers, isFresh ? Optional.empty() : Optional.of(testProcesses))));
                runShutdownHooks(hook -> !earlier.contains(hook) && (isFresh || !POOLED.contains(hook.getName())));
            }
        } catch (Throwable e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
        System.exit(0);
    }

    private static int run(DataInputStream command, Processes processes) throws Throwable {
        Properties before = (Properties) System.getProperties().clone();
        changeDirectory(command.readUTF());
        for (String option : words(command)) {
            String[] nameAndValue = option.substring("-D".length()).split("=", 2);
            System.setProperty(nameAndValue[0], nameAndValue[1]);
        }
        int exitCode = Assay.run(words(command), processes);
        System.setProperties(before);
        return exitCode;
    }

    private static String[] words(DataInputStream in) throws IOException {
        String[] words = new String[in.readInt()];
        for (int i = 0; i < words.length; i++) {
            words[i] = in.readUTF();
        }
        return words;
    }

    /** Ends the command's processes and deletes its temporary folders, as the end of the JVM would. */
    private static void runShutdownHooks(Predicate<Thread> isDue)
            throws ReflectiveOperationException, InterruptedException {
        for (Thread hook : shutdownHooks()) {
            if (isDue.test(hook) && Runtime.getRuntime().removeShutdownHook(hook)) {
                hook.start();
                hook.join();
            }
        }
    }

    private static Set<Thread> shutdownHooks() throws ReflectiveOperationException {
        Field hooks = field("java.lang.ApplicationShutdownHooks", "hooks");
        synchronized (hooks.getDeclaringClass()) {
            return ((Map<?, ?>) hooks.get(null))
                    .keySet().stream().map(Thread.class::cast).collect(Collectors.toSet());
        }
    }

    /** Java has no API for this, and both of its file systems remember the directory in which the JVM started. */
    @SuppressWarnings("restricted")
    private static void changeDirectory(String folder) throws Throwable {
        Linker linker = Linker.nativeLinker();
        int status = (int) linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("chdir"),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                .invokeExact(Arena.ofAuto().allocateFrom(folder));
        if (status != 0) {
            throw new IOException("cannot change to " + folder);
        }
        field("sun.nio.fs.UnixFileSystem", "defaultDirectory")
                .set(FileSystems.getDefault(), folder.getBytes(StandardCharsets.UTF_8));
        field("java.io.UnixFileSystem", "userDir")
                .set(field("java.io.File", "FS").get(null), folder);
        System.setProperty("user.dir", folder);
    }

    private static Field field(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName(type).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
