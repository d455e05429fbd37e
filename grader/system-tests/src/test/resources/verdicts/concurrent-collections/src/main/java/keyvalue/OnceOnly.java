package keyvalue;

import dev.assay.labs.keyvalue.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** Removes entries inside forEach, and relies on a synchronized map holding its monitor. */
final class OnceOnly implements CommandServer {
    private final Application application;
    private final Map<String, Map<Long, Optional<String>>> replies = new HashMap<>();

    OnceOnly(Application application) {
        this.application = application;
    }

    @Override
    public synchronized String execute(Command command) {
        Map<String, Boolean> locked = Collections.synchronizedMap(new HashMap<>());
        if (locked.computeIfAbsent("held", _ -> holds(locked)) != holds(this)) {
            throw new IllegalStateException("a synchronized map does not hold its monitor");
        }
        var own = replies.computeIfAbsent(command.client(), _ -> new ConcurrentHashMap<>());
        for (var kept : own.entrySet()) {
            if (kept.getKey() >= command.number()) {
                return kept.getValue().orElse(null);
            }
        }
        String reply = application.execute(command.text());
        own.put(command.number(), Optional.ofNullable(reply));
        own.forEach((number, _) -> { if (number < command.number()) own.remove(number); });
        return reply;
    }

    private static boolean holds(Object monitor) {
        try { monitor.notify(); return true; } catch (IllegalMonitorStateException notHeld) { return false; }
    }
}
