package dev.assay.grader.course.model;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Manual points as the instructor wrote them. Students and groups are resolved when grades are calculated.
 *
 * @param files the names of the files, including those without rows
 */
public record Rubric(List<String> files, List<Row> rows) {
    /**
     * The points of one student or group for one item.
     *
     * @param points hundredths of a point; empty if the cell has not been filled in
     * @param reason may be empty
     */
    public record Row(
            String labId, String recipient, String item, Optional<Integer> points, String reason, Place place) {}

    /** The stored form. The names of the components are stored, and {@code points} is null for an empty cell. */
    private record Json(List<String> files, List<JsonRow> rows) {}

    private record JsonRow(String lab, String recipient, String item, Integer points, String reason, String place) {}

    /** Parses what {@link #toJson} returned. */
    public static Rubric fromJson(String text) {
        Json json = new Gson().fromJson(text, Json.class);
        return new Rubric(
                json.files(),
                json.rows().stream()
                        .map(row -> new Row(
                                row.lab(),
                                row.recipient(),
                                row.item(),
                                Optional.ofNullable(row.points()),
                                row.reason(),
                                Place.parse(row.place())))
                        .toList());
    }

    /** The form in which the grade database stores it. */
    public String toJson() {
        List<JsonRow> all = rows.stream()
                .map(row -> new JsonRow(
                        row.labId(),
                        row.recipient(),
                        row.item(),
                        row.points().orElse(null),
                        row.reason(),
                        row.place().toString()))
                .toList();
        return new Gson().toJsonTree(new Json(files, all)).toString();
    }

    /** The rubric without some recipients, and with the other rows' texts redacted. */
    public Rubric without(Predicate<String> isErased, UnaryOperator<String> redact) {
        return new Rubric(
                files.stream().map(redact).toList(),
                rows.stream()
                        .filter(row -> !isErased.test(row.recipient()))
                        .map(row -> new Row(
                                row.labId(),
                                redact.apply(row.recipient()),
                                redact.apply(row.item()),
                                row.points(),
                                redact.apply(row.reason()),
                                new Place(
                                        redact.apply(row.place().file()),
                                        row.place().row())))
                        .toList());
    }
}
