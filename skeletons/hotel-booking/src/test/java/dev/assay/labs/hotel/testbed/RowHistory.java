package dev.assay.labs.hotel.testbed;

import dev.assay.kit.port.Table;
import dev.assay.simulator.service.SimulatedStore;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Every committed value of the rows of one table. Commits are numbered from 1; 0 is the state before the first. */
final class RowHistory<V extends Record> {
    private final Map<String, NavigableMap<Integer, V>> values = new HashMap<>();
    private int commit;

    RowHistory(SimulatedStore store, Table<V> table) {
        store.rows(table).forEach(row -> put(row.id(), row.value()));
        store.onCommit(changes -> {
            commit++;
            changes.stream()
                    .filter(change -> change.table().equals(table.name()) && change.after() != null)
                    .forEach(change ->
                            put(change.id(), table.type().cast(change.after().value())));
        });
    }

    /** Records a value of a row as of the latest commit. */
    void put(String id, V value) {
        values.computeIfAbsent(id, any -> new TreeMap<>()).put(commit, value);
    }

    /** The number of the latest commit of the store. */
    int commit() {
        return commit;
    }

    /** A row after a commit; null if it did not exist then. */
    V at(String id, int number) {
        Map.Entry<Integer, V> entry = values.containsKey(id) ? values.get(id).floorEntry(number) : null;
        return entry == null ? null : entry.getValue();
    }

    /** A row as it is now; null if it does not exist. */
    V latest(String id) {
        return at(id, commit);
    }

    /** The values that a row has had from a commit until now, oldest first. */
    List<V> since(String id, int number) {
        NavigableMap<Integer, V> all = values.getOrDefault(id, Collections.emptyNavigableMap());
        Integer first = all.floorKey(number);
        return List.copyOf(all.tailMap(first == null ? number : first, true).values());
    }
}
