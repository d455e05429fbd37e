package dev.assay.grader.cli.course;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkerProcessTest {
    @Test
    void aWorkerGetsNoSignInSecretAndNoPasswordInItsArguments() {
        String place = "postgresql://db/class?password=hunter2";
        Map<String, String> ofServer =
                Map.of("ASSAY_OIDC_SECRET", "a", "ASSAY_TOKEN", "b", "ASSAY_COURSE_KEY", "course.key");

        ProcessBuilder worker = WorkerProcess.builder(List.of("--jobs=2"), place, ofServer);

        assertEquals(Map.of("ASSAY_COURSE_KEY", "course.key", "ASSAY_STORE", place), Map.copyOf(worker.environment()));
        assertFalse(String.join(" ", worker.command()).contains("hunter2"));
    }
}
