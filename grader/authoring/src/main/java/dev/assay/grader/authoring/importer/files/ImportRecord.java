package dev.assay.grader.authoring.importer.files;

import com.google.gson.GsonBuilder;
import dev.assay.grader.core.pack.JUnitSources;
import dev.assay.grader.core.pack.LabReplacement;
import dev.assay.grader.input.io.InvalidJson;
import dev.assay.grader.input.io.JsonSyntax;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What an import took from a project and {@code lab.json} does not show. It lies beside that file.
 *
 * @param unit how many hundredths of a point {@code lab.json} had for one unit of weight; 0 if that is unknown
 * @param tests what the sources said about each test
 * @param handout the file of {@code --handout}, by its path from the project
 * @param mainResources the public resources that come from {@code src/main/resources}, by their paths in that folder
 * @param undeclaredTests by path, the places in the project of the public sources that the instructor has not declared
 *     public; empty for a lab that was first imported without this record
 */
public record ImportRecord(
        double unit,
        List<Declared> tests,
        AddedData data,
        Optional<String> handout,
        List<String> mainResources,
        Optional<Map<String, String>> undeclaredTests) {
    /** The record of a new lab, and of one that was imported before records were kept. */
    public static final ImportRecord NONE = new ImportRecord(
            0, List.of(), new AddedData(List.of(), List.of()), Optional.empty(), List.of(), Optional.empty());

    /**
     * What the source of a test declares.
     *
     * @param weight its {@code max_score} in hundredths, for all its cases together
     */
    public record Declared(String id, String method, String title, int weight, int cases) {}

    /**
     * Which further data files the lab gets.
     *
     * @param globs those of {@code --data}
     * @param hidden those of {@code --hidden}, which keep applying to the files that later updates add
     */
    public record AddedData(List<String> globs, List<String> hidden) {
        /** These globs and those of another import. */
        public AddedData and(List<String> moreGlobs, List<String> moreHidden) {
            return new AddedData(union(globs, moreGlobs), union(hidden, moreHidden));
        }

        private static List<String> union(List<String> first, List<String> second) {
            return Stream.concat(first.stream(), second.stream()).distinct().toList();
        }
    }

    /** Reads a lab's record, and throws {@link InvalidLab} if it is damaged. */
    public static ImportRecord in(Path pack, String id) throws IOException {
        Path file = JUnitSources.labFolder(pack, id).resolve(LabReplacement.IMPORTED);
        if (Files.notExists(file)) {
            return NONE;
        }
        try {
            return JsonValue.read(
                    JUnitSources.text(file, file.toString()),
                    JsonSyntax.LENIENT,
                    json -> new ImportRecord(
                            json.get("unit").decimal().doubleValue(),
                            json.get("tests")
                                    .list(test -> new Declared(
                                            test.get("id").string(),
                                            test.get("method").string(),
                                            test.get("title").string(),
                                            test.get("weight").intValue(0, Integer.MAX_VALUE),
                                            test.get("cases").intValue(0, Integer.MAX_VALUE))),
                            new AddedData(
                                    json.get("data").list(JsonValue::string),
                                    json.get("hidden").list(JsonValue::string)),
                            json.get("handout").optional().map(JsonValue::string),
                            json.get("mainResources").list(JsonValue::string),
                            json.get("undeclaredTests").optional().map(ImportRecord::strings)));
        } catch (InvalidJson e) {
            throw new InvalidLab(List.of("%s is damaged; restore or delete it: %s".formatted(file, e.getMessage())));
        }
    }

    private static Map<String, String> strings(JsonValue object) {
        Map<String, String> values = new TreeMap<>();
        object.fields().forEach((name, value) -> values.put(name, value.string()));
        return values;
    }

    /** This record with other tests. */
    public ImportRecord with(double otherUnit, List<Declared> otherTests) {
        return new ImportRecord(otherUnit, otherTests, data, handout, mainResources, undeclaredTests);
    }

    /** The text of the file. */
    public String json() {
        Map<String, Object> json = new TreeMap<>(Map.of(
                "unit",
                unit,
                "tests",
                tests,
                "data",
                data.globs(),
                "hidden",
                data.hidden(),
                "mainResources",
                mainResources));
        handout.ifPresent(path -> json.put("handout", path));
        undeclaredTests.ifPresent(places -> json.put("undeclaredTests", new TreeMap<>(places)));
        return new GsonBuilder()
                        .setPrettyPrinting()
                        .disableHtmlEscaping()
                        .create()
                        .toJson(json) + "\n";
    }
}
