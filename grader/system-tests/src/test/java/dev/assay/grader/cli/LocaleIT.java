package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One submission that fails some tests, graded on machines that are set to other languages and time zones. */
@DisplayName("A grade has the same bytes")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@FreshProcesses
class LocaleIT {
    /** Numbers with a comma, as a failed test and a report have them, look different in most of these languages. */
    private static final String ENGLISH = "-Duser.language=en -Duser.country=GB -Duser.timezone=UTC";

    private Path folder;
    private Path project;
    private String expected;

    @BeforeAll
    void inEnglish(@TempDir Path temporary) throws Exception {
        folder = temporary;
        project = StudentProject.in(Files.createDirectory(folder.resolve("project")))
                .edited("votes.size() > ctx.clusterSize() / 2", "votes.size() == ctx.clusterSize()")
                .folder();
        expected = graded(ENGLISH);
        assertTrue(expected.contains("\"failed\"") && expected.contains("<html") && expected.contains("✗"), expected);
    }

    private String graded(String options) throws Exception {
        Path here = Files.createTempDirectory(folder, "run");
        // No locale, and no home.
        Program assay = new Program(here, Map.of("LC_ALL", "C", "HOME", "", "XDG_CACHE_HOME", ""));
        Program.Result result = assay.launch(
                List.of(options.split(" ")), "grade", "raft-election", project.toString(), "--audience", "instructor",
                "--overrides", SmallLab.VARIED.writeOverrides(folder));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out()
                + Files.readString(here.resolve("assay-out/score.json"))
                + Files.readString(here.resolve("assay-out/report.html"));
    }

    @ParameterizedTest(name = "with {0}")
    @DisplayName("whatever language a machine speaks, and wherever it stands")
    @ValueSource(strings = {
        "-Duser.language=ar -Duser.country=EG -Duser.timezone=Africa/Cairo",
        "-Duser.language=tr -Duser.country=TR -Duser.timezone=Europe/Istanbul"
    })
    void everywhere(String options) throws Exception {
        assertEquals(expected, graded(options));
    }

    @Tag("nightly")
    @ParameterizedTest(name = "with {0}")
    @DisplayName("in more languages with their own digits")
    @ValueSource(strings = {
        "-Duser.language=fa -Duser.country=IR -Duser.timezone=Asia/Tehran",
        "-Duser.language=th -Duser.country=TH -Duser.variant=TH -Duser.timezone=Asia/Bangkok"
    })
    void moreLocales(String options) throws Exception {
        everywhere(options);
    }
}
