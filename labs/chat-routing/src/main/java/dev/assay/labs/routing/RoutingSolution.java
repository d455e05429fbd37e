package dev.assay.labs.routing;

import dev.assay.kit.Entry;
import dev.assay.kit.RandomSource;
import dev.assay.kit.port.Time;

/**
 * Creates the objects that the tests call. Every method returns a new object, which runs in a process of its own. The
 * objects that a method is given may not be your implementations.
 *
 * <p>A call to another process takes 2 to 10 ms. It throws {@link dev.assay.kit.port.Unavailable} if it had no effect,
 * and {@link dev.assay.kit.port.OutcomeUnknown} after 200 ms without a reply. In the second case it may have taken
 * effect, or may do so later. No argument is ever null. Arguments and results arrive as copies, so an equal record or
 * string is not the same object.
 */
@Entry("routing.Solution")
public interface RoutingSolution {
    /**
     * An empty registry.
     *
     * @param time the registry's clock, which never goes back; the registry must not sleep
     */
    Registry registry(Time time);

    /**
     * A server without connections. After a crash, a new one is created with the same name.
     *
     * @param name the server's name in the registry
     * @param registry the remote registry; a server must not call {@link Registry#lookup}
     */
    ChatServer server(String name, Registry registry);

    /**
     * A router.
     *
     * @param registry the remote registry; a router must not register connections or send heartbeats
     * @param servers the remote chat servers
     */
    Router router(Registry registry, Servers servers);

    /**
     * The part of one device's app that keeps it connected.
     *
     * @param time the device's clock, which may show the same time as those of other devices
     * @param random numbers that are unrelated to those of other devices
     */
    Reconnector reconnector(Dialer dialer, Time time, RandomSource random);
}
