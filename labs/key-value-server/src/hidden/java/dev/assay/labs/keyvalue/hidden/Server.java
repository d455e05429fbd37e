package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.MemoryGrowth;
import org.junit.jupiter.api.Test;

/** The server, called directly. */
@Part(id = "A", title = "The server")
final class Server {
    private static void put(KeyValueServer server, String key, String value, long version, boolean isWritten) {
        Require.that("put", server.put(key, value, version) == isWritten,
                isWritten
                        ? "The server refused a write that named the key's current version."
                        : "The server accepted a write that did not name the key's current version.",
                "put(\"" + key + "\", \"" + value + "\", " + version + ") must return " + isWritten
                        + ", but returned " + !isWritten + ".");
    }

    private static void get(KeyValueServer server, String key, long version, String value) {
        Require.matches(
                "get",
                version == 0
                        ? "For a key without a successful write, the server's get() did not return version 0 and an"
                                + " empty value."
                        : "The server's get() did not return the last value written, with the number of successful"
                                + " writes as its version.",
                "get(\"" + key + "\")",
                new Versioned<>(version, value),
                server.get(key));
    }

    @Test
    @Check(id = "A1", title = "A write replaces only the version that it specifies", points = 4,
            hint = "Keep a value and a version for each key, starting with \"\" and 0. put writes only if the"
                    + " given version equals the current one, and then adds 1 to it.",
            hintFor = {"put", "get"})
    void versions(KeyValueSolution solution) {
        KeyValueServer server = solution.server();
        put(server, "k", "early", 1, false);
        put(server, "k", "negative", -1, false);
        get(server, "k", 0, "");
        put(server, "k", "one", 0, true);
        get(server, "k", 1, "one");
        put(server, "k", "again", 0, false);
        put(server, "k", "newer", 2, false);
        get(server, "k", 1, "one");
        put(server, "k", "one", 1, true);
        get(server, "k", 2, "one");
        put(server, "k", "", 2, true);
        get(server, "k", 3, "");
        put(server, "k", "four", 3, true);
        put(server, "k", "four", 3, false);
        put(server, "k", "huge", (1L << 32) + 4, false);
        put(server, "k", "negative", -1, false);
        get(server, "k", 4, "four");
        long version = 4;
        for (String value : Inputs.TEXTS) {
            put(server, "k", value, version++, true);
            get(server, "k", version, value);
        }
    }

    @Test
    @Check(id = "A2", title = "Each key has its own version and value", points = 2,
            hint = "Each key has its own value and version, starting with \"\" and 0. Keys are equal only if"
                    + " String.equals says so.",
            hintFor = {"put", "get"})
    @AlsoRuns(stress = "CrowdStress#keys", schedules = 1)
    void keys(KeyValueSolution solution) {
        KeyValueServer server = solution.server();
        put(server, "left", "one", 0, true);
        put(server, "left", "two", 1, true);
        get(server, "right", 0, "");
        put(server, "right", "uno", 0, true);
        get(server, "left", 2, "two");
        get(server, "right", 1, "uno");
        Inputs.TEXTS.forEach(key -> put(server, key, "of " + key, 0, true));
        Inputs.TEXTS.forEach(key -> get(server, key, 1, "of " + key));
    }

    @Test
    @Check(id = "A3", title = "A thousand writes leave one value", points = 2)
    @AlsoRuns(stress = "ServerStress#store", schedules = 20)
    void memory(KeyValueSolution solution) {
        MemoryGrowth.requireBounded(solution.server(), 1_000);
    }
}
