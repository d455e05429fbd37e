package dev.assay.grader.publish.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of RFC 5545 that calendar programs depend on. */
@DisplayName("A course's calendar")
class CourseCalendarTest {
    private static final String DUE = "2026-10-09T23:59+02:00[Europe/Berlin]";

    private static Optional<String> calendar(String title, Optional<String> due) {
        return calendar(title, due, Instant.EPOCH);
    }

    private static Optional<String> calendar(String title, Optional<String> due, Instant now) {
        LabManifest lab = new LabManifest(
                "clocks", "Clocks", "1", "c", "s", "e", "x", 0, 1, List.of(), List.of(), List.of(), Guidance.NONE);
        return CourseCalendar.of(new Course(
                title,
                new Course.LateRules(true, Duration.ZERO, 0, 0, 0, Optional.empty(), 100, false, Map.of()),
                List.of(new Course.Assignment(
                        "clocks",
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        lab,
                        text -> new AssignedHandout(text, Map.of()),
                        100,
                        100,
                        Optional.empty(),
                        due.map(ZonedDateTime::parse),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty())),
                Set.of(),
                now));
    }

    private static String field(String name, String title, String due) {
        return calendar(title, Optional.of(due))
                .orElseThrow()
                .replace("\r\n ", "")
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @DisplayName("escapes text, and folds long lines between characters")
    void text() {
        String title = "A, B; C\\D\nEND:VEVENT " + "é😀".repeat(40);
        assertEquals(
                "SUMMARY:Clocks is due (A\\, B\\; C\\\\D\\nEND:VEVENT " + "é😀".repeat(40) + ")",
                field("SUMMARY", title, DUE));
        String text = calendar(title, Optional.of(DUE)).orElseThrow();
        assertEquals(text, new String(text.getBytes(UTF_8), UTF_8));
        assertTrue(text.lines().allMatch(line -> line.getBytes(UTF_8).length <= 75), text);
        assertEquals(String.join("\r\n", text.lines().toList()) + "\r\n", text);
    }

    @Test
    @DisplayName("keeps an event's id when its deadline moves, and has other ids than another course")
    void ids() {
        assertEquals("DTSTART:20261009T215900Z", field("DTSTART", "A", DUE));
        assertEquals(field("UID", "A", DUE), field("UID", "A", "2026-11-01T12:00Z"));
        assertNotEquals(field("UID", "A", DUE), field("UID", "B", DUE));
    }

    @Test
    @DisplayName("gives events a duration, and a higher sequence number in each later version")
    void sequence() {
        assertEquals("DURATION:PT1M", field("DURATION", "A", DUE));
        assertEquals("SEQUENCE:0", field("SEQUENCE", "A", DUE));
        Instant now = Instant.parse("2025-01-02T00:00:00Z");
        assertTrue(calendar("A", Optional.of(DUE), now).orElseThrow().contains("SEQUENCE:86400\r"));
        assertTrue(calendar("A", Optional.of("2026-10-01T12:00Z"), now.plusSeconds(1))
                .orElseThrow()
                .contains("SEQUENCE:86401\r"));
    }

    @Test
    @DisplayName("does not exist without a date")
    void empty() {
        assertEquals(Optional.empty(), calendar("A", Optional.empty()));
    }
}
