package dev.assay.grader.course.store;

import com.google.gson.Gson;
import dev.assay.grader.course.model.ReportedGrade;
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
    public Map<ReportedGrade.Key, ReportedGrade> read() {
        Map<ReportedGrade.Key, ReportedGrade> grades = new HashMap<>();
        database.forEach(
                "select lab, student, grade from reported_grade",
                row -> grades.put(
                        new ReportedGrade.Key(row.getString(1), row.getString(2)),
                        gson.fromJson(row.getString(3), ReportedGrade.class)));
        return grades;
    }

    /** Replaces all of them. */
    public void write(Map<ReportedGrade.Key, ReportedGrade> grades) {
        database.transaction(List.of(
                StoreDatabase.Batch.of("delete from reported_grade"),
                new StoreDatabase.Batch(
                        "insert into reported_grade values (?, ?, ?)",
                        grades.entrySet().stream()
                                .map(one -> List.<Object>of(
                                        one.getKey().labId(), one.getKey().studentId(), gson.toJson(one.getValue())))
                                .toList())));
    }
}
