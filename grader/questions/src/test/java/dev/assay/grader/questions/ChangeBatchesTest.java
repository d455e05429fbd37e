package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.mutate.Mutant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In which order changes are examined. */
class ChangeBatchesTest {
    private static final List<Mutant> CHANGES = IntStream.rangeClosed(1, 30)
            .mapToObj(line -> new Mutant("A.java", line, Mutant.Kind.STATEMENT_LEFT_OUT, line, "go();", ""))
            .toList();

    /** Lines 1 to 3 have a test of their own each, 4 to 20 share one, and no test runs the rest. */
    private static Set<String> running(Mutant change) {
        return change.line() > 20 ? Set.of() : Set.of("T" + Math.min(change.line(), 4));
    }

    @Test
    void linesThatDifferentTestsRunComeFirstAndThoseThatNoneRunsLast() {
        for (String seed : List.of("1", "2", "3")) {
            List<Integer> lines =
                    ChangeBatches.of(CHANGES, ChangeBatchesTest::running, one -> one.line() == 3, new Draw(seed))
                    .stream()
                    .flatMap(batch -> batch.changes().stream())
                    .map(Mutant::line)
                    .toList();
            assertEquals(List.of(1, 2, 4),
                    lines.subList(0, 3).stream().map(line -> Math.min(line, 4)).sorted().toList());
            assertEquals(3, lines.get(19), "the dull one");
            assertEquals(IntStream.rangeClosed(21, 30).boxed().toList(),
                    lines.subList(20, 30).stream().sorted().toList());
        }
    }
}
