package dev.assay.simulator.service;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.simulator.LabCrash;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Who is blamed for an exception inside a port. */
class LabCrashTest {
    private final String[] names = new String[1];

    private static void call(Supplier<Object> effect) {
        World world = new World(World.Setup.quiet(Schedule.of(1), "student"));
        world.instance("a").begin("asks", () -> world.call(new Service("port"), "get", 100, effect));
        world.runToRest();
    }

    @Test
    void aPortThatTripsOverItsOwnStateIsTheLabsFault() {
        assertThrows(LabCrash.class, () -> call(() -> names[0].length()));
    }

    @Test
    void aNullArgumentIsTheStudentsFault() {
        String argument = names[0];
        Violation violation = assertThrows(Violation.class, () -> call(() -> argument.length()));
        assertTrue(violation.sentence().contains("check the arguments"), violation.sentence());
    }
}
