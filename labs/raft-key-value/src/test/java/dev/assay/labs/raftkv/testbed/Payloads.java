package dev.assay.labs.raftkv.testbed;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Raft carries texts, and replicas give it records. In place of a serialisation each record is kept here, and Raft
 * carries its name: {@code e7} is the seventh entry that was submitted in the group, {@code s2} its second snapshot.
 */
final class Payloads {
    private final String prefix;
    private final Map<String, Record> byName = new HashMap<>();

    Payloads(String prefix) {
        this.prefix = prefix;
    }

    /** Keeps a record, and gives its name. */
    String add(Record payload) {
        String name = prefix + (byName.size() + 1);
        byName.put(name, payload);
        return name;
    }

    Optional<Record> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
