package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.Cluster;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SentMessages;
import dev.assay.simulator.SentMessages.Sent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Injects a random fault after every few promises and votes, while clients submit competing commands. Faults at random
 * times would mostly hit an idle cluster; these hit the moments at which the protocol does something.
 */
public final class Churn {
    private static final long MAX_STEP_MILLIS = 400;
    private static final int RECENT_MESSAGES = 8;
    private static final int NO_CRASH = -1;

    private final PaxosCluster cluster;
    private final Cluster<Record, ?, ?> world;
    private final Schedule schedule;
    private final SentMessages<Record> sent;
    private final boolean hasCrashes;
    private final boolean hasRepeats;

    /** The classes of the messages that have made a server write a promise or a vote. */
    private final Set<Class<?>> typesThatWrite = new HashSet<>();
    /** The class of the message that is being handled, or null. */
    private Class<?> handledType;
    /** After how many effects the next handler of such a message crashes. */
    private int crashAfterEffects = NO_CRASH;

    private long writes;
    private int lastWriter;

    /** Draws the kinds of fault for a schedule. Each kind is left out of half of all schedules. */
    public Churn(PaxosCluster cluster, Schedule schedule) {
        this.cluster = cluster;
        this.schedule = schedule;
        world = cluster.world();
        sent = world.keepMessages();
        RandomStream random = schedule.stream("churn");
        hasCrashes = random.chance(500);
        hasRepeats = random.chance(500);
        LinkOptions links = LinkOptions.LAN.withLoss(random.chance(500) ? 150 : 0);
        cluster.network().options(random.chance(500) ? links.withDuplicates(200, 50_000) : links);
        world.watch(new WriteWatcher());
    }

    /** Runs this many steps, each with at most one fault. Cuts and message loss stay in place afterwards. */
    public void run(int steps) {
        for (int step = 0; step < steps; step++) {
            RandomStream random = schedule.stream("churn details", step);
            if (schedule.choose(5, "commands", step) >= 3) {
                for (int id = 0; id < cluster.size(); id++) {
                    cluster.submit(id, cluster.newCommand());
                }
            }
            long target = writes + 1 + random.nextInt(cluster.size());
            world.runUntil(() -> writes >= target, MAX_STEP_MILLIS);
            world.bootAll();
            injectFault(schedule.choose(11, "fault", step), random);
        }
        crashAfterEffects = NO_CRASH;
    }

    private void injectFault(int kind, RandomStream random) {
        int target = random.chance(700) ? lastWriter : random.nextInt(cluster.size());
        switch (kind) {
            case 0 -> {} // shrinking chooses this to leave a fault out
            case 1, 2, 3 -> cluster.partition(Takeovers.pick(cluster.everybody(), cluster.size() / 2 + 1, random));
            case 4 -> cluster.network().heal();
            case 5 -> {
                if (hasCrashes) {
                    cluster.restart(target);
                }
            }
            case 6 -> crashAfterEffects = hasCrashes ? random.nextInt(3) : NO_CRASH;
            default -> {
                if (hasRepeats) {
                    repeatRecentMessages(target, random);
                }
            }
        }
    }

    private void repeatRecentMessages(int id, RandomStream random) {
        for (List<Sent<Record>> ofType : sent.byType(id)) {
            if (random.chance(500)) {
                int age = random.nextInt(Math.min(RECENT_MESSAGES, ofType.size()));
                sent.deliverAgain(ofType.get(ofType.size() - 1 - age));
            }
        }
    }

    private final class WriteWatcher implements Monitor<Record> {
        @Override
        public void delivered(int from, int to, Record message) {
            handledType = message.getClass();
            if (crashAfterEffects != NO_CRASH && typesThatWrite.contains(handledType)) {
                world.crashInNextHandler(to, crashAfterEffects);
                crashAfterEffects = NO_CRASH;
            }
        }

        @Override
        public void effect(int id, Object effect) {
            if (effect instanceof DiskWrite.Promise || effect instanceof DiskWrite.Accept) {
                writes++;
                lastWriter = id;
                if (handledType != null) {
                    typesThatWrite.add(handledType);
                }
            }
        }

        @Override
        public void handled(int id) {
            handledType = null;
        }

        @Override
        public void crashed(int id) {
            handledType = null;
        }
    }
}
