package dev.assay.grader.authoring.importer.cheats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How the events of a test become the answers that grading replays. */
class RejectionTest {
    @Test
    void itEndsWhereTheTestNeedsMoreWork() {
        assertEquals(
                Optional.of(new Rejection(List.of("true", "false", "false!"), Set.of("of"))),
                read(List.of("of", "hashCode", "true!", "false", "false!", "true!", "plus", "false!")));
    }

    @Test
    void aTestThatRejectsOnlyNullRejectsNothing() {
        assertEquals(Optional.empty(), read(List.of("true!", "false")));
    }

    @Test
    void theAnswersAreTheTestsFirstOnesAndEndInARejection() {
        List<String> words = List.of("true", "true!", "false", "false!", "of", "plus", "hashCode");
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            List<String> events = random.ints(random.nextInt(9), 0, words.size())
                    .mapToObj(words::get)
                    .toList();

            Optional<Rejection> found = read(events);

            assertEquals(events.contains("false!"), found.isPresent(), events::toString);
            found.map(Rejection::answers).ifPresent(answers -> {
                assertEquals("false!", answers.getLast());
                assertFalse(answers.contains("true!"));
                assertEquals(
                        events.stream()
                                .filter(word -> word.matches("true.*|false.*"))
                                .map(word -> word.replace("true!", "true"))
                                .limit(answers.size())
                                .toList(),
                        answers);
                assertTrue(events.subList(0, events.indexOf("false!"))
                        .containsAll(found.get().helpers()));
            });
        }
    }

    private static Optional<Rejection> read(List<String> events) {
        return Rejection.in(events, "true", name -> !name.equals("hashCode"));
    }
}
