package dev.assay.simulator;

import dev.assay.simulator.fuel.CallLog;
import dev.assay.simulator.fuel.CountedWork;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.MethodCall;
import dev.assay.simulator.play.Controls;
import dev.assay.simulator.text.PrintLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One execution of a schedule, and which of the outside world's acts (a lost message, a late one, one that overtakes
 * another, a step of a plan) happen in it. Where an act does not happen the world is benign: nothing is lost,
 * everything takes its average time, the earliest event is next. Dropping acts, for as long as the same rule is still
 * broken, is how a failure is made small.
 *
 * <p>An act is known by a number that does not depend on what else happened, so a set of acts means something in a run
 * that went differently.
 */
public final class Trial {
    /** What kind of act it is: where many of one kind explain nothing, they are dropped together. */
    enum Kind {
        /** A message takes another time than the average. */
        DELAY,
        /** One event overtakes another. */
        ORDER,
        /** A message is lost, doubled or very late. */
        FAULT,
        /** The test's own: a step of a plan, an answer that it draws. */
        TEST,
        /** What makes room for other acts. */
        FRAME,
        /** Selects the newer form of a changed test, and is never dropped. */
        REVISION
    }

    /**
     * What a test itself makes go wrong with calls of services goes wrong, whichever calls they are. Without it a run
     * is another scene, of which the test would ask something else.
     */
    static final long SCENE = Mix.of(0, "scene");

    /** Makes a run's recording that of the system used last. Traces without it are compared by the system made last. */
    static final long LAST_USED = Mix.of(0, "system used last");

    private static final Trial PLAIN = new Trial(null, null, false, false, Long.MAX_VALUE);

    /** The recording of the system that was used last, or null. Static, because any code can create a violation. */
    private static Recording latest;

    /** The acts that happen; null: whatever the schedule decides happens. */
    private final Set<Long> only;
    /** In order; null: nobody asks. */
    private final SequencedMap<Long, Kind> happened;

    private final boolean records;
    private final boolean digests;
    private final long mostEvents;
    private final List<RunDigest<?>> runs = new ArrayList<>();
    private Recording recording;
    private Recording lastUsed;
    private EventListener beforeEvent = EventListener.NONE;
    private boolean isExplained;
    private Controls.Listener listener;
    private long events;
    private int nodes;
    private int worlds;
    private boolean brokenInside;
    /** The last call for which chance, or somebody who tries all faults, has chosen one. */
    private Object drawnFor;
    /** Null if all draws are those of the seed. */
    private DrawEdits edits;
    private boolean hasAllRevisions;
    private boolean forgetsPassedCases;
    private long forgottenEvents;

    private Trial(Set<Long> only, SequencedMap<Long, Kind> happened, boolean records, boolean digests, long mostEvents) {
        this.only = only;
        this.happened = happened;
        this.records = records;
        this.digests = digests;
        this.mostEvents = mostEvents;
    }

    /** The schedule as it is, at full speed. */
    public static Trial plain() {
        return PLAIN;
    }

    /** The schedule as it is, noting its acts. */
    public static Trial noted() {
        return noted(Long.MAX_VALUE);
    }

    /** Like {@link #noted}, but the run is broken off after so many events. */
    static Trial noted(long mostEvents) {
        return new Trial(null, new LinkedHashMap<>(), false, false, mostEvents);
    }

    /** Like {@link #noted(long)}, without the acts and events of the {@linkplain #runCase cases} that pass. */
    static Trial ofFailingCase(long maxEvents) {
        Trial trial = noted(maxEvents);
        trial.forgetsPassedCases = true;
        return trial;
    }

    /** The schedule with these of its acts and no others. */
    public static Trial only(Set<Long> acts) {
        return only(acts, Long.MAX_VALUE);
    }

    /** Like {@link #only}, but the run is broken off after so many events. */
    static Trial only(Set<Long> acts, long mostEvents) {
        return new Trial(Set.copyOf(acts), new LinkedHashMap<>(), false, false, mostEvents);
    }

