package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SourceFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which grades of a converted database today's doubts withhold. Ada has uploaded another course's homework. */
@Tag("slow")
class SparedGradesTest {
    private CourseFixture course;

    @BeforeEach
    void releaseWrongUpload(@TempDir Path folder) throws Exception {
        course = CalcLab.course(folder);
        LabClasses lab = course.intake.expected();
        NavigableMap<String, SourceFile> skeleton = new TreeMap<>(lab.skeleton());
        skeleton.put("calc.Calc", SourceFile.of("calc/Calc.java", CalcLab.CALC.replace("Util.ONE", "0")));
        course.intake = course.intake.expecting(new LabClasses(lab.all(), lab.assigned(), skeleton));
        course.write("in/ada/Query.java", "package sql; public class Query {}");
        course.update();
        assertEquals("withheld", ada());
        // An acceptance that is deleted afterward leaves the release that a version without this doubt would have made.
        course.updateAndAccept(course.term().problems().stream()
                .filter(Problem::isBlocking)
                .map(Problem::id)
                .toArray(String[]::new));
        course.execute("delete from action");
        course.execute("delete from setting where name = 'history checksum'");
        Files.delete(folder.resolve(CourseDatabase.FILE));
        assertEquals("withheld", ada());
    }

    private void convert() throws Exception {
        course.execute("update assay_store set version = 12");
        course.update();
    }

    private String ada() {
        return course.exportedByStudent().get("ada");
    }

    @Test
    void aNewDoubtSparesAReleasedGradeButNotLaterWork() throws Exception {
        convert();
        assertEquals("0", ada(), course.output::toString);
        assertTrue(course.output.toString().contains("released before the upgrade"), course.output::toString);
        course.update();
        assertEquals("0", ada());

        course.write("in/ada/Query.java", "package sql; public class Query { int other; }");
        course.update();
        assertEquals("withheld", ada());
    }

    @Test
    void aNewDoubtWithholdsAGradeThatHasChanged() throws Exception {
        convert();
        course.configure("'labs': {'kv': {'submissions': 'in'}}, 'students': {'ada': {'extraCredit': {'kv': 5}}}");
        course.update();
        assertEquals(Optional.of(5_00), course.term().marks().getFirst().points());
        assertEquals("withheld", ada());
    }

    @Test
    void aNewDoubtWithholdsAGradeThatWasNeverReleased() throws Exception {
        course.execute("delete from released_grade");
        convert();
        assertEquals("withheld", ada());
    }

    @Test
    void aDoubtThatOnlyALaterUpdateFindsIsSparedToo() throws Exception {
        // Without this setting, nothing shows that the upload lacks every class.
        course.execute("delete from setting where name = '" + Setting.ASSIGNED_CLASSES + "'");
        assertEquals("0", ada());
        convert();
        assertEquals("0", ada(), course.output::toString);
        assertTrue(course.term().problems().stream().anyMatch(Problem::isSpared));
    }

    @Test
    void aGradeThatAnOldDoubtWithheldAfterItsReleaseStaysWithheld() throws Exception {
        String finding = new CloneFinding(CloneFinding.Kind.UNREADABLE, "", CourseFixture.DUE, "").line();
        course.execute("insert into fact select max(id), 'ada', 'UNMERGED_BRANCHES', '%s' from run".formatted(finding));
        course.execute("update assay_store set version = 12");
        assertEquals("withheld", ada());
        assertTrue(course.term().problems().stream()
                .anyMatch(problem -> problem.type() == DoubtReason.UNREAD_HISTORY && problem.isBlocking()));
    }
}
