package dev.assay.grader.input.lab;

import com.google.gson.JsonObject;
import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.grader.input.io.JsonValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads and writes an entry of {@code trustedMethods} in the lab.json of a JUnit lab. */
final class TrustedMethodJson {
    private static final Pattern METHOD = Pattern.compile("[^#\\s]+#[^#\\s]+");
    private static final Pattern ANSWERS = Pattern.compile("%1$s( %1$s)*".formatted(AnswerProbe.ANSWER));

    private TrustedMethodJson() {}

    static TrustedMethod read(JsonValue json, Set<String> testIds) {
        json.only("method", "tests", "rejectingTest", "answers", "sourceDigest");
        return new TrustedMethod(
                json.get("method").string(METHOD, "a method such as Fraction#equals"),
                json.get("tests").list(id -> testId(id, testIds)),
                testId(json.get("rejectingTest"), testIds),
                List.of(json.get("answers")
                        .string(ANSWERS, "the answers that the import has recorded, such as \"true false!\"")
                        .split(" ", -1)),
                json.get("sourceDigest").string());
    }

    private static String testId(JsonValue id, Set<String> testIds) {
        if (!testIds.contains(id.string())) {
            id.expected("the id of one of the lab's tests");
        }
        return id.string();
    }

    /** The entries for the tests that a manifest still has. */
    static List<TrustedMethod> applying(LabManifest lab) {
        return lab.trustedMethods().stream()
                .map(one -> one.withTests(one.tests().stream()
                        .filter(id -> lab.test(id).isPresent())
                        .toList()))
                .filter(one ->
                        !one.tests().isEmpty() && lab.test(one.rejectingTest()).isPresent())
                .toList();
    }

    static JsonObject write(TrustedMethod trusted) {
        JsonObject json = new JsonObject();
        json.addProperty("method", trusted.method());
        json.add("tests", ManifestWriter.array(trusted.tests()));
        json.addProperty("rejectingTest", trusted.rejectingTest());
        json.addProperty("answers", String.join(" ", trusted.answers()));
        json.addProperty("sourceDigest", trusted.sourceDigest());
        return json;
    }
}