    /** Like {@link #only} with {@link #SCENE} and all revisions, but the run is broken off after so many events. */
    static Trial ofScene(Set<Long> acts, long mostEvents) {
        Set<Long> kept = new LinkedHashSet<>(acts);
        kept.add(SCENE);
        Trial trial = only(kept, mostEvents);
        trial.hasAllRevisions = true;
        return trial;
    }

    /** Like {@link #only}, with everything that happens written down. */
    public static Trial recorded(Set<Long> acts) {
        return new Trial(Set.copyOf(acts), new LinkedHashMap<>(), true, false, Long.MAX_VALUE);
    }

    /** Like {@link #recorded(Set)}, with the edits to random draws of a {@link Shrinker.Failure}. */
    public static Trial recorded(Set<Long> acts, List<Long> edits) {
        return edits.isEmpty() ? recorded(acts) : recorded(acts).editing(new DrawEdits(edits, null));
    }

    /** Like {@link #recorded(Set)}, for somebody who may take the run over. */
    public static Trial played(Set<Long> acts, Controls.Listener listener) {
        return played(acts, List.of(), listener);
    }

    /** The same for a run with edited draws. */
    public static Trial played(Set<Long> acts, List<Long> edits, Controls.Listener listener) {
        Trial trial = recorded(acts, edits);
        trial.listener = listener;
        return trial;
    }

    /** Who may take the run over; null unless it is {@link #played}. */
    public Controls.Listener listener() {
        return listener;
    }

    /** Like {@link #plain}, with everything that happens written down. */
    public static Trial recorded() {
        return new Trial(null, null, true, false, Long.MAX_VALUE);
    }

    /** Like {@link #plain}, with a digest of everything that happens. */
    static Trial digested() {
        return new Trial(null, null, false, true, Long.MAX_VALUE);
    }

    /** The acts that have happened, in order; empty unless the trial notes or restricts them. */
    public List<Long> happened() {
        return happened == null ? List.of() : List.copyOf(happened.keySet());
    }

    /**
     * The acts with which {@link #recorded(Set)} repeats this {@linkplain #noted noted} execution. If there are too
     * many, the run is only similar: first all delays are left out, and then the latest acts.
     *
     * @param maxActs at least 1
     */
    public List<Long> actsToRepeat(int maxActs) {
        List<Long> acts = new ArrayList<>(happened.size() < maxActs ? happened.keySet() : happenedBut(Kind.DELAY));
        acts.subList(Math.min(acts.size(), maxActs - 1), acts.size()).clear();
        if (hasWorlds()) {
            acts.add(SCENE);
        }
        return acts;
    }

    /** The acts that have happened, in order, but those of one kind. */
    Set<Long> happenedBut(Kind kind) {
        Set<Long> others = new LinkedHashSet<>(happened.keySet());
        others.removeIf(act -> happened.get(act) == kind);
        return others;
    }

    /** Starts to log the calls of the submission's methods. For the grader only. */
    public void startCallLog() {
        isExplained = true;
        CallLog.start(Trial::currentEvent);
    }

    /** Ends that log, adds it to the recording if there is one, and returns it. For the grader only. */
    public List<MethodCall> stopCallLog() {
        List<MethodCall> calls = CallLog.stop();
        if (recording != null) {
            recording.methodCalls = calls;
            lastUsed.methodCalls = calls;
        }
        return calls;
    }

    /** Whether everything that happens is written down. */
    public boolean isRecorded() {
        return records;
    }

    /** What happened in the cluster that was made last; null unless the trial is recorded and made a cluster. */
    public Recording recording() {
        return isGiven(LAST_USED) ? lastUsed : recording;
    }

    /** Differs from the {@link #recording} if the test has gone back to an earlier system. */
    Recording lastUsed() {
        return lastUsed;
    }

