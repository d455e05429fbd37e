package dev.assay.grader.bytecode.weave;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.simulator.CallHistory;
import dev.assay.simulator.fuel.CallLog;
import dev.assay.simulator.fuel.Fuel;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoggedCallsTest {
    private static Path woven;

    @BeforeAll
    static void weave(@TempDir Path folder) throws Exception {
        Workshop workshop = new Workshop(folder);
        woven = workshop.weave(workshop.compileText("sums", "Sums.java", """
                public class Sums {
                    public long add(Object label, int[] numbers) {
                        try {
                            return share(0);
                        } catch (ArithmeticException e) {
                            return twice(numbers[0]++);
                        }
                    }
                    int share(int parts) { return 1 / parts; }
                    static long twice(long number) { return 2 * number; }
                    @Override public String toString() { return "the student's text"; }
                }
                """), List.of());
    }

    private record Run(List<String> lines, long fuel) {}

    private static Run run(String loaderName, boolean isLogged) throws Exception {
        return run(loaderName, isLogged, false);
    }

    private static Run run(String loaderName, boolean isLogged, boolean isSupplied) throws Exception {
        try (var loader =
                new URLClassLoader(loaderName, new URL[] {woven.toUri().toURL()}, Fuel.class.getClassLoader())) {
            Object sums = loader.loadClass("Sums").getConstructor().newInstance();
            Fuel.refill(Long.MAX_VALUE / 2);
            if (isLogged) {
                CallLog.start(() -> null);
            }
            sums.getClass()
                    .getMethod("add", Object.class, int[].class)
                    .invoke(sums, List.of(sums, Set.of("c", "a\n", "b")), new int[] {4});
            return new Run(CallHistory.of(CallLog.stop(), Optional.empty(), 30, _ -> isSupplied), Fuel.spent());
        }
    }

    @Test
    void argumentsAreShownAsTheyWereAndWithoutTheStudentsToString() throws Exception {
        assertEquals(
                List.of(
                        "  Sums.add([Sums, [\"a\\n\", \"b\", \"c\"]], [4]) = 8",
                        "    ran Sums.share(0) threw ArithmeticException, twice(4) = 8"),
                run("submission", true).lines());
    }

    @Test
    void suppliedCodeIsNotListed() throws Exception {
        assertEquals(List.of(), run("submission", true, true).lines());
    }

    @Test
    void loggingCostsNoFuel() throws Exception {
        assertEquals(run("submission", false).fuel(), run("submission", true).fuel());
    }

    @Test
    void theReferenceSolutionIsNotLogged() throws Exception {
        assertEquals(List.of(), run("reference", true).lines());
    }
}
