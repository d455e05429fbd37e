package dev.assay.simulator.fuel.library.junit;

import java.util.AbstractMap;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Adds the original's remaining checks for null, and its tolerance of changes during a call. */
public class ConcurrentHashMap<K, V> extends dev.assay.simulator.fuel.library.ConcurrentHashMap<K, V> {
    private static final long serialVersionUID = 1;

    public ConcurrentHashMap() {}

    public ConcurrentHashMap(int capacity) {
        super(capacity);
    }

    public ConcurrentHashMap(int capacity, float load) {
        super(capacity, load);
    }

    public ConcurrentHashMap(int capacity, float load, int concurrency) {
        super(concurrency > 0 ? capacity : -1, load);
    }

    public ConcurrentHashMap(Map<? extends K, ? extends V> other) {
        super(other);
    }

    @Override
    public boolean containsValue(Object value) {
        return super.containsValue(Objects.requireNonNull(value));
    }

    @Override
    public boolean remove(Object key, Object value) {
        return super.remove(Objects.requireNonNull(key), value);
    }

    @Override
    public V replace(K key, V value) {
        return super.replace(Objects.requireNonNull(key), Objects.requireNonNull(value));
    }

    @Override
    public boolean replace(K key, V old, V value) {
        return super.replace(Objects.requireNonNull(key), Objects.requireNonNull(old), Objects.requireNonNull(value));
    }

    @Override
    public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        return store(key, function.apply(key, get(key)));
    }

    @Override
    public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        Objects.requireNonNull(function);
        V old = get(key);
        return old != null ? old : store(key, function.apply(key));
    }

    @Override
    public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        return super.computeIfPresent(Objects.requireNonNull(key), function);
    }

    @Override
    public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(value);
        Objects.requireNonNull(function);
        V old = get(key);
        return store(key, old == null ? value : function.apply(old, value));
    }

    private V store(K key, V value) {
        if (value == null) {
            super.remove(key);
        } else {
            super.put(key, value);
        }
        return value;
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        Objects.requireNonNull(action);
        for (Map.Entry<K, V> entry : entrySet()) {
            if (containsKey(entry.getKey())) {
                action.accept(entry.getKey(), entry.getValue());
            }
        }
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        forEach((key, value) -> replace(key, function.apply(key, value)));
    }

    @Override
    public Collection<V> values() {
        // This view removes the iterator's entry, and not the first one with an equal value.
        return new AbstractMap<K, V>() {
            @Override
            public Set<Map.Entry<K, V>> entrySet() {
                return ConcurrentHashMap.this.entrySet();
            }
        }.values();
    }
}
