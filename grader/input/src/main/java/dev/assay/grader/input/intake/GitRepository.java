package dev.assay.grader.input.intake;

import dev.assay.grader.input.io.ChildEnvironment;
import dev.assay.grader.input.io.ErrorOutput;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The objects of a git repository, read through one {@code git cat-file} process. Nothing is checked out, so hooks,
 * filters and attributes have no effect, and the repository's configuration cannot make git connect or run anything.
 */
final class GitRepository implements AutoCloseable {
    private static final Pattern HEADER = Pattern.compile("([0-9a-f]{40}|[0-9a-f]{64}) ([a-z]+) (\\d{1,18})");
    private static final Pattern PARENT = Pattern.compile("parent ([0-9a-f]{40}|[0-9a-f]{64})");
    private static final Pattern COMMITTER = Pattern.compile("committer .*> (\\d{1,12}) [+-]\\d{4}", Pattern.DOTALL);
    private static final Pattern BRANCH = Pattern.compile("(?m)^(\\S+) (\\d{1,12})$");
    private static final int MAX_OBJECT_BYTES = 16 << 20;
    private static final int MAX_CACHED_OBJECT_BYTES = 1 << 20;
    private static final int MAX_CACHE_BYTES = 16 << 20;
    private static final int CACHE_ENTRY_BYTES = 200;
    private static final int MAX_PARENTS = 16;
    private static final int MAX_ERROR_CHARS = 300;
    private static final String DAMAGED = "the repository has a missing or damaged object; clone it again";

    /** Git for Windows translates this name, whereas some of its builds reject {@code NUL}. */
    private static final String NOWHERE = "/dev/null";

    private final String name;
    private final Path gitDir;
    private final Duration maxTime;
    private final long deadlineNanos;

    /** Consecutive commits share most of their trees and files. */
    private final Map<String, byte[]> cache = new HashMap<>();

    private long cacheBytes;
    private Process process;
    private InputStream answers;
    private CompletableFuture<String> errors;
    private Optional<String> lastError = Optional.empty();
    private volatile boolean isLate;

    /** @param committedAt by the clock of the machine on which it was committed */
    record Commit(String id, String tree, List<String> parents, Instant committedAt) {}

    private record Header(String id, String type, long bytes) {}

    /**
     * Opens the repository of exactly this folder. One that borrows objects from another is refused, because that
     * could be the instructor's or another student's.
     *
     * @param name the submission as the user named it
     * @param maxTime for all questions together
     */
    GitRepository(String name, Path folder, Duration maxTime) throws Rejected {
        Path inside = folder.resolve(".git");
        this.name = name;
        this.gitDir = Files.exists(inside, LinkOption.NOFOLLOW_LINKS) ? inside : folder;
        this.maxTime = maxTime;
        this.deadlineNanos = System.nanoTime() + maxTime.toNanos();
        if (Files.isRegularFile(gitDir, LinkOption.NOFOLLOW_LINKS)) {
            throw Rejected.usage(("%s: .git in %s is a file that points to another repository, as in a worktree or a"
                            + " submodule, and Assay does not follow it; make an ordinary clone with `git clone`")
                    .formatted(name, folder));
        }
        if (!Files.isDirectory(gitDir.resolve("objects"), LinkOption.NOFOLLOW_LINKS)) {
            throw Rejected.usage("%s: %s is not the top folder of a git repository; give the repository's top folder"
                    .formatted(name, folder));
        }
        for (String elsewhere : List.of("commondir", "objects/info/alternates", "objects/info/http-alternates")) {
            if (Files.exists(gitDir.resolve(elsewhere), LinkOption.NOFOLLOW_LINKS)) {
                throw Rejected.ungradable("the repository borrows objects from another repository (%s); clone it again"
                        .formatted(elsewhere));
            }
        }
        if (Files.isSymbolicLink(gitDir)) {
            throw Rejected.ungradable("the repository's .git is a symbolic link; clone it again");
        }
        // Git's errors quote a malformed line of these files, so a link could reveal another file of this machine.
        for (String quoted : List.of("packed-refs", "shallow", "info", "info/grafts")) {
            if (Files.isSymbolicLink(gitDir.resolve(quoted))) {
                throw Rejected.ungradable(
                        "the repository's .git/%s is a symbolic link; clone it again".formatted(quoted));
            }
        }
    }

    /** Git's own reason why the last question got no answer; empty if it gave none, as for an unknown revision. */
    Optional<String> lastError() {
        return lastError;
    }

