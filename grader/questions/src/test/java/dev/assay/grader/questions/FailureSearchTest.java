package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.examine.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which failure is a program's first. */
class FailureSearchTest {
    private final List<String> run = Collections.synchronizedList(new ArrayList<>());

    private Optional<String> first(Set<String> passed, Set<String> failing, int atOnce) {
        return FailureSearch.first(Tiny.LAB, passed, test -> {
            run.add(test.id());
            return Optional.of(Tiny.failure(test.id(), "It fails.")).filter(_ -> failing.contains(test.id()));
        }, atOnce).map(Outcome::testId);
    }

    @Test
    void aPublicTestComesFirstHoweverManyRunAtOnce() {
        for (int atOnce = 1; atOnce <= 6; atOnce++) {
            assertEquals(Optional.of("T3"), first(Set.of(), Set.of("H1", "T3", "T5"), atOnce));
        }
    }

    @Test
    void nothingRunsThatHasPassedOrComesLater() {
        first(Set.of("T1"), Set.of("T3"), 1);
        assertEquals(List.of("T2", "T3"), run);
    }
}
