package dev.assay.grader.course.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.FakeCourse;
import dev.assay.grader.course.model.StoredScore;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rubric with a row for each item is stored as version 0.12.0 stored it, even if nothing is declared. */
class UsedItemsTest {
    @TempDir
    private Path folder;

    private FakeCourse course;

    @BeforeEach
    void prepare() throws Exception {
        course = new FakeCourse(folder);
        course.project("in/ada", 100);
        course.project("in/bo", 75);
        course.project("in/cy", 50);
    }

    @AfterEach
    void close() {
        course.close();
    }

    private void convert(String courseFields, String rows) throws Exception {
        course.write("course.json", """
                {'schema': 'assay/course/v1', %s
                 'labs': {'kv': {'submissions': 'in', 'testPoints': 80, 'rubric': 'rubric.csv'}}}
                """.formatted(courseFields).replace('\'', '"'));
        update("student,item,points/" + rows);
        UsedItems.record(course.store);
    }

    private void update(String rubric) throws Exception {
        course.write("rubric.csv", rubric.replace('/', '\n'));
        course.update();
    }

    private String released() {
        return course.term().releasedMarks("kv").stream()
                .map(mark -> mark.points().map(StoredScore::points).orElse("-"))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ada,report,15/bo,report,8/cy,report,9/cy,style,-1                | 95 68 48
            ada,report,15                                                    | 95 - -
            ada,report,15/bo,report,8/cy,report,9/cy,bonus,                  | 95 68 -
            ada,report,9/ada,demo,5/bo,report,8/bo,demo,1/cy,report,9        | 94 69 -
            ada,report,9/ada,Penalty,3/bo,report,8/bo,Penalty,-1/cy,report,9 | - 67 49
            ada,report,15/bo,report,8/bo,reprot,9/cy,report,9                | 95 - 49
            ada,Report,15/bo,Report,8/bo,Report (20),9/cy,Report,9           | 95 - 49
            """)
    void theSameGradesAreReleasedAndWithheld(String rows, String grades) throws Exception {
        convert("", rows);
        assertEquals(grades, released(), course::warnings);
    }

    @Test
    void storedItemsCountInAnEditedRubricButNewOnesNeedADeclaration() throws Exception {
        convert("", "ada,report,15/bo,report,8/cy,report,9");
        update("student,Report,demo/ada,15,/bo,12,/cy,9,2");
        assertEquals("95 72 -", released(), course::warnings);
    }

    @Test
    void aCourseThatRequiredADeclarationStillDoes() throws Exception {
        convert("'requireDeclaredRubrics': true,", "ada,report,15/bo,report,8/cy,report,9");
        assertEquals("- - -", released());
    }
}
