package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What students and instructors read about a class of which two have handed in the same mistake. */
@DisplayName("A graded class")
@FreshProcesses
class ClassFeedbackIT {
    @TempDir
    private static Path folder;

    private static Program.Result run(String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(0, result.exitCode(), result.err());
        return result;
    }

    @BeforeAll
    static void aClass() throws Exception {
        for (String name : List.of("leeann_12_901_raft", "bergbo_13_902_raft")) {
            StudentProject.in(Files.createDirectories(folder.resolve("in").resolve(name)))
                    .edited("votes.size() > ctx.clusterSize() / 2", "votes.size() == ctx.clusterSize()");
        }
        new SmallCourse(folder).assign(SmallLab.VARIED, "in").run(0, "update");
    }

    @Test
    @DisplayName("gives every student a report with recordings that can be played, and no secret of a hidden test")
    void students() throws Exception {
        run("class", "feedback", "--lab", "raft-election", "--submissions", "in", "--out", "standard");
        assertTrue(Files.size(folder.resolve("standard/canvas.zip")) > 0);
        Path own = folder.resolve("standard/students/12");
        String text = Files.readString(own.resolve("feedback.txt"));
        assertTrue(text.contains("\nStart with ") && text.contains("./assay replay "), text);
        assertTrue(Files.readString(own.resolve("report.html")).contains("Trace of the failure ("));
        Function<String, List<String>> secrets = Secrets.of("raft-election").finder();
        try (Stream<Path> files = Files.walk(folder.resolve("standard/students"))) {
            List<Path> all = files.filter(Files::isRegularFile).toList();
            assertTrue(all.size() > 4, all.toString());
            for (Path file : all) {
                assertEquals(
                        List.of(), secrets.apply(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)),
                        file.toString());
            }
            Path trace = all.stream().filter(file -> file.toString().contains("traces")).findFirst().orElseThrow();
            assertTrue(run("replay", trace.toString(), "--steps").out().matches("(?s).*(send to S|reply: ).*"));
        }
    }

    @Test
    @DisplayName("gives full feedback only to a student whom staff name, while attempts can count")
    void fullFeedback() throws Exception {
        String full = "class feedback --lab raft-election --feedback full --out returned";
        Program.Result refused = new Program(folder).run(full.split(" "));
        assertTrue(refused.exitCode() == 2 && refused.err().contains("fullFeedbackFrom"), refused.err());
        assertFalse(Files.exists(folder.resolve("returned")));

        run((full + " --student 12").split(" "));
        assertFalse(Files.exists(folder.resolve("returned/students/13")));
        try (Stream<Path> traces = Files.list(folder.resolve("returned/students/12/traces"))) {
            assertTrue(traces.anyMatch(file -> !file.getFileName().toString().startsWith("P")));
        }

        Files.writeString(folder.resolve("returned/.assay-grades"), "written by an update");
        Program.Result kept = new Program(folder).run((full + " --student 13").split(" "));
        assertTrue(kept.exitCode() == 2 && kept.err().contains("the whole class's feedback"), kept.err());
    }

    @Test
    @DisplayName("has a page for instructors that a phone can show, and everybody can read")
    void page() throws Exception {
        run("class", "report", "--lab", "raft-election");
        assertTrue(Files.readString(folder.resolve("class.html")).matches(
                "(?s).*<li>2 students, test score [\\d.]+: leeann \\(12\\), bergbo \\(13\\)</li>.*"));
        Path program = Browser.find().orElse(null);
        if (program == null) {
            System.err.println("ClassFeedbackIT: there is no Chromium on the path, so nobody has looked at the page");
            return;
        }
        try (Browser browser = new Browser(program)) {
            for (int width : new int[] {390, 1280}) {
                browser.screen(width, 900, width < 1000 ? "light" : "dark", "screen");
                browser.open(folder.resolve("class.html").toUri());
                assertEquals(Integer.toString(width), browser.value("document.documentElement.scrollWidth"));
                assertEquals("[]", Axe.violations(browser));
            }
        }
    }
}
