package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code assay publish handouts --course}, with the built-in labs. */
@DisplayName("A course site")
class CourseSiteIT {
    @TempDir
    private Path folder;

    private Program.Result publish(String labs, String now) throws Exception {
        Path course = Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "title": "Systems", "timeZone": "Europe/Berlin",
                  "courseKey": "private.key", "students": { "private-student": { "excused": ["chat"] } },
                  "labs": { %s } }
                """.formatted(labs));
        String site = folder.resolve("site").toString();
        return new Program(Files.createTempDirectory(folder, "run"))
                .run("publish", "handouts", "--course", course.toString(), "--now", now, "--out", site);
    }

    @Test
    @DisplayName("offers a lab from its release, and removes it when the release is postponed")
    void release() throws Exception {
        Files.writeString(folder.resolve("weights.json"), """
                { "schema": "assay/overrides/v1", "lab": "rate-limiter", "parts": { "A": 90 } }
                """);
        String lab = """
                "rate-limiter": { "release": "%s", "due": "2026-10-30 23:59", "overrides": "weights.json" }""";
        Program.Result released = publish(lab.formatted("2026-10-01"), "2026-10-01 00:00");
        assertEquals(0, released.exitCode(), released.err());
        assertTrue(Files.readString(folder.resolve("site/rate-limiter.html")).contains("60 for part A"));
        try (ZipFile zip =
                new ZipFile(folder.resolve("site/downloads/rate-limiter.zip").toFile())) {
            List<String> names = zip.stream().map(ZipEntry::getName).toList();
            assertTrue(names.contains("rate-limiter/assay"));
            assertFalse(names.stream().anyMatch(name -> name.contains("hidden")));
            ZipEntry handout = zip.getEntry("rate-limiter/handouts/rate-limiter.html");
            String offline = new String(zip.getInputStream(handout).readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(offline.contains("60 for part A") && offline.contains("30 Oct 2026"));
            assertEquals(offline, Files.readString(folder.resolve("site/downloads/rate-limiter.html")));
            String guides = "";
            for (String guide : List.of("explore", "run")) {
                ZipEntry entry = zip.getEntry("rate-limiter/docs/how-to/%s.md".formatted(guide));
                guides += new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
            }
            assertTrue(guides.contains("`last-permit`"), guides);
            for (String other : List.of("chat", "lost-push", "two-votes", "raft", "hotel-booking")) {
                assertFalse(guides.contains(other), other);
            }
        }
        requireNowhere("private-student", "private.key");

        Program.Result postponed = publish(lab.formatted("2026-10-02"), "2026-10-01 23:59");
        assertEquals(0, postponed.exitCode(), postponed.err());
        assertTrue(Files.readString(folder.resolve("site/index.html")).contains("Opens Fri 2 Oct 2026, 00:00"));
        requireNowhere("ratelimiter", "rate-limiter.", "GCRA", "30 Oct", "20261030");
    }

    @Test
    @DisplayName(
            "and a lab's packages are refused if --course was forgotten beside a course file that withholds something")
    void forgottenCourse() throws Exception {
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "timeZone": "UTC", "labs": {
                  "chat": { "release": "2126-10-01" }, "rate-limiter": { "steps": ["A"] } } }
                """);
        Program program = new Program(folder);
        for (String command : List.of("handouts", "handouts chat", "handouts rate-limiter", "students rate-limiter")) {
            Program.Result refused =
                    program.run("publish %s --out out".formatted(command).split(" "));
            assertTrue(refused.exitCode() == 2 && refused.err().contains("--ignore-course"), refused.toString());
            assertFalse(Files.exists(folder.resolve("out")), command);
        }
        for (String command : List.of("handouts chat --ignore-course --out site", "students chat --out out")) {
            Program.Result published = program.run(("publish " + command).split(" "));
            assertEquals(0, published.exitCode(), published.toString());
        }
    }

    @Test
    @DisplayName("is refused if a project contains the solution to a lab that is released later")
    void solutionOfAFutureLab() throws Exception {
        Program.Result result = publish("""
                "log": { "lab": "raft-log" }, "vote": { "lab": "raft-election", "release": "2026-11-01" }""", "2026-10-01 00:00");
        assertEquals(2, result.exitCode(), result.err());
        assertTrue(result.err().contains("log contains the solution to vote"), result.err());
        assertFalse(Files.exists(folder.resolve("site")));
    }

    @Test
    @DisplayName("and the repositories hold back a project whose starter code has an open lab's solution")
    void solutionInStarterCode() throws Exception {
        String fee = """
                //// src/main/java/Fee.java
                public class Fee {
                    public static int of(int days) {
                        int cents = 0;
                        for (int day = 0; day < days; day++) { cents += day < 7 ? 25 : 50; }
                        return Math.min(cents, 500);
                    }
                }
                """;
        String test = """
                //// src/test/java/ATest.java
                class ATest {
                    @org.junit.jupiter.api.Test void a() { org.junit.jupiter.api.Assertions.assertEquals(50, %s); }
                }
                """;
        JUnitProject.write(folder.resolve("fee"), JUnitProject.files(fee + test.formatted("Fee.of(2)")));
        JUnitProject.write(folder.resolve("bill"), JUnitProject.files(fee + test.formatted("Bill.of(1, 1)") + """
                //// src/main/java/Bill.java
                public class Bill { public static int of(int a, int b) { return Fee.of(a) + Fee.of(b); } }
                """));
        Program program = new Program(folder);
        for (String options : List.of("fee --from fee", "bill --from bill --supplied Fee")) {
            Program.Result imported =
                    program.run("new-lab %s --dir pack".formatted(options).split(" "));
            assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        }
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "timeZone": "UTC", "packs": "pack", "labs": {
                  "fee": { "due": "2126-10-09 12:00" }, "bill": { "github": { "organization": "uni" } } } }
                """);

        Program.Result site = program.run("publish handouts --course course.json --out site".split(" "));
        assertEquals(0, site.exitCode(), site.out() + site.err());
        assertTrue(Files.exists(folder.resolve("site/downloads/fee.zip")));
        assertFalse(Files.exists(folder.resolve("site/downloads/bill.zip")));
        assertTrue(Files.readString(folder.resolve("site/index.html")).contains("Opens after the last deadline"));
        for (String command :
                List.of("publish github bill --course course.json --out gh", "class repositories --lab bill")) {
            Program.Result refused = program.run(command.split(" "));
            assertTrue(
                    refused.exitCode() == 2 && refused.err().contains("bill contains the solution to fee"),
                    refused.err());
        }
        assertFalse(Files.exists(folder.resolve("gh")));
    }

    @Test
    @DisplayName("takes an imported README with pictures, badges and HTML, and the import reports unearned points")
    void importedLab() throws Exception {
        JUnitProject.write(folder.resolve("project"), JUnitProject.files("""
                //// README.md
                # Stock
                ![build](https://example.org/badge.svg) ![A shelf](img/shelf.svg)
                Edit [the class](src/main/java/Stock.java), <b>carefully</b>.
                //// img/shelf.svg
                <svg xmlns="http://www.w3.org/2000/svg"/>
                //// src/main/java/Stock.java
                public class Stock { public int take() { return 1 / (size() - 2); } public int size() { return 2; } }
                //// src/test/java/StockTest.java
                import static org.junit.jupiter.api.Assertions.*;
                class StockTest {
                    @org.junit.jupiter.api.Test void a() { assertThrows(RuntimeException.class, () -> new Stock().take()); }
                    @org.junit.jupiter.api.Test void b() { assertEquals(2, new Stock().size()); }
                }
                """));
        Program program = new Program(folder);
        Program.Result imported = program.run("new-lab", "stock", "--from", "project", "--dir", "pack");
        assertTrue(
                imported.out().contains("the unchanged starter code earns 50 points in A1"),
                imported.out() + imported.err());
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "title": "Java", "labs": { "stock": {} } }
                """);

        Program.Result site = program.runIn(
                List.of("-Dassay.aot=off"),
                "publish",
                "handouts",
                "--course",
                "course.json",
                "--labs",
                "pack",
                "--out",
                "site");

        assertEquals(0, site.exitCode(), site.out() + site.err());
        assertTrue(site.err().contains("shown as plain text: handouts/stock.md:3"), site.err());
        String page = Files.readString(folder.resolve("site/stock.html"));
        assertTrue(page.contains("Edit the class, &lt;b&gt;carefully"), page);
        assertFalse(page.contains("example.org"), page);
        String picture = "handouts/figures/stock/img/shelf.svg";
        assertTrue(page.contains(picture) && Files.exists(folder.resolve("site").resolve(picture)), page);
        try (ZipFile zip =
                new ZipFile(folder.resolve("site/downloads/stock.zip").toFile())) {
            assertTrue(zip.stream().anyMatch(entry -> entry.getName().equals("stock/" + picture)));
        }
    }

    @Test
    @DisplayName("has its counterpart on GitHub: one template for all checkpoints, and an update for each later one")
    void checkpointsOnGitHub() throws Exception {
        Files.writeString(folder.resolve("a.json"), """
                { "schema": "assay/overrides/v1", "lab": "key-value-server", "steps": ["A"], "notes": "a.md" }
                """);
        Files.writeString(folder.resolve("course.json"), """
                { "schema": "assay/course/v1", "timeZone": "UTC", "labs": {
                  "all": { "lab": "key-value-server", "due": "2026-10-20 12:00" },
                  "store": { "lab": "key-value-server", "due": "2026-10-09 12:00", "overrides": "a.json" } } }
                """);
        String[] command = {"publish", "github", "key-value-server", "--course", "course.json", "--out", "gh"};
        assertEquals(2, new Program(folder).run(command).exitCode());
        assertFalse(Files.exists(folder.resolve("gh")));

        Files.writeString(folder.resolve("a.md"), "Work alone.");
        Program.Result result = new Program(folder).run(command);
        assertEquals(0, result.exitCode(), result.err());
        String handout = Files.readString(folder.resolve("gh/key-value-server-template/handouts/key-value-server.md"));
        assertTrue(handout.contains("Work alone.") && handout.contains("9 Oct 2026"), handout);
        assertTrue(Files.exists(folder.resolve("gh/all.zip")));
        assertEquals("Work alone.\n", Files.readString(folder.resolve("gh/grading/files/store/notes.md")));
    }

    private void requireNowhere(String... texts) throws Exception {
        try (Stream<Path> files = Files.walk(folder.resolve("site"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = file + new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
                for (String text : texts) {
                    assertFalse(content.contains(text), file + " has " + text);
                }
            }
        }
    }
}
