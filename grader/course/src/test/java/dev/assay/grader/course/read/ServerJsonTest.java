package dev.assay.grader.course.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.UploadSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The course file's fields for the server. */
class ServerJsonTest {
    private static CourseFile course(String fields) throws UnusableDataException {
        return CourseJson.parse(
                Path.of(CourseFile.NAME), ("{'schema': 'assay/course/v1', " + fields + "}").replace('\'', '"'));
    }

    @Test
    void anAssignmentAcceptsUploadsIfItSaysSoOrNamesNoOtherSource() throws Exception {
        CourseFile course = course("""
                'server': {'url': 'https://CS.example.edu:443/'},
                'labs': {'a': {}, 'b': {'submissions': 'in'}, 'c': {'github': {}},
                         'd': {'submissions': 'in', 'uploads': {'dailyLimit': 2}}}""");
        assertEquals(
                List.of(5, 0, 0, 2),
                course.labs().keySet().stream()
                        .map(name -> course.uploads(name)
                                .map(UploadSettings::dailyLimit)
                                .orElse(0))
                        .toList());
        assertEquals(
                "https://cs.example.edu", course.server().url().orElseThrow().toString());
    }

    @Test
    void aCourseWithoutAServerMayLeaveLatenessToCanvasBeforeItNamesADownload() throws Exception {
        CourseFile course = course("'late': 'canvas', 'labs': {'a': {}}");
        assertTrue(
                course.uploads("a").isEmpty() && course.objectionToUploads("a").isPresent());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'late': 'canvas', 'labs': {'a': {'uploads': {}}}                             | Canvas cannot tell
            'late': 'canvas', 'server': {}, 'labs': {'a': {}}                            | Canvas cannot tell
            'labs': {'a': {'uploads': {'dailyLimit': 0}}}                                | dailyLimit
            'labs': {'a': {'uploads': {}, 'submissions': 'a.zip', 'worksheet': 'a.csv'}} | timeZone
            'server': {'url': 'http://cs.example.edu'}                                   | https
            'server': {'url': 'https://example.edu/cs'}                                  | without a path
            'server': {'staff': [{'id': 'a', 'role': 'marker', 'labs': ['b']}]}          | course's labs
            'server': {'staff': [{'id': 'a', 'role': 'marker', 'sections': []}]}         | is empty
            'server': {'staff': [{'id': 'a', 'role': 'marker'}, {'id': 'A', 'role': 'marker'}]} | twice
            """)
    void mistakesAreRefused(String fields, String expected) {
        String message =
                assertThrows(UnusableDataException.class, () -> course(fields)).getMessage();
        assertTrue(message.contains(expected), message);
    }
}
