package dev.assay.grader.course.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Problem;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.LabClasses;
import dev.assay.grader.input.intake.SourceFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates causes of doubt × positions of the attempt × routes × phases, and compares the released grades with simple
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
        BRANCH(100, false),
        FOREIGN(0, true),
        CORRECTED(25, false),
        RESOURCE(25, true),
        UNFETCHED(25, false),
        LOST(25, false);

        final int points;
        final boolean isAssumed;

        Cause(int points, boolean isAssumed) {
            this.points = points;
            this.isAssumed = isAssumed;
        }

        /** Clones are expensive, so a cause that does not depend on how they are listed takes only one such route. */
        boolean isTried(Route route, Phase phase, String position) {
            if (phase == Phase.OPEN
                    && (position.matches(".*@[1-9].*") || (route == Route.CLONE_IN_LIST && this != LOST))) {
                return false;
            }
            return switch (this) {
                case BRANCH -> route.hasCommits();
                case FOREIGN, RESOURCE -> route == Route.LIST || route == Route.CLONE;
                case CORRECTED -> !route.hasCommits() || (route == Route.CLONE && position.equals("?@0"));
                // A clone always has the files of its last commit.
                case UNFETCHED -> route == Route.CLONE && !position.matches(".*\\?@\\d");
                case LOST -> route == Route.CLONE_IN_LIST && !position.matches("\\d.*");
                default -> true;
            };
        }
    }

    /** The causes that a student cannot remove by submitting again. */
    private static final Set<Cause> FOR_STAFF = EnumSet.of(Cause.REGRADED, Cause.UNFETCHED, Cause.LOST);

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
            "?@0 100@3",
            "?@-1 0@0");

    enum Route {
        LIST,
        GROUP,
        CLONE,
        CLONE_IN_LIST,
        GITHUB;

        boolean hasCommits() {
            return this != LIST && this != GROUP;
        }
    }

    enum Phase {
        OPEN,
        PAST
    }

    private record Try(int points, int day, boolean isInDoubt) {
        Try perfect(int otherDay) {
            return new Try(100, otherDay, true);
        }

        int grade() {
            return points * (100 - 10 * Math.max(0, day));
        }
    }

    @TempDir
    private Path folder;

    static Stream<Arguments> courses() {
        Stream<Arguments> past = Stream.of(Route.values())
                .flatMap(route -> Stream.of("best", "last").map(mode -> Arguments.of(route, mode, Phase.PAST)));
        Stream<Arguments> open = Stream.of(
                Arguments.of(Route.LIST, "best", Phase.OPEN),
                Arguments.of(Route.CLONE, "last", Phase.OPEN),
                Arguments.of(Route.CLONE_IN_LIST, "best", Phase.OPEN));
        return Stream.concat(past, open);
    }

    @ParameterizedTest
    @MethodSource("courses")
    void exactlyTheGradesThatAnAlternativeChangesAreWithheld(Route route, String mode, Phase phase) throws Exception {
        CourseFixture course = new CourseFixture(folder, Scripts::score);
        // Without known methods, the intake would take any class for a renamed one.
        NavigableMap<String, SourceFile> skeleton = new TreeMap<>();
        for (String name : List.of("Solution", "Store")) {
            String text = "package kv; class %s { int total%<s() { return 0; } }".formatted(name);
            skeleton.put("kv." + name, SourceFile.of("kv/" + name + ".java", text));
        }
        course.intake = course.intake
                .expecting(new LabClasses(skeleton.navigableKeySet(), skeleton.navigableKeySet(), skeleton))
                .comparingResources(Map::of);
        Instant due = phase == Phase.PAST
                ? CourseFixture.DUE
                : Instant.now().plus(Duration.ofMinutes(59)).truncatedTo(ChronoUnit.MINUTES);
        List<String> renamed = new ArrayList<>();
        Map<String, String> expected = new TreeMap<>();
        StringBuilder rows = new StringBuilder("student,path,submitted_at\n");
        StringBuilder groups = new StringBuilder("student,group\n");
        for (Cause cause : Cause.values()) {
            for (String position : POSITIONS) {
                if (!cause.isTried(route, phase, position)) {
                    continue;
                }
                String student =
                        cause.name().toLowerCase(Locale.ROOT) + "-" + (char) ('a' + POSITIONS.indexOf(position));
                boolean needsEarlierWork = cause == Cause.BRANCH || cause == Cause.CORRECTED;
                List<Try> tries = parse(needsEarlierWork ? "25@-2 " + position : position, cause);
                List<Scripts.Version> versions =
                        tries.stream().map(one -> version(one, cause, due)).toList();
                expected.put(student, expected(tries, cause, mode, route, phase));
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
                        if (cause == Cause.UNFETCHED) {
                            String text =
                                    versions.get(tries.indexOf(doubted(tries))).text(student);
                            Scripts.deleteObject(course, "clones/kv-" + student, text);
                        } else if (cause == Cause.LOST) {
                            renamed.add("clones/kv-" + student);
                        }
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
        String deadline = due.toString().replace('T', ' ').substring(0, "2020-10-09 23:59".length());
        course.write(
                CourseFile.NAME,
                Files.readString(folder.resolve(CourseFile.NAME)).replace("2020-10-09 23:59", deadline));

        course.update();
        for (String clone : renamed) {
            Scripts.git(course, clone, "", "branch", "-m", "main", "final");
        }
        course.labVersion++;
        course.update();

        Map<String, String> exported = course.exportedByStudent();
        List<String> wrong = expected.keySet().stream()
                .filter(student -> !expected.get(student).equals(exported.get(student)))
                .map(student -> "%s: %s instead of %s".formatted(student, exported.get(student), expected.get(student)))
                .toList();
        assertEquals(List.of(), wrong, () -> "%d of %d are wrong".formatted(wrong.size(), expected.size()));
        Term term = course.term();
        for (Mark mark : term.marks().stream().filter(term::isWithheld).toList()) {
            Cause cause =
                    Cause.valueOf(mark.student().id().replaceFirst("-.*", "").toUpperCase(Locale.ROOT));
            assertEquals(
                    phase == Phase.PAST || FOR_STAFF.contains(cause),
                    term.problemsOf(mark).stream().anyMatch(Problem::needsStaff),
                    mark.student().id() + " needs staff");
        }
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

    private static Scripts.Version version(Try one, Cause cause, Instant due) {
        boolean isOnBranch = one.isInDoubt() && cause == Cause.BRANCH;
        String script = Integer.toString(one.points());
        if (one.isInDoubt() && !isOnBranch) {
            script = cause.name().toLowerCase(Locale.ROOT);
        } else if (cause == Cause.CORRECTED && one.day() == -2) {
            script = "complete";
        }
        return new Scripts.Version(script, due.plus(Duration.ofDays(one.day())).minusSeconds(3600), isOnBranch);
    }

    private static Try doubted(List<Try> tries) {
        return tries.stream().filter(Try::isInDoubt).findFirst().orElseThrow();
    }

    private static String expected(List<Try> tries, Cause cause, String mode, Route route, Phase phase) {
        Try doubted = doubted(tries);
        List<Try> read = tries.stream()
                .filter(one -> cause != Cause.BRANCH || !one.isInDoubt())
                .filter(one -> cause != Cause.UNFETCHED || one.day() > doubted.day())
                .toList();
        OptionalInt now = grade(read.stream(), mode);
        Stream<Try> perfected = tries.stream().map(one -> one.isInDoubt() ? one.perfect(one.day()) : one);
        OptionalInt other = switch (cause) {
            // A branch is meant in place of whatever followed it. Before the deadline, only a grade of 0 waits for it.
            case BRANCH ->
                phase == Phase.OPEN && now.orElse(0) > 0
                        ? now
                        : grade(perfected.filter(one -> one.day() <= doubted.day()), mode);
            case CORRECTED -> route.hasCommits() ? now : grade(perfected, mode);
            // The unread history may be punctual and perfect, and the first commit after it may have changed no code.
            case UNFETCHED -> {
                Stream<Try> older =
                        Stream.of(doubted.perfect(0), new Try(read.getFirst().points(), 0, false));
                yield grade(Stream.concat(older, read.stream().skip(1)), mode);
            }
            case LOST -> now.isPresent() ? OptionalInt.of(Integer.MAX_VALUE) : now;
            default -> grade(perfected, mode);
        };
        boolean isDisplaced = tries.stream()
                .filter(one -> one.day() > doubted.day() && one.day() <= Math.max(0, doubted.day()))
                .anyMatch(later -> mode.equals("last") || later.grade() >= doubted.grade());
        if (!(cause.isAssumed && isDisplaced) && other.orElse(0) > now.orElse(0)) {
            return "withheld";
        }
        return now.isEmpty() ? "-" : StoredScore.points(now.getAsInt());
    }

    private static OptionalInt grade(Stream<Try> tries, String mode) {
        IntStream grades = tries.filter(one -> one.day() <= 2).mapToInt(Try::grade);
        return mode.equals("best") ? grades.max() : grades.reduce((_, later) -> later);
    }
}
