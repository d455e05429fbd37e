package dev.assay.grader.sandbox.isolate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("Where the system offers no sandbox")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NoSandboxTest {
    @Test
    @DisplayName("the level is 0, every layer says why, and a child runs nevertheless, in an empty folder")
    void plain() throws Exception {
        Path folder = Files.createTempDirectory("assay-child-").toRealPath();
        SandboxPlatform ground = new NoSandbox(folder, "not supported on Plan 9");
        try (Sandbox isolation = new SandboxProbe(ground, List.of(), EnumSet.allOf(SandboxLayer.class)).find()) {
            assertEquals(0, isolation.sandboxStatus().level());
            for (SandboxStatus.Wall wall : isolation.sandboxStatus().walls()) {
                assertEquals(SandboxStatus.State.OFF, wall.state());
                assertEquals("not supported on Plan 9", wall.reason());
            }
            String complaint = isolation.shortOf(2).orElseThrow();
            assertTrue(complaint.startsWith("sandbox level 2 is required, but this machine has sandbox level 0 of 3"), complaint);
            Process child = isolation.start(
                    List.of(ReadableFiles.java(Path.of(System.getProperty("java.home"))).toString(), "-Xmx64m",
                            "-cp", classes().toString(), Witness.class.getName(), "stay"),
                    List.of(classes()), ProcessLimits.STANDARD);
            child.getOutputStream().close();
            assertEquals("at " + folder, new String(child.getInputStream().readAllBytes()).strip());
            assertEquals(0, Await.exit(child));
        }
        assertTrue(Files.notExists(folder));
    }

    private static Path classes() throws URISyntaxException {
        return Path.of(Witness.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
