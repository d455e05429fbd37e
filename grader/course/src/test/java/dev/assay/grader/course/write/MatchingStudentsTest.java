package dev.assay.grader.course.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.assay.grader.core.pack.Fingerprint;
import dev.assay.grader.course.model.LinkedGroups;
import dev.assay.grader.course.model.Similarity.Pair;
import dev.assay.grader.course.write.MatchingStudents.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index finds the groups that a comparison of all pairs finds. */
class MatchingStudentsTest {
    /** A method with one passage, whose operators spell a number. */
    private static String method(int number) {
        StringBuilder sum = new StringBuilder("x");
        for (int bit = 0; bit < 16; bit++) {
            sum.append((number >> bit & 1) == 0 ? " + x" : " - x");
        }
        return "int f() { return " + sum + "; }";
    }

    /** One of a few programs, with so many methods replaced or dropped that many pairs are near the threshold. */
    private static Fingerprint variant(Random random) {
        int program = random.nextInt(10);
        List<String> methods = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            int roll = random.nextInt(100);
            if (roll >= 3) {
                methods.add(method(roll < 11 ? 1_000 + random.nextInt(500) : 50 * program + i));
            }
        }
        return Fingerprint.of(methods);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    @Tag("slow")
    void noMatchIsMissedAndPartnersAreNoPair(int seed) {
        Random random = new Random(seed);
        List<Work> all = new ArrayList<>();
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Work work = new Work("s" + i, Set.of("team " + random.nextInt(4)), variant(random));
            all.stream()
                    .filter(other -> !other.teams().equals(work.teams()))
                    .forEach(other -> pairs.add(new Pair(
                            other.student(),
                            work.student(),
                            Math.min(
                                    other.code().percentIn(work.code()),
                                    work.code().percentIn(other.code())))));
            all.add(work);
        }
        List<List<String>> expected = students(LinkedGroups.of(pairs.stream(), Fingerprint.MATCH_PERCENT));
        assertFalse(expected.isEmpty());
        assertEquals(expected, students(MatchingStudents.of(all)));
    }

    private static List<List<String>> students(List<LinkedGroups.Group> groups) {
        return groups.stream().map(LinkedGroups.Group::students).toList();
    }
}
