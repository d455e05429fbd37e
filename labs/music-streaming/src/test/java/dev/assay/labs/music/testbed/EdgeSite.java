package dev.assay.labs.music.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.music.EdgeConfig;
import dev.assay.labs.music.EdgeRequest;
import dev.assay.labs.music.EdgeResponse;
import dev.assay.labs.music.EdgeServer;
import dev.assay.labs.music.MusicSolution;
import dev.assay.labs.music.Origin;
import dev.assay.labs.music.OriginResponse;
import dev.assay.labs.music.SegmentCache;
import dev.assay.labs.music.SignedCookie;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedFibers;
import dev.assay.simulator.service.World;
import java.util.Objects;

/** A machine at the edge. */
public final class EdgeSite {
    /** As in the lab's text. */
    public static final EdgeConfig CONFIG = new EdgeConfig(10_000, 60_000);

    private final Signatures signatures = new Signatures();
    private final Instance instance;
    private final EdgeServer edge;

    /** A machine. */
    public EdgeSite(MusicSolution solution, World world, String name, Origin origin, SegmentCache cache) {
        this(solution, world, name, origin, cache, CONFIG);
    }

    /** A machine that remembers for other times. */
    public EdgeSite(
            MusicSolution solution, World world, String name, Origin origin, SegmentCache cache, EdgeConfig config) {
        this.instance = world.instance(name);
        world.showSettings(config);
        this.edge = solution.edge(config, origin, cache, signatures, instance.clock(),
                new SimulatedFibers(world, instance));
    }

    /** What runs on it. */
    public EdgeServer server() {
        return edge;
    }

    /** It, as the origin of other machines: what it answers is copied, and nothing else of it can be reached. */
    public Origin origin() {
        return (path, ifNoneMatch) -> PlainData.copy(edge.fetch(path, ifNoneMatch));
    }

    /** A listener whose cookie covers everything asks for a path, now. */
    public Request<EdgeResponse> get(String path) {
        return get(path, signatures.cookie("/hls/*", Long.MAX_VALUE / 2));
    }

    /** A listener asks for a path, now. */
    public Request<EdgeResponse> get(String path, SignedCookie cookie) {
        return instance.begin("get " + path, () -> edge.get(new EdgeRequest(path, cookie)));
    }

    /**
     * The response to compare with the expected one. The cache status and the exact code of an error are conventions, so
     * a graded run gets the expected response if only these differ.
     */
    public static EdgeResponse tolerated(EdgeResponse expected, EdgeResponse actual) {
        boolean isEquivalent = actual != null
                && statusClass(expected.status()) == statusClass(actual.status())
                && Objects.equals(expected.body(), actual.body());
        return isEquivalent && !Conventions.areEnforced() ? expected : actual;
    }

    /** The same for a shield's answer. No edge uses the max-age of an error. */
    public static OriginResponse tolerated(OriginResponse expected, OriginResponse actual) {
        boolean isEquivalent = actual != null
                && expected.status() >= 400
                && statusClass(expected.status()) == statusClass(actual.status());
        return isEquivalent && !Conventions.areEnforced() ? expected : actual;
    }

    private static int statusClass(int status) {
        return status == 401 || status == 403 ? 400 : Math.min(status, 500);
    }
}
