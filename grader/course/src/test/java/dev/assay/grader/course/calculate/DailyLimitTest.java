package dev.assay.grader.course.calculate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Provenance;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.CourseJson;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DailyLimitTest {
    private static final Instant START = Instant.parse("2020-10-01T09:00:00Z");

    private static CourseFile course(int limit) {
        return CourseJson.stored("""
                {"schema": "assay/course/v1", "labs": {"kv": {"uploads": {"dailyLimit": %d}}}}""".formatted(limit));
    }

    private static ServerUpload upload(String digest, int hour) {
        return new ServerUpload(
                digest + hour,
                "kv",
                "ada",
                at(hour),
                "",
                digest,
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Optional.empty());
    }

    private static Instant at(int hour) {
        return START.plus(Duration.ofHours(hour));
    }

    private static DailyLimit limit(CourseFile course, List<ServerUpload> all, List<Attempt> pushes, int hour) {
        List<ServerUpload> sent =
                all.stream().filter(one -> !one.receivedAt().isAfter(at(hour))).toList();
        var always = new GroupWork.Access(Set.of("ada"), Instant.MIN, Instant.MAX);
        return DailyLimit.shared(course, "kv", List.of(always), sent, pushes, "broken"::equals, at(hour));
    }

    @Test
    void aFreeSlotGoesToTheNewestResult() {
        List<ServerUpload> all = List.of(
                upload("A", 0), upload("broken", 0), upload("B", 1), upload("C", 2), upload("D", 3), upload("A", 4));
        Function<Integer, List<String>> hidden = hour -> Stream.of("A", "broken", "B", "C", "D")
                .filter(limit(course(2), all, List.of(), hour)::hides)
                .toList();

        assertEquals(List.of("C", "D"), hidden.apply(23));
        assertEquals(List.of("C"), hidden.apply(24));
        assertEquals(List.of(), hidden.apply(25));
        assertEquals(Optional.of(at(48)), limit(course(2), all, List.of(), 25).nextSlotAt());
    }

    @Test
    void pushesAndUploadsShareTheSlotsFromTheTimeAtWhichAPushIsFetched() {
        List<ServerUpload> uploads = List.of(upload("A", 1), upload("B", 5));
        List<Attempt> pushes = List.of(push("P", 0, 2), push("Q", 0, 3));

        DailyLimit limit = limit(course(2), uploads, pushes, 6);

        assertEquals(
                List.of("Q", "B"),
                Stream.of("A", "P", "Q", "B").filter(limit::hides).toList());
        List<Push> posted = Stream.of("P", "P", "Q")
                .map(digest -> new Push(1, "ada", "c", at(0), true, 0, digest, "", ""))
                .toList();
        assertEquals(
                List.of(new Disclosure.Full(), new Disclosure.Repeated(), new Disclosure.Withheld(at(25))),
                DailyLimit.of(posted, List.of(limit)));
    }

    private static Attempt push(String digest, int pushedHour, int fetchedHour) {
        Attempt some = Attempt.hypothetical(Student.of("ada"), digest, at(pushedHour), StoredScore.assumed(0));
        Source source = Source.of("kv", Source.Role.PUSHES, "", Optional.empty());
        Run run = new Run(1, source, 0, Optional.of(at(fetchedHour)), true, 1);
        return new Attempt(
                some.student(),
                some.stored(),
                some.grade(),
                new Provenance(run, run, false, Optional.empty(), false, false),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                "",
                Map.of());
    }

    @Test
    void noDayRevealsMoreThanTheLimitAndEveryResultAppearsForGood() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            int perDay = 1 + random.nextInt(4);
            CourseFile course = course(perDay);
            List<ServerUpload> all = random.ints(12, 0, 72)
                    .sorted()
                    .mapToObj(hour -> upload("v" + random.nextInt(10), hour))
                    .toList();
            Map<String, Integer> shownAt = new HashMap<>();
            for (int hour = 0; hour < 72 + 10 * 24; hour++) {
                DailyLimit limit = limit(course, all, List.of(), hour);
                for (ServerUpload one : all) {
                    if (limit.hides(one.sourceDigest())) {
                        assertFalse(shownAt.containsKey(one.sourceDigest()), "seed " + seed);
                    } else if (!one.receivedAt().isAfter(at(hour))) {
                        shownAt.putIfAbsent(one.sourceDigest(), hour);
                    }
                }
                int dayAgo = hour - 24;
                long recent =
                        shownAt.values().stream().filter(time -> time > dayAgo).count();
                assertEquals(perDay - recent, limit.left(), "seed " + seed);
                assertTrue(recent <= perDay, "seed " + seed);
            }
            assertEquals(all.stream().map(ServerUpload::sourceDigest).collect(Collectors.toSet()), shownAt.keySet());
        }
    }
}