    /** The id of the object that a revision such as {@code HEAD^{tree}} names; empty if there is none. */
    Optional<String> resolve(String revision) throws IOException, Rejected {
        Optional<Header> header = request(revision);
        if (header.isPresent() && header.get().bytes() > MAX_OBJECT_BYTES) {
            close();
        } else if (header.isPresent()) {
            contents(header.get(), OutputStream.nullOutputStream());
        }
        return header.map(Header::id);
    }

    /** A commit; empty if the repository does not have it, as beyond the boundary of a shallow clone. */
    Optional<Commit> commit(String id) throws IOException, Rejected {
        if (!cache.containsKey("commit " + id) && resolve(id).isEmpty()) {
            return Optional.empty();
        }
        String text = new String(read("commit", id), StandardCharsets.ISO_8859_1);
        String[] lines = text.split("\n\n", 2)[0].split("\n", -1);
        List<String> parents = new ArrayList<>();
        for (String line : lines) {
            Matcher parent = PARENT.matcher(line);
            Matcher committer = COMMITTER.matcher(line);
            if (parent.matches() && parents.size() < MAX_PARENTS) {
                parents.add(parent.group(1));
            } else if (committer.matches() && lines[0].matches("tree [0-9a-f]{40,64}")) {
                Instant time = Instant.ofEpochSecond(Long.parseLong(committer.group(1)));
                return Optional.of(new Commit(id, lines[0].substring("tree ".length()), parents, time));
            }
        }
        throw damaged();
    }

    /** See {@link Intake#unmergedBranches}. */
    List<GitBranch> unmergedBranches(GitLocation graded, int limit) throws IOException, Rejected {
        if (fullName(graded.ref()).startsWith("refs/tags/")) {
            return List.of();
        }
        String upstream = fullName(graded.ref() + "@{upstream}");
        String listing = output(
                        "for-each-ref",
                        "--no-merged=" + graded.resolve(this, "commit"),
                        "--sort=-committerdate",
                        "--count=" + 2 * limit, // leaves room for aliases such as origin/HEAD
                        "--format=%(refname) %(committerdate:unix)",
                        "refs/heads",
                        "refs/remotes")
                .orElseThrow(this::unreadable);
        return BRANCH.matcher(listing)
                .results()
                .filter(line -> !line.group(1).endsWith("/HEAD"))
                .limit(limit)
                .map(line -> new GitBranch(
                        line.group(1).replaceFirst("refs/\\w+/", ""),
                        graded.at(line.group(1)),
                        Instant.ofEpochSecond(Long.parseLong(line.group(2))),
                        line.group(1).equals(upstream)))
                .toList();
    }

    /** The reference that a revision stands for; empty text if there is none, as for a branch without an upstream. */
    private String fullName(String revision) throws IOException, Rejected {
        return output("rev-parse", "--symbolic-full-name", revision).orElse("").strip();
    }

    /** What a git command prints; empty if it fails. */
    private Optional<String> output(String... arguments) throws IOException, Rejected {
        Process command = start(arguments);
        CompletableFuture<String> commandErrors = ErrorOutput.collect(command);
        try (InputStream lines = command.getInputStream()) {
            String text = new String(lines.readAllBytes(), StandardCharsets.UTF_8);
            if (command.onExit().join().exitValue() != 0) {
                rememberError(commandErrors);
                checkTime();
                return Optional.empty();
            }
            return Optional.of(text);
        }
    }

    /** The contents of a tree or a commit. */
    byte[] read(String type, String id) throws IOException, Rejected {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (!copy(type, id, MAX_OBJECT_BYTES, out)) {
            throw Rejected.ungradable("the repository has a folder listing or a commit of more than %d MB; remove it"
                    .formatted(MAX_OBJECT_BYTES >> 20));
        }
        return out.toByteArray();
    }

    /** Writes an object to a stream, unless it has more than {@code maxBytes}; returns whether it did. */
    boolean copy(String type, String id, long maxBytes, OutputStream out) throws IOException, Rejected {
        byte[] bytes = cache.get(type + " " + id);
        if (bytes == null) {
            Header header = request(id).filter(one -> one.type().equals(type)).orElse(null);
            if (header == null || header.bytes() > maxBytes) {
                close(); // Git has started to send contents that will not be read.
                if (header == null) {
                    throw unreadable();
                }
                return false;
            }
            if (header.bytes() > MAX_CACHED_OBJECT_BYTES) {
                contents(header, out);
                return true;
            }
            ByteArrayOutputStream small = new ByteArrayOutputStream();
            contents(header, small);
            bytes = small.toByteArray();
            remember(type + " " + id, bytes);
        }
        if (bytes.length <= maxBytes) {
            out.write(bytes);
        }
        return bytes.length <= maxBytes;
    }

