package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits on a submission's size grow with the lab. */
class LargeLabIT {
    @TempDir
    Path folder;

    @Test
    void aSubmissionMayBeTwiceAsLargeAsTheReferenceBesidesTheSuppliedFiles() throws Exception {
        JUnitProject.write(folder.resolve("project"), JUnitProject.files("""
                //// src/main/java/Course.java
                class Course { static final int ONE = 1; }
                %s
                //// src/main/java/Work.java
                %s
                //// src/test/java/WorkTest.java
                class WorkTest { @org.junit.jupiter.api.Test void one() { assert Work.one() == 1; } }
                """.formatted(comments(300), work(310))));
        Program.Result imported = new Program(folder)
                .run("new-lab", "large", "--from", "project", "--dir", "pack", "--supplied", "Course");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        Path sources = folder.resolve("project/src/main/java");
        for (int i = 0; i < 4; i++) {
            Files.writeString(sources.resolve("More" + i + ".java"), comments(750) + "class More" + i + " {}");
        }

        Files.writeString(sources.resolve("Work.java"), work(620));
        assertGrade(0, "100");
        Files.writeString(sources.resolve("Work.java"), work(900));
        assertGrade(3, "more than 900 classes");
        Files.writeString(sources.resolve("Work.java"), comments(100) + work(0));
        assertGrade(3, "KB in total");
    }

    private void assertGrade(int exitCode, String text) throws Exception {
        Program.Result result =
                new Program(folder).run("grade", "large", "project", "--labs", "pack", "--fail-under", "100");
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains(text), result.out());
    }

    private static String comments(int kilobytes) {
        return ("// " + "x".repeat(1020) + "\n").repeat(kilobytes);
    }

    private static String work(int nestedClasses) {
        return IntStream.range(0, nestedClasses)
                .mapToObj("interface N%d {}\n"::formatted)
                .collect(Collectors.joining("", "class Work { static int one() { return Course.ONE; }\n", "}"));
    }
}
