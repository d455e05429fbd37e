package dev.assay.labs.routing.testbed;

import dev.assay.exam.Returned;
import dev.assay.labs.routing.Connection;
import dev.assay.labs.routing.RoutingSolution;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The way to another process: how long calls take, how they can fail, and how they appear in a trace. */
public final class Remote {
    /** Every way in which a call can fail. */
    public static final List<Fault> FAULTS =
            List.of(new Fault.Refused(), new Fault.LostRequest(), new Fault.LostReply(), new Fault.LateEffect(900));

    static final long TIMEOUT_MILLIS = 200;
    private static final int MAX_SHOWN = 4;

    private final World world;
    private final Service service;

    Remote(World world, String name) {
        this.world = world;
        this.service = new Service(name);
    }

    /** Lets every call fail whose operation starts with the prefix, such as {@code register} or {@code forward s1}. */
    public static Faults failing(String prefix, Fault fault) {
        return call -> call.operation().startsWith(prefix) ? fault : Faults.NONE;
    }

    static World world(RoutingSolution solution, Schedule schedule, Faults faults) {
        return new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 5))
                .withFaults(faults));
    }

    <R> R call(String operation, Supplier<R> effect) {
        return world.call(service, operation, TIMEOUT_MILLIS, effect);
    }

    void run(String operation, Runnable effect) {
        call(operation, () -> {
            effect.run();
            return "done";
        });
    }

    /** A list as another process receives it. The receiver may change it. */
    static <T> List<T> received(Collection<T> sent) {
        return new ArrayList<>(Rebuilt.of(List.copyOf(sent)));
    }

    /** The id of a test's message with this number, counted from 1. The ids are out of order: 2, 1, 4, 3 and so on. */
    static LongUnaryOperator messageIds(Schedule schedule) {
        return schedule.isRevised("unordered ids")
                ? number -> number % 2 == 0 ? number - 1 : number + 1
                : number -> number;
    }

    /** The failure of a component that has called a method which is meant for another one. */
    static Violation wrongRole(String statement) {
        return Violation.of("API", statement)
                .withHint("The Javadoc of RoutingSolution says which methods each component may call.");
    }

    /** A connection, as in {@code ann/phone#3@s1}. */
    static String text(Connection connection) {
        return connection.user() + "/" + connection.device() + "#" + connection.epoch() + "@" + connection.server();
    }

    /** The first few of some connections or names. */
    static String text(Collection<?> items) {
        String rest = items.size() > MAX_SHOWN ? " and " + (items.size() - MAX_SHOWN) + " more" : "";
        return items.stream()
                .limit(MAX_SHOWN)
                .map(item -> item instanceof Connection connection ? text(connection) : String.valueOf(item))
                .collect(Collectors.joining(", ", "[", rest + "]"));
    }

    /** The elements of a list from student code, in their order. None may appear twice. */
    static <T> Set<T> distinct(String what, Class<T> type, List<T> list) {
        Set<T> elements = new LinkedHashSet<>();
        for (T element : Returned.list(what, type, list)) {
            if (!elements.add(element)) {
                throw Violation.of(
                                "API",
                                "A list from your code has the same element twice.",
                                what + " has " + text(List.of(element)) + " twice.")
                        .withHint("Add each element once. A user can have several devices. If you repeat calls after"
                                + " a failure, discard what the earlier attempt has collected.");
            }
        }
        return elements;
    }
}
