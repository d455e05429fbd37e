package ratelimiter;

import dev.assay.labs.ratelimiter.HttpGate;
import dev.assay.labs.ratelimiter.Rejected;
import dev.assay.labs.ratelimiter.Response;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.Verdict;
import java.util.Optional;

/** Translates a verdict into an HTTP response. */
final class Gate implements HttpGate {
    @Override
    public Response respond(Optional<Rule> rule, Verdict verdict) {
        // TODO There are four cases. A client that is told to wait too briefly is rejected again.
        throw new UnsupportedOperationException("Gate.respond");
    }
}
