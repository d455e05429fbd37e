package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An update in a course that gives full feedback. */
final class HeldFeedbackTest {
    @Test
    void itWritesStandardFeedbackMeanwhileAndRewritesItAfterTheRelease(@TempDir Path folder) throws Exception {
        CourseFixture course =
                ThreeStudents.course(folder, folder.resolve("class.db").toString());
        List<String> said = new ArrayList<>();
        course.say = said::add;
        course.update();
        Path file = folder.resolve("course.json");
        Path stamp = folder.resolve("feedback/kv/.assay-grades");
        String standard = Files.readString(stamp);

        JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        json.addProperty("feedback", "full");
        Files.writeString(file, json.toString());
        assertEquals(ClassUpdate.Outcome.UP_TO_DATE, course.update());
        assertEquals(standard, Files.readString(stamp));
        assertTrue(said.toString().contains("kv gets standard feedback for now"), said.toString());

        json.getAsJsonObject("labs").getAsJsonObject("kv").addProperty("fullFeedbackFrom", "2020-01-01T00:00Z");
        Files.writeString(file, json.toString());
        course.update();
        assertNotEquals(standard, Files.readString(stamp));
    }
}
