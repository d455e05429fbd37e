package dev.assay.grader.course.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Publication;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The fields of a course file that only the course site reads. */
@DisplayName("The site's fields in a course file")
class PublicationTest {
    private static CourseFile course(String chat) throws UnusableDataException {
        return CourseJson.parse(Path.of("course.json"), """
                { "schema": "assay/course/v1", "timeZone": "Europe/Berlin", "howToSubmit": "Upload it.",
                  "labs": { "chat": { %s }, "paxos": { "release": "2026-11-02" } } }
                """.formatted(chat));
    }

    @Test
    @DisplayName("are read with their defaults, and change no setting of grading")
    void read() throws UnusableDataException {
        CourseFile course = course("""
                "release": "2026-10-01 09:00", "howToSubmit": "Push it.",
                "openTests": true, "stressTests": false, "allowOwn": true""");
        assertEquals(
                new Publication(
                        berlin("2026-10-01T09:00+02:00"),
                        Optional.of("Push it."),
                        true,
                        false,
                        true,
                        false,
                        Optional.empty(),
                        Optional.empty()),
                course.publications().get("chat"));
        assertEquals(
                new Publication(
                        berlin("2026-11-02T00:00+01:00"),
                        Optional.of("Upload it."),
                        false,
                        true,
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty()),
                course.publications().get("paxos"));
        assertEquals(CourseFile.LabSettings.DEFAULT, course.labs().get("chat"));
        assertEquals(course("").policy(), course.policy());
    }

    @Test
    @DisplayName("refuse a release that is not a date")
    void unclear() {
        String message = assertThrows(UnusableDataException.class, () -> course("\"release\": \"soon\""))
                .getMessage();
        assertTrue(message.contains("release"), message);
    }

    private static Optional<ZonedDateTime> berlin(String time) {
        return Optional.of(ZonedDateTime.parse(time + "[Europe/Berlin]"));
    }
}
