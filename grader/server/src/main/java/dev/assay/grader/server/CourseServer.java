package dev.assay.grader.server;

import dev.assay.grader.course.serving.ServedCourse;
import dev.assay.grader.input.lab.Installation;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import io.javalin.http.NotFoundResponse;
import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The course's web application. It listens on 127.0.0.1, and a proxy with TLS makes it public. */
public final class CourseServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    /** Each student who waits for a result has a sleeping thread, and must not keep others from uploading. */
    private static final int MAX_THREADS = 2000;

    private final ServedCourse course;
    private final ServedSite site;
    private final List<Route> routes;
    private final Javalin javalin;

    private CourseServer(ServedCourse course, ServedSite site, Consumer<String> log) {
        this.course = course;
        this.site = site;
        routes = Stream.of(
                        new ServiceRoutes().routes(),
                        new SignInRoutes().routes(),
                        new OpenIdRoutes(log).routes(),
                        new TokenRoutes().routes(),
                        new SiteRoutes(site).routes(),
                        new AssignmentRoutes(site).routes(),
                        new UploadRoutes().routes(),
                        new MarkingRoutes().routes(),
                        new DecisionRoutes().routes(),
                        new ApiRoutes().routes())
                .flatMap(List::stream)
                .toList();
        Gate gate = new Gate(course, this::url, log);
        javalin = Javalin.create(config -> configure(config, gate));
    }

    /**
     * Starts to serve a course, which the caller closes after the server.
     *
     * @param port 0 for any free port
     * @param log is told about failures, of which visitors see no details; any thread may call it
     * @throws IOException if the port cannot be used
     */
    public static CourseServer start(ServedCourse course, Installation program, int port, Consumer<String> log)
            throws IOException {
        ServedSite site = new ServedSite(course, (view, now, url) -> SiteFiles.of(program, view, now, url), log);
        CourseServer server = start(course, site, port, log);
        site.start(server::url);
        return server;
    }

    /** Starts with a site that the caller keeps up to date. */
    static CourseServer start(ServedCourse course, ServedSite site, int port, Consumer<String> log) throws IOException {
        CourseServer server = new CourseServer(course, site, log);
        try {
            server.javalin.start(HOST, port);
        } catch (JavalinBindException e) {
            server.close();
            throw new IOException("port %d is in use or not allowed".formatted(port), e);
        }
        return server;
    }

    private void configure(JavalinConfig config, Gate gate) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.compressionStrategy = CompressionStrategy.NONE;
        config.jetty.threadPool = new QueuedThreadPool(MAX_THREADS, 8);
        for (Route route : routes) {
            HandlerType method = route.method() == Route.Method.GET ? HandlerType.GET : HandlerType.POST;
            config.routes.addHttpHandler(method, route.path(), context -> gate.serve(route, context));
        }
        Route unknown = Route.get("*", Role.PUBLIC, _ -> {
            throw Rejection.notFound();
        });
        config.routes.exception(NotFoundResponse.class, (_, context) -> gate.serve(unknown, context));
    }

    /** The port on which it listens. */
    public int port() {
        return javalin.port();
    }

    /** The address for browsers, without a slash at its end: the course's {@code server.url}, or else loopback. */
    public URI url() {
        URI url = course.view().course().server().url().orElseGet(() -> URI.create("http://" + HOST + ":" + port()));
        int defaultPort = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
        boolean showsPort = url.getPort() != -1 && url.getPort() != defaultPort;
        return URI.create(url.getScheme() + "://" + url.getHost() + (showsPort ? ":" + url.getPort() : ""));
    }

    List<Route> routes() {
        return routes;
    }

    @Override
    public void close() {
        javalin.stop();
        site.close();
    }
}
