package dev.assay.labs.adclick.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.LogEntry;
import dev.assay.kit.port.Topic;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.Click;
import dev.assay.labs.adclick.ClickPorts;
import dev.assay.labs.adclick.ClickProcessor;
import dev.assay.labs.adclick.ClickRequest;
import dev.assay.labs.adclick.ClickResponse;
import dev.assay.labs.adclick.LogEvent;
import dev.assay.labs.adclick.Topics;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedCache;
import dev.assay.simulator.service.SimulatedLog;
import dev.assay.simulator.service.SimulatedSigner;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Machines with a click endpoint. One that dies is there again at once, with nothing in its memory. Ads are ad-1 to
 * ad-9.
 */
public final class Entrance {
    /** After this a call to the raw log without an answer gives up. */
    public static final long LOG_TIMEOUT_MILLIS = 300;

    /** The entrance opens after two days: yesterday's tokens are there already. */
    private static final long OPENS_MS = 2 * 86_400_000L;

    private final World world;
    private final SimulatedLog log;
    private final Topic<LogEvent> topic;
    private final SimulatedCache cache;
    private final SimulatedSigner signer = new SimulatedSigner("a key of this service");
    private final List<Instance> instances = new ArrayList<>();
    private final List<ClickProcessor> processors = new ArrayList<>();
    private final Map<String, Long> servedAt = new HashMap<>();

    /**
     * Machines.
     *
     * @param partitioner to which partition a click goes
     */
    public Entrance(
            AdClickSolution solution, World world, int machines, int partitions, ToIntFunction<Click> partitioner) {
        this(
                solution,
                world,
                machines,
                new SimulatedLog(world, "clicks", LOG_TIMEOUT_MILLIS),
                Topics.clicks(partitions),
                partitioner);
    }

    /** Machines in front of a log that others use too. */
    public Entrance(AdClickSolution solution, World world, int machines, SimulatedLog log, Topic<LogEvent> topic,
            ToIntFunction<Click> partitioner) {
        this.world = world;
        world.summarizeFailures();
        this.log = log;
        this.topic = topic;
        this.cache = new SimulatedCache(world, "cache");
        world.runFor(Math.max(0, OPENS_MS - world.nowMillis()));
        for (int machine = 0; machine < machines; machine++) {
            int number = machine;
            Instance instance = world.instance("n" + machine);
            Supplier<ClickProcessor> start = () -> solution.processor(
                    new ClickPorts(Entrance::redirectUrl, cache, log, topic, signer, instance.clock()), partitioner);
            instances.add(instance);
            processors.add(start.get());
            instance.whenDead(() -> processors.set(number, start.get()));
        }
    }

    /** Where an ad leads. */
    public static Optional<String> redirectUrl(String adId) {
        return adId != null && adId.matches("ad-[1-9]")
                ? Optional.of("https://shop.example/" + adId)
                : Optional.empty();
    }

    /** The time on machines' clocks. */
    public long now() {
        return world.nowMillis();
    }

    /** A valid token. */
    public String token(String impressionId, String adId, long servedAtMs) {
        return sign("v1." + impressionId + "." + adId + "." + servedAtMs);
    }

    /** A text with its signature. */
    public String sign(String text) {
        return text + "." + signer.hmacSha256Hex(text);
    }

    /** A click on an ad; all clicks of an impression have the token of the first, which was served just then. */
    public ClickRequest click(String impressionId, String adId) {
        long servedAtMs = servedAt.computeIfAbsent(impressionId, any -> now());
        return new ClickRequest(token(impressionId, adId, servedAtMs), adId, now(), "u-1", "10.0.0.1", "DE");
    }

    /** A machine gets a request now. */
    public Request<ClickResponse> handle(int machine, ClickRequest request) {
        ClickProcessor processor = processors.get(machine);
        return instances.get(machine).begin("click", () -> processor.handle(request));
    }

    /** Waits for the answer, and requires a redirect in time. A tracked click must be in the log by then. */
    public Request<ClickResponse> judged(Request<ClickResponse> request, String impression, String ad) {
        world.runUntil(() -> request.state() != Request.State.RUNNING, 10_000);
        if (request.state() == Request.State.LOST) {
            return request;
        }
        if (request.failure() != null) {
            String thrown = request.failure().getClass().getSimpleName();
            throw Violation.of(
                    "answer",
                    FixedText.of("handle() let ", Blame.kind(request.failure()),
                            " escape. It must redirect whatever fails."),
                    "handle() must redirect whatever fails, but it threw " + thrown + ".");
        }
        Require.that(
                "answer",
                request.isAnswered() && request.result() != null,
                "handle() returned null or did not return.",
                "handle() must return a response, but it " + (request.isAnswered() ? "returned null." : "was still"
                        + " running after 10 s."));
        ClickResponse response = request.result();
        Require.matches(
                "redirect",
                "For a click on an existing ad, handle() did not return 302 with the ad's redirect URL.",
                "The response of handle() for " + ad,
                new ClickResponse(302, "https://shop.example/" + ad, response.tracked()),
                response);
        long millis = (request.endedNanos() - request.beganNanos()) / 1_000_000;
        Require.that(
                "time",
                !Conventions.exceeds(millis, 2_000, 5_000),
                "A redirect took longer than 2,000 ms.",
                "handle() must respond within 2,000 ms, but took " + millis + " ms.");
        if (response.tracked()) {
            Require.that(
                    "tracked",
                    logged(impression) > 0,
                    "handle() returned tracked = true, but the click is not in the log.");
        }
        return request;
    }

    /** Requires the response to a click on an ad that does not exist. Its location does not matter. */
    public static void requireNotFound(ClickResponse response) {
        Require.that(
                "answer",
                response != null && response.status() == 404 && !response.tracked(),
                "handle() did not return 404 with tracked = false for an unknown ad.",
                "handle() must return 404 with tracked = false for an unknown ad, but returned " + response + ".");
    }

    /** How many clicks of an impression are in the log. */
    public long logged(String impressionId) {
        return all().stream()
                .filter(entry -> entry.value() instanceof Click click
                        && click.impressionId().equals(impressionId))
                .count();
    }

    /** Everything in the log. */
    public List<LogEntry<LogEvent>> all() {
        List<LogEntry<LogEvent>> all = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            all.addAll(log.entries(topic, partition));
        }
        return all;
    }

    /** The cache. */
    public SimulatedCache cache() {
        return cache;
    }

    /** The log. */
    public SimulatedLog log() {
        return log;
    }

    /** The world that all this is in. */
    public World world() {
        return world;
    }
}
