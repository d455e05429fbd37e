package dev.assay.grader.course.calculate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Student;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an acceptance depends on. */
class ProblemsTest {
    private static List<Problem> found(List<Entry> history, String name, String detail, int points) {
        Problems problems = new Problems(history, Map.of());
        problems.add(ProblemType.ABOVE_MAXIMUM, "kv", new Student("ada", name, ""), detail, Evidence.of(points));
        return problems.all();
    }

    @Test
    void anAcceptanceOutlivesRewordingButNotOtherFacts() {
        List<Entry> history = List.of(
                Entry.of(found(List.of(), "Ada", "105 of 100", 105).getFirst().acceptance(), "A bonus."));
        assertEquals(List.of(), found(history, "Ada Quill", "5 points too many", 105));
        assertEquals(1, found(history, "Ada", "105 of 100", 250).size());
    }
}
