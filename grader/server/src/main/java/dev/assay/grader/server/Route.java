package dev.assay.grader.server;

import dev.assay.grader.course.serving.UploadDesk;
import java.io.IOException;
import java.util.Set;

/**
 * One address of the server, with who may call it. {@link Gate} makes its checks before the handler runs.
 *
 * @param path may have parameters: {@code {id}} is one segment, and {@code <path>} is the rest
 * @param roles never empty
 * @param maxBodyBytes a larger request is refused with 413
 */
record Route(Method method, String path, Set<Role> roles, Handler handler, int maxBodyBytes) {
    static final String API = "/api/";

    private static final int MAX_FORM_BYTES = 256 * 1024;

    /** A GET changes no course data. */
    enum Method {
        GET,
        POST
    }

    /** Answers a visit, or throws a {@link Rejection}. */
    @FunctionalInterface
    interface Handler {
        void handle(Visit visit) throws IOException, InterruptedException;
    }

    Route {
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("%s %s declares no roles".formatted(method, path));
        }
        roles = Set.copyOf(roles);
    }

    Route(Method method, String path, Set<Role> roles, Handler handler) {
        this(method, path, roles, handler, MAX_FORM_BYTES);
    }

    static Route get(String path, Set<Role> roles, Handler handler) {
        return new Route(Method.GET, path, roles, handler);
    }

    static Route post(String path, Set<Role> roles, Handler handler) {
        return new Route(Method.POST, path, roles, handler);
    }

    /** A POST whose body has room for an upload, and for a page's form around it. */
    static Route upload(String path, Set<Role> roles, Handler handler) {
        int formBytes = path.startsWith(API) ? 0 : MAX_FORM_BYTES;
        return new Route(Method.POST, path, roles, handler, UploadDesk.MAX_BYTES + formBytes);
    }

    boolean isPublic() {
        return roles.contains(Role.ANYONE);
    }

    boolean takesUpload() {
        return maxBodyBytes > MAX_FORM_BYTES;
    }
}
