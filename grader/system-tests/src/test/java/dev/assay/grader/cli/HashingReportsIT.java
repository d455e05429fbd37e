package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The failures of {@code consistent-hashing} write positions and keys as the listed calls do. */
class HashingReportsIT {
    @TempDir
    Path folder;

    @Test
    void noPositionIsWrittenAsUnsigned() throws Exception {
        String report = report("HashRing", "ceilingEntry(position)", "ceilingEntry(Math.abs(position))", "X11");
        assertTrue(Pattern.compile("at\\s+-\\d").matcher(report).find(), report);
        List<BigInteger> unsigned = Pattern.compile("(?<![-\\d])\\d{19,}")
                .matcher(report)
                .results()
                .map(number -> new BigInteger(number.group()))
                .filter(number -> number.bitLength() == Long.SIZE)
                .toList();
        assertEquals(List.of(), unsigned, report);
    }

    @Test
    void aLineBreakInAKeyIsEscaped() throws Exception {
        String method = "int slot(String key) {";
        String report = report("HashSlots", method, method + " key = key.replace(\"\\n\", \"\");", "X9");
        assertTrue(
                Pattern.compile("The slot of \"[^\"\n]*\\\\n").matcher(report).find(), report);
    }

    /** The output of a stress test on the reference solution with one edit. */
    private String report(String type, String old, String replacement, String test) throws Exception {
        Path reference = Checkout.root().resolve("solutions/consistent-hashing/reference");
        String file = "src/main/java/hashing/" + type + ".java";
        StudentProject.copyOf(reference, folder.resolve("project"))
                .file(file, Files.readString(reference.resolve(file)).replace(old, replacement));
        Program.Result result = new Program(folder).run("stress", "consistent-hashing", "project", "--test", test);
        assertEquals(1, result.exitCode(), () -> result.out() + result.err());
        return result.out();
    }
}
