package dev.assay.grader.server;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.serving.CourseView;
import dev.assay.grader.course.serving.ServedCourse;
import dev.assay.grader.input.lab.InvalidLab;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps the course's site up to date on a thread of its own, so that no request builds it and no failure stops uploads.
 *
 * <p>While a new site is being built, or if that fails, the old one is served only if all of it may still be seen. For
 * example, it stays when another lab is released, and goes at once when the instructor moves a release into the future.
 */
final class ServedSite implements AutoCloseable {
    /** A handout's broken link can be fixed without a change to the course. */
    static final Duration RETRY_PAUSE = Duration.ofMinutes(5);

    @FunctionalInterface
    interface Builder {
        SiteFiles build(CourseView view, Instant now, URI server) throws IOException;
    }

    /** What a site depends on: the course file, and the digest of each released assignment's lab. */
    private record Inputs(CourseFile course, Map<String, Object> released) {
        static Inputs of(CourseView view, Instant now) {
            return new Inputs(
                    view.course(),
                    view.labs().entrySet().stream()
                            .filter(lab -> view.isReleased(lab.getKey(), now))
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, lab -> lab.getValue().inputs())));
        }

        boolean allows(Inputs earlier) {
            return released.entrySet().containsAll(earlier.released.entrySet())
                    && earlier.released.keySet().stream()
                            .allMatch(name -> course.publications()
                                    .get(name)
                                    .equals(earlier.course.publications().get(name)));
        }
    }

    private record Built(Inputs inputs, SiteFiles files) {}

    private record Attempt(Inputs inputs, Instant time, List<String> problems) {}

    private final ServedCourse course;
    private final Builder builder;
    private final Consumer<String> log;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("site").daemon().factory());
    private volatile Optional<Built> built = Optional.empty();
    private volatile Optional<Attempt> last = Optional.empty();

    ServedSite(ServedCourse course, Builder builder, Consumer<String> log) {
        this.course = course;
        this.builder = builder;
        this.log = log;
    }

    void start(Supplier<URI> server) {
        var _ = thread.scheduleWithFixedDelay(() -> update(server.get()), 0, 1, TimeUnit.SECONDS);
    }

    /** Builds the site if it is out of date. One thread at a time calls this. */
    void update(URI server) {
        CourseView view = course.view();
        Instant now = course.clock().instant();
        Inputs inputs = Inputs.of(view, now);
        boolean isCurrent = last.filter(one -> one.inputs().equals(inputs))
                .filter(one ->
                        one.problems().isEmpty() || now.isBefore(one.time().plus(RETRY_PAUSE)))
                .isPresent();
        if (isCurrent) {
            return;
        }
        List<String> problems;
        try {
            SiteFiles files = builder.build(view, now, server);
            built = Optional.of(new Built(inputs, files));
            problems = files.problems();
        } catch (InvalidLab e) {
            problems = List.of(e.getMessage());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            problems = List.of(Gate.describe(e));
        }
        if (!problems.equals(problems()) && !thread.isShutdown()) {
            problems.forEach(problem -> log.accept("the handouts cannot be built: " + problem));
        }
        last = Optional.of(new Attempt(inputs, now, problems));
    }

    /** The files that members may get now, by their paths; none until the first site is built. */
    Map<String, byte[]> files(CourseView view) {
        Inputs current = Inputs.of(view, course.clock().instant());
        return built.filter(one -> current.allows(one.inputs()))
                .map(one -> one.files().byPath())
                .orElse(Map.of());
    }

    /** Why the last attempt to build the site failed. They may name paths and unreleased labs, so they are for staff. */
    List<String> problems() {
        return last.map(Attempt::problems).orElse(List.of());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
