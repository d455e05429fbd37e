package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.assay.grader.course.serving.ServedFixture;
import dev.assay.grader.course.serving.UploadDesk;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the OpenAPI document that the server publishes with its routes, and with what they answer. */
final class OpenApiTest {
    private static final String UPLOAD = "post /api/v1/labs/{lab}/uploads";
    private static final String RESULT = "get /api/v1/uploads/{id}";
    private static final String DOCUMENT = "get /api/v1/openapi.json";
    private static final String UPLOADS = "/api/v1/labs/kv/uploads";

    private final Set<String> seenResponses = new TreeSet<>();
    private final Set<String> seenFields = new TreeSet<>();

    private TestServer site;
    private ServedFixture fixture;
    private JsonObject document;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        site = new TestServer(folder, "", ", 'uploads': {'dailyLimit': 1}");
        fixture = site.course;
        document = JsonParser.parseString(
                        site.stranger().get("/api/v1/openapi.json").body())
                .getAsJsonObject();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void itListsEveryRouteAndEveryErrorCode() {
        assertEquals(
                new TreeSet<>(operations()),
                new TreeSet<>(site.server.routes().stream()
                        .filter(route -> route.path().startsWith(Route.API))
                        .map(route -> route.method().name().toLowerCase(Locale.ROOT) + " " + route.path())
                        .toList()));
        assertEquals(
                Stream.of(Rejection.Kind.values())
                        .map(kind -> kind.code)
                        .sorted()
                        .toList(),
                at("#/components/schemas/Error/properties/error").getAsJsonArray("enum").asList().stream()
                        .map(JsonElement::getAsString)
                        .sorted()
                        .toList());
    }

    @Test
    void theServerGivesEveryDocumentedAnswerAndNoOther() throws Exception {
        TestClient ada = site.script("ada");
        check(DOCUMENT, 200, site.stranger().get("/api/v1/openapi.json"));
        String first = resultPath(check(UPLOAD, 202, ada.postZip(UPLOADS, zip(80))));
        assertEquals("waiting", check(RESULT, 200, ada.get(first)).get("state").getAsString());
        String second = resultPath(check(UPLOAD, 202, ada.postZip(UPLOADS, zip(90))));
        fixture.settle();
        assertEquals(
                "graded",
                check(RESULT, 200, ada.get(first + "?wait=1")).get("state").getAsString());
        assertEquals("limited", check(RESULT, 200, ada.get(second)).get("state").getAsString());
        assertTrue(
                check(UPLOAD, 202, ada.postZip(UPLOADS, zip(90))).get("retry").getAsBoolean());

        check(UPLOAD, 400, ada.postZip(UPLOADS, new byte[] {1}));
        check(RESULT, 400, ada.get(first + "?wait=soon"));
        check(UPLOAD, 404, ada.postZip("/api/v1/labs/kv-2/uploads", zip(1)));
        check(RESULT, 404, site.script("bo").get(first));
        check(UPLOAD, 413, ada.postZip(UPLOADS, new byte[UploadDesk.MAX_BYTES + 1]));
        checkBoth(401, site.stranger(), first);
        checkBoth(403, site.script("ta"), first);

        fixture.setTime(ServedFixture.DUE.plus(Duration.ofHours(1)));
        check(UPLOAD, 409, ada.postZip(UPLOADS, zip(100)));
        check(UPLOAD, 202, ada.postZip(UPLOADS + "?late=true", zip(100)));

        TestClient eager = site.script("cy");
        for (int i = 0; i < RateLimits.BURST; i++) {
            eager.get("/api/v1/uploads/none");
        }
        checkBoth(429, eager, first);
        fixture.course().gradebook().close();
        checkBoth(503, ada, first);

        assertEquals(
                operations().stream()
                        .flatMap(name -> responses(name).keySet().stream().map(status -> name + " " + status))
                        .sorted()
                        .toList(),
                List.copyOf(seenResponses));
        assertEquals(at("#/components/schemas/Upload/properties").keySet(), seenFields);
    }

    private static String resultPath(JsonObject upload) {
        return "/api/v1/uploads/" + upload.get("id").getAsString();
    }

    private void checkBoth(int status, TestClient client, String resultPath) {
        check(UPLOAD, status, client.postZip(UPLOADS, zip(1)));
        check(RESULT, status, client.get(resultPath));
    }

    /** Checks an answer's status, headers and body against the document, and returns the body. */
    private JsonObject check(String operation, int status, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        JsonObject documented = responses(operation).getAsJsonObject(String.valueOf(status));
        assertNotNull(documented, operation + " does not document " + status);
        if (documented.has("$ref")) {
            documented = at(documented.get("$ref").getAsString());
        }
        if (documented.has("headers")) {
            for (String header : documented.getAsJsonObject("headers").keySet()) {
                assertTrue(response.headers().firstValue(header).isPresent(), header);
            }
        }
        String type =
                response.headers().firstValue("Content-Type").orElseThrow().replaceFirst(";.*", "");
        JsonObject schema = documented
                .getAsJsonObject("content")
                .getAsJsonObject(type)
                .getAsJsonObject("schema")
                .deepCopy();
        schema.add("components", document.get("components"));
        assertEquals(
                List.of(),
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(schema.toString())
                        .validate(response.body(), InputFormat.JSON));

        JsonObject body = JsonParser.parseString(response.body()).getAsJsonObject();
        seenResponses.add(operation + " " + status);
        if (status / 100 == 2 && !operation.equals(DOCUMENT)) {
            seenFields.addAll(body.keySet());
        }
        return body;
    }

    private List<String> operations() {
        Map<String, JsonElement> paths = document.getAsJsonObject("paths").asMap();
        return paths.keySet().stream()
                .flatMap(path ->
                        paths.get(path).getAsJsonObject().keySet().stream().map(verb -> verb + " " + path))
                .toList();
    }

    private JsonObject responses(String operation) {
        String[] verbAndPath = operation.split(" ", 2);
        return document.getAsJsonObject("paths")
                .getAsJsonObject(verbAndPath[1])
                .getAsJsonObject(verbAndPath[0])
                .getAsJsonObject("responses");
    }

    private JsonObject at(String reference) {
        JsonObject json = document;
        for (String name : reference.substring("#/".length()).split("/", -1)) {
            json = json.getAsJsonObject(name);
        }
        return json;
    }
}
