package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When raft-log, which contains the solution to raft-election, is released. The earlier lab is due on 1 October. */
final class EarlierSolutionsTest {
    private static final String DUE = "'due': '2026-10-01 12:00'";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'percentPerDay': 0                    |                                              | 10-01T12:00
            'percentPerDay': 10, 'mostDays': 9    |                                              | 10-01T12:00
            'graceMinutes': 15                    |                                              | 10-01T12:15
            'percentPerDay': 10, 'freeDays': 3    |                                              | 10-04T12:00
            'freeDays': 3, 'mostDays': 2          |                                              | 10-03T12:00
            'percentPerDay': 10, 'freeDays': 1    | 'extraDays': {'raft-election': 4}            | 10-06T12:00
            'percentPerDay': 10                   | 'extraFreeDays': 2                           | 10-03T12:00
            'percentPerDay': 10                   | 'due': {'raft-election': '2026-10-20 12:00'} | 10-20T12:00
            """)
    void itIsHeldBackUntilTheLastDeadline(String late, String ada, String last) throws Exception {
        CourseFile course =
                course("'late': {%s}, 'students': {'ada': {%s}}".formatted(late, ada == null ? "" : ada), DUE, "");
        Instant end = Instant.parse("2026-%s:00Z".formatted(last));
        assertTrue(whyHeld(course, end).orElseThrow().contains("allowEarlySolution"));
        assertEquals(Optional.empty(), whyHeld(course, end.plusSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'due': null                                                        | 'title': 'Log'            | labs.raft-election.due
            'due': '2026-10-01 12:00', 'sectionDue': {'B': '2026-10-03 12:00'} | 'release': '2026-10-02'   | labs.raft-log.release
            'due': '2026-10-01 12:00'                                          | 'due': '2026-09-30 12:00' | labs.raft-log.due
            """)
    void aMissingOrContradictoryDateStopsUnlessStaffAllowIt(String earlier, String later, String field)
            throws Exception {
        Instant now = Instant.parse("2026-09-01T00:00:00Z");
        String message = assertThrows(InvalidLab.class, () -> whyHeld(course("'title': 'A'", earlier, later), now))
                .getMessage();
        assertTrue(message.contains(field) && message.contains("\"allowEarlySolution\": true"), message);

        assertEquals(
                Optional.empty(),
                whyHeld(course("'title': 'A'", earlier, later + ", 'allowEarlySolution': true"), now));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'chat': {}                                                                    | true
            'log': {'lab': 'raft-log'}                                                    | true
            'a': {'lab': 'raft-log'}, 'b': {'lab': 'raft-log', 'allowEarlySolution': true} | false
            """)
    void aLabIsHeldBackUnlessOneOfItsAssignmentsIsFree(String entries, boolean isHeld) throws Exception {
        CourseFile course = CourseJson.parse(
                folder.resolve("course.json"),
                "{'schema': 'assay/course/v1', 'timeZone': 'UTC', 'labs': {'raft-election': {%s}, %s}}"
                        .formatted(DUE, entries)
                        .replace('\'', '"'));
        Instant before = Instant.parse("2026-09-01T00:00:00Z");
        Instant after = Instant.parse("2026-11-01T00:00:00Z");

        assertEquals(isHeld, solutions(course, before).whyLabHeld("raft-log").isPresent());
        assertEquals(Optional.empty(), solutions(course, after).whyLabHeld("raft-log"));
    }

    private Optional<String> whyHeld(CourseFile course, Instant now) throws Exception {
        return solutions(course, now).whyHeld("raft-log");
    }

    private EarlierSolutions solutions(CourseFile course, Instant now) throws Exception {
        Files.createDirectories(folder.resolve("labs"));
        Files.createDirectories(folder.resolve("box"));
        return new EarlierSolutions(new Installation(folder, Optional.empty()), course, now);
    }

    private CourseFile course(String fields, String earlier, String later) throws Exception {
        return CourseJson.parse(
                folder.resolve("course.json"),
                "{'schema': 'assay/course/v1', 'timeZone': 'UTC', %s, 'labs': {'raft-election': {%s}, 'raft-log': {%s}}}"
                        .formatted(fields, earlier, later)
                        .replace('\'', '"'));
    }
}
