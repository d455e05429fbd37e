package dev.assay.grader.course.gradebook;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.course.Place;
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

    /** Parses what {@link #toJson} returned. */
    public static Rubric fromJson(String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        return new Rubric(
                json.getAsJsonArray("files").asList().stream()
                        .map(JsonElement::getAsString)
                        .toList(),
                json.getAsJsonArray("rows").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .map(row -> new Row(
                                row.get("lab").getAsString(),
                                row.get("recipient").getAsString(),
                                row.get("item").getAsString(),
                                Optional.ofNullable(row.get("points")).map(JsonElement::getAsInt),
                                row.get("reason").getAsString(),
                                Place.parse(row.get("place").getAsString())))
                        .toList());
    }

    /** The form in which the grade database stores it. */
    public String toJson() {
        JsonArray all = new JsonArray();
        for (Row row : rows) {
            JsonObject one = new JsonObject();
            one.addProperty("lab", row.labId());
            one.addProperty("recipient", row.recipient());
            one.addProperty("item", row.item());
            row.points().ifPresent(points -> one.addProperty("points", points));
            one.addProperty("reason", row.reason());
            one.addProperty("place", row.place().toString());
            all.add(one);
        }
        JsonObject json = new JsonObject();
        json.add("files", new Gson().toJsonTree(files));
        json.add("rows", all);
        return json.toString();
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
