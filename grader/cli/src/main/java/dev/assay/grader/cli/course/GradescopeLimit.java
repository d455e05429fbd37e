package dev.assay.grader.cli.course;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The daily limit on Gradescope. A submission over the limit is graded and its score counts, but its hidden tests are
 * not shown until the grades are published. Gradescope then hides the total as well.
 *
 * <p>Gradescope lists the time of every previous submission, but the results of only the latest. Each result therefore
 * records which earlier submissions showed no hidden tests, and the next submission reads that record. A submission
 * about which nothing is known counts toward the limit, so a lost record never reveals a result.
 *
 * @param maxPerDay how many submissions in any 24 hours show their hidden tests; at least 1
 * @param metadata Gradescope's submission_metadata.json
 */
record GradescopeLimit(int maxPerDay, Path metadata) {
    private static final Duration DAY = Duration.ofDays(1);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'xxx", Locale.ROOT);
    private static final String EXTRA_DATA = "extra_data";
    private static final String UNCOUNTED = "assay_uncounted_submissions";

    /**
     * What the metadata says about a student's submissions.
     *
     * @param now the time of this submission; no clock is used, so that a rerun of the autograder has the same limit
     * @param counted the times of the other submissions that showed hidden tests, or may have done so
     * @param uncounted the times of those whose results showed none
     */
    private record History(OffsetDateTime now, List<OffsetDateTime> counted, Set<Instant> uncounted) {}

    /** Returns the results to give to Gradescope. If the metadata cannot be read, the hidden tests are not shown. */
    byte[] apply(byte[] resultsJson, Consumer<String> warn) {
        JsonObject results = JsonParser.parseString(new String(resultsJson, StandardCharsets.UTF_8))
                .getAsJsonObject();
        try {
            History history = readHistory();
            recordUncounted(results, history.uncounted());
            nextAllowed(history)
                    .ifPresent(next -> hideHiddenTests(
                            results,
                            "You have reached the limit of %s in 24 hours. To see hidden test results, submit again after %s."
                                    .formatted(Wording.count(maxPerDay, "result"), TIME.format(next))));
        } catch (IOException | JsonParseException | IllegalStateException | DateTimeException e) {
            warn.accept("the hidden tests are not shown, because %s cannot be read: %s".formatted(metadata, e));
            hideHiddenTests(results, "Assay could not check the daily limit on results. Please tell your instructor.");
        }
        return results.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Leaves results that show no hidden tests as they are, so that a student can read the compiler's errors. */
    private static void hideHiddenTests(JsonObject results, String reason) {
        if (!showsHiddenTests(results)) {
            return;
        }
        objects(results, "tests").stream()
                .filter(test -> !hasTag(test, "public"))
                .forEach(test -> test.addProperty("visibility", "after_published"));
        results.addProperty(
                "output",
                "This submission was graded and its score counts, but the score and the hidden tests are not shown"
                        + " until the grades are published.\n" + reason);
    }

    private History readHistory() throws IOException {
        JsonObject all = JsonParser.parseString(TextFile.read(metadata).text()).getAsJsonObject();
        if (!(all.get("previous_submissions") instanceof JsonArray)) {
            throw new JsonParseException("previous_submissions is missing");
        }
        List<JsonObject> submissions = objects(all, "previous_submissions");
        Set<Instant> uncounted = new TreeSet<>();
        submissions.forEach(
                previous -> resultsOf(previous).ifPresent(results -> uncounted.addAll(uncountedIn(results))));
        List<OffsetDateTime> counted = new ArrayList<>();
        for (JsonObject previous : submissions) {
            if (new JsonPrimitive(true).equals(previous.get("autograder_error"))) {
                continue;
            }
            OffsetDateTime time = time(previous, "submission_time");
            boolean counts = resultsOf(previous)
                    .map(GradescopeLimit::showsHiddenTests)
                    .orElse(!uncounted.contains(time.toInstant()));
            if (counts) {
                counted.add(time);
            } else {
                uncounted.add(time.toInstant());
            }
        }
        return new History(time(all, "created_at"), counted, uncounted);
    }

    /** Empty unless Gradescope has supplied the results of a finished run. */
    private static Optional<JsonObject> resultsOf(JsonObject submission) {
        return submission.get("results") instanceof JsonObject results && results.has("score")
                ? Optional.of(results)
                : Optional.empty();
    }

    private static List<Instant> uncountedIn(JsonObject results) {
        if (results.get(EXTRA_DATA) instanceof JsonObject extra && extra.get(UNCOUNTED) instanceof JsonArray times) {
            return times.asList().stream()
                    .map(time -> Instant.parse(time.getAsJsonPrimitive().getAsString()))
                    .toList();
        }
        return List.of();
    }

    private static void recordUncounted(JsonObject results, Set<Instant> uncounted) {
        JsonArray times = new JsonArray();
        uncounted.forEach(time -> times.add(time.toString()));
        results.getAsJsonObject(EXTRA_DATA).add(UNCOUNTED, times);
    }

    /** Empty if this submission is within the limit. */
    private Optional<OffsetDateTime> nextAllowed(History history) {
        OffsetDateTime now = history.now();
        return history.counted().stream()
                .filter(time -> time.isBefore(now) && time.plus(DAY).isAfter(now))
                .sorted(Comparator.reverseOrder())
                .skip(maxPerDay - 1L)
                .findFirst()
                .map(time -> time.plus(DAY).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1));
    }

    /** False for a submission that did not compile, did not finish, or was itself over the limit. */
    private static boolean showsHiddenTests(JsonObject results) {
        JsonElement visible = new JsonPrimitive("visible");
        return objects(results, "tests").stream()
                .filter(test -> !hasTag(test, "public") && !hasTag(test, "ungraded"))
                .anyMatch(test -> !test.has("visibility") || visible.equals(test.get("visibility")));
    }

    private static boolean hasTag(JsonObject test, String tag) {
        return test.get("tags") instanceof JsonArray tags && tags.contains(new JsonPrimitive(tag));
    }

    private static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonArray array
                ? array.asList().stream().map(JsonElement::getAsJsonObject).toList()
                : List.of();
    }

    private static OffsetDateTime time(JsonObject parent, String name) {
        if (parent.get(name) instanceof JsonPrimitive text) {
            return OffsetDateTime.parse(text.getAsString());
        }
        throw new JsonParseException(name + " is missing");
    }
}
