package dev.assay.grader.course.read.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A moment")
class TimeTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-10-09T23:59:00+02:00",
                "2026-10-09 23:59+0200",
                "2026-10-09 21:59:00.000000000 Z",
                "2026-10-09 21:59:00 UTC",
                "2026/10/9 14:59:00 -0700",
                "Fri Oct 9 23:59:00 2026 +0200",
                "Fri, 9 Oct 2026 23:59:00 +0200",
                "Friday, October 9, 2026 11:59:00 PM CEST",
                "9 October 2026, 11:59 p.m. GMT+2",
                "Friday, October 9, 2026 5:59:00 o'clock PM EDT",
                "Freitag, 9. Oktober 2026, 23:59 +02:00",
                "9. Okt. 2026 um 23:59 Uhr MESZ",
                "9.10.2026 23:59 +02",
                "2026-10-09T23:59:00+02:00[Europe/Berlin]",
                "2026-10-09 23:59 Europe/Berlin",
                "Oct 9, 2026 at 10pm +00:01",
                "1791583140",
                "1791583140 +0200",
                "1791583140000"
            })
    @DisplayName("is the same however git, platforms and spreadsheets write it")
    void spellings(String text) throws Exception {
        assertEquals(
                Instant.parse("2026-10-09T21:59:00Z"), TimeText.read(text, Optional.empty()).toInstant());
    }

    @ParameterizedTest
    @CsvSource({
        "2026-10-09 23:59, it has no UTC offset",
        "09.10.2026, it has no time of day",
        "10/9/2026 23:59 +0200, day and month are ambiguous",
        "2026-10-09 23:59 CST, the time zone \"\"CST\"\" is unknown or ambiguous",
        "2026-02-30 23:59Z, this date or time does not exist",
        "10-9-2026 23:59, day and month are ambiguous",
        "Oct 9 at 11:59pm, it has no four-digit year",
        "Oct 2 at 12pm, it has no four-digit year",
        "PM 9 October 2026 11:59 +0200, AM or PM must come directly after the time of day",
        "mardi 3 février 2026 23:59 +0100, its date cannot be read",
        "soon, it has no time of day",
    })
    @DisplayName("is refused where it could be another one")
    void unclear(String text, String why) {
        String message = assertThrows(TimeText.Unclear.class, () -> TimeText.read(text, Optional.empty())).getMessage();
        assertTrue(message.startsWith(why.replace("\"\"", "\"")), message);
        assertTrue(message.contains("2026-10-09T23:59:00+02:00"), message);
    }

    @Test
    @DisplayName("needs no offset where somebody has said whose clock it was")
    void zone() throws Exception {
        Optional<ZoneId> berlin = Optional.of(ZoneId.of("Europe/Berlin"));
        assertEquals(Instant.parse("2026-10-23T21:59:00Z"), TimeText.read("23/10/2026 23:59", berlin).toInstant());
        assertEquals(Instant.parse("2026-12-09T22:59:00Z"), TimeText.read("2026-12-09 23:59", berlin).toInstant());
        assertEquals(Instant.parse("2026-10-23T23:59:00Z"), TimeText.read("2026-10-23 23:59Z", berlin).toInstant());
    }
}
