package dev.assay.grader.course.github;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.input.intake.Documents;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.io.JsonValue;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Everything that one run asks of GitHub. It lists each organization only once. */
public final class GitHub {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");
    private static final int SHA1_HEX_DIGITS = 40;

    /** With this helper, the token passes from gh to git through a pipe, and no other helper stores it. */
    private static final List<String> GIT = List.of(
            "git",
            "-c",
            "credential.helper=",
            "-c",
            "credential.helper=!gh auth git-credential",
            "-c",
            "gc.auto=0",
            "-c",
            "maintenance.auto=false");

    private static final Duration INVITATION_LIFETIME = Duration.ofDays(7);

    /** The depth that git takes to mean no limit. */
    static final int WHOLE_HISTORY = Integer.MAX_VALUE;

    private static final Duration VISIBILITY_WAIT = Duration.ofSeconds(30);

    private final Map<String, Instant> visibleBy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Host host;
    private final RestClient api;
    private final Map<String, Listing> listings = new HashMap<>();
    private final Map<String, String> userIds = new HashMap<>();

    /** @param environment the variables for gh and git, such as {@code GH_TOKEN} and {@code GH_HOST} */
    public GitHub(Map<String, String> environment) {
        this(new Subprocess(environment));
    }

    GitHub(Host host) {
        this.host = host;
        api = new RestClient(host);
    }

    Host host() {
        return host;
    }

    WritePace pace() {
        return api.pace();
    }

    boolean canWriteSoon() {
        return api.canWriteSoon();
    }

    void waitOutLimits(Consumer<String> say) {
        api.waitOutLimits(say);
    }

    /** @param pushedAt the last push to any branch; empty if there was none */
    record Repository(
            long id,
            String name,
            String fullName,
            String cloneUrl,
            String branch,
            Optional<Instant> pushedAt,
            boolean isPrivate,
            boolean isTemplate,
            boolean isArchived) {
        /** Changes whenever there may be something new to grade. */
        String version() {
            return branch + " " + pushedAt.map(Instant::toString).orElse("never");
        }
    }

    /** @param failure why repositories may be missing; empty if the list is complete */
    record Listing(List<Repository> repositories, String failure, Instant startedAt) {}

    record Invitation(long id, String login, boolean isExpired) {}

    /** GitHub refuses a description with over 140 characters, or with one that takes four bytes in UTF-8. */
    record Status(String context, String state, String description) {
        private static final int MAX_CHARS = 140;

        Status {
            description = description.replaceAll("[^\\x{0}-\\x{FFFF}]", "?");
            if (description.length() > MAX_CHARS) {
                description = description.substring(0, MAX_CHARS - 3) + "...";
            }
        }
    }

    Listing repositories(String organization) {
        return listings.computeIfAbsent(organization.toLowerCase(Locale.ROOT), _ -> {
            Instant start = host.now();
            List<Repository> found = new ArrayList<>();
            try {
                // In this order, neither a push nor a new repository moves an entry to another page.
                api.list(
                        "orgs/%s/repos".formatted(organization),
                        "&sort=created&direction=asc",
                        GitHub::repository,
                        found);
                return new Listing(found, "", start);
            } catch (GitHubException e) {
                return new Listing(found, e.getMessage(), start);
            }
        });
    }

    /** The time of the last push to any branch, as of now. */
    Optional<Instant> lastPush(Repository repository) throws GitHubException {
        return api.get(path(repository, ""), GitHub::repository).pushedAt();
    }

    /** The pushes and merges to all branches, oldest first, including those that a force push has undone. */
    List<BranchHistory.Move> activity(Repository repository) throws GitHubException {
        return api.list(
                path(repository, "/activity"),
                "&direction=asc",
                json -> new BranchHistory.Move(
                        json.get("ref").string(),
                        json.get("before").string(COMMIT, "a commit"),
                        json.get("after").string(COMMIT, "a commit"),
                        time(json.get("timestamp")),
                        login(json.get("actor"))),
                new ArrayList<>());
    }

    /** The login of the token's owner. Unlike the REST API, GraphQL also answers for an app's token. */
    String viewer() throws GitHubException {
        return api.graph(
                "query { viewer { login } }",
                Map.of(),
                false,
                data -> data.get("viewer").get("login").string());
    }

    /** The GraphQL id of a user or an organization. */
    String userId(String login) throws GitHubException {
        if (!userIds.containsKey(login)) {
            try {
                userIds.put(
                        login,
                        api.get("users/" + login, json -> json.get("node_id").string()));
            } catch (GitHubException e) {
                throw new GitHubException("cannot find the account %s (%s)".formatted(login, e.getMessage()), e);
            }
        }
        return userIds.get(login);
    }

