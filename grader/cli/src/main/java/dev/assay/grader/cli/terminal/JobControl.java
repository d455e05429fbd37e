package dev.assay.grader.cli.terminal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** POSIX job control, with which a shell can move this process to the background at any time. */
@SuppressWarnings("restricted")
final class JobControl {
    // These values are the same on Linux and macOS.
    private static final int STDIN_FILENO = 0;
    private static final int SIGTTIN = 21;
    private static final MemorySegment SIG_IGN = MemorySegment.ofAddress(1);

    private final MethodHandle tcgetpgrp = function("tcgetpgrp", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private final int processGroup = (int) call(function("getpgrp", FunctionDescriptor.of(JAVA_INT)));

    private JobControl() {}

    /** Makes a read from the terminal fail while this process is in the background. By default, it stops the process. */
    static JobControl withoutStopOnRead() {
        call(function("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS)), SIGTTIN, SIG_IGN);
        return new JobControl();
    }

    /** Whether the terminal on standard input sends what is typed to this process. */
    boolean isForeground() {
        return (int) call(tcgetpgrp, STDIN_FILENO) == processGroup;
    }

    static MethodHandle function(String name, FunctionDescriptor type, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }

    static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a C function threw a checked exception", e);
        }
    }
}
