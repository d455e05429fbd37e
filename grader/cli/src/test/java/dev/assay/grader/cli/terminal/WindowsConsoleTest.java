package dev.assay.grader.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Called through the foreign-function API as on Windows, with functions in Java that answer as Windows does. */
@DisplayName("A console of Windows")
@SuppressWarnings("restricted")
class WindowsConsoleTest {
    private final Kernel32 kernel32 = new Kernel32();

    @Test
    @DisplayName("is asked to obey escape sequences, keeps what else it was told, and knows its width")
    void console() throws Exception {
        try (Arena arena = Arena.ofConfined()) {
            WindowsConsole out = WindowsConsole.of(WindowsConsole.STANDARD_OUTPUT, kernel32.in(arena));
            assertEquals(new WindowsConsole(true, Optional.of(new WindowSize(119, 30))), out);
            assertEquals(2 | 1 | 4, kernel32.mode);
        }
    }

    @Test
    @DisplayName("is no file, which gets no escape sequences")
    void file() throws Exception {
        try (Arena arena = Arena.ofConfined()) {
            assertEquals(
                    WindowsConsole.NONE, WindowsConsole.of(WindowsConsole.STANDARD_ERROR, kernel32.in(arena)));
            assertEquals(2, kernel32.mode);
        }
    }

    @Test
    @DisplayName("gets no escape sequences either if it is too old for them")
    void old() throws Exception {
        try (Arena arena = Arena.ofConfined()) {
            kernel32.isOld = true;
            WindowsConsole out = WindowsConsole.of(WindowsConsole.STANDARD_OUTPUT, kernel32.in(arena));
            assertEquals(new WindowsConsole(false, Optional.of(new WindowSize(119, 30))), out);
        }
    }

    /** Standard output is a console, standard error a file. */
    private static final class Kernel32 {
        private static final int A_FILE = 0x10;
        private static final int A_CONSOLE = 0x20;

        private boolean isOld;
        private int mode = 2;

        MemorySegment standardHandle(int stream) {
            return MemorySegment.ofAddress(stream == WindowsConsole.STANDARD_OUTPUT ? A_CONSOLE : A_FILE);
        }

        int getMode(MemorySegment handle, MemorySegment answer) {
            if (handle.address() != A_CONSOLE) {
                return 0;
            }
            answer.reinterpret(Integer.BYTES).set(ValueLayout.JAVA_INT, 0, mode);
            return 1;
        }

        int setMode(MemorySegment handle, int wanted) {
            if (isOld) {
                return 0;
            }
            mode = wanted;
            return 1;
        }

        int info(MemorySegment handle, MemorySegment answer) {
            short[] sizeCursorColoursWindowLargest = {120, 9001, 7, 50, 15, 0, 40, 119, 69, 120, 30};
            answer.reinterpret(22).copyFrom(MemorySegment.ofArray(sizeCursorColoursWindowLargest));
            return 1;
        }

        SymbolLookup in(Arena arena) throws ReflectiveOperationException {
            Map<String, MemorySegment> functions = Map.of(
                    "GetStdHandle", function(arena, "standardHandle", MemorySegment.class, int.class),
                    "GetConsoleMode", function(arena, "getMode", int.class, MemorySegment.class, MemorySegment.class),
                    "SetConsoleMode", function(arena, "setMode", int.class, MemorySegment.class, int.class),
                    "GetConsoleScreenBufferInfo",
                            function(arena, "info", int.class, MemorySegment.class, MemorySegment.class));
            return name -> Optional.ofNullable(functions.get(name));
        }

        private MemorySegment function(Arena arena, String method, Class<?> answer, Class<?>... arguments)
                throws ReflectiveOperationException {
            MethodType type = MethodType.methodType(answer, arguments);
            FunctionDescriptor layout = FunctionDescriptor.of(
                    answer == int.class ? ValueLayout.JAVA_INT : ValueLayout.ADDRESS,
                    type.parameterList().stream()
                            .map(one -> one == int.class ? ValueLayout.JAVA_INT : ValueLayout.ADDRESS)
                            .toArray(ValueLayout[]::new));
            return Linker.nativeLinker()
                    .upcallStub(MethodHandles.lookup().bind(this, method, type), layout, arena);
        }
    }
}
