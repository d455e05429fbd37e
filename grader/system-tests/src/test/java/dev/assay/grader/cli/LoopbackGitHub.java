package dev.assay.grader.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.assay.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A stand-in for GitHub on loopback, which the real gh and git reach over HTTPS. Its paths, parameters and fields follow
 * these operations of GitHub's OpenAPI description: repos/list-for-org, get, list-activities, create-commit-status,
 * list-commit-statuses-for-ref, create-commit-comment and list-comments-for-commit. Of GraphQL, it has only the viewer.
 */
final class LoopbackGitHub implements AutoCloseable {
    static final String TOKEN = "token-of-the-stand-in";
    static final String ORGANIZATION = "course";

    private static final Gson GSON = new GsonBuilder().serializeNulls().create();
    private static final Pattern REPOSITORY = Pattern.compile("/api/v3/repos/course/([^/]+)(.*)");
    private static final Pattern GIT = Pattern.compile("/course/([^/]+)\\.git/(info/refs|git-upload-pack)");
    private static final Pattern POSTS = Pattern.compile("/statuses/(\\w+)|/commits/(\\w+)/(statuses|comments)");

    final List<Repository> repositories = new CopyOnWriteArrayList<>();

    /** Each as "METHOD path?query". */
    final List<String> requests = new CopyOnWriteArrayList<>();

    volatile Fault fault = (_, normal) -> normal.get();

    private final Path folder;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String host;

    @SuppressWarnings("ArrayRecordComponent") // Replies are never compared.
    record Reply(int status, Map<String, String> headers, byte[] body) {
        static Reply error(int status, String message, Map<String, String> headers) {
            return new Reply(
                    status, headers, GSON.toJson(Map.of("message", message)).getBytes(UTF_8));
        }
    }

    interface Handling {
        Reply get() throws Exception;
    }

    /** Replaces a reply, before or after the request has had its effect. */
    interface Fault {
        Reply reply(String request, Handling normal) throws Exception;
    }

    /** A status or a comment. */
    record Post(String commit, JsonObject fields) {
        String text(String field) {
            return fields.get(field).getAsString();
        }
    }

    final class Repository {
        final List<Map<String, Object>> activity = new CopyOnWriteArrayList<>();
        final List<Post> statuses = new CopyOnWriteArrayList<>();
        final List<Post> comments = new CopyOnWriteArrayList<>();
        final Path gitDir;
        final long id;
        volatile String name;
        volatile boolean isTemplate;
        volatile boolean isPrivate = true;
        private volatile String pushedAt;
        private String head = "0".repeat(40);

        private Repository(String name) {
            this.name = name;
            id = 5_000_000_000L + name.hashCode();
            gitDir = folder.resolve(name + ".git");
        }

        /** Pushes a commit with these files, dated 2020. A force push replaces the whole history. */
        String push(String time, Map<String, String> files, boolean isForced) throws IOException, InterruptedException {
            boolean isFirst = head.matches("0+");
            StringBuilder script = new StringBuilder("commit refs/heads/main\nmark :1\n")
                    .append("committer Student <student@example.org> 1600000000 +0000\n")
                    .append(data(name + time))
                    .append(isFirst || isForced ? "" : "from " + head + "\ndeleteall\n");
            files.forEach((path, text) -> script.append("M 100644 inline " + path + "\n" + data(text)));
            byte[] input = script.append("\nget-mark :1\n").toString().getBytes(UTF_8);
            String commit = new String(git(input, "fast-import", "--quiet", "--force"), UTF_8).strip();
            activity.add(Map.of(
                    "id",
                    activity.size(),
                    "before",
                    head,
                    "after",
                    commit,
                    "ref",
                    "refs/heads/main",
                    "timestamp",
                    time,
                    "activity_type",
                    isFirst ? "branch_creation" : isForced ? "force_push" : "push"));
            head = commit;
            pushedAt = time;
            return commit;
        }

