package dev.assay.grader.course.github;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** GitHub in memory, behind gh and git, on a simulated clock. It enforces 80 writes a minute and 500 an hour. */
final class SimulatedGitHub implements Host {
    static final String NO_COMMIT = "0".repeat(40);

    final Map<String, Repository> repositories = new LinkedHashMap<>();

    /** The sources of each commit, as a word that ends with their score. */
    final Map<String, String> sources = new HashMap<>();

    /** Each as "METHOD path", or as git's arguments. */
    final List<String> requests = new ArrayList<>();

    Instant now = Instant.parse("2020-10-01T10:00:00Z");

    /** The status and message with which a request fails; empty if it does not. */
    Function<String, String> fault = _ -> "";

    /** For each commit, itself and its ancestors, and the commits whose changes it has. */
    private final Map<String, Set<String>> ancestors = new HashMap<>();

    private final Map<String, Set<String>> changes = new HashMap<>();

    /** If it is not "none", all students are members. */
    String basePermission = "none";

    /** GitHub leaves them out unless an owner's token has the scope admin:org. */
    boolean showsPrivileges = true;

    int writesOverLimit;
    int writesBeforeCrash = Integer.MAX_VALUE;
    private final List<Instant> writes = new ArrayList<>();
    private int lastId;

    /** Ends a run after a write has had its effect. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    record Post(String commit, JsonObject fields) {
        String text(String field) {
            return fields.get(field).getAsString();
        }
    }

    final class Repository {
        final int id = ++lastId;
        String name;
        final Map<String, String> branches = new TreeMap<>();
        final List<Map<String, Object>> activity = new ArrayList<>();
        final List<Post> statuses = new ArrayList<>();
        final List<Post> comments = new ArrayList<>();
        final Set<String> collaborators = new HashSet<>();
        final Map<String, Instant> invitations = new TreeMap<>();
        boolean isPrivate = true;
        private Instant pushedAt = now;

        Repository(String name) {
            this.name = name;
            repositories.put(name, this);
        }

        String push(String pusher, String branch, String code) {
            String commit = "%012x".formatted(++lastId) + "a".repeat(28);
            sources.put(commit, code);
            String parent = branches.getOrDefault(branch, branches.getOrDefault("main", NO_COMMIT));
            for (Map<String, Set<String>> graph : List.of(ancestors, changes)) {
                graph.put(commit, new HashSet<>(graph.getOrDefault(parent, Set.of())));
                graph.get(commit).add(commit);
            }
            move(pusher, branch, commit);
            return commit;
        }

        void merge(String pusher, String branch, String code, boolean isSquash) {
            String commit = push(pusher, "main", code);
            changes.get(commit).addAll(changes.get(branches.get(branch)));
            if (!isSquash) {
                ancestors.get(commit).addAll(ancestors.get(branches.get(branch)));
            }
        }

        void move(String pusher, String branch, String commit) {
            activity.add(Map.of(
                    "ref",
                    "refs/heads/" + branch,
                    "before",
                    branches.getOrDefault(branch, NO_COMMIT),
                    "after",
                    commit,
                    "timestamp",
                    now.toString(),
                    "actor",
                    Map.of("login", pusher)));
            branches.put(branch, commit);
            pushedAt = now;
        }

        /** The description that a commit shows; empty if it has no status. */
        String status(String commit) {
            return statuses.stream()
                    .filter(post -> post.commit().equals(commit))
                    .map(post -> post.text("description"))
                    .reduce("", (_, later) -> later);
        }

