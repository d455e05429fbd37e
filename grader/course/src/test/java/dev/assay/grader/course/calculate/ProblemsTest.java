package dev.assay.grader.course.calculate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Student;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What an acceptance depends on. */
class ProblemsTest {
    private static List<Problem> found(List<Entry> history, String name, String detail, int points) {
        Problems problems = new Problems(history, Map.of());
        problems.add(ProblemType.ABOVE_MAXIMUM, "kv", new Student("ada", name, ""), detail, Evidence.of(points));
        return problems.all((_, _) -> false);
    }

    @Test
    void anAcceptanceOutlivesRewordingButNotOtherFacts() {
        List<Entry> history = List.of(
                Entry.of(found(List.of(), "Ada", "105 of 100", 105).getFirst().acceptance(), "A bonus."));
        assertEquals(List.of(), found(history, "Ada Quill", "5 points too many", 105));
        assertEquals(1, found(history, "Ada", "105 of 100", 250).size());
    }

    private static List<Problem> ofTwoCauses(List<Entry> history) {
        Problems problems = new Problems(history, Map.of());
        Student ada = new Student("ada", "Ada", "");
        problems.add(ProblemType.DOUBTFUL_GROUP, "kv", ada, "first", Evidence.of("red"));
        problems.add(
                ProblemType.DOUBTFUL_GROUP,
                "kv",
                ada,
                "second",
                Evidence.of("red").causedBy("OTHER"));
        return problems.all((_, _) -> false);
    }

    @Test
    void acceptingOneCauseLeavesAnotherWithTheSameReasonAndFacts() {
        List<Problem> both = ofTwoCauses(List.of());
        assertEquals(2, both.size());
        for (int i = 0; i < 2; i++) {
            List<Entry> history = List.of(Entry.of(both.get(i).acceptance(), "Checked."));
            assertEquals(List.of(both.get(1 - i)), ofTwoCauses(history));
        }
    }

    /** Staff have to learn each kind, so a new cause joins the kind that has its remedy. */
    @Test
    void thereAreAtMost110KindsAndTheManualListsEachOnce() {
        List<ProblemReason> kinds = Stream.of(ProblemReason.class.getPermittedSubclasses())
                .flatMap(type -> Stream.of(type.getEnumConstants()))
                .map(ProblemReason.class::cast)
                .toList();
        assertEquals(Set.copyOf(kinds), Set.copyOf(ProblemReason.all()));
        assertTrue(kinds.size() <= 110, kinds.size() + " kinds");
        assertEquals(
                kinds.stream().map(ProblemReason::message).sorted().toList(),
                ProblemReference.markdown()
                        .lines()
                        .filter(line -> line.startsWith("| ") && !line.startsWith("| Message "))
                        .map(row -> row.substring(2, row.indexOf(" | ")))
                        .sorted()
                        .toList());
    }
}
