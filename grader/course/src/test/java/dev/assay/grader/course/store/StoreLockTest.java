package dev.assay.grader.course.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreLockTest {
    /** Says whether another process could take the lock. Only the operating system knows that. */
    static final class OtherProcess {
        static void main(String[] arguments) throws IOException {
            try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), StandardOpenOption.WRITE)) {
                System.out.print(channel.tryLock() == null ? "held" : "free");
            }
        }
    }

    @Test
    void aSecondAttemptInOneProcessLeavesTheLockHeld(@TempDir Path folder) throws Exception {
        String place = Files.createFile(folder.resolve("class.db")).toString();
        StoreLock earlier = StoreLock.tryTake(place).orElseThrow();
        earlier.close();
        try (StoreLock _ = StoreLock.tryTake(place).orElseThrow()) {
            earlier.close();
            assertTrue(StoreLock.tryTake(place).isEmpty());
            assertEquals("held", seenFromOutside(place));
        }
        assertEquals("free", seenFromOutside(place));
    }

    private static String seenFromOutside(String place) throws Exception {
        Path classes = Path.of(OtherProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path answer = Path.of(place + ".answer");
        Process process = new ProcessBuilder(
                        java.toString(), "-cp", classes.toString(), OtherProcess.class.getName(), place + ".lock")
                .redirectOutput(answer.toFile())
                .start();
        assertEquals(0, Await.exit(process));
        return Files.readString(answer);
    }
}
