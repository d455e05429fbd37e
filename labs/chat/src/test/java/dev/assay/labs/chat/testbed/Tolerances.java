package dev.assay.labs.chat.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.chat.Reply;
import dev.assay.labs.chat.Session;
import dev.assay.simulator.service.World;
import java.util.function.Supplier;

/** How far graded tests tolerate a broken convention. Public and stress tests tolerate none of this. */
public final class Tolerances {
    /** How long after its time limit a device may still fetch, acknowledge or retry. */
    public static final long GRACE_MILLIS = 4_000;

    /** The largest number of missing messages after which a session may still decrypt. */
    public static final int MAX_SKIP = 4 * Session.MAX_SKIP;

    private Tolerances() {}

    /** The expected reply if the actual one differs only in a tolerated reason or time; otherwise the actual one. */
    public static Reply normalized(Reply expected, Reply actual) {
        boolean hasSameOutcome = switch (expected) {
            case Reply.Rejected _ -> actual instanceof Reply.Rejected;
            case Reply.Accepted first -> actual instanceof Reply.Accepted again && again.seq() == first.seq();
            default -> false;
        };
        return hasSameOutcome && !expected.equals(actual) && !Conventions.areEnforced() ? expected : actual;
    }

    /** Whether a page may have this many messages. */
    public static boolean fitsPage(int messages, int pageSize) {
        return !Conventions.exceeds(messages, pageSize, pageSize + Math.ceilDiv(pageSize, 2L));
    }

    /** The required value of {@code more}. A page that advances and wrongly promises more only costs one request. */
    public static boolean expectedMore(Reply.Page page, long after, boolean hasLater) {
        return hasLater || (page.more() && page.coveredUpTo() > after && !Conventions.areEnforced());
    }

    /** Observes a value at its time limit. If it is not the expected one, a graded test waits and observes it again. */
    public static <T> T observe(World world, long graceMillis, T expected, Supplier<T> observation) {
        T actual = observation.get();
        if (expected.equals(actual) || Conventions.areEnforced()) {
            return actual;
        }
        world.runFor(graceMillis);
        return observation.get();
    }
}
