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
        // TODO Return the status and headers for each of the four cases in the Javadoc of HttpGate: no rule,
        // allowed, degraded and rejected.
        throw new UnsupportedOperationException("Gate.respond");
    }
}