    private void remember(String key, byte[] bytes) {
        if (cacheBytes > MAX_CACHE_BYTES) {
            cache.clear();
            cacheBytes = 0;
        }
        cache.put(key, bytes);
        cacheBytes += bytes.length + CACHE_ENTRY_BYTES;
    }

    /** Asks for an object and reads the line before its contents; empty if git has no such object, or has failed. */
    private Optional<Header> request(String object) throws Rejected {
        checkTime();
        lastError = Optional.empty();
        if (process == null) {
            process = start("cat-file", "--batch");
            answers = new BufferedInputStream(process.getInputStream());
            errors = ErrorOutput.collect(process);
        }
        StringBuilder line = new StringBuilder();
        try {
            process.getOutputStream().write((object + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            for (int b = answers.read(); b != '\n'; b = answers.read()) {
                if (b < 0) {
                    throw new EOFException();
                }
                line.append((char) b);
            }
        } catch (IOException e) {
            stopAfterFailure();
            return Optional.empty();
        }
        Matcher header = HEADER.matcher(line);
        if (!header.matches()) {
            stopAfterFailure();
            return Optional.empty();
        }
        return Optional.of(new Header(header.group(1), header.group(2), Long.parseLong(header.group(3))));
    }

    /** Lets git end by itself, because killing it would lose the error that it is about to print. */
    private void stopAfterFailure() throws Rejected {
        try {
            answers.close();
            process.getOutputStream().close();
        } catch (IOException e) {
            // Git has already ended, and its standard error says why.
        }
        rememberError(errors);
        close();
        checkTime();
    }

    /** The line may become part of a score, which must not depend on where the repository is. */
    private void rememberError(CompletableFuture<String> output) {
        String text = output.completeOnTimeout("", deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .join();
        String place = gitDir.toAbsolutePath().toString();
        lastError = ErrorOutput.firstError(text)
                .map(line -> line.replace(place, ".git").replace(place.replace('\\', '/'), ".git"))
                .map(line -> PrintableText.line(line, MAX_ERROR_CHARS));
    }

    private void contents(Header header, OutputStream out) throws IOException, Rejected {
        boolean isComplete = false;
        try {
            // Transfer reads one byte more than its limit, which leaves the line feed after the contents.
            isComplete =
                    FileTree.transfer(answers, header.bytes() - 1, out) == header.bytes() && answers.read() == '\n';
            if (!isComplete) {
                stopAfterFailure();
                throw unreadable();
            }
        } finally {
            if (!isComplete) {
                close();
            }
        }
    }

    /** Fails if the time for this repository is used up. */
    void checkTime() throws Rejected {
        if (isLate || System.nanoTime() - deadlineNanos > 0) {
            throw Rejected.ungradable(
                    "git did not answer within %d s; clone the repository again".formatted(maxTime.toSeconds()));
        }
    }

    static Rejected damaged() {
        return Rejected.missingObject(DAMAGED);
    }

    private Rejected unreadable() {
        return Rejected.missingObject(
                DAMAGED + lastError.map(" (git: %s)"::formatted).orElse(""));
    }

    private Process start(String... command) throws Rejected {
        ProcessBuilder git = new ProcessBuilder(
                "git",
                "--git-dir=" + gitDir.toAbsolutePath(),
                "--no-pager",
                "--no-replace-objects",
                "--no-optional-locks",
                "-c",
                "protocol.allow=never",
                "-c",
                "core.fsmonitor=false",
                "-c",
                "core.hooksPath=" + NOWHERE);
        git.command().addAll(List.of(command));
        ChildEnvironment.TOOL
                .applyTo(git)
                .environment()
                .putAll(Map.of(
                        "GIT_CONFIG_NOSYSTEM", "1",
                        "GIT_CONFIG_GLOBAL", NOWHERE,
                        "GIT_ATTR_NOSYSTEM", "1",
                        "GIT_NO_LAZY_FETCH", "1",
                        "GIT_TERMINAL_PROMPT", "0",
                        "LC_ALL", "C"));
        try {
            Process started = git.start();
            Thread.ofVirtual().start(() -> killWhenLate(started));
            return started;
        } catch (IOException e) {
            throw Rejected.cannotStart(
                    "%s: git cannot be run on this machine (%s); install git, or give the path of a folder instead"
                            .formatted(name, e.getMessage()),
                    e);
        }
    }

    private void killWhenLate(Process started) {
        try {
            if (!started.waitFor(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                isLate = true;
                started.destroyForcibly();
            }
        } catch (InterruptedException e) {
            started.destroyForcibly();
        }
    }

    /** Ends the git process. The next question starts a new one. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
            process = null;
        }
    }
}
