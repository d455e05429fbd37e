package dev.assay.exam.child.io;

import dev.assay.simulator.fuel.junit.RunningTest;
import dev.assay.simulator.text.PrintLog;
import java.io.Closeable;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The process's real standard streams, which lead to the grader. In the standard runtime, any code can use the constants
 * of {@link FileDescriptor}, so those are redirected: {@code out} and {@code err} append to a file, and {@code in} is closed.
 */
public record StandardDescriptors(FileDescriptor in, FileDescriptor out, FileDescriptor err) {
    /** The name of that file, which is beside the working folder. */
    public static final String FILE = ".output";

    private static final int TAIL_BYTES = 4 * PrintLog.MAX_CHARS;

    /** The garbage collector would close the descriptors of unreachable streams. */
    private static final List<Closeable> KEPT_OPEN = new ArrayList<>();

    /** Null unless the constants are redirected. */
    private static RandomAccessFile written;

    /** Takes the real streams. Call it once, before any test runs. */
    public static synchronized StandardDescriptors claim() {
        if (!RunningTest.IS_STANDARD) {
            return new StandardDescriptors(FileDescriptor.in, FileDescriptor.out, FileDescriptor.err);
        }
        try {
            File file = new File("..", FILE);
            written = new RandomAccessFile(file, "rw");
            FileOutputStream out = new FileOutputStream(file, true);
            FileOutputStream err = new FileOutputStream(file, true);
            KEPT_OPEN.addAll(List.of(out, err));
            return new StandardDescriptors(
                    redirect(FileDescriptor.in, new FileDescriptor()),
                    redirect(FileDescriptor.out, out.getFD()),
                    redirect(FileDescriptor.err, err.getFD()));
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the standard streams cannot be redirected: " + e, e);
        }
    }

    /** Returns a new descriptor for the stream that the constant had before. */
    private static FileDescriptor redirect(FileDescriptor constant, FileDescriptor target)
            throws ReflectiveOperationException {
        FileDescriptor original = new FileDescriptor();
        for (String name : List.of("fd", "handle", "append")) {
            Field field = FileDescriptor.class.getDeclaredField(name);
            field.setAccessible(true);
            field.set(original, field.get(constant));
            field.set(constant, field.get(target));
        }
        return original;
    }

    /** Whether the next test can still write to the constants, which closing a stream prevents. */
    public static boolean areOpen() {
        return FileDescriptor.out.valid() && FileDescriptor.err.valid();
    }

    /** Keeps the file small while a test runs. What the test writes during this call may be lost. */
    public static void trim() {
        collectIfOver(TAIL_BYTES);
    }

    /** Moves the file's contents to the {@link PrintLog}. */
    public static void collect() {
        collectIfOver(0);
    }

    private static synchronized void collectIfOver(int sizeBytes) {
        try {
            long length = written == null ? 0 : written.length();
            if (length > sizeBytes) {
                byte[] tail = new byte[(int) Math.min(length, TAIL_BYTES)];
                byte[] start = new byte[(int) Math.min(length - tail.length, PrintLog.MAX_START_CHARS)];
                written.seek(0);
                written.readFully(start);
                written.seek(length - tail.length);
                written.readFully(tail);
                written.setLength(0);
                int skipped = Math.clamp(length - tail.length - start.length, 0, Integer.MAX_VALUE);
                PrintLog.print(0, new String(start, StandardCharsets.UTF_8));
                PrintLog.print(skipped, new String(tail, StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            PrintLog.print(0, "Some output was lost: " + e + "\n");
        }
    }
}
