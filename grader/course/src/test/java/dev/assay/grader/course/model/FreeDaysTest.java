package dev.assay.grader.course.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How a term spends a student's free late days. */
class FreeDaysTest {
    private static final ZonedDateTime START = ZonedDateTime.parse("2020-10-01T12:00Z");

    private record Grade(String labId, int freeDays) implements FreeDays.Use {}

    /** The assignments are due in the order c, b, a. */
    private static FreeDays days(int total, int maxFreeDays, int maxDays) {
        var rule = new LateRule(Duration.ZERO, maxFreeDays, 10, 100, maxDays, false);
        Map<String, ZonedDateTime> due = Map.of("c", START, "b", START.plusDays(7), "a", START.plusDays(14));
        return FreeDays.of(
                new Policy(Policy.Attempts.BEST, total, rule, Map.of(), Set.of(), Map.of(), due, Map.of(), Set.of()),
                "ada");
    }

    @Test
    void theFirstDeadlinesSpendFirst() {
        assertEquals(
                List.of(new Grade("c", 2), new Grade("b", 1), new Grade("a", 0)),
                days(3, 2, 9).spend(List.of("a", "b", "c"), Grade::new));
    }

    @Test
    void aFinishedTermTellsWhatEachAssignmentWasOffered() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            int total = random.nextInt(7);
            int maxFreeDays = random.nextInt(4);
            int maxDays = random.nextInt(4);
            FreeDays days = days(total, maxFreeDays, maxDays);
            Map<String, Integer> offered = new HashMap<>();
            List<Grade> term = days.spend(List.of("a", "b", "c"), (lab, usable) -> {
                offered.put(lab, usable);
                return new Grade(lab, random.nextInt(usable + 1));
            });
            int left = total;
            for (Grade grade : term) {
                assertEquals(Math.min(left, Math.min(maxFreeDays, maxDays)), offered.get(grade.labId()));
                assertEquals(offered.get(grade.labId()), days.usableIn(grade.labId(), term));
                left -= grade.freeDays();
            }
            assertEquals(left, days.after(term).left());
        }
    }

    @Test
    void nobodyCanSpendMoreThanTheyHave() {
        assertThrows(IllegalArgumentException.class, () -> days(1, 2, 9).after(List.of(new Grade("a", 2))));
    }
}
