package dev.assay.grader.course.github;

import dev.assay.grader.Parallel;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.github.GitHub.Activity;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.ClassStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores the new pushes to a lab's repositories. Each push that changes the sources is an attempt at the time that
 * GitHub recorded, so no grade depends on when this runs. A repository that cannot be read is recorded as a problem.
 *
 * @param receive stores the sources of submissions; called from several threads
 */
public record PushCollector(
        GitHub github,
        LabRepositories lab,
        ClassStore store,
        Function<List<Upload>, List<Result>> receive,
        Consumer<String> say) {
    private static final int THREADS = 4;

    /** For one repository, so that no student holds up a run. The next run continues. */
    private static final int MAX_NEW_PUSHES = 50;

    /** GitHub's times are in whole seconds, so a second push within this time might not change the listing. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    /** How long a push waits for GitHub's record before it is graded without one. */
    private static final Duration RECORD_DELAY = Duration.ofMinutes(10);

    /** How long after a push Assay keeps looking for GitHub's record of it. */
    private static final Duration RECORD_WAIT = Duration.ofDays(14);

    /** The same for a repository's only commit, which usually came from the template and may never get a record. */
    private static final Duration FIRST_RECORD_WAIT = Duration.ofHours(1);

    /**
     * The pushes to a repository.
     *
     * @param recorded those that GitHub has a record of
     * @param isComplete false if a missing record may still appear
     */
    private record History(List<Activity> pushes, List<Activity> recorded, boolean isComplete) {}

    private record Changed(GitHub.Repository remote, Push.Repository stored) {}

    private record Read(Push.Repository repository, List<Push> pushes, List<Submission> attempts) {}

    /** Returns false if the listing failed, or if a repository has a new failure. */
    public boolean collect() {
        GitHub.Listing listing = github.repositories(lab.organization());
        String failure = listing.failure().isEmpty() ? "" : lab.organization() + ": " + listing.failure();
        if (!failure.isEmpty()) {
            say.accept("cannot list the repositories of %s. Check the organization and GH_TOKEN.".formatted(failure));
        }
        List<Changed> changed = changed(listing);
        Map<Long, List<Push>> known =
                store.pushes().all(lab.labId()).stream().collect(Collectors.groupingBy(Push::repository));
        List<Read> all = Parallel.map(
                changed,
                THREADS,
                one -> read(one, known.getOrDefault(one.remote().id(), List.of())));
        List<Push.Repository> before = store.pushes().repositories(lab.labId());
        List<Read> news = all.stream()
                .filter(one -> !one.pushes().isEmpty() || !before.contains(one.repository()))
                .toList();
        if (!news.isEmpty()) {
            store.pushes()
                    .add(
                            lab.labId(),
                            news.stream().map(Read::repository).toList(),
                            news.stream().flatMap(one -> one.pushes().stream()).toList(),
                            news.stream()
                                    .flatMap(one -> one.attempts().stream())
                                    .toList());
        }
        store.history().record(lab.labId(), ProblemType.UNLISTED_REPOSITORIES.setting(), failure);
        return failure.isEmpty()
                && news.stream().allMatch(one -> one.repository().failure().isEmpty());
    }

    private List<Changed> changed(GitHub.Listing listing) {
        Map<Long, Push.Repository> stored = new HashMap<>();
        store.pushes().repositories(lab.labId()).forEach(one -> stored.put(one.id(), one));
        Map<Long, Changed> found = new TreeMap<>();
        for (GitHub.Repository remote : listing.repositories()) {
            // After a rename, new pushes belong to the new name's account. PushChecks reports that to the instructor.
            Optional<Push.Repository> own = Optional.ofNullable(stored.get(remote.id()))
                    .filter(old -> lab.account(remote)
                            .map(old.account()::equalsIgnoreCase)
                            .orElse(true))
                    .or(() -> lab.account(remote).map(account -> new Push.Repository(remote.id(), account, "", "")))
                    .filter(_ -> !lab.isIgnored(remote));
            if (own.isPresent() && remote.isTemplate() && !stored.containsKey(remote.id())) {
                say.accept("%s is a template, so it is not graded".formatted(remote.name()));
            } else {
                own.ifPresent(one -> found.put(one.id(), new Changed(remote, one)));
            }
        }
        if (found.isEmpty() && listing.failure().isEmpty()) {
            say.accept("the token sees no student repository named %s/%sACCOUNT"
                    .formatted(lab.organization(), lab.prefix()));
        }
        return found.values().stream()
                .filter(one -> lab.account(one.remote()).isEmpty()
                        || !one.stored().readVersion().equals(one.remote().version()))
                .toList();
    }

    private Read read(Changed changed, List<Push> known) {
        List<Push> pushes = new ArrayList<>();
        List<Submission> attempts = new ArrayList<>();
        Push.Repository stored = changed.stored();
        if (lab.account(changed.remote()).isEmpty()) {
            String why = "%s is not named like a repository of this lab"
                    .formatted(changed.remote().name());
            return new Read(new Push.Repository(stored.id(), stored.account(), "", why), pushes, attempts);
        }
        // The failure is stored, and an acceptance is tied to it, so its form must stay the same.
        String failure;
        boolean isComplete = false;
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Map<Activity, String> digests = new HashMap<>();
            known.forEach(push -> digests.put(new Activity(push.commit(), push.pushedAt()), push.submission()));
            History found = history(changed.remote(), known);
            isComplete = found.isComplete();
            List<Activity> history = found.pushes();
            List<Activity> fresh = history.stream()
                    .filter(one -> !digests.containsKey(one))
                    .limit(MAX_NEW_PUSHES)
                    .toList();
            Map<String, String> fetched = sources(changed, fresh, temporary.folder());
            String previous = "";
            for (int sequence = 0; sequence < history.size(); sequence++) {
                Activity one = history.get(sequence);
                String digest = fetched.get(one.commit());
                if (digest != null && digests.putIfAbsent(one, digest) == null) {
                    pushes.add(new Push(
                            stored.id(),
                            stored.account(),
                            one.commit(),
                            one.time(),
                            found.recorded().contains(one),
                            sequence,
                            digest,
                            ""));
                    // A late edit of the README must not make the work late.
                    if (!digest.equals(previous)) {
                        String origin = changed.remote().name() + "@" + Submission.abbreviate(one.commit());
                        attempts.add(
                                new Submission(stored.account(), digest, Optional.of(one.time()), origin, sequence, 0));
                    }
                }
                previous = digests.get(one);
            }
            failure = history.stream()
                    .filter(one -> !digests.containsKey(one))
                    .map(one -> "commit %s, pushed at %s".formatted(Submission.abbreviate(one.commit()), one.time()))
                    .collect(Collectors.joining("; "));
        } catch (GitHubException e) {
            say.accept("cannot read %s: %s".formatted(changed.remote().name(), e.getMessage()));
            failure = "last push: " + changed.remote().version();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary folder", e);
        }
        String version = failure.isEmpty() && isComplete ? changed.remote().version() : "";
        return new Read(new Push.Repository(stored.id(), stored.account(), version, failure), pushes, attempts);
    }

    /** All pushes, oldest first. The branch's current commit is among them even if GitHub has no record of its push. */
    private History history(GitHub.Repository remote, List<Push> known) throws GitHubException {
        if (remote.pushedAt().isPresent()) {
            Duration left =
                    Duration.between(Instant.now(), remote.pushedAt().get().plus(SETTLING_TIME));
            Subprocess.pause(Math.min(left.toMillis(), SETTLING_TIME.toMillis()));
        }
        Optional<String> head = github.head(remote);
        BranchHistory.Records records = github.activity(remote, head);
        List<Activity> history = new ArrayList<>(records.pushes());
        if (head.isPresent() && history.stream().noneMatch(one -> one.commit().equals(head.get()))) {
            Optional<Instant> time = known.stream()
                    .filter(push -> push.commit().equals(head.get()))
                    .map(Push::pushedAt)
                    .findFirst();
            // Read after the commit, so it is never earlier than that commit's push.
            time = time.isPresent() ? time : github.lastPush(remote);
            Instant pushedAt = time.orElseThrow(() -> new GitHubException("its push has no time"));
            boolean isFirst = history.isEmpty()
                    && known.stream().allMatch(push -> push.commit().equals(head.get()));
            if (history.isEmpty() || pushedAt.plus(RECORD_DELAY).isBefore(Instant.now())) {
                history.add(new Activity(head.get(), pushedAt));
            }
            return new History(
                    history,
                    records.pushes(),
                    pushedAt.plus(isFirst ? FIRST_RECORD_WAIT : RECORD_WAIT).isBefore(Instant.now()));
        }
        return new History(
                history,
                history,
                !records.hasGap() || history.getLast().time().plus(RECORD_WAIT).isBefore(Instant.now()));
    }

    /** Stores the sources of pushes, and returns their digests by commit. A commit that fails is left out. */
    private Map<String, String> sources(Changed changed, List<Activity> pushes, Path folder) {
        List<String> commits = pushes.stream().map(Activity::commit).distinct().toList();
        Student student = Student.of(changed.stored().account());
        Map<String, String> digests = new HashMap<>();
        for (String commit : fetch(changed.remote(), commits, folder)) {
            Upload upload = new Upload(student, "git:%s@%s".formatted(folder, commit), Optional.empty(), "", 0, 0);
            Result received = receive.apply(List.of(upload)).getFirst();
            if (received.submission().isReceived()) {
                digests.put(commit, received.submission().digest());
            } else {
                say.accept("cannot read %s: %s".formatted(changed.remote().name(), received.message()));
            }
        }
        return digests;
    }

    /** Returns the commits that arrived. After a force push, GitHub may no longer have one of them. */
    private List<String> fetch(GitHub.Repository remote, List<String> commits, Path folder) {
        try {
            if (!commits.isEmpty()) {
                github.fetch(remote, commits, folder);
            }
            return commits;
        } catch (GitHubException e) {
            if (commits.size() == 1 || e.getCause() instanceof TimeoutException) {
                say.accept("cannot fetch from %s: %s".formatted(remote.name(), e.getMessage()));
                return List.of();
            }
            return commits.stream()
                    .flatMap(commit -> fetch(remote, List.of(commit), folder).stream())
                    .toList();
        }
    }
}