    /** Creates a private repository from a template, with the mutation that {@code gh repo create} uses. */
    Repository copy(Repository template, String organization, String name) throws GitHubException {
        String source = api.get(path(template, ""), json -> json.get("node_id").string());
        api.graph(
                "mutation($input: CloneTemplateRepositoryInput!) { cloneTemplateRepository(input: $input) { repository { id } } }",
                Map.of(
                        "input",
                        Map.of(
                                "repositoryId",
                                source,
                                "ownerId",
                                userId(organization),
                                "name",
                                name,
                                "visibility",
                                "PRIVATE")),
                true,
                data -> data.get("cloneTemplateRepository")
                        .get("repository")
                        .get("id")
                        .string());
        String fullName = organization + "/" + name;
        visibleBy.put(fullName, host.now().plus(VISIBILITY_WAIT));
        return whenVisible(fullName, () -> api.get("repos/" + fullName, GitHub::repository));
    }

    private interface Request<T> {
        T send() throws GitHubException;
    }

    /** For some seconds after creating a repository, GitHub may answer that it does not exist. */
    private <T> T whenVisible(String fullName, Request<T> request) throws GitHubException {
        for (int seconds = 1; ; seconds *= 2) {
            try {
                return request.send();
            } catch (GitHubException e) {
                // A failure of git has no status.
                boolean mayBeMissing = e.status() == GitHubException.NOT_FOUND || e.status() == 0;
                if (!mayBeMissing || host.now().isAfter(visibleBy.getOrDefault(fullName, Instant.MIN))) {
                    throw e;
                }
                host.pause(Duration.ofSeconds(seconds));
            }
        }
    }

    /** What every member of an organization may do. Each setting is empty if GitHub does not show it to this login. */
    record MemberPrivileges(Optional<String> basePermission, Optional<Boolean> canCreateRepositories) {}

    MemberPrivileges memberPrivileges(String organization) throws GitHubException {
        return api.get(
                "orgs/" + organization,
                json -> new MemberPrivileges(
                        json.get("default_repository_permission").optional().map(JsonValue::string),
                        json.get("members_can_create_repositories").optional().map(JsonValue::bool)));
    }

