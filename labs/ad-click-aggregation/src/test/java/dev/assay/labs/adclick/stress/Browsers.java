package dev.assay.labs.adclick.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.LogEntry;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickRequest;
import dev.assay.labs.adclick.ClickResponse;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Token;
import dev.assay.labs.adclick.testbed.Entrance;
import dev.assay.labs.adclick.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SwitchedFaults;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random clicks with valid and invalid tokens at the endpoint, while the cache and the log fail. */
@Part(id = Part.STRESS, title = "Stress")
final class Browsers {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long AHEAD_MILLIS = 300_000;
    private static final int PARTITIONS = 5;

    /** With faults, a request may read its clock this much later than it began. */
    private static final long MARGIN_MILLIS = 2_000;

    private record Impression(String id, String ad, long servedAtMs) {}

    private record Attempt(Impression impression, ClickRequest request, boolean isValid) {
        Click click() {
            return new Click(
                    impression.id(),
                    impression.servedAtMs(),
                    impression.ad(),
                    request.clickTimeMs(),
                    request.userId(),
                    request.ip(),
                    request.country());
        }
    }

    private static int partitionOf(Click click) {
        return Math.floorMod(click.impressionId().hashCode() + 2, PARTITIONS);
    }

    @Test
    @Check(
            id = "X11",
            title = "Random clicks while the cache and the log fail",
            schedules = 8,
            hint = "Check the token first, then append, and write to the cache last. Redirect the browser whatever"
                    + " fails.",
            hintFor = {"tracked", "token"})
    void clicks(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean hasFaults = schedule.stream("mode").chance(600);
            List<Fault> kinds = new ArrayList<>(Fault.COMMON);
            kinds.addAll(List.of(new Fault.Refused(), new Fault.LateEffect(400)));
            FaultSwarm swarm =
                    new FaultSwarm(schedule).on("cache", 1_000, kinds).on("clicks", 1_000, kinds);
            World world = Pipeline.world(solution, schedule, hasFaults ? Latency.millis(1, 5) : Latency.NONE, swarm);
            Entrance entrance = new Entrance(solution, world, 2, PARTITIONS, Browsers::partitionOf);
            if (hasFaults) {
                swarm.start();
            }
            List<Impression> impressions = new ArrayList<>();
            List<Attempt> attempts = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                if (schedule.choose(8, "step", step) == 0) {
                    continue;
                }
                RandomStream random = schedule.stream("step", step);
                if (random.chance(120)) {
                    world.runFor(Draw.oneOf(random, 600_000L, DAY_MILLIS - 60_000, random.nextLong(0, DAY_MILLIS)));
                }
                List<Attempt> burst = new ArrayList<>();
                for (int i = Draw.oneOf(random, 1, 1, 1, 3); i > 0; i--) {
                    Impression impression = impression(random, entrance.now(), impressions);
                    long age = entrance.now() - impression.servedAtMs();
                    long toEdge = Math.min(Math.abs(age - DAY_MILLIS), Math.abs(age + AHEAD_MILLIS));
                    // Of the graded tests, only D2 checks the exact ends of a token's validity.
                    if (toEdge > MARGIN_MILLIS || (!hasFaults && Conventions.areEnforced())) {
                        burst.add(attempt(random, entrance, impression, age <= DAY_MILLIS && age >= -AHEAD_MILLIS));
                    }
                }
                attempts.addAll(burst);
                send(entrance, burst, random.nextInt(2), hasFaults);
                requireLogExplained(entrance, attempts);
            }
            Request<ClickResponse> unknown = entrance.handle(0, entrance.click("unknown", "no-such-ad"));
            world.runFor(MARGIN_MILLIS);
            Entrance.requireNotFound(unknown.result());
            requireLogExplained(entrance, attempts);
        });
    }

    @Test
    @Check(id = "X16", title = "Overlapping clicks on similar impressions while most calls fail", schedules = 25)
    void overlaps(AdClickSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("clicks");
            List<Fault> kinds = Draw.shuffled(
                            random,
                            List.<Fault>of(
                                    new Fault.Refused(),
                                    new Fault.LostRequest(),
                                    new Fault.LostReply(),
                                    new Fault.LateEffect(3_000),
                                    new Fault.CrashBefore()))
                    .subList(0, 1 + random.nextInt(4));
            Faults atLog = Faults.sometimes(schedule, Draw.oneOf(random, 300, 700, 1_000), kinds);
            Faults atCache = Faults.sometimes(schedule, Draw.oneOf(random, 0, 400, 1_000), kinds);
            SwitchedFaults faults =
                    new SwitchedFaults(call -> (call.port().equals("cache") ? atCache : atLog).at(call));
            World world = Pipeline.world(solution, schedule, Latency.millis(1, 5), faults);
            Entrance entrance = new Entrance(solution, world, 2, PARTITIONS, Browsers::partitionOf);
            List<String> ids = random.chance(100) ? RandomLog.similar("imp") : List.of("imp", "imp2");
            List<Attempt> attempts = ids.stream().map(id -> valid(entrance, id)).toList();
            overlap(entrance, schedule, attempts);
            for (int i = schedule.choose(8, "streak") == 7 ? 40 : 1; i > 0; i--) {
                send(entrance, List.of(Draw.from(random, attempts)), 0, true);
            }
            faults.switchOff();
            world.runFor(5_000);
            attempts.forEach(attempt -> send(entrance, List.of(attempt), random.nextInt(2), true));
            requireLogExplained(entrance, attempts);
            new FinalAudit(world::runFor)
                    .readBack(List.of(0, 1), machine -> {
                        Attempt fresh = valid(entrance, "fresh");
                        send(entrance, List.of(fresh), machine, false);
                        Attempt old = attempts.getFirst();
                        send(entrance, List.of(new Attempt(old.impression(), old.request(), false)), machine, false);
                        Situation.EXPIRED_TOKEN.reached();
                        ClickRequest forged = new ClickRequest(
                                fresh.request().token().replace("fresh", "imp"),
                                "ad-1",
                                entrance.now(),
                                null,
                                null,
                                null);
                        send(entrance, List.of(new Attempt(old.impression(), forged, false)), machine, false);
                    })
                    .runAfter(DAY_MILLIS);
        });
    }

    private static Attempt valid(Entrance entrance, String id) {
        ClickRequest request = entrance.click(id, "ad-1");
        return new Attempt(
                new Impression(
                        id, "ad-1", Token.parse(request.token()).orElseThrow().servedAtMs()),
                request,
                true);
    }

    /** Judges "tracked" at the moment of each response, before another request can make it true. */
    private static void overlap(Entrance entrance, Schedule schedule, List<Attempt> attempts) {
        Map<Request<ClickResponse>, String> requests = new LinkedHashMap<>();
        entrance.world().onCall((call, outcome) -> {
            if (requests.keySet().stream()
                            .filter(one -> one.state() == Request.State.RUNNING)
                            .count()
                    > 1) {
                (call.port().equals("cache") ? Situation.CACHE : Situation.APPEND).reached(outcome);
            }
        });
        for (int i = 0; i < 6; i++) {
            RandomStream random = schedule.stream("request", i);
            if (schedule.choose(4, "request", i) > 0) {
                Attempt attempt = Draw.from(random, attempts);
                String id = attempt.impression().id();
                Request<ClickResponse> request = entrance.handle(Draw.oneOf(random, 0, 0, 1), attempt.request());
                requests.put(request, id);
                request.whenEnded(() -> {
                    if (request.isAnswered() && request.result() != null) {
                        Situation.UNTRACKED.reachedIf(!request.result().tracked());
                        Require.that(
                                "tracked",
                                !request.result().tracked() || entrance.logged(id) > 0,
                                "handle() returned tracked = true, but the click is not in the log.");
                    }
                });
                entrance.world().runFor(Draw.scaled(random, 0, 700));
            }
        }
        requests.forEach((request, id) -> entrance.judged(request, id, "ad-1"));
    }

    /** A recent impression, or a new one that may be at or just beyond an end of its validity. */
    private static Impression impression(RandomStream random, long now, List<Impression> known) {
        if (!known.isEmpty() && random.chance(550)) {
            return known.get(known.size() - Draw.scaled(random, 1, known.size()));
        }
        long age = random.chance(600)
                ? random.nextInt(9_000)
                : Draw.oneOf(
                        random,
                        DAY_MILLIS,
                        DAY_MILLIS + 1,
                        DAY_MILLIS + 9_000,
                        -AHEAD_MILLIS,
                        -AHEAD_MILLIS - 1,
                        -DAY_MILLIS);
        known.add(new Impression("imp-" + known.size(), "ad-" + (1 + random.nextInt(9)), now - age));
        return known.getLast();
    }

    private static Attempt attempt(RandomStream random, Entrance entrance, Impression impression, boolean isFresh) {
        String token = entrance.token(impression.id(), impression.ad(), impression.servedAtMs());
        String ad = impression.ad();
        int flaw = random.nextInt(14);
        int at = random.nextInt(token.length());
        switch (flaw) {
            case 0 -> token = Draw.oneOf(random, null, "", token + "0", token + ".0");
            case 1 -> token = token.substring(0, at);
            case 2 -> token = token.substring(0, at) + (token.charAt(at) == '1' ? '2' : '1') + token.substring(at + 1);
            case 3 -> ad = ad.equals("ad-1") ? "ad-2" : "ad-1";
            default -> {}
        }
        ClickRequest request = new ClickRequest(
                token,
                ad,
                random.nextLong(0, 2 * entrance.now()),
                Draw.oneOf(random, null, "u-1"),
                Draw.oneOf(random, null, "10.0.0.1"),
                Draw.oneOf(random, null, "DE"));
        return new Attempt(impression, request, isFresh && flaw > 3);
    }

    /** Sends the attempts at the same moment to one machine. */
    private static void send(Entrance entrance, List<Attempt> burst, int machine, boolean hasFaults) {
        World world = entrance.world();
        int calls = world.calls().size();
        int faults = world.injectedFaults().size();
        List<Long> copies = burst.stream()
                .map(attempt -> entrance.logged(attempt.impression().id()))
                .toList();
        List<Request<ClickResponse>> requests = burst.stream()
                .map(attempt -> entrance.handle(machine, attempt.request()))
                .toList();
        for (int i = 0; i < burst.size(); i++) {
            Attempt attempt = burst.get(i);
            String id = attempt.impression().id();
            if (!entrance.judged(requests.get(i), id, attempt.request().adId()).isAnswered()) {
                continue;
            }
            boolean isTracked = requests.get(i).result().tracked();
            Require.that(
                    "token",
                    attempt.isValid() || !isTracked,
                    "A click with an invalid token was tracked.",
                    attempt.request() + " was tracked at the time " + entrance.now() + ", although its token is not"
                            + " valid.");
            long appends = world.calls().stream()
                    .skip(calls)
                    .filter(call -> call.operation().startsWith("append"))
                    .count();
            boolean mayGiveUp = appends >= 2 && world.injectedFaults().size() - faults >= 2;
            Require.that(
                    "tracked",
                    isTracked || !attempt.isValid() || mayGiveUp,
                    "A valid click was not tracked, although fewer than two appends had failed.",
                    attempt.request() + " was not tracked at the time " + entrance.now() + ", although it is valid and"
                            + " fewer than two appends failed.");
            Require.that(
                    "tries",
                    !Conventions.exceeds(appends, 3L * burst.size(), 10L * burst.size()),
                    "handle() made more than three attempts to append a" + " click.");
            if (!hasFaults && copies.get(i) > 0 && Conventions.areEnforced()) { // only D3 charges for copies
                Require.matches(
                        "appends",
                        "handle() appended another click on an impression that was already tracked.",
                        "The number of copies in the log after another click on a tracked impression",
                        copies.get(i),
                        entrance.logged(id));
            }
        }
    }

    /** Requires that every entry of the log is the click of a valid request, in the partitioner's partition. */
    private static void requireLogExplained(Entrance entrance, List<Attempt> attempts) {
        Set<Click> valid =
                attempts.stream().filter(Attempt::isValid).map(Attempt::click).collect(Collectors.toSet());
        for (LogEntry<LogEvent> entry : entrance.all()) {
            if (!(entry.value() instanceof Click click) || !valid.contains(click)) {
                throw Violation.of(
                                "logged",
                                "The log has an entry that is not the click of a valid request.",
                                "The log has " + entry.value() + ", which is not the click of a valid request.")
                        .about(entry.value() instanceof Click wrong ? wrong.impressionId() : "");
            }
            Require.matches(
                    "logged",
                    "handle() did not append the click to the partition that the partitioner returns.",
                    "The partition of a click",
                    partitionOf(click),
                    entry.partition());
        }
    }
}
