package dev.assay.grader.course.github;

import dev.assay.grader.io.JsonValue;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Everything that one run asks of GitHub. It lists each organization only once. */
public final class GitHub {
    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");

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

    private final Subprocess programs;
    private final RestClient api;
    private final Map<String, Listing> listings = new HashMap<>();

    /** @param environment the variables for gh and git, such as {@code GH_TOKEN} and {@code GH_HOST} */
    public GitHub(Map<String, String> environment) {
        programs = new Subprocess(environment);
        api = new RestClient(programs);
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
    record Listing(List<Repository> repositories, String failure) {}

    /** GitHub's record that a branch was moved to a commit. */
    record Activity(String commit, Instant time) {}

    record Status(String context, String state, String description) {}

    Listing repositories(String organization) {
        return listings.computeIfAbsent(organization.toLowerCase(Locale.ROOT), _ -> {
            List<Repository> found = new ArrayList<>();
            try {
                // In this order, neither a push nor a new repository moves an entry to another page.
                api.list(
                        "orgs/%s/repos".formatted(organization),
                        "&sort=created&direction=asc",
                        GitHub::repository,
                        found);
                return new Listing(found, "");
            } catch (GitHubException e) {
                return new Listing(found, e.getMessage());
            }
        });
    }

    /** The time of the last push to any branch, as of now. */
    Optional<Instant> lastPush(Repository repository) throws GitHubException {
        return api.get(path(repository, ""), GitHub::repository).pushedAt();
    }

    /** The pushes and merges to the default branch, oldest first, including those that a force push has undone. */
    BranchHistory.Records activity(Repository repository, Optional<String> head) throws GitHubException {
        List<BranchHistory.Move> all = api.list(
                path(repository, "/activity"),
                "&direction=asc",
                json -> new BranchHistory.Move(
                        json.get("ref").string(),
                        json.get("before").string(COMMIT, "a commit"),
                        json.get("after").string(COMMIT, "a commit"),
                        time(json.get("timestamp"))),
                new ArrayList<>());
        return BranchHistory.of(all, "refs/heads/" + repository.branch(), head);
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
        api.post(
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
        api.post(path(repository, "/commits/%s/comments".formatted(commit)), Map.of("body", markdown));
    }

    /** The commit of the default branch; empty if the repository is empty. */
    Optional<String> head(Repository repository) throws GitHubException {
        String ref = "refs/heads/" + repository.branch();
        return git(List.of("ls-remote", "--", repository.cloneUrl(), ref))
                .lines()
                .map(line -> line.split("\t", 2))
                .filter(fields -> fields.length == 2 && fields[1].equals(ref))
                .map(fields -> fields[0])
                .findFirst();
    }

    /** Fetches commits without their history into a bare repository, which is created if necessary. */
    void fetch(Repository repository, List<String> commits, Path folder) throws GitHubException {
        git(List.of("init", "--quiet", "--bare", "--template=", folder.toString()));
        List<String> words = new ArrayList<>(List.of(
                "--git-dir=" + folder, "fetch", "--quiet", "--depth=1", "--no-tags", "--", repository.cloneUrl()));
        words.addAll(commits);
        git(words);
    }

    private String git(List<String> words) throws GitHubException {
        List<String> command = new ArrayList<>(GIT);
        command.addAll(words);
        Subprocess.Output output = programs.run(command, "");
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

    private static Instant time(JsonValue json) {
        try {
            return Instant.parse(json.string());
        } catch (DateTimeException e) {
            json.expected("a time");
            return Instant.EPOCH; // Not used: the reader fails once it has collected all complaints.
        }
    }
}