    /** Whether a rule was broken while time passed, by a monitor or a node, not by what the test itself looked at. */
    public boolean isBrokenInside() {
        return brokenInside;
    }

    /**
     * Whether there are nodes that never boot, so that what the test itself looks at means nothing: others may wait for
     * them in vain.
     */
    public boolean leavesOutNodes() {
        return only != null && IntStream.range(0, nodes).anyMatch(id -> only.contains(absence(id)));
    }

    // ------------------------------------------------------------------------------------- for the simulator's own
    // parts

    /** A new cluster begins: its recording, or null if nobody wants one. */
    Recording newRecording(int size) {
        Recording next = records ? new Recording(size) : null;
        // The trace of a cluster already has each handler's input and output.
        if (next != null && isExplained) {
            next.readsFields = true;
            CallLog.reportNames(method -> new Recorder(lastUsed).entered(method));
        } else {
            CallLog.stop();
        }
        return begin(next);
    }

    /** A new world of services begins: its recording, or null if nobody wants one. */
    Recording newRecording() {
        return begin(records ? new Recording() : null);
    }

    /** The recorded event that is in progress, or null. */
    static Recording.Event currentEvent() {
        Recording active = latest;
        return active == null ? null : active.current;
    }

    /** Hears of recorded events. It must not change the run. */
    public interface EventListener {
        /** Does nothing. */
        EventListener NONE = (_, _) -> {};

        /**
         * Called before anything happens in an event.
         *
         * @param id the event's position in its system's recording, from 0
         * @param timeNanos its virtual time
         */
        void begins(int id, long timeNanos);
    }

    /** Tells a listener of the events of all systems that this trial records from now on. */
    public void beforeEachEvent(EventListener listener) {
        beforeEvent = listener;
    }

    private Recording begin(Recording next) {
        latest = next;
        if (next != null) {
            recording = next;
            next.beforeEvent = beforeEvent;
            next.onUse = () -> {
                latest = next;
                lastUsed = next;
            };
            next.onUse.run();
        }
        PrintLog.beginSystem(next == null ? PrintLog.NO_LISTENER : text -> new Recorder(lastUsed).printed(text));
        return next;
    }

    /** Whether acts are left out, so that choices are not drawn but looked up. */
    public boolean isRestricted() {
        return only != null;
    }

    /** Whether an act that the schedule decided on happens. */
    boolean allows(long act, Kind kind) {
        if (only != null && !only.contains(act)) {
            return false;
        }
        note(act, kind);
        return true;
    }

    boolean allowsRevision(long act) {
        if (hasAllRevisions) {
            note(act, Kind.REVISION);
        }
        return hasAllRevisions || allows(act, Kind.REVISION);
    }

    Trial editing(DrawEdits drawEdits) {
        edits = drawEdits;
        return this;
    }

    DrawEdits edits() {
        return edits;
    }

    List<Long> appliedEdits() {
        return edits == null ? List.of() : edits.applied();
    }

    /** An act happens. */
    void note(long act, Kind kind) {
        if (happened != null) {
            happened.putIfAbsent(act, kind);
        }
    }

    /** Whether an act is among those that happen. */
    boolean contains(long act) {
        return only.contains(act);
    }

    /** The act that a node never boots. It is in no schedule; who makes a failure small may add it. */
    static long absence(int id) {
        return Mix.of(id, "absence");
    }

    /** Whether a node never boots. */
    boolean isAbsent(int id) {
        return only != null && allows(absence(id), Kind.FRAME);
    }

    /** Whether nothing is noted, left out or written down: acts need no numbers then. */
    public boolean isPlain() {
        return only == null && happened == null;
    }

    /** A world of services begins; gives its number among those of this execution. */
    public int worldBegins() {
        return this == PLAIN ? 0 : worlds++;
    }

