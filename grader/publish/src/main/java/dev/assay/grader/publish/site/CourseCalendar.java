package dev.assay.grader.publish.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** A course's release dates and deadlines as an iCalendar file (RFC 5545). */
final class CourseCalendar {
    static final String FILE = "calendar.ics";

    private static final int MAX_LINE_BYTES = 75;
    private static final DateTimeFormatter UTC =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The start of 2025. A sequence number has 31 bits, which hold 68 years of seconds. */
    private static final long SEQUENCE_START_SECONDS = 1_735_689_600;

    private CourseCalendar() {}

    /** The file's text; empty if there are no dates to show, because a calendar must have at least one event. */
    static Optional<String> of(Course course) {
        List<String> events = new ArrayList<>();
        for (Course.Assignment lab : course.labs()) {
            lab.release().ifPresent(time -> events.addAll(event(course, lab, "released", time)));
            if (course.isReleased(lab)) {
                lab.due().ifPresent(time -> events.addAll(event(course, lab, "due", time)));
                lab.sectionDue()
                        .forEach((section, time) ->
                                events.addAll(event(course, lab, "due in section " + section, time)));
            }
        }
        if (events.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(List.of(
                "BEGIN:VCALENDAR",
                "VERSION:2.0",
                "PRODID:-//Assay//Course site//EN",
                "X-WR-CALNAME:" + escaped(course.title())));
        lines.addAll(events);
        lines.add("END:VCALENDAR");
        return Optional.of(lines.stream().map(CourseCalendar::folded).collect(Collectors.joining()));
    }

    private static List<String> event(Course course, Course.Assignment lab, String kind, ZonedDateTime time) {
        // The id leaves out the time, so that calendars move a postponed deadline instead of adding a second one.
        String identity = String.join(
                "\n", course.title(), lab.formerly().stream().findFirst().orElse(lab.name()), kind);
        return List.of(
                "BEGIN:VEVENT",
                "UID:" + UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)),
                "DTSTAMP:" + UTC.format(course.now()),
                // Calendars replace an event only by one with a higher number, and a site keeps no earlier versions.
                "SEQUENCE:" + Math.max(0, course.now().getEpochSecond() - SEQUENCE_START_SECONDS),
                "DTSTART:" + UTC.format(time),
                "DURATION:PT1M",
                "SUMMARY:" + escaped("%s is %s (%s)".formatted(lab.title(), kind, course.title())),
                "TRANSP:TRANSPARENT",
                "END:VEVENT");
    }

    /** Section 3.3.11. */
    private static String escaped(String text) {
        return text.replaceAll("[\\\\;,]", "\\\\$0").replaceAll("\\R", "\\\\n").replaceAll("\\p{Cntrl}", " ");
    }

    /** Section 3.1: a long line continues after a line break and a space, but never within a character. */
    private static String folded(String line) {
        StringBuilder text = new StringBuilder();
        int lineBytes = 0;
        for (int codePoint : line.codePoints().toArray()) {
            int bytes = Character.toString(codePoint).getBytes(UTF_8).length;
            if (lineBytes + bytes > MAX_LINE_BYTES) {
                text.append("\r\n ");
                lineBytes = 1;
            }
            text.appendCodePoint(codePoint);
            lineBytes += bytes;
        }
        return text.append("\r\n").toString();
    }
}
