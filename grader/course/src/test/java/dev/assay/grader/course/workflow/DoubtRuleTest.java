package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.model.StoredScore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates causes of doubt × positions of the attempt × routes, and compares the released grades with simple
 * arithmetic. No grade may be released that the alternative would change, and none withheld that it would not.
 */
@Tag("slow")
class DoubtRuleTest {
    /** Each concerns work that may deserve 100 points. */
    private enum Cause {
        BROKEN(0, true),
        LIMIT(25, true),
        UNSUPPORTED(25, true),
        FORBIDDEN(25, true),
        REFUSED(25, true),
        REGRADED(25, false),
        BRANCH(100, false);

        final int points;
        final boolean isAssumed;

        Cause(int points, boolean isAssumed) {
            this.points = points;
            this.isAssumed = isAssumed;
        }
    }

    /** A student's attempts as POINTS@DAY, where day 0 is the last punctual one and "?" is the work in doubt. */
    private static final List<String> POSITIONS = List.of(
            "?@0",
            "75@-1 ?@0",
            "100@-1 ?@0",
            "?@-1 75@0",
            "?@0 75@1",
            "?@0 100@1",
            "75@0 ?@1",
            "100@0 ?@1",
            "75@0 ?@3",
            "?@3",
            "50@-1 ?@0 75@2",
            "?@1 75@2",
            "?@0 100@3");

    enum Route {
        LIST,
        GROUP,
        CLONE,
        CLONE_IN_LIST,
        GITHUB
    }

    private record Try(int points, int day, boolean isInDoubt) {
        int grade() {
            return points * (100 - 10 * Math.max(0, day));
        }
    }

    @TempDir
    private Path folder;

    static Stream<Arguments> courses() {
        return Stream.of(Route.values())
                .flatMap(route -> Stream.of("best", "last").map(mode -> Arguments.of(route, mode)));
    }

    @ParameterizedTest
    @MethodSource("courses")
    void exactlyTheGradesThatAnAlternativeChangesAreWithheld(Route route, String mode) throws Exception {
        CourseFixture course = new CourseFixture(folder, Scripts::score);
        Map<String, String> expected = new TreeMap<>();
        StringBuilder rows = new StringBuilder("student,path,submitted_at\n");
        StringBuilder groups = new StringBuilder("student,group\n");
        for (Cause cause : Cause.values()) {
            if (cause == Cause.BRANCH && (route == Route.LIST || route == Route.GROUP)) {
                continue;
            }
            for (String position : POSITIONS) {
                String student =
                        cause.name().toLowerCase(Locale.ROOT) + "-" + (char) ('a' + POSITIONS.indexOf(position));
                List<Try> tries = parse(cause == Cause.BRANCH ? "25@-2 " + position : position, cause);
                List<Scripts.Version> versions =
                        tries.stream().map(one -> version(one, cause)).toList();
                expected.put(student, expected(tries, cause, mode));
                switch (route) {
                    case LIST -> rows.append(Scripts.uploads(course, student, versions));
                    case GROUP -> {
                        rows.append(Scripts.uploads(course, student, versions));
                        groups.append("%s,%<s-team\n%<s-partner,%<s-team\n".formatted(student));
                        expected.put(student + "-partner", expected.get(student));
                    }
                    case CLONE, CLONE_IN_LIST -> {
                        Scripts.repository(course, "clones/kv-" + student, student, versions);
                        rows.append("%s,git:clones/kv-%<s@main,\n".formatted(student));
                    }
                    case GITHUB -> Scripts.pushes(course, student, versions);
                }
            }
        }
        course.write("list.csv", rows.toString());
        course.write("groups.csv", groups.toString());
        course.configure(
                "'attempts': '%s',".formatted(mode),
                switch (route) {
                    case LIST, CLONE_IN_LIST -> ", 'submissions': 'list.csv'";
                    case GROUP -> ", 'submissions': 'list.csv', 'groups': 'groups.csv'";
                    case CLONE -> ", 'submissions': 'clones', 'repositoryPrefix': 'kv-'";
                    case GITHUB -> ", 'maxPoints': 100";
                });
        course.update();
        course.labVersion++;
        course.update();

        Map<String, String> exported = course.exportedByStudent();
        List<String> wrong = expected.keySet().stream()
                .filter(student -> !expected.get(student).equals(exported.get(student)))
                .map(student -> "%s: %s instead of %s".formatted(student, exported.get(student), expected.get(student)))
                .toList();
        assertEquals(List.of(), wrong, () -> "%d of %d are wrong".formatted(wrong.size(), expected.size()));
    }

    private static List<Try> parse(String position, Cause cause) {
        return Stream.of(position.split(" ", -1))
                .map(word -> word.split("@", 2))
                .map(parts -> new Try(
                        parts[0].equals("?") ? cause.points : Integer.parseInt(parts[0]),
                        Integer.parseInt(parts[1]),
                        parts[0].equals("?")))
                .toList();
    }

    private static Scripts.Version version(Try one, Cause cause) {
        boolean isOnBranch = one.isInDoubt() && cause == Cause.BRANCH;
        return new Scripts.Version(
                one.isInDoubt() && !isOnBranch ? cause.name().toLowerCase(Locale.ROOT) : Integer.toString(one.points()),
                CourseFixture.DUE.plus(Duration.ofDays(one.day())).minusSeconds(3600),
                isOnBranch);
    }

    private static String expected(List<Try> tries, Cause cause, String mode) {
        Try doubted = tries.stream().filter(Try::isInDoubt).findFirst().orElseThrow();
        OptionalInt now = grade(tries.stream().filter(one -> cause != Cause.BRANCH || !one.isInDoubt()), mode);
        boolean hasLapsed = cause.isAssumed
                && tries.stream().anyMatch(one -> one.day() > doubted.day() && one.day() <= Math.max(0, doubted.day()));
        // A branch is meant in place of whatever followed it.
        OptionalInt other = grade(
                tries.stream()
                        .filter(one -> cause != Cause.BRANCH || one.day() <= doubted.day())
                        .map(one -> one.isInDoubt() ? new Try(100, one.day(), true) : one),
                mode);
        if (!hasLapsed && other.orElse(0) > now.orElse(0)) {
            return "withheld";
        }
        return now.isEmpty() ? "-" : StoredScore.points(now.getAsInt());
    }

    private static OptionalInt grade(Stream<Try> tries, String mode) {
        IntStream grades = tries.filter(one -> one.day() <= 2).mapToInt(Try::grade);
        return mode.equals("best") ? grades.max() : grades.reduce((_, later) -> later);
    }
}
