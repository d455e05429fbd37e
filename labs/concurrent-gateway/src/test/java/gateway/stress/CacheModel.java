package gateway.stress;

import static gateway.stress.History.onlyIf;
import static gateway.stress.Lists.with;
import static gateway.stress.Lists.without;

import java.util.List;

/**
 * The sequential contract of a loading cache. A load and its value have the same name, which starts with the key.
 *
 * @param stored the least recently used value first
 * @param loading the loads in progress that have not been invalidated
 */
record CacheModel(int capacity, List<String> stored, List<String> loading) {
    List<CacheModel> beginLoad(String key, String load) {
        return onlyIf(
                find(stored, key).isEmpty() && find(loading, key).isEmpty(),
                new CacheModel(capacity, stored, with(loading, load)));
    }

    List<CacheModel> endLoad(String load, boolean fails) {
        List<String> values = fails || !loading.contains(load) ? stored : with(stored, load);
        return List.of(new CacheModel(
                capacity,
                values.size() > capacity ? without(values, values.getFirst()) : values,
                without(loading, load)));
    }

    /** A get finds this value, or shares its load. */
    List<CacheModel> reuse(String load) {
        return onlyIf(stored.contains(load) || loading.contains(load), used(load));
    }

    List<CacheModel> shareAnyLoad(String key) {
        return onlyIf(!find(loading, key).isEmpty(), this);
    }

    /** A get that has waited may look its value up again, which counts as a use. */
    List<CacheModel> maybeUse(String value) {
        return List.of(this, used(value));
    }

    List<CacheModel> invalidate(String key) {
        return List.of(
                new CacheModel(capacity, without(stored, find(stored, key)), without(loading, find(loading, key))));
    }

    List<CacheModel> size(Object result) {
        return onlyIf(result.equals(stored.size()), this);
    }

    private CacheModel used(String value) {
        return stored.contains(value) ? new CacheModel(capacity, with(without(stored, value), value), loading) : this;
    }

    /** The name that belongs to a key, or an empty string. */
    private static String find(List<String> names, String key) {
        for (String name : names) {
            if (name.startsWith(key)) {
                return name;
            }
        }
        return "";
    }

    @Override
    public String toString() {
        return "stored " + stored + " (least recently used first), loading " + loading;
    }
}
