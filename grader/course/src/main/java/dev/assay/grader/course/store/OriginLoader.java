package dev.assay.grader.course.store;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.ReportedGrade;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Snapshot;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.CourseJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares the latest revisions with earlier ones. */
record OriginLoader(Readings readings, List<Revision> revisions, List<Run> runs) {
    Snapshot.Origins load(Optional<CourseFile> course) {
        Map<Revision, List<String>> oldCopies = new LinkedHashMap<>();
        for (Revision copy : revisions.stream().filter(Revision::isOldCopy).toList()) {
            List<Revision> all = ofField(copy.labId(), copy.role());
            List<String> reverted = reverted(all, all.indexOf(copy));
            if (!reverted.isEmpty() || copy.equals(all.getLast())) {
                oldCopies.put(copy, reverted);
            }
        }
        NavigableMap<Instant, CourseFile> courses = new TreeMap<>();
        List<CourseFile> newestFirst = new ArrayList<>();
        Map<String, String> currentNames = new HashMap<>();
        for (Revision revision : ofField("", Source.Role.COURSE).reversed()) {
            String text = readings.content(revision);
            CourseFile version = withNames(currentNames, text);
            CourseJson.stored(text)
                    .labs()
                    .forEach((name, lab) -> lab.formerly()
                            .forEach(former -> currentNames.put(former, currentNames.getOrDefault(name, name))));
            newestFirst.add(version);
            courses.putIfAbsent(revision.recordedAt(), version);
        }
        return new Snapshot.Origins(
                oldCopies, course.map(now -> gradeScales(now, newestFirst)).orElse(Map.of()), courses);
    }

    /** An earlier course file in which the assignments and set grades have their current names. */
    private static CourseFile withNames(Map<String, String> currentNames, String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        // Markers' duties name assignments too, and no grade depends on them.
        json.remove("server");
        List<JsonElement> byName = new ArrayList<>();
        if (json.get("labs") instanceof JsonObject labs) {
            // A former name may be in use again, which would make this version invalid.
            labs.asMap().values().forEach(lab -> lab.getAsJsonObject().remove("formerly"));
            byName.add(labs);
        }
        if (json.get("students") instanceof JsonObject students) {
            students.asMap()
                    .values()
                    .forEach(student -> byName.add(student.getAsJsonObject().get("grade")));
        }
        byName.forEach(element -> currentNames.forEach((former, name) -> {
            if (element instanceof JsonObject entries && entries.has(former) && !entries.has(name)) {
                entries.add(name, entries.remove(former));
            }
        }));
        return CourseJson.stored(json.toString());
    }

    private List<Revision> ofField(String labId, Source.Role role) {
        return revisions.stream()
                .filter(one -> one.labId().equals(labId) && one.role() == role)
                .toList();
    }

    /** The entries that an outdated copy has changed, and that nobody has edited since. */
    private List<String> reverted(List<Revision> all, int copy) {
        Map<String, Set<Object>> old = entries(all.get(copy));
        Map<String, Set<Object>> newer = entries(all.subList(0, copy).reversed().stream()
                .filter(one -> !one.isOldCopy())
                .findFirst()
                .orElseThrow());
        Set<String> keys = new TreeSet<>(old.keySet());
        keys.addAll(newer.keySet());
        keys.removeIf(key -> Objects.equals(old.get(key), newer.get(key)));
        for (int i = copy + 1; i < all.size() && !keys.isEmpty(); i++) {
            Map<String, Set<Object>> later = entries(all.get(i));
            keys.removeIf(key -> !Objects.equals(old.get(key), later.get(key)));
        }
        return List.copyOf(keys);
    }

    /** What a revision says about each student, item or field, regardless of the order of rows. */
    private Map<String, Set<Object>> entries(Revision revision) {
        Map<String, Set<Object>> entries = new HashMap<>();
        Function<String, Set<Object>> at = key -> entries.computeIfAbsent(key, _ -> new HashSet<>());
        if (revision.role() == Source.Role.COURSE) {
            addFields("", JsonParser.parseString(readings.content(revision)), at);
        } else if (revision.role() == Source.Role.RUBRIC) {
            Rubric.fromJson(readings.content(revision))
                    .rows()
                    .forEach(row ->
                            at.apply(row.item() + " of " + row.recipient()).add(row.points()));
        }
        for (Run run :
                runs.stream().filter(one -> one.revision() == revision.number()).toList()) {
            readings.facts(run).stream()
                    .filter(fact -> fact.kind() != Fact.Kind.TEAM_PLACE)
                    .forEach(fact -> at.apply(fact.account()).add(fact));
            readings.rows(run, Set.of()).forEach(row -> at.apply(row.account()).add(row.key()));
        }
        return entries;
    }

    private static void addFields(String path, JsonElement json, Function<String, Set<Object>> at) {
        if (json instanceof JsonObject object) {
            object.asMap().forEach((name, value) -> addFields(path.isEmpty() ? name : path + "." + name, value, at));
        } else {
            at.apply(path).add(json);
        }
    }

    /** A grade was set in the first of the consecutive revisions that have its points. */
    private static Map<ReportedGrade.Key, Integer> gradeScales(CourseFile course, List<CourseFile> newestFirst) {
        Map<ReportedGrade.Key, Integer> scales = new HashMap<>();
        Map<ReportedGrade.Key, Integer> unchanged = gradesWithoutScale(course);
        for (CourseFile earlier : newestFirst) {
            unchanged.entrySet().retainAll(gradesWithoutScale(earlier).entrySet());
            unchanged.keySet().forEach(key -> scales.put(key, earlier.maxPoints(key.labId())));
        }
        scales.entrySet()
                .removeIf(one -> one.getValue() == course.maxPoints(one.getKey().labId()));
        return scales;
    }

    private static Map<ReportedGrade.Key, Integer> gradesWithoutScale(CourseFile course) {
        Map<ReportedGrade.Key, Integer> points = new HashMap<>();
        course.students()
                .forEach((text, student) -> student.grades().forEach((lab, grade) -> {
                    if (grade.outOf().isEmpty() && grade.points() > 0) {
                        points.put(new ReportedGrade.Key(lab, text), grade.points());
                    }
                }));
        return points;
    }
}
