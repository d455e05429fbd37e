package dev.assay.grader.core.update;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import dev.assay.grader.input.io.InvalidJson;
import dev.assay.grader.input.io.JsonSyntax;
import dev.assay.grader.input.io.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a course tells {@code assay submit}, as a student's project records it in {@value #FILE}.
 *
 * @param assignment its name in the course file
 * @param server the address of the course's server; empty if the assignment accepts no uploads
 * @param howToSubmit the instructor's plain text
 */
public record SubmitSettings(String assignment, Optional<String> server, Optional<String> howToSubmit) {
    public static final String FILE = Edition.HOME + "/submit.json";

    /**
     * Reads a project's settings.
     *
     * @return empty if the project was published without a course file
     * @throws InvalidJson if the file is damaged
     */
    public static Optional<SubmitSettings> in(Path project) throws IOException, InvalidJson {
        Path file = project.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        return Optional.of(JsonValue.read(
                new String(StudentProject.read(file), UTF_8),
                JsonSyntax.STRICT,
                json -> new SubmitSettings(
                        json.get("assignment").string(),
                        json.get("server").optional().map(JsonValue::string),
                        json.get("howToSubmit").optional().map(JsonValue::string))));
    }

    /** The text of the file. */
    public String json() {
        JsonObject json = new JsonObject();
        json.addProperty("assignment", assignment);
        server.ifPresent(url -> json.addProperty("server", url));
        howToSubmit.ifPresent(text -> json.addProperty("howToSubmit", text));
        return json + "\n";
    }
}
