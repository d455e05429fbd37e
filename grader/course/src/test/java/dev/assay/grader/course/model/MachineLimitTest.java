package dev.assay.grader.course.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MachineLimitTest {
    private static StoredScore.Test stopped(String id, String rule, String message) {
        return new StoredScore.Test(id, "", "spent", 0, 50, Optional.of(rule), Optional.of(message), false);
    }

    @Test
    void staffReadTheFirstSentenceAboutTheTestThatDependsOnTheMachine() {
        List<StoredScore.Test> tests = List.of(
                stopped("A1", "DISK", "Your code filled the folder."),
                stopped("A2", "CPU_TIME", "It waited at Server.java:7. Look for a deadlock.\nMore."));

        assertEquals(
                Optional.of("A2: It waited at Server.java:7"),
                new StoredScore("", true, 0, 100, tests, Optional.empty(), false).machineLimit());
    }
}
