package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.input.io.Resources;
import dev.assay.grader.publish.site.HandoutSite;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What anyone may get: the health check, and the pages' styles and scripts. */
final class ServiceRoutes {
    static final String HEALTH = "/health";

    private final Map<String, String> assets = new ConcurrentHashMap<>(Map.of("site.css", HandoutSite.style()));

    List<Route> routes() {
        return List.of(
                Route.get(HEALTH, Role.PUBLIC, ServiceRoutes::health),
                Route.get("/assets/{name}", Role.PUBLIC, this::asset));
    }

    private static void health(Visit visit) {
        boolean isReady = visit.course().isReady();
        visit.status(isReady ? 200 : 503).send("text/plain", (isReady ? "ready\n" : "not ready\n").getBytes(UTF_8));
    }

    private void asset(Visit visit) {
        String name = visit.path("name");
        boolean exists = assets.containsKey(name)
                || (name.matches("[a-z-]+\\.(css|js)") && ServiceRoutes.class.getResource("assets/" + name) != null);
        if (!exists) {
            throw Rejection.notFound();
        }
        String text = assets.computeIfAbsent(name, _ -> Resources.text(ServiceRoutes.class, "assets/" + name));
        visit.setHeader("Cache-Control", "max-age=300")
                .send(
                        name.endsWith(".css") ? "text/css; charset=utf-8" : "text/javascript; charset=utf-8",
                        text.getBytes(UTF_8));
    }
}
