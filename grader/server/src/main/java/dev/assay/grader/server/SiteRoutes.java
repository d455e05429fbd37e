package dev.assay.grader.server;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The handouts and projects of the released assignments. A path is only a key among files in memory. */
final class SiteRoutes {
    private static final String INDEX = "index.html";

    private static final Map<String, String> TYPES = Map.of(
            "css", "text/css; charset=utf-8",
            "txt", "text/plain; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "jpg", "image/jpeg",
            "jpeg", "image/jpeg",
            "gif", "image/gif",
            "webp", "image/webp");

    private final ServedSite site;

    SiteRoutes(ServedSite site) {
        this.site = site;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/site", Role.MEMBERS, visit -> visit.redirect("/site/" + INDEX)),
                Route.get("/site/<path>", Role.MEMBERS, this::file));
    }

    private void file(Visit visit) {
        Map<String, byte[]> files = site.files(visit.view());
        String path = visit.path("path");
        byte[] bytes = files.get(path);
        if (bytes == null && files.containsKey(INDEX)) {
            throw Rejection.notFound();
        } else if (bytes == null) {
            visit.setHeader("Retry-After", "10");
            throw new Rejection(
                    Rejection.Kind.UNAVAILABLE,
                    site.problems().isEmpty()
                            ? "The handouts are being prepared. Try again in a few seconds."
                            : "The handouts are not available. Please tell the course's staff. You can still upload your work.");
        }
        String type = TYPES.get(path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
        if (SiteFiles.isPage(path)) {
            visit.send("text/html; charset=utf-8", bytes);
        } else if (path.matches("assets/[a-z-]+\\.js")) {
            visit.send("text/javascript; charset=utf-8", bytes);
        } else if (type != null) {
            visit.sandboxed(type, bytes);
        } else {
            visit.attachment(path.substring(path.lastIndexOf('/') + 1), bytes);
        }
    }
}
