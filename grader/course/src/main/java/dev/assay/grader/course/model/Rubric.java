package dev.assay.grader.course.model;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Manual points as the instructor wrote them. Students and groups are resolved when grades are calculated.
 *
 * @param files the names of the files, including those without rows
 */
public record Rubric(List<String> files, List<Row> rows, List<Flaw> flaws) {
    /** The item of a row that has only a column "points". */
    public static final String UNNAMED_ITEM = "the rubric";

    /** The rubric of a lab that has none. */
    public static final Rubric NONE = new Rubric(List.of(), List.of(), List.of());

    /**
     * The points of one student or group for one item.
     *
     * @param points hundredths of a point; empty if the cell has not been filled in
     * @param reason may be empty
     */
    public record Row(
            String labId, String recipient, String item, Optional<Integer> points, String reason, Place place) {}

    /**
     * A cell that the reader could not use, or has a doubt about.
     *
     * @param text what is wrong, for the instructor
     */
    public record Flaw(Kind kind, Row cell, String text) {
        /** The names are stored. */
        public enum Kind {
            /** The cell or its row cannot be read. */
            INVALID,
            /** A cell in a column that is not declared, and may have points. */
            UNCOUNTED,
            /** A total that is not declared, and does not agree with the items. */
            TOTAL,
            /** The first cell of a column that has no points, for which a proposed declaration has "ignore". */
            IGNORED
        }
    }

    /** The stored form. The names of the components are stored. Earlier releases stored no {@code flaws}. */
    private record Json(List<String> files, List<JsonRow> rows, List<JsonFlaw> flaws) {}

    private record JsonFlaw(Flaw.Kind kind, JsonRow cell, String text) {}

    /** @param points null for an empty cell */
    private record JsonRow(String lab, String recipient, String item, Integer points, String reason, String place) {
        static JsonRow of(Row row) {
            return new JsonRow(
                    row.labId, row.recipient, row.item, row.points.orElse(null), row.reason, row.place.toString());
        }

        Row row() {
            return new Row(lab, recipient, item, Optional.ofNullable(points), reason, Place.parse(place));
        }
    }

    /** Parses what {@link #toJson} returned. */
    public static Rubric fromJson(String text) {
        Json json = new Gson().fromJson(text, Json.class);
        return new Rubric(
                json.files(),
                json.rows().stream().map(JsonRow::row).toList(),
                Stream.ofNullable(json.flaws())
                        .flatMap(List::stream)
                        .map(flaw -> new Flaw(flaw.kind(), flaw.cell().row(), flaw.text()))
                        .toList());
    }

    /** The rows, followed by the cells that have a flaw. */
    public Stream<Row> cells() {
        return Stream.concat(rows.stream(), flaws.stream().map(Flaw::cell));
    }

    /** The form in which the grade database stores it. */
    public String toJson() {
        List<JsonFlaw> all = flaws.stream()
                .map(flaw -> new JsonFlaw(flaw.kind(), JsonRow.of(flaw.cell()), flaw.text()))
                .toList();
        return new Gson()
                .toJsonTree(new Json(files, rows.stream().map(JsonRow::of).toList(), all))
                .toString();
    }

    /** The rubric without some recipients, and with the other rows' texts redacted. */
    public Rubric without(Predicate<String> isErased, UnaryOperator<String> redact) {
        UnaryOperator<Row> redacted = row -> new Row(
                row.labId(),
                redact.apply(row.recipient()),
                redact.apply(row.item()),
                row.points(),
                redact.apply(row.reason()),
                new Place(redact.apply(row.place().file()), row.place().row()));
        return new Rubric(
                files.stream().map(redact).toList(),
                rows.stream()
                        .filter(row -> !isErased.test(row.recipient()))
                        .map(redacted)
                        .toList(),
                flaws.stream()
                        .filter(flaw -> !isErased.test(flaw.cell().recipient()))
                        .map(flaw -> new Flaw(flaw.kind(), redacted.apply(flaw.cell()), redact.apply(flaw.text())))
                        .toList());
    }
}
