package dev.assay.exam.child.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a failed test is the disk's fault. */
class DiskWatchTest {
    @Test
    void needsBothAShortageAndATestThatWrote(@TempDir Path root) throws IOException, InterruptedException {
        for (boolean isShort : List.of(false, true)) {
            for (boolean writes : List.of(false, true)) {
                Files.setLastModifiedTime(root, FileTime.fromMillis(0));
                AtomicLong room = new AtomicLong(PrivateFolder.MAX_BYTES - (isShort ? 1 : 0));
                DiskWatch disk = new DiskWatch(root, List.of(root), room::get);
                if (writes) {
                    Files.delete(Files.createFile(root.resolve("gone")));
                }
                room.set(Long.MAX_VALUE);
                Optional<String> shortage = disk.shortage();
                assertEquals(isShort && writes, shortage.isPresent());
            }
        }
    }
}