        private static String data(String text) {
            return "data " + text.getBytes(UTF_8).length + "\n" + text + "\n";
        }

        byte[] git(byte[] input, String... words) throws IOException, InterruptedException {
            if (!Files.exists(gitDir)) {
                Files.createDirectories(gitDir.resolve("objects"));
                Files.createDirectories(gitDir.resolve("refs"));
                Files.writeString(gitDir.resolve("HEAD"), "ref: refs/heads/main\n");
            }
            List<String> command = new ArrayList<>(List.of("git", "--bare"));
            command.addAll(List.of(words));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(gitDir.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().put("GIT_PROTOCOL", "version=2");
            Process git = builder.start();
            try (OutputStream in = git.getOutputStream()) {
                in.write(input);
            }
            byte[] output = git.getInputStream().readAllBytes();
            Await.exit(git);
            return output;
        }

        private Map<String, Object> json() {
            Map<String, Object> json = new HashMap<>(Map.of(
                    "id",
                    id,
                    "name",
                    name,
                    "full_name",
                    "course/" + name,
                    "private",
                    isPrivate,
                    "is_template",
                    isTemplate,
                    "archived",
                    false,
                    "default_branch",
                    "main",
                    "clone_url",
                    "https://%s/course/%s.git".formatted(host, name)));
            json.put("pushed_at", pushedAt);
            return json;
        }
    }

    LoopbackGitHub(Path folder) throws IOException, InterruptedException, GeneralSecurityException {
        this.folder = Files.createDirectories(folder);
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        keytool.addAll(
                List.of("-genkeypair -alias host -keyalg EC -dname CN=127.0.0.1 -ext san=ip:127.0.0.1".split(" ")));
        keytool.addAll(List.of("-keystore", folder.resolve("keys.p12").toString(), "-storepass", "password"));
        assertEquals(0, Await.exit(new ProcessBuilder(keytool).start()));
        KeyStore keys = KeyStore.getInstance(folder.resolve("keys.p12").toFile(), "password".toCharArray());
        Files.writeString(
                folder.resolve("host.pem"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("host").getEncoded())));
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, "password".toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
        host = "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Points gh and git at this server, and away from the user's own settings. */
    Map<String, String> environment() {
        String certificate = folder.resolve("host.pem").toString();
        return Map.of(
                "GH_HOST",
                host,
                "GH_ENTERPRISE_TOKEN",
                TOKEN,
                "GH_CONFIG_DIR",
                folder.resolve("gh").toString(),
                "SSL_CERT_FILE",
                certificate,
                "SSL_CERT_DIR",
                folder.resolve("none").toString(),
                "GIT_SSL_CAINFO",
                certificate,
                "GIT_CONFIG_GLOBAL",
                "/dev/null",
                "no_proxy",
                "127.0.0.1");
    }

    Repository create(String name) {
        Repository repository = new Repository(name);
        repositories.add(repository);
        return repository;
    }

    private Optional<Repository> find(String name) {
        return repositories.stream().filter(one -> one.name.equals(name)).findFirst();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(request);
            Reply reply;
            try {
                reply = fault.reply(request, () -> handle(exchange));
            } catch (Exception e) {
                reply = Reply.error(500, e.toString(), Map.of());
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
            reply.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.body());
        }
    }

