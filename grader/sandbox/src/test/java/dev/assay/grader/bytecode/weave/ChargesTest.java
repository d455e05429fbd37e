package dev.assay.grader.bytecode.weave;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.Footprint;
import dev.assay.grader.bytecode.compile.TinyLab;
import dev.assay.grader.sandbox.examine.ChildFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the rewritten program {@code Charges}, which reports the steps of single calls and the slots of objects. */
@Tag("slow")
class ChargesTest {
    private static final Map<String, String> REPORT = new TreeMap<>();

    @BeforeAll
    static void run(@TempDir Path folder) throws Exception {
        Workshop workshop = new Workshop(folder);
        Path lab = workshop.compile("lab", List.of(), "lab/Depot.java");
        Path exam = Path.of(Footprint.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path plain = workshop.compile("student", List.of(lab, exam, TinyLab.runtime()), "Charges.java");
        Path woven = workshop.weave(plain, List.of(lab, exam));
        String output = workshop.run(
                ChildFlags.ALL, List.of(lab, exam), woven.toString(), "charges.Charges", "500000000", "all");
        assertTrue(output.lines().count() > 40, output);
        output.lines().map(line -> line.split("=", 2)).forEach(pair -> REPORT.put(pair[0], pair[1]));
    }

    private static List<String> outside(String prefix, LongPredicate range) {
        return REPORT.entrySet().stream()
                .filter(line -> line.getKey().startsWith(prefix) && !range.test(Long.parseLong(line.getValue())))
                .map(Object::toString)
                .toList();
    }

    @Test
    void largeOperandsCostManyStepsAndLargeObjectsTakeManySlots() {
        assertEquals(List.of(), outside("large ", count -> count >= 5_000));
    }

    @Test
    void callsThatCopyNothingStayCheapAndSharedObjectsTakeFewSlots() {
        assertEquals(List.of(), outside("small ", count -> count < 200));
    }

    @Test
    void cyclicDataIsLeftForTheLabToReject() {
        assertTrue(Long.parseLong(REPORT.get("ended list that contains itself")) < 100_000);
    }

    @Test
    void standInsGiveTheResultsOfTheJdk() {
        assertEquals("4 -1 3", REPORT.get("same indexOf"));
        assertEquals("1970-01-01T00:16:40Z", REPORT.get("same clock"));
    }

    @Test
    void noTextShowsAThreadNumberAnAddressOrTheNameOfACopy() {
        assertEquals(
                "Thread[#1,main,5,main] Optional[Thread[#1,main,5,main]] Thread[#1,main,5,main]",
                REPORT.get("same thread"));
        assertEquals(
                "class java.util.ArrayList Optional[class java.util.ArrayList] java.util.ArrayList",
                REPORT.get("same class"));
        assertEquals("Optional[lab.Depot$$Lambda@1] lab.Depot$$Lambda Depot$$Lambda", REPORT.get("same lambda"));
    }
}
