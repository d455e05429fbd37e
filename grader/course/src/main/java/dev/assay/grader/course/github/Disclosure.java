package dev.assay.grader.course.github;

import dev.assay.grader.course.model.Push;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * How much a student is told about a push. It depends only on the times of the pushes, so neither the schedule nor a
 * lost database changes what the daily limit allows.
 */
sealed interface Disclosure {
    Duration DAY = Duration.ofDays(1);

    /** The score and the feedback. */
    record Full() implements Disclosure {}

    /** Only the score, because the same sources already have their feedback. */
    record Repeated() implements Disclosure {}

    /** Nothing, because the daily limit is reached until that time. */
    record Withheld(Instant until) implements Disclosure {}

    /**
     * Decides for each of a student's pushes. The first is free, because it is usually the unchanged template.
     *
     * @param pushes oldest first
     * @param runsTests false for the digest of sources that reveal nothing, because they cannot be graded
     */
    static List<Disclosure> of(List<Push> pushes, Optional<Integer> dailyLimit, Predicate<String> runsTests) {
        List<Disclosure> all = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        List<Instant> counted = new ArrayList<>();
        for (Push push : pushes) {
            counted.removeIf(time -> !time.plus(DAY).isAfter(push.pushedAt()));
            boolean counts = dailyLimit.isPresent() && !all.isEmpty() && runsTests.test(push.submission());
            if (shown.contains(push.submission())) {
                all.add(new Repeated());
            } else if (counts && counted.size() >= dailyLimit.get()) {
                all.add(new Withheld(counted.getFirst().plus(DAY)));
            } else {
                all.add(new Full());
                shown.add(push.submission());
                if (counts) {
                    counted.add(push.pushedAt());
                }
            }
        }
        return all;
    }
}
