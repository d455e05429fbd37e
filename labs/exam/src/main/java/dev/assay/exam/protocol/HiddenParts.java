package dev.assay.exam.protocol;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What belongs to the hidden tests of a JUnit lab. Each part is a set of names, which travels as an entry of an order. */
public enum HiddenParts {
    /** The keys of the entries that only hidden tests need. */
    ENTRIES,
    /** Why submissions can reach reflection, with which they could read those entries. Empty if they cannot. */
    REFLECTION;

    private static final String SEPARATOR = "\0";

    /** The names of this part among an order's entries. */
    public Set<String> in(Map<String, byte[]> entries) {
        byte[] names = entries.get(key());
        return names == null ? Set.of() : Set.of(new String(names, StandardCharsets.UTF_8).split(SEPARATOR, -1));
    }

    /** Adds the names of this part to an order's entries. */
    public void addTo(Map<String, byte[]> entries, Set<String> names) {
        if (!names.isEmpty()) {
            entries.put(key(), String.join(SEPARATOR, new TreeSet<>(names)).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Removes the hidden tests' classes and files from an order's entries, and every list that names them. */
    public static void removeFrom(Map<String, byte[]> entries) {
        ENTRIES.in(entries).forEach(entries::remove);
        for (HiddenParts part : values()) {
            entries.remove(part.key());
        }
    }

    private String key() {
        return "hidden:" + name();
    }
}
