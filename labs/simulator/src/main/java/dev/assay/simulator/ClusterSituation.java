package dev.assay.simulator;

import dev.assay.simulator.EventQueue.Event;
import dev.assay.simulator.EventQueue.Kind;
import dev.assay.simulator.play.Move;
import dev.assay.simulator.play.ObjectFields;
import dev.assay.simulator.play.Situation;
import dev.assay.simulator.play.Situation.Choice;
import dev.assay.simulator.play.Situation.Party;
import dev.assay.simulator.play.Situation.Value;
import dev.assay.simulator.play.Situation.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Puts into words how a cluster stands, with the moves of {@link ClusterControls} that can be made in it. */
record ClusterSituation<M>(Cluster<M, ?, ?> cluster, Nodes<M, ?, ?> nodes, Recording recording, IntFunction<?> disks) {
    /** A handler may write and apply a few times besides sending to everybody. Larger numbers can be typed. */
    private static final int EFFECTS_BESIDES_SENDS = 3;

    Situation with(List<Event<M>> events, Predicate<Event<M>> isHeld) {
        List<Event<M>> listed = events.stream().limit(Situation.MOST_WAITING).toList();
        List<Integer> ids = IntStream.range(0, cluster.size()).boxed().toList();
        List<List<String>> names = listed.stream().map(ClusterControls::name).toList();
        return new Situation(
                cluster.nowNanos(),
                ids.stream().map(this::party).toList(),
                IntStream.range(0, listed.size())
                        .mapToObj(index -> waiting(listed, names, index, isHeld.test(listed.get(index))))
                        .toList(),
                ids.stream().map(from -> ids.stream().map(to -> cluster.network().carries(from, to)).toList())
                        .toList());
    }

    private Party party(int id) {
        String name = "S" + id;
        if (cluster.isPuppet(id)) {
            return new Party(name, "played by the test", List.of(), List.of());
        }
        List<Value> disk = ObjectFields.of("disk", disks.apply(id));
        if (!cluster.isAlive(id)) {
            return new Party(name, "down", disk, List.of(new Choice("Boot", "boot " + name)));
        }
        List<Value> values = new ArrayList<>();
        recording.stateOf(id).forEach(field -> values.add(new Value("status", field.name(), field.value())));
        values.addAll(disk);
        values.addAll(ObjectFields.of("memory", nodes.node(id)));
        List<Choice> choices = new ArrayList<>();
        choices.add(new Choice("Crash", "crash " + name));
        choices.add(new Choice("Cut off", "isolate " + name));
        for (int effects = 0; effects < cluster.size() + EFFECTS_BESIDES_SENDS; effects++) {
            choices.add(new Choice(Integer.toString(effects), "crash " + name + " after " + effects));
        }
        int planned = nodes.machine(id).effectsBeforeNextCrash();
        String status = planned == Machine.NO_CRASH
                ? "up"
                : "will crash after " + planned + (planned == 1 ? " effect" : " effects");
        return new Party(name, status, values, choices);
    }

    private Waiting waiting(List<Event<M>> events, List<List<String>> names, int index, boolean isHeld) {
        Event<M> event = events.get(index);
        String amongAll = Move.selector(names, index, Integer.MAX_VALUE);
        Choice hold = isHeld ? new Choice("Release", "release " + amongAll) : new Choice("Hold", "hold " + amongAll);
        List<List<String>> ofItsKind = IntStream.rangeClosed(0, index)
                .filter(other -> events.get(other).kind == event.kind)
                .mapToObj(names::get)
                .toList();
        String it = Move.selector(ofItsKind, ofItsKind.size() - 1, Integer.MAX_VALUE);
        if (event.kind == Kind.TIMER) {
            long millis = (event.timeNanos - cluster.nowNanos()) / Timeline.NANOS_PER_MILLI;
            return new Waiting(
                    "timer",
                    "S" + event.timer.machine.id + " " + ObjectFields.text(event.timer.name),
                    millis < 0 ? -millis + " ms overdue" : "in " + millis + " ms",
                    isHeld,
                    List.of(new Choice("Expire", "timer " + it), hold));
        }
        return new Waiting(
                "message",
                "S" + event.from + " → S" + event.to + " " + event.message.getClass().getSimpleName(),
                ObjectFields.text(event.message),
                isHeld,
                List.of(
                        new Choice("Deliver", "deliver " + it),
                        hold,
                        new Choice("Lose", "lose " + it),
                        new Choice("Double", "double " + it)));
    }
}
