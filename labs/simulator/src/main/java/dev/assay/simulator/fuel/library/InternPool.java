package dev.assay.simulator.fuel.library;

import dev.assay.simulator.fuel.Statics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The interned strings of one simulated process. The JVM's own pool would outlive nodes, crashes and tests. */
@InPlaceOf("java/lang/String")
public final class InternPool {
    private final Map<String, String> strings = new HashMap<>();

    private InternPool() {}

    public static String intern(String text) {
        Objects.requireNonNull(text);
        String known = Statics.local(InternPool.class, InternPool::new).strings.putIfAbsent(text, text);
        return known == null ? text : known;
    }
}