    /** Pushes a template's files to an empty repository as one commit. */
    void pushFiles(Repository template, Repository empty) throws GitHubException {
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            String head = branches(template).get(template.branch());
            if (head == null) {
                throw new GitHubException("the template %s has no branch %s; push its files first"
                        .formatted(template.fullName(), template.branch()));
            }
            Path bare = temporary.folder();
            fetch(template, List.of(head), 1, bare);
            String folder = "--git-dir=" + bare;
            String commit = git(List.of(
                            folder,
                            "-c",
                            "user.name=Assay",
                            "-c",
                            "user.email=assay@example.invalid",
                            "commit-tree",
                            "-m",
                            "Initial commit",
                            "FETCH_HEAD^{tree}"))
                    .strip();
            git(List.of(folder, "push", "--quiet", "--", empty.cloneUrl(), commit + ":refs/heads/" + empty.branch()));
        } catch (IOException e) {
            throw new UserFacingException("cannot use a temporary folder (%s); check the free space".formatted(e), e);
        }
    }

    /** Whether a user has been given write access. What all members of the organization may do does not count. */
    boolean hasWriteAccess(Repository repository, String login) throws GitHubException {
        return api.exists(path(repository, "/collaborators/" + login))
                && api.list(
                                path(repository, "/collaborators"),
                                "&affiliation=direct",
                                json -> login(json).equalsIgnoreCase(login)
                                        && json.get("permissions").get("push").bool(),
                                new ArrayList<>())
                        .contains(true);
    }

    List<Invitation> invitations(Repository repository) throws GitHubException {
        return api.list(
                path(repository, "/invitations"),
                "",
                json -> new Invitation(
                        json.get("id").longValue(0, Long.MAX_VALUE),
                        login(json.get("invitee")),
                        json.get("expired")
                                .optional()
                                .map(JsonValue::bool)
                                .orElseGet(() -> time(json.get("created_at"))
                                        .plus(INVITATION_LIFETIME)
                                        .isBefore(host.now()))),
                new ArrayList<>());
    }

    /** Grants write access. Returns whether the user must accept an invitation, which members need not. */
    boolean invite(Repository repository, String login) throws GitHubException {
        String path = path(repository, "/collaborators/" + login);
        return whenVisible(repository.fullName(), () -> api.write("PUT", path, Map.of("permission", "push"))) == 201;
    }

    void cancel(Repository repository, Invitation invitation) throws GitHubException {
        api.write("DELETE", path(repository, "/invitations/" + invitation.id()), Map.of());
    }

    /** A commit's statuses, newest first. */
    List<Status> statuses(Repository repository, String commit) throws GitHubException {
        return api.list(
                path(repository, "/commits/%s/statuses".formatted(commit)),
                "",
                json -> new Status(
                        json.get("context").string(),
                        json.get("state").string(),
                        json.get("description")
                                .optional()
                                .map(JsonValue::string)
                                .orElse("")),
                new ArrayList<>());
    }

    void post(Repository repository, String commit, Status status) throws GitHubException {
        api.write(
                "POST",
                path(repository, "/statuses/" + commit),
                Map.of("context", status.context(), "state", status.state(), "description", status.description()));
    }

    List<String> comments(Repository repository, String commit) throws GitHubException {
        return api.list(
                path(repository, "/commits/%s/comments".formatted(commit)),
                "",
                json -> json.get("body").string(),
                new ArrayList<>());
    }

    void comment(Repository repository, String commit, String markdown) throws GitHubException {
        api.write("POST", path(repository, "/commits/%s/comments".formatted(commit)), Map.of("body", markdown));
    }

    /** The commit of each branch, sorted by the branch's name. */
    Map<String, String> branches(Repository repository) throws GitHubException {
        Map<String, String> commits = new TreeMap<>();
        whenVisible(repository.fullName(), () -> git(List.of("ls-remote", "--heads", "--", repository.cloneUrl())))
                .lines()
                .map(line -> line.split("\trefs/heads/", 2))
                .filter(fields -> fields.length == 2)
                .forEach(fields -> commits.put(fields[1], fields[0]));
        return commits;
    }

    /**
     * Fetches commits with their history up to a depth into a bare repository, which is created if necessary.
     *
     * @param commits at least one full commit id
     */
    void fetch(Repository repository, List<String> commits, int depth, Path folder) throws GitHubException {
        // Git fetches only between repositories with the same hash function, and its default depends on the machine.
        String format = commits.getFirst().length() == SHA1_HEX_DIGITS ? "sha1" : "sha256";
        git(List.of("init", "--quiet", "--bare", "--template=", "--object-format=" + format, folder.toString()));
        List<String> words = new ArrayList<>(List.of(
                "--git-dir=" + folder,
                "fetch",
                "--quiet",
                "--depth=" + depth,
                "--no-tags",
                "--",
                repository.cloneUrl()));
        words.addAll(commits);
        git(words);
    }

    /** Downloads a pushed commit, and reads its design answer. */
    public Documents design(LabRepositories lab, Push push) throws UnusableDataException, Rejected {
        Listing listing = repositories(lab.organization());
        String absence = listing.failure().isEmpty() ? "the token does not see the repository" : listing.failure();
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Repository remote = listing.repositories().stream()
                    .filter(one -> one.id() == push.repository())
                    .findFirst()
                    .orElseThrow(() -> new GitHubException(absence));
            Path folder = temporary.folder();
            fetch(remote, List.of(push.commit()), 1, folder);
            return new Intake().design("git:%s@%s".formatted(folder, push.commit()));
        } catch (GitHubException | IOException e) {
            throw new UnusableDataException("GitHub cannot be read (%s)".formatted(e.getMessage()));
        }
    }

    private String git(List<String> words) throws GitHubException {
        List<String> command = new ArrayList<>(GIT);
        command.addAll(words);
        Host.Output output = host.run(command, "");
        if (output.exitCode() != 0) {
            throw new GitHubException("git: " + output.firstErrorLine());
        }
        return output.out();
    }

    private static String path(Repository repository, String rest) {
        return "repos/" + repository.fullName() + rest;
    }

    private static Repository repository(JsonValue json) {
        return new Repository(
                json.get("id").longValue(0, Long.MAX_VALUE),
                json.get("name").string(),
                json.get("full_name").string(),
                json.get("clone_url").string(),
                json.get("default_branch").string(),
                json.get("pushed_at").optional().map(GitHub::time),
                json.get("private").bool(),
                json.get("is_template").optional().map(JsonValue::bool).orElse(false),
                json.get("archived").optional().map(JsonValue::bool).orElse(false));
    }

    /** Empty for a user that GitHub does not name, such as a deleted one. */
    private static String login(JsonValue user) {
        return user.optional().map(one -> one.get("login").string()).orElse("");
    }

    private static Instant time(JsonValue json) {
        try {
            return Instant.parse(json.string());
        } catch (DateTimeException e) {
            json.expected("a time");
            return Instant.EPOCH; // Not used: the reader fails once it has collected all complaints.
        }
    }
}
