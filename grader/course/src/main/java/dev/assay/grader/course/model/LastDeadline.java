package dev.assay.grader.course.model;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * When an assignment ends for the last of its students, with sections, extensions and the grace period. All of a
 * student's free days count, because a regrade or a withdrawal can return those that were spent. A student whose
 * section is unknown is taken to be in the latest.
 *
 * @param sectionDue the deadlines of the sections that have their own
 */
public record LastDeadline(Policy policy, String name, Collection<ZonedDateTime> sectionDue) {
    /** The last deadline, including free days; empty if the assignment has no deadline. */
    public Optional<ZonedDateTime> withFreeDays() {
        return latest(this::freeDays, Map.of());
    }

    /**
     * The last time at which an attempt can earn points; empty if there is always a later one.
     *
     * @param onPlatform the deadlines that a platform has given to students, by their ids
     */
    public Optional<ZonedDateTime> withLateDays(Map<String, Instant> onPlatform) {
        LateRule rule = policy.lateIn(name);
        if (rule.penalty(Integer.MAX_VALUE) < 100) {
            return rule.maxDays() == Integer.MAX_VALUE ? Optional.empty() : latest(_ -> rule.maxDays(), onPlatform);
        }
        int daysWithPoints = Math.ceilDiv(100, rule.percentPerDay()) - 1;
        return latest(student -> Math.min(rule.maxDays(), freeDays(student) + daysWithPoints), onPlatform);
    }

    private int freeDays(String studentId) {
        return FreeDays.of(policy, studentId).usableIn(name);
    }

    private Optional<ZonedDateTime> latest(ToIntFunction<String> lateDays, Map<String, Instant> onPlatform) {
        if (!policy.due().containsKey(name)) {
            return Optional.empty();
        }
        ZonedDateTime regular = sectionDue.stream().reduce(policy.due().get(name), LastDeadline::later);
        Set<String> students = new HashSet<>(policy.students().keySet());
        students.addAll(onPlatform.keySet());
        students.removeIf(id -> policy.of(id).excused().contains(name));
        // No student has the empty id, so it stands for those without exceptions.
        ZonedDateTime last = end(regular, lateDays.applyAsInt(""));
        for (String id : students) {
            Policy.Exceptions own = policy.of(id);
            ZonedDateTime due = own.due()
                    .getOrDefault(name, own.sectionDue().getOrDefault(name, regular))
                    .plusDays(own.extraDays().getOrDefault(name, 0));
            due = later(due, onPlatform.getOrDefault(id, due.toInstant()).atZone(due.getZone()));
            last = later(last, end(due, lateDays.applyAsInt(id)));
        }
        return Optional.of(last);
    }

    /** Late days count from the deadline, and not from the end of the grace period. */
    private ZonedDateTime end(ZonedDateTime due, int lateDays) {
        return later(due.plus(policy.lateIn(name).grace()), due.plusDays(lateDays));
    }

    private static ZonedDateTime later(ZonedDateTime one, ZonedDateTime other) {
        return one.isAfter(other) ? one : other;
    }

    /** A time as messages show it. */
    public static String text(ZonedDateTime time) {
        return time.format(DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm VV", Locale.ROOT));
    }
}