    /**
     * Whether the next of many worlds that are tried one after the other is gone into, which is an act. If it is not,
     * it counts as over.
     */
    public boolean entersWorld() {
        long act = Mix.of(worlds, "world");
        if (only != null && !only.contains(act)) {
            worlds++;
            return false;
        }
        note(act, Kind.TEST);
        return true;
    }

    /**
     * The fault that this call gets is chosen by chance, or is one of all that are tried: whoever makes a failure small
     * may leave it out. Of any other fault it is assumed that the test needs it.
     */
    public void faultIsDrawn(Object call) {
        if (!isPlain()) {
            drawnFor = call;
        }
    }

    /**
     * Whether a fault of a service's world happens.
     *
     * @param call what it was drawn for, if it was: see {@link #faultIsDrawn}
     * @param index which call of its instance it is
     */
    public boolean allowsFault(int world, String instance, int index, Object call) {
        boolean isOfScene = drawnFor != call && (only == null || only.contains(SCENE));
        return isPlain() || isOfScene || allows(Mix.of(world, "service fault " + instance, index), Kind.FAULT);
    }

    /** Whether there was a world of services. */
    boolean hasWorlds() {
        return worlds > 0;
    }

    /** Whether a call in a service's world takes another time than the average. */
    public boolean allowsDelay(int world, String instance, int call, int way) {
        return isPlain() || allows(Mix.of(world, "service delay " + instance, call, way), Kind.DELAY);
    }

    /** A step of a service's world happens; breaks the run off if it has had more than anybody wants to see. */
    public void stepHappens() {
        eventHappens();
    }

    /** A cluster begins. */
    void clusterBegins(Cluster<?, ?, ?> cluster) {
        if (this != PLAIN) {
            nodes = Math.max(nodes, cluster.size());
        }
        if (digests) {
            runs.add(new RunDigest<>(cluster));
        }
    }

    /** A number that stands for what has happened in all clusters; the trial must be one that digests. */
    long digest() {
        return runs.stream().mapToLong(RunDigest::value).reduce(runs.size(), Mix::mix);
    }

    /** How many nodes the largest cluster has. */
    int nodes() {
        return nodes;
    }

    /** An event is about to happen; breaks the run off if it has had more than anybody wants to see. */
    void eventHappens() {
        CountedWork.event();
        if (this != PLAIN && ++events > mostEvents) {
            throw Abandoned.SIGNAL;
        }
    }

    /** How many events have happened in all clusters. */
    long events() {
        return events;
    }

    /** A rule was broken while time passed, by a monitor or a node, not by what the test itself looked at. */
    void brokenInside() {
        if (this != PLAIN) {
            brokenInside = true;
        }
    }

    /** Whether the run is restricted to some acts, and this is one of them. */
    public boolean isGiven(long act) {
        return only != null && only.contains(act);
    }

    /**
     * Runs one case of a sweep, which builds its own cluster or world. Limits apply to each case: it gets a full memory
     * allowance, and if it passes, it does not count toward the size of a later case's trace. Begin the case with
     * {@link Schedule#includes}, so that a replay can skip it.
     */
    public void runCase(Runnable run) {
        runCase(run, forgetsPassedCases);
    }

    /** Like {@link #runCase}, for a search that a replay never repeats. A case that passes leaves no acts, events or worlds. */
    public void forgetIfPassed(Runnable run) {
        int worldsBefore = worlds;
        runCase(run, true);
        worlds = worldsBefore;
    }

    private void runCase(Runnable run, boolean forgets) {
        int actsBefore = happened == null ? 0 : happened.size();
        long eventsBefore = events;
        Fuel.refillMemory(Fuel.DEFAULT_BYTES);
        run.run();
        if (forgets) {
            forgottenEvents += events - eventsBefore;
            events = eventsBefore;
            while (happened != null && happened.size() > actsBefore) {
                happened.pollLastEntry();
            }
        }
    }

    /** How many events the passed cases had that {@link #events} leaves out. */
    long forgottenEvents() {
        return forgottenEvents;
    }
}
