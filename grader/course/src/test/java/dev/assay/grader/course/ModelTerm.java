package dev.assay.grader.course;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random term as plain values: it writes the course folder, and calculates the grades without any code of Assay. The
 * lab kv has a roster, groups and a rubric. The lab log has downloads without times.
 */
final class ModelTerm {
    static final List<String> STUDENTS = List.of("ada", "bo", "cy", "di");
    static final List<Integer> SCORES = List.of(0, 40, 70, 100);
    private static final List<String> TEAMS = List.of("red", "blue");
    private static final List<String> ITEMS = List.of("report", "demo");

    /** Each download gives some students a score. */
    final List<Map<String, Integer>> downloads = new ArrayList<>();

    final Set<String> dropped = new TreeSet<>();
    final Set<String> unlisted = new TreeSet<>();

    /** By student and computed score. */
    final Map<List<Object>, Integer> corrections = new HashMap<>();

    private final Random random;
    private final List<Row> roster = new ArrayList<>();
    private final Map<String, String> teams = new TreeMap<>();
    private final Map<String, Integer> rubric = new TreeMap<>();
    private final Map<String, Integer> extraDays = new TreeMap<>();
    private final Map<String, Integer> setGrades = new TreeMap<>();
    private boolean isBest = true;
    private int freeDays;
    private int testPoints = 80;
    private String zone = "Europe/Berlin";
    private String rosterFile = "roster.csv";
    private int rowsWritten;

    /** No two rows have the same minute, so the last attempt is always clear. */
    private record Row(String student, int score, int daysAfterDue, int minute) {}

    ModelTerm(Random random) {
        this.random = random;
        IntStream.range(0, 4).forEach(_ -> addRow());
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void addRow() {
        roster.add(new Row(any(STUDENTS), any(SCORES), random.nextInt(6), rowsWritten++));
    }

    private <T> void putOrRemove(Map<String, T> rows, String key, T value) {
        if (rows.put(key, value) != null && random.nextBoolean()) {
            rows.remove(key);
        }
    }

    void edit() {
        switch (random.nextInt(12)) {
            case 0 -> addRow();
            case 1 -> {
                roster.remove(any(roster));
                addRow();
            }
            case 2, 3 -> putOrRemove(teams, any(STUDENTS), any(TEAMS));
            case 4, 5 ->
                putOrRemove(
                        rubric,
                        any(random.nextBoolean() ? STUDENTS : TEAMS) + "," + any(ITEMS),
                        random.nextInt(-3, 10));
            case 6 -> putOrRemove(extraDays, any(STUDENTS), random.nextInt(3));
            case 7 -> putOrRemove(setGrades, "di", random.nextInt(100));
            case 8 -> isBest = !isBest;
            case 9 -> {
                freeDays = random.nextInt(3);
                testPoints = any(List.of(50, 80));
            }
            case 10 -> unlisted.add("cy");
            default -> {
                zone = any(List.of("Europe/Berlin", "Asia/Tokyo"));
                rosterFile = any(List.of("roster.csv", "renamed.csv"));
            }
        }
    }

    void write(FakeCourse course) throws IOException {
        course.write("class.csv", lines("student", STUDENTS.stream().filter(id -> !unlisted.contains(id))));
        course.write(
                rosterFile,
                lines(
                        "student,path,submitted_at",
                        roster.stream()
                                .map(row -> "%s,code/%d,2020-10-%d 12:%02d"
                                        .formatted(
                                                row.student(), row.score(), 10 + row.daysAfterDue(), row.minute()))));
        course.write(
                "groups.csv", lines("student,group", teams.keySet().stream().map(id -> id + "," + teams.get(id))));
        course.write(
                "rubric.csv",
                lines("student,item,points", rubric.keySet().stream().map(key -> key + "," + rubric.get(key))));
        String students = STUDENTS.stream()
                .map(id -> "'%s': {'extraDays': {'kv': %d}%s}"
                        .formatted(
                                id,
                                extraDays.getOrDefault(id, 0),
                                setGrades.containsKey(id)
                                        ? ", 'grade': {'kv': {'reason': 'Oral exam.', 'points': " + setGrades.get(id)
                                                + "}}"
                                        : ""))
                .collect(Collectors.joining(","));
        course.write(
                "course.json", """
                {'schema': 'assay/course/v1', 'timeZone': '%s', 'classList': 'class.csv', 'attempts': '%s',
                 'late': {'percentPerDay': 10, 'mostDays': 3, 'freeDays': %d}, 'students': {%s},
                 'labs': {'log': {'submissions': 'download', 'maxPoints': 50},
                          'kv': {'due': '2020-10-10 23:59', 'submissions': '%s', 'testPoints': %d,
                                 'groups': 'groups.csv', 'rubric': 'rubric.csv',
                                 'items': {'report': {'min': -3, 'max': 10, 'optional': true},
                                           'demo': {'min': -3, 'max': 10, 'optional': true}}}}}
                """.formatted(zone, isBest ? "best" : "last", freeDays, students, rosterFile, testPoints)
                        .replace('\'', '"'));
    }

    private static String lines(String header, Stream<String> rows) {
        return rows.collect(Collectors.joining("\n", header + "\n", "\n"));
    }

    /** Hundredths of a point by lab and student, for those who have a grade. */
    Map<String, Integer> grades() {
        Map<String, Integer> grades = new TreeMap<>();
        for (String id : STUDENTS.stream().filter(one -> !dropped.contains(one)).toList()) {
            downloads.stream()
                    .filter(download -> download.containsKey(id))
                    .map(download -> download.get(id) * 50)
                    .reduce(this::choose)
                    .ifPresent(points -> grades.put("log  " + id, points));
            String key = "kv  " + id;
            roster.stream()
                    .filter(row ->
                            teams.getOrDefault(row.student(), row.student()).equals(teams.getOrDefault(id, id)))
                    .filter(row -> row.daysAfterDue() - extraDays.getOrDefault(id, 0) <= 3)
                    .sorted(Comparator.comparingInt(Row::daysAfterDue).thenComparingInt(Row::minute))
                    .map(row -> corrections.getOrDefault(List.of(id, row.score()), row.score())
                            * (100 - 10 * Math.max(0, row.daysAfterDue() - extraDays.getOrDefault(id, 0) - freeDays))
                            * testPoints
                            / 100)
                    .reduce(this::choose)
                    .ifPresent(points -> grades.put(key, points));
            for (String item : ITEMS) {
                Optional.ofNullable(rubric.getOrDefault(id + "," + item, rubric.get(teams.get(id) + "," + item)))
                        .ifPresent(points -> grades.merge(key, points * 100, Integer::sum));
            }
            grades.computeIfPresent(key, (_, points) -> Math.max(0, points));
            Optional.ofNullable(setGrades.get(id)).ifPresent(points -> grades.put(key, points * 100));
        }
        return grades;
    }

    private int choose(int earlier, int later) {
        return isBest ? Math.max(earlier, later) : later;
    }
}
