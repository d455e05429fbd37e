package dev.assay.grader.course;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.assay.grader.score.Scorecard;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a score.json says, as far as a class is concerned with it. Points are hundredths, as there.
 *
 * @param labTitle the lab's name for people
 * @param isGraded whether the tests have run; without that the score is 0 and says nothing about them
 * @param score what was reached, from 0 to {@code max}
 * @param tests all tests of the lab, public ones too
 * @param problem the first thing that kept it from being graded; empty if nothing did
 */
public record StoredScore(
        String labTitle, boolean isGraded, int score, int max, List<Test> tests, Optional<String> problem) {
    /** Copies the list. */
    public StoredScore {
        tests = List.copyOf(tests);
    }

    /** What came of a test; empty if there was no such test. */
    public Optional<Test> test(String id) {
        return tests.stream().filter(test -> test.id().equals(id)).findFirst();
    }

    /** Whether a test ran out of processor time, so that another machine could give another score. */
    public boolean dependsOnMachine() {
        return tests.stream().anyMatch(test -> test.status().equals("spent")
                && test.rule().equals(Optional.of(Scorecard.CPU_TIME)));
    }

    /**
     * What came of a test.
     *
     * @param status the word of score.json: {@code passed}, {@code failed}, {@code skipped}, {@code spent}, {@code
     *     ungraded}
     * @param rule which rule was broken; empty if none was
     * @param message the sentence about it
     */
    public record Test(
            String id,
            String title,
            String status,
            int score,
            int max,
            Optional<String> rule,
            Optional<String> message) {
        /** Whether it cost points, or would have, if it had any. */
        public boolean hasFailed() {
            return status.equals("failed") || status.equals("spent");
        }
    }

    /**
     * Reads a score.json.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static StoredScore read(byte[] scoreJson) {
        try {
            JsonObject json =
                    JsonParser.parseString(new String(scoreJson, StandardCharsets.UTF_8)).getAsJsonObject();
            List<Test> tests = new ArrayList<>();
            for (JsonElement element : json.getAsJsonArray("tests")) {
                JsonObject test = element.getAsJsonObject();
                tests.add(new Test(
                        test.get("id").getAsString(),
                        test.get("title").getAsString(),
                        test.get("status").getAsString(),
                        test.get("score").getAsInt(),
                        test.get("max").getAsInt(),
                        text(test, "rule"),
                        text(test, "message")));
            }
            return new StoredScore(
                    json.getAsJsonObject("lab").get("title").getAsString(),
                    json.get("status").getAsString().equals("graded"),
                    json.get("score").getAsInt(),
                    json.get("max").getAsInt(),
                    tests,
                    problem(json));
        } catch (IllegalStateException | NullPointerException | JsonParseException e) {
            throw new IllegalArgumentException("not a valid score.json (schema assay/score/v1)", e);
        }
    }

    /** Hundredths of a point as people read them: 94, 93.5. */
    public static String points(int hundredths) {
        return BigDecimal.valueOf(hundredths, 2).stripTrailingZeros().toPlainString();
    }

    private static Optional<String> problem(JsonObject json) {
        for (String kind : List.of("refusals", "diagnostics")) {
            for (JsonElement element : json.getAsJsonArray(kind)) {
                JsonObject one = element.getAsJsonObject();
                if (kind.equals("refusals") || one.get("severity").getAsString().equals("error")) {
                    String file = one.get("file").getAsString();
                    return Optional.of((file.isEmpty() ? "" : file + ":" + one.get("line").getAsInt() + ": ")
                            + one.get("message").getAsString());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> text(JsonObject json, String name) {
        return json.has(name) && !json.get(name).isJsonNull()
                ? Optional.of(json.get(name).getAsString())
                : Optional.empty();
    }
}
