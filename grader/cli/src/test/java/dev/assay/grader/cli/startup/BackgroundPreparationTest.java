package dev.assay.grader.cli.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The deadline of the background cache builder, in processes of their own. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BackgroundPreparationTest {
    /** Never ends by itself. The parent starts a child, prints its id, and starts the deadline after a line of input. */
    static final class Hanging {
        private Hanging() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            if (arguments[0].equals("parent")) {
                System.out.println(start("child").pid());
                System.in.read();
                BackgroundPreparation.haltAfter(Duration.ofSeconds(1), System.out::println);
            }
            new CountDownLatch(1).await();
        }

        static Process start(String role) throws IOException {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            return new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Hanging.class.getName(), role)
                    .start();
        }
    }

    @Test
    void aProcessThatHangsEndsWithItsChild() throws Exception {
        Process parent = Hanging.start("parent");
        ProcessHandle child = ProcessHandle.of(
                        Long.parseLong(parent.inputReader().readLine()))
                .orElseThrow();
        try {
            parent.getOutputStream().close();

            assertEquals(
                    List.of("stopped building the start-up caches after 1 s"),
                    parent.inputReader().lines().toList());
            assertEquals(ExitCode.TROUBLE, Await.exit(parent));
            // A killed process has no command, even if nobody has reaped it yet.
            while (child.info().command().isPresent()) {
                Thread.sleep(10);
            }
        } finally {
            child.destroyForcibly();
            parent.destroyForcibly();
        }
    }
}
