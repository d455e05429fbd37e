package dev.assay.grader.course.serving;

import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.ServerSettings;
import java.net.URI;
import java.util.Optional;

/** The conditions under which a course may be served. */
public final class ServingRules {
    /** From this level on, submissions can reach neither the server's files nor its port. */
    public static final int SAFE_LEVEL = 2;

    private ServingRules() {}

    /** Why a course must not be served on a machine with this sandbox level, with the remedy; empty if it may. */
    public static Optional<String> objection(CourseFile course, int sandboxLevel) {
        Optional<URI> remote = course.server().url().filter(url -> !ServerSettings.isLoopback(url));
        if (remote.filter(url -> !url.getScheme().equals("https")).isPresent()) {
            return Optional.of("server.url uses plain HTTP, which is allowed only on loopback; use https and a proxy");
        }
        if (remote.isPresent() && sandboxLevel < SAFE_LEVEL) {
            return Optional.of(("server.url is public, which needs sandbox level %d, but this machine has level %d;"
                            + " serve on Linux with Landlock and seccomp, or remove server.url")
                    .formatted(SAFE_LEVEL, sandboxLevel));
        }
        return course.labs().keySet().stream()
                .flatMap(name -> course.objectionToUploads(name).map(why -> "labs.%s %s".formatted(name, why)).stream())
                .findFirst();
    }
}
