package dev.assay.grader.cli.terminal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.function.Supplier;

/** The size of a terminal's window, in character cells. Both numbers are positive. */
public record WindowSize(int columns, int rows) {
    private static final int STANDARD_ROWS = 24;
    private static final int STDOUT_FILENO = 1;
    private static final long LINUX_TIOCGWINSZ = 0x5413;
    private static final long BSD_TIOCGWINSZ = 0x40087468;

    /** Measures standard output's window on each call. If its size is unknown, it has these columns and 24 rows. */
    public static Supplier<WindowSize> ofStandardOutput(int standardColumns) {
        Supplier<Optional<WindowSize>> measure = Terminal.isWindows()
                ? () -> WindowsConsole.of(WindowsConsole.STANDARD_OUTPUT).size()
                : posix();
        return () -> measure.get()
                .filter(size -> size.columns > 0 && size.rows > 0)
                .orElse(new WindowSize(standardColumns, STANDARD_ROWS));
    }

    private static Supplier<Optional<WindowSize>> posix() {
        long request = System.getProperty("os.name").equals("Linux") ? LINUX_TIOCGWINSZ : BSD_TIOCGWINSZ;
        MethodHandle ioctl = JobControl.function(
                "ioctl",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                Linker.Option.firstVariadicArg(2));
        return () -> {
            try (Arena arena = Arena.ofConfined()) {
                // struct winsize has the rows, the columns, and two sizes in pixels.
                MemorySegment size = arena.allocate(JAVA_SHORT, 4);
                return (int) JobControl.call(ioctl, STDOUT_FILENO, request, size) == 0
                        ? Optional.of(new WindowSize(size.getAtIndex(JAVA_SHORT, 1), size.getAtIndex(JAVA_SHORT, 0)))
                        : Optional.empty();
            }
        };
    }
}
