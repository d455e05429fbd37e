package dev.assay.grader.explore;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.LongSerializationPolicy;
import com.google.gson.Strictness;
import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.ReplayOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A saved play, schema {@code assay/play/v1}. The same lab, code and moves give the same bytes.
 *
 * @param labId its lab
 * @param labVersion the version of the lab
 * @param branch what was played
 * @param outcome what came of it
 */
public record PlayFile(String labId, String labVersion, Branch branch, PlayOutcome outcome) {
    private static final String SCHEMA = "assay/play/v1";
    private static final Pattern MARK = Pattern.compile("\"schema\"\\s*:\\s*\"assay/play/");
    private static final Pattern NAME = Pattern.compile("[\\w.+-]*");
    /** Numbers of 64 bits are texts: other readers of JSON would round them. */
    private static final Gson JSON = new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .setStrictness(Strictness.STRICT)
            .setLongSerializationPolicy(LongSerializationPolicy.STRING)
            .create();

    /** The fields of the file; when it is read, any may be null. */
    private record Stored(
            String schema,
            String lab,
            String version,
            String name,
            PlayOrder.Start start,
            List<Branch.Turn> steps,
            PlayOutcome outcome) {}

    /** Whether a file says that it is a play, of whatever version. */
    public static boolean isOne(byte[] bytes) {
        return MARK.matcher(new String(bytes, StandardCharsets.UTF_8)).find();
    }

    /** As JSON in UTF-8. */
    public byte[] bytes() {
        Stored stored = new Stored(SCHEMA, labId, labVersion, branch.name(), branch.start(), branch.turns(), outcome);
        return (JSON.toJson(stored) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Reads one.
     *
     * @throws PlayRefused if it is none; the message names the field
     */
    public static PlayFile read(byte[] bytes) throws PlayRefused {
        Stored stored;
        try {
            stored = JSON.fromJson(new String(bytes, StandardCharsets.UTF_8), Stored.class);
        } catch (JsonParseException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new PlayRefused("its JSON is malformed" + String.valueOf(cause.getMessage())
                    .replaceFirst("(?s).*?( at line \\d+ column \\d+|\\z).*", "$1"));
        }
        require(stored != null && SCHEMA.equals(stored.schema()), "schema");
        require(isName(stored.lab()), "lab");
        require(isName(stored.version()), "version");
        require(stored.name() != null, "name");
        PlayOrder.Start start = stored.start();
        require(start != null && isName(start.test()) && start.world() >= 0
                && isList(start.acts(), ReplayOrder.MOST_ACTS), "start");
        require(isList(stored.steps(), Branch.MOST_MOVES), "steps");
        PlayOutcome outcome = stored.outcome();
        require(outcome != null && outcome.rule() != null && outcome.sentence() != null
                && isList(outcome.digests(), Branch.MOST_MOVES + 1) && !outcome.digests().isEmpty(), "outcome");
        return new PlayFile(stored.lab(), stored.version(), new Branch(stored.name(), start, turns(stored)), outcome);
    }

    private static List<Branch.Turn> turns(Stored stored) throws PlayRefused {
        List<Branch.Turn> turns = new ArrayList<>();
        for (Branch.Turn turn : stored.steps()) {
            try {
                turns.add(Branch.turn(Objects.toString(turn.move(), ""), Objects.toString(turn.note(), "")));
            } catch (PlayRefused refused) {
                throw new PlayRefused(
                        "step %d has an invalid move. %s".formatted(turns.size() + 1, refused.getMessage()));
            }
        }
        return turns;
    }

    private static boolean isName(String text) {
        return text != null && NAME.matcher(text).matches();
    }

    private static boolean isList(List<?> list, int most) {
        return list != null && list.size() <= most && list.stream().allMatch(Objects::nonNull);
    }

    private static void require(boolean holds, String field) throws PlayRefused {
        if (!holds) {
            throw new PlayRefused("\"%s\" is missing or does not match the schema %s".formatted(field, SCHEMA));
        }
    }
}
