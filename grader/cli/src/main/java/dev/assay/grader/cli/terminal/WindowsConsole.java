package dev.assay.grader.cli.terminal;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/**
 * The console of Windows behind a standard stream. An older one prints escape sequences instead of obeying them, until
 * a program asks it to.
 *
 * @param obeysEscapes whether colours and lines that overwrite themselves work; false for a file and a pipe too
 * @param size the size of its window; empty for a file or a pipe
 */
@SuppressWarnings("restricted")
record WindowsConsole(boolean obeysEscapes, Optional<WindowSize> size) {
    /** What GetStdHandle calls standard output. */
    static final int STANDARD_OUTPUT = -11;

    /** What GetStdHandle calls standard error. */
    static final int STANDARD_ERROR = -12;

    static final WindowsConsole NONE = new WindowsConsole(false, Optional.empty());

    private static final int ENABLE_PROCESSED_OUTPUT = 1;
    private static final int ENABLE_VIRTUAL_TERMINAL_PROCESSING = 4;

    /** CONSOLE_SCREEN_BUFFER_INFO: eleven numbers of 16 bits; four are the edges of the window. */
    private static final MemoryLayout BUFFER_INFO = MemoryLayout.sequenceLayout(11, ValueLayout.JAVA_SHORT);

    private static final int LEFT = 5;
    private static final int TOP = 6;
    private static final int RIGHT = 7;
    private static final int BOTTOM = 8;

    /** Asks the console behind a stream of this process to obey escape sequences, and says what it is like. */
    static WindowsConsole of(int stream) {
        try (Arena arena = Arena.ofConfined()) {
            return of(stream, SymbolLookup.libraryLookup("kernel32", arena));
        } catch (IllegalArgumentException noSuchLibrary) {
            // Something that only says it is Windows; it gets text without colours.
            return NONE;
        }
    }

    /** @param kernel32 finds the functions of Windows */
    static WindowsConsole of(int stream, SymbolLookup kernel32) {
        MethodHandle getStdHandle = function(kernel32, "GetStdHandle", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        MethodHandle getMode = function(
                kernel32, "GetConsoleMode", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        MethodHandle setMode = function(
                kernel32, "SetConsoleMode", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
        MethodHandle getInfo = function(
                kernel32, "GetConsoleScreenBufferInfo", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment handle = (MemorySegment) getStdHandle.invokeExact(stream);
            MemorySegment mode = arena.allocate(ValueLayout.JAVA_INT);
            if ((int) getMode.invokeExact(handle, mode) == 0) {
                return NONE;
            }
            int wanted = mode.get(ValueLayout.JAVA_INT, 0)
                    | ENABLE_PROCESSED_OUTPUT
                    | ENABLE_VIRTUAL_TERMINAL_PROCESSING;
            boolean obeys = (int) setMode.invokeExact(handle, wanted) != 0;
            MemorySegment info = arena.allocate(BUFFER_INFO);
            if ((int) getInfo.invokeExact(handle, info) == 0) {
                return new WindowsConsole(obeys, Optional.empty());
            }
            // One less than the window has: after a full line this console would begin another.
            int columns =
                    info.getAtIndex(ValueLayout.JAVA_SHORT, RIGHT) - info.getAtIndex(ValueLayout.JAVA_SHORT, LEFT);
            int rows = info.getAtIndex(ValueLayout.JAVA_SHORT, BOTTOM) - info.getAtIndex(ValueLayout.JAVA_SHORT, TOP) + 1;
            return new WindowsConsole(obeys, Optional.of(new WindowSize(columns, rows)));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("functions of Windows throw nothing", e);
        }
    }

    private static MethodHandle function(
            SymbolLookup library, String name, MemoryLayout answer, MemoryLayout... arguments) {
        return Linker.nativeLinker()
                .downcallHandle(library.findOrThrow(name), FunctionDescriptor.of(answer, arguments));
    }
}
