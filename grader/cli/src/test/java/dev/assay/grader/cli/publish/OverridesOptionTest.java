package dev.assay.grader.cli.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class OverridesOptionTest {
    @Test
    void theCourseGivesItsPacks(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "timeZone": "UTC", "packs": ["p"], "labs": {"a": {"lab": "kv", "overrides": "a.json"}}}
                """);
        OverridesOption option = new OverridesOption();
        CommandLine command = new CommandLine(CommandLine.Model.CommandSpec.create()).addMixin("course", option);
        command.parseArgs("--course", folder.toString());
        assertEquals(List.of(folder.resolve("p")), option.coursePacks());
    }
}