        private Map<String, Object> json() {
            return Map.of(
                    "id",
                    id,
                    "node_id",
                    name,
                    "name",
                    name,
                    "full_name",
                    "uni/" + name,
                    "clone_url",
                    name,
                    "default_branch",
                    "main",
                    "pushed_at",
                    pushedAt.toString(),
                    "private",
                    isPrivate,
                    "is_template",
                    name.endsWith("-template"));
        }
    }

    Repository create(String name, String code) {
        Repository repository = new Repository(name);
        repository.push("teacher", "main", code);
        return repository;
    }

    @Override
    public synchronized Instant now() {
        return now;
    }

    @Override
    public synchronized void pause(Duration time) {
        now = time.isNegative() ? now : now.plus(time);
    }

    @Override
    public synchronized Output run(List<String> command, String input) {
        boolean isGit = command.getFirst().equals("git");
        String request = isGit ? String.join(" ", command) : command.get(5) + " " + command.get(3);
        requests.add(request);
        String failure = fault.apply(request);
        if (!failure.isEmpty()) {
            return reply(Integer.parseInt(failure.substring(0, 3)), "", Map.of("message", failure));
        }
        if (isGit) {
            return git(command, input);
        }
        boolean isWrite = !request.startsWith("GET") && !input.contains("viewer");
        if (isWrite && (writesWithin(60) >= 80 || writesWithin(3600) >= 500)) {
            writesOverLimit++;
            return reply(403, "", Map.of("message", "You have exceeded a secondary rate limit"));
        }
        Output output = api(
                command.get(5),
                command.get(3),
                JsonParser.parseString(input.isEmpty() ? "{}" : input).getAsJsonObject());
        if (isWrite) {
            writes.add(now);
            if (--writesBeforeCrash == 0) {
                throw new Crash();
            }
        }
        return output;
    }

    private long writesWithin(int seconds) {
        return writes.stream().filter(now.minusSeconds(seconds)::isBefore).count();
    }

    private Output git(List<String> command, String input) {
        String last = command.getLast().replace("^", "");
        if (command.contains("rev-list")) {
            String commits = input.lines()
                    .flatMap(head -> ancestors.get(head).stream())
                    .filter(one -> !ancestors.get(last).contains(one))
                    .filter(one -> !command.contains("--ancestry-path")
                            || ancestors.get(one).contains(last))
                    .sorted()
                    .distinct()
                    .collect(Collectors.joining("\n"));
            return new Output(0, commits, "");
        }
        if (command.contains("merge-tree")) {
            return new Output(0, changes.get(command.get(command.size() - 2)).contains(last) ? "same" : "other", "");
        }
        if (command.contains("diff-tree")) {
            return new Output(0, last.equals("same") ? "" : "A.java\0", "");
        }
        if (command.contains("push")) {
            repositories.get(command.get(command.size() - 2)).push("teacher", "main", "template-0");
        }
        Map<String, String> branches =
                command.contains("ls-remote") ? repositories.get(command.getLast()).branches : Map.of();
        return new Output(
                0,
                branches.entrySet().stream()
                        .map(one -> one.getValue() + "\trefs/heads/" + one.getKey() + "\n")
                        .collect(Collectors.joining()),
                "");
    }

    private Output api(String method, String url, JsonObject body) {
        List<String> path = List.of(url.replaceFirst("\\?.*", "").split("/", -1));
        return switch (path.getFirst()) {
            case "orgs" -> {
                if (path.size() == 2 && !showsPrivileges) {
                    yield reply(200, "", Map.of("login", "uni"));
                }
                if (path.size() == 2) {
                    yield reply(
                            200,
                            "",
                            Map.of(
                                    "default_repository_permission",
                                    basePermission,
                                    "members_can_create_repositories",
                                    false));
                }
                int page = url.contains("?page=") ? Integer.parseInt(url.replaceFirst(".*=", "")) : 1;
                yield reply(
                        200,
                        page * 100 < repositories.size() ? "Link: <x?page=%d>; rel=\"next\"\n".formatted(page + 1) : "",
                        repositories.values().stream()
                                .skip((page - 1) * 100L)
                                .limit(100)
                                .map(Repository::json)
                                .toList());
            }
            case "users" -> reply(200, "", Map.of("node_id", path.getLast()));
            case "graphql" -> graph(body.getAsJsonObject("variables"));
            default -> repository(method, repositories.get(path.get(2)), path.subList(3, path.size()), body);
        };
    }

    private Output graph(JsonObject variables) {
        if (!variables.has("input")) {
            return reply(200, "", Map.of("data", Map.of("viewer", Map.of("login", "teacher"))));
        }
        String name = variables.getAsJsonObject("input").get("name").getAsString();
        if (repositories.containsKey(name)) {
            throw new AssertionError(name + " is created twice");
        }
        create(name, "template-0");
        return reply(
                200, "", Map.of("data", Map.of("cloneTemplateRepository", Map.of("repository", Map.of("id", name)))));
    }

    private Output repository(String method, Repository repository, List<String> path, JsonObject body) {
        if (path.isEmpty()) {
            return reply(200, "", repository.json());
        }
        List<Post> posts = path.contains("comments") ? repository.comments : repository.statuses;
        return switch (method + " " + path.getFirst()) {
            case "GET activity" -> reply(200, "", repository.activity);
            case "GET commits" ->
                reply(
                        200,
                        "",
                        posts.reversed().stream()
                                .filter(post -> post.commit().equals(path.get(1)))
                                .map(Post::fields)
                                .toList());
            case "POST commits", "POST statuses" -> {
                if (body.has("description")
                        && body.get("description").getAsString().length() > 140) {
                    throw new AssertionError("too long: " + body);
                }
                posts.add(new Post(path.get(1), body));
                yield reply(201, "", body);
            }
            case "GET collaborators" ->
                path.size() == 1
                        ? reply(
                                200,
                                "",
                                repository.collaborators.stream()
                                        .map(login -> Map.of("login", login, "permissions", Map.of("push", true)))
                                        .toList())
                        : reply(
                                repository.collaborators.contains(path.get(1)) || !basePermission.equals("none")
                                        ? 204
                                        : 404,
                                "",
                                "");
            case "PUT collaborators" -> {
                repository.invitations.putIfAbsent(path.get(1), now);
                yield reply(201, "", body);
            }
            case "GET invitations" ->
                reply(
                        200,
                        "",
                        repository.invitations.entrySet().stream()
                                .map(one -> Map.of(
                                        "id",
                                        Integer.toUnsignedLong(one.getKey().hashCode()),
                                        "invitee",
                                        Map.of("login", one.getKey()),
                                        "expired",
                                        one.getValue().plus(Duration.ofDays(7)).isBefore(now)))
                                .toList());
            case "DELETE invitations" -> {
                repository
                        .invitations
                        .keySet()
                        .removeIf(login ->
                                Integer.toUnsignedString(login.hashCode()).equals(path.get(1)));
                yield reply(204, "", "");
            }
            default -> throw new AssertionError(method + " " + path);
        };
    }

    private static Output reply(int status, String headers, Object body) {
        return new Output(
                status / 100 == 2 ? 0 : 1,
                "HTTP/2.0 %d\n%s\n%s".formatted(status, headers, new Gson().toJson(body)),
                "HTTP " + status);
    }
}
