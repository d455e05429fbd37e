package dev.assay.grader.course;

import com.google.gson.Gson;
import dev.assay.grader.course.gradebook.GradeChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The final grades as of the last update, against which the next one reports its changes. */
public final class ReportedGrades {
    private final StoreDatabase database;
    private final Gson gson = new Gson();

    ReportedGrades(StoreDatabase database) {
        this.database = database;
    }

    /** Empty before the first update. */
    public Map<GradeChanges.Key, GradeChanges.Grade> read() {
        Map<GradeChanges.Key, GradeChanges.Grade> grades = new HashMap<>();
        database.forEach(
                "select lab, student, grade from reported_grade",
                row -> grades.put(
                        new GradeChanges.Key(row.getString(1), row.getString(2)),
                        gson.fromJson(row.getString(3), GradeChanges.Grade.class)));
        return grades;
    }

    /** Replaces all of them. */
    public void write(Map<GradeChanges.Key, GradeChanges.Grade> grades) {
        database.transaction(List.of(
                StoreDatabase.Batch.of("delete from reported_grade"),
                new StoreDatabase.Batch(
                        "insert into reported_grade values (?, ?, ?) on conflict do nothing",
                        grades.entrySet().stream()
                                .map(one -> List.<Object>of(
                                        one.getKey().labId(), one.getKey().studentId(), gson.toJson(one.getValue())))
                                .toList())));
    }
}
