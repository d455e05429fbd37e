package dev.assay.grader.explore;

import com.sun.net.httpserver.Headers;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps other web pages in the user's browser away from a local server. A page that resolves its own host name to
 * this machine (DNS rebinding) sends that name as {@code Host}, and a page that calls the server directly sends its own
 * {@code Origin}.
 */
public final class LoopbackGuard {
    /** Any port is accepted, because SSH and containers may forward the server's port to another one. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(127\\.0\\.0\\.1|localhost|\\[::1])(:[0-9]{1,5})?", Pattern.CASE_INSENSITIVE);

    private LoopbackGuard() {}

    /** Returns whether a request names a loopback host, and comes from a page of that host and port or from no page. */
    public static boolean accepts(Headers request) {
        List<String> hosts = request.getOrDefault("Host", List.of());
        if (hosts.size() != 1 || !LOOPBACK.matcher(hosts.getFirst()).matches()) {
            return false;
        }
        return !request.containsKey("Origin")
                || List.of("http://" + hosts.getFirst()).equals(request.get("Origin"));
    }
}