    private Reply handle(HttpExchange exchange) throws IOException, InterruptedException {
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (authorization.startsWith("Basic ")) {
            authorization = new String(Base64.getDecoder().decode(authorization.substring(6)), UTF_8);
        }
        if (!authorization.endsWith(TOKEN)) {
            return Reply.error(401, "Bad credentials", Map.of("WWW-Authenticate", "Basic realm=\"GitHub\""));
        }
        InputStream in = exchange.getRequestBody();
        byte[] body = (exchange.getRequestHeaders().containsKey("Content-Encoding") ? new GZIPInputStream(in) : in)
                .readAllBytes();
        String path = exchange.getRequestURI().getPath();
        Matcher git = GIT.matcher(path);
        Matcher api = REPOSITORY.matcher(path);
        if (path.equals("/api/v3/orgs/course/repos")) {
            return page(exchange, repositories.stream().map(Repository::json).toList(), "page");
        } else if (path.equals("/api/graphql")) {
            return new Reply(200, Map.of(), "{\"data\": {\"viewer\": {\"login\": \"teacher\"}}}".getBytes(UTF_8));
        } else if (git.matches() && find(git.group(1)).isPresent()) {
            boolean isRefs = git.group(2).equals("info/refs");
            return new Reply(
                    200,
                    Map.of("Content-Type", "application/x-git-upload-pack-" + (isRefs ? "advertisement" : "result")),
                    find(git.group(1))
                            .get()
                            .git(
                                    body,
                                    "upload-pack",
                                    "--stateless-rpc",
                                    isRefs ? "--advertise-refs" : "--no-strict",
                                    "."));
        } else if (api.matches() && find(api.group(1)).isPresent()) {
            return handle(exchange, find(api.group(1)).get(), api.group(2), new String(body, UTF_8));
        }
        return Reply.error(404, "Not Found", Map.of());
    }

    private Reply handle(HttpExchange exchange, Repository repository, String path, String body) {
        Matcher posts = POSTS.matcher(path);
        if (path.isEmpty()) {
            return new Reply(200, Map.of(), GSON.toJson(repository.json()).getBytes(UTF_8));
        } else if (path.equals("/activity")) {
            Map<String, String> query = query(exchange);
            List<Map<String, Object>> all = repository.activity.stream()
                    .filter(one -> !query.containsKey("ref") || one.get("ref").equals(query.get("ref")))
                    .toList();
            return page(exchange, "asc".equals(query.get("direction")) ? all : all.reversed(), "after");
        } else if (!posts.matches()) {
            return Reply.error(404, "Not Found", Map.of());
        }
        boolean isComment = "comments".equals(posts.group(3));
        String commit = posts.group(1) != null ? posts.group(1) : posts.group(2);
        List<Post> all = isComment ? repository.comments : repository.statuses;
        if (exchange.getRequestMethod().equals("GET")) {
            List<JsonObject> own = all.stream()
                    .filter(one -> one.commit().equals(commit))
                    .map(Post::fields)
                    .toList();
            return page(exchange, isComment ? own : own.reversed(), "page");
        }
        Post post = new Post(commit, JsonParser.parseString(body).getAsJsonObject());
        if (isComment
                ? post.text("body").length() > 65_536
                : post.text("description").length() > 140
                        || !post.text("state").matches("error|failure|pending|success")) {
            return Reply.error(422, "Validation Failed", Map.of());
        }
        all.add(post);
        return new Reply(201, Map.of(), body.getBytes(UTF_8));
    }

    /** @param cursor the parameter that selects a page */
    private Reply page(HttpExchange exchange, List<?> all, String cursor) {
        Map<String, String> query = query(exchange);
        int size = Math.min(100, Integer.parseInt(query.getOrDefault("per_page", "30")));
        int number = Integer.parseInt(query.getOrDefault(cursor, "1"));
        String next = "<https://%s%s&%s=%d>; rel=\"next\""
                .formatted(
                        host,
                        exchange.getRequestURI().toString().replaceAll("&" + cursor + "=\\d+", ""),
                        cursor,
                        number + 1);
        List<?> items = all.stream().skip((number - 1L) * size).limit(size).toList();
        return new Reply(
                200,
                number * size < all.size() ? Map.of("Link", next) : Map.of(),
                GSON.toJson(items).getBytes(UTF_8));
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        Pattern.compile("(\\w+)=([^&]*)")
                .matcher(String.valueOf(exchange.getRequestURI().getRawQuery()))
                .results()
                .forEach(pair -> query.put(pair.group(1), URLDecoder.decode(pair.group(2), UTF_8)));
        return query;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
