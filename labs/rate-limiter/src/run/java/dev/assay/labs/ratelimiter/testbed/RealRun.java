package dev.assay.labs.ratelimiter.testbed;

import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Descriptor;
import dev.assay.labs.ratelimiter.DistributedLimiter;
import dev.assay.labs.ratelimiter.HttpGate;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.labs.ratelimiter.Request;
import dev.assay.labs.ratelimiter.Response;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.labs.ratelimiter.RuleMatcher;
import dev.assay.labs.ratelimiter.Verdict;
import dev.assay.runner.Backend;
import dev.assay.runner.Deployment;
import dev.assay.runner.Environment;
import dev.assay.runner.Host;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCaller;
import dev.assay.runner.http.HttpEndpoint;
import dev.assay.runner.http.HttpReply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Two HTTP servers that share their limits through Redis. */
public final class RealRun implements Deployment<RateLimiterSolution> {
    static final List<Rule> RULES =
            List.of(perUser("/login", Algorithm.SLIDING_LOG, 5), perUser("/search", Algorithm.FIXED_WINDOW, 10));

    private static final int MAX_COST = 1_000;

    private static Rule perUser(String path, Algorithm algorithm, long limit) {
        List<Descriptor> descriptors = List.of(new Descriptor("path", path), new Descriptor("user", null));
        return new Rule("api", descriptors, algorithm, limit, 10_000);
    }

    static String path(Rule rule) {
        return rule.descriptors().getFirst().value();
    }

    @Override
    public List<String> processes() {
        return List.of("a", "b");
    }

    @Override
    public Set<Backend> backends() {
        return Set.of(Backend.REDIS);
    }

    @Override
    public void start(RateLimiterSolution solution, Host host) throws IOException {
        RuleMatcher matcher = solution.rules();
        HttpGate gate = solution.httpGate();
        DistributedLimiter limiter =
                solution.distributed(host.processes().get(host.self()), host.counters(), host.time(), matcher);
        HttpEndpoint http = new HttpEndpoint(host);
        for (String path : List.of("/login", "/search", "/unlimited")) {
            http.get(path, call -> {
                Map<String, String> attributes = Map.of("path", path, "user", call.parameter("user", "anonymous"));
                Request request = new Request("api", attributes, call.number("cost", 1, 1, MAX_COST));
                Optional<Rule> rule = matcher.match(RULES, request);
                Verdict verdict =
                        rule.isEmpty() ? new Verdict(true, 0, 0, false) : limiter.check(RULES, rule.get(), request);
                Response response = gate.respond(rule, verdict);
                String body = verdict.degraded() ? "degraded" : verdict.allowed() ? "allowed" : "rejected";
                return new HttpReply(response.status(), "text/plain", body + "\n", response.headers());
            });
        }
        http.start();
    }

    @Override
    public List<String> examples(Environment environment) {
        String login = "/login?user=student-1";
        return List.of(
                "# Each user gets 5 logins (sliding log) and 10 searches (fixed window) in 10 s, on a and b together.",
                "curl -i '%s&n=[1-3]' '%s&n=[4-6]'"
                        .formatted(HttpCaller.url(environment, 0, login), HttpCaller.url(environment, 1, login)),
                "curl -i '%s'".formatted(HttpCaller.url(environment, 0, "/search?user=student-1&cost=4")));
    }

    @Override
    public Workload workload(Environment environment) {
        return new RealLoad(environment);
    }
}
