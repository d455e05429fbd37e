package dev.assay.labs.chat.stress;

import dev.assay.exam.Require;
import dev.assay.labs.chat.Presence;
import dev.assay.labs.chat.testbed.Messenger;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The connections that servers have been told of, the frames that arrive on them, and the presence they imply. */
final class Connections {
    /** A connection of a user's device. */
    record Link(String user, String device, String name) {}

    /** A frame that has arrived. */
    record Arrival(Link link, Record frame) {}

    /** A device's newest connection, and the interval in which the device was last seen, in milliseconds. */
    private record State(Link link, boolean isOpen, long seenFrom, long seenTo) {}

    private final Messenger messenger;
    private final Map<String, State> devices = new TreeMap<>();
    private final Set<Link> known = new HashSet<>();
    private final List<Arrival> arrivals = new ArrayList<>();

    Connections(Messenger messenger) {
        this.messenger = messenger;
    }

    /** The device's newest connection, an older one or a newer one. Frames sent to it will be recorded. */
    Link draw(RandomStream random, String user, String device) {
        State state = devices.get(user + "/" + device);
        String newest = state == null ? "100" : state.link().name();
        int number = Integer.parseInt(newest.substring(newest.length() - 3)) + Draw.from(random, List.of(-1, 0, 0, 1));
        String prefix = "k" + Integer.toHexString(Objects.hash(user, device));
        Link link = new Link(user, device, Draws.orInvalid(random, prefix + "-" + Math.max(100, number)));
        if (ServiceModel.areNames(user, device, link.name()) && known.add(link)) {
            messenger.listen(link.name(), frame -> arrivals.add(new Arrival(link, frame)));
        }
        return link;
    }

    /** A connection that is newer than all earlier results. Frames sent to it will be recorded. */
    Link next(String user, String device) {
        Link link = new Link(user, device, "k" + (1_000 + known.size()));
        known.add(link);
        messenger.listen(link.name(), frame -> arrivals.add(new Arrival(link, frame)));
        return link;
    }

    /** Servers have handled a connected or a beat, which opens, or a disconnected, between a time and now. */
    void told(Link link, boolean opens, long sinceMillis) {
        String key = link.user() + "/" + link.device();
        State old = devices.getOrDefault(key, new State(new Link("", "", ""), false, 0, 0));
        int age = link.name().compareTo(old.link().name());
        if (age > 0 || (age == 0 && old.isOpen())) {
            devices.put(
                    key,
                    opens
                            ? new State(
                                    link, true, sinceMillis, messenger.world().nowMillis())
                            : new State(link, false, old.seenFrom(), old.seenTo()));
        }
    }

    List<Link> open() {
        return devices.values().stream().filter(State::isOpen).map(State::link).toList();
    }

    /** Open connections that were heard of recently: a server may consider the others dead. */
    List<Link> fresh() {
        long oldest = messenger.world().nowMillis() - messenger.config().offlineMillis() + 15_000;
        return devices.values().stream()
                .filter(state -> state.isOpen() && state.seenFrom() > oldest)
                .map(State::link)
                .toList();
    }

    /** The frames that have arrived since they were last cleared. */
    List<Arrival> arrivals() {
        return arrivals;
    }

    /** Checks an answer that was given between a time and now. */
    void requirePresence(String user, Presence presence, long sinceMillis) {
        long offlineMillis = messenger.config().offlineMillis();
        long from = 0;
        long to = 0;
        boolean must = false;
        boolean may = false;
        for (State state : devices.values()) {
            if (state.link().user().equals(user)) {
                from = Math.max(from, state.seenFrom());
                to = Math.max(to, state.seenTo());
                must |= state.isOpen() && messenger.world().nowMillis() - state.seenFrom() < offlineMillis;
                may |= state.isOpen() && sinceMillis - state.seenTo() <= offlineMillis;
            }
        }
        Require.about(user)
                .that(
                        "presence",
                        presence != null
                                && (presence.online() ? may : !must)
                                && from <= presence.lastSeen()
                                && presence.lastSeen() <= to,
                        "presence did not reflect the user's open connections and latest heartbeat.",
                        "presence(" + user + ") answered " + presence + " at " + sinceMillis + " ms. The user is "
                                + (must ? "online" : "offline") + " and was last seen between " + from + " and " + to
                                + " ms; offlineMillis is " + offlineMillis + ".");
    }
}
