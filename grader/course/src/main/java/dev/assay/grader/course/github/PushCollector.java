package dev.assay.grader.course.github;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.github.BranchHistory.Move;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.UnreadTests;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.DesignAnswers;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.io.Parallel;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the pushes to a lab's repositories with the times that GitHub recorded. It does not decide which of them are
 * attempts, so no grade depends on when it runs. A repository that cannot be read is recorded as a problem.
 *
 * @param cutoffs the last moments that are on time for any student, earliest first
 * @param receive stores the sources of submissions; called from several threads
 */
public record PushCollector(
        GitHub github,
        LabRepositories lab,
        List<Instant> cutoffs,
        ClassStore store,
        Function<List<Upload>, List<Result>> receive,
        Consumer<String> say) {
    private static final int THREADS = 4;

    /** For one repository, so that no student holds up a run. The next run continues. */
    private static final int MAX_NEW_PUSHES = 50;

    /** GitHub's times are in whole seconds, so a second push within this time might not change the listing. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(1);

    /** Other branches are only pointed out, so a few are enough. */
    private static final int MAX_BRANCHES = 10;

    /** A branch's last pushes may change only other files, such as a README. */
    private static final int MAX_BRANCH_PUSHES = 4;

    private static final String HEADS = "refs/heads/";
    private static final String TEMPLATE_VERSION = "github template version";

    /** How long after a push Assay keeps looking for GitHub's record of it. */
    private static final Duration RECORD_WAIT = Duration.ofDays(14);

    /** The same for a repository's only commit, which usually came from the template and may never get a record. */
    private static final Duration FIRST_RECORD_WAIT = Duration.ofHours(1);

    /** A push before its sources are read. Without a record, its time is the latest at which it can have happened. */
    private record Activity(String commit, Instant time, boolean isRecorded, String pusher) {
        boolean is(Push push) {
            return commit.equals(push.commit()) && time.equals(push.pushedAt());
        }
    }

    /**
     * The last commit of another branch.
     *
     * @param moves the last pushes to the branch, newest first; empty if GitHub has no record of that commit's push
     */
    private record Tip(String name, String commit, List<Move> moves, boolean isDeleted) {
        Optional<Push.Branch> storedIn(List<Push.Branch> stored) {
            return stored.stream()
                    .filter(old -> old.name().equals(name) && old.commit().equals(commit))
                    .findFirst();
        }

        /** When the branch got its current sources; empty if the push before that has no record, and may have had them. */
        Optional<Instant> unchangedSince(Map<String, String> digests) {
            return moves.stream()
                    .takeWhile(move -> digests.get(commit).equals(digests.get(move.after())))
                    .reduce((_, earlier) -> earlier)
                    .filter(first -> !BranchHistory.exists(first.before())
                            || moves.stream().map(Move::after).anyMatch(first.before()::equals))
                    .map(Move::time);
        }

        /** The commits whose sources tell since when the branch has had its current sources. */
        List<String> commitsToRead(List<Push.Branch> stored) {
            if (storedIn(stored)
                    .filter(old -> moves.isEmpty() || old.pushedAt().isPresent())
                    .isPresent()) {
                return List.of();
            }
            return moves.isEmpty()
                    ? List.of(commit)
                    : moves.stream().map(Move::after).toList();
        }
    }

    /** The pushes to the default branch, oldest first, and the other branches, by name. */
    private record History(List<Activity> pushes, List<Tip> otherBranches) {}

    private record Changed(GitHub.Repository remote, Push.Repository stored) {}

    private record Read(Push.Repository repository, List<Push> pushes, List<Submission> rows) {}

    /** Returns false if the listing failed, or if a repository has a new failure. */
    public boolean collect() {
        GitHub.Listing listing = github.repositories(lab.organization());
        String failure = listing.failure();
        if (failure.isEmpty() && listing.repositories().stream().noneMatch(GitHub.Repository::isPrivate)) {
            failure = "the token sees no private repository; its resource owner must be the organization, which may"
                    + " have to approve it";
        }
        if (!failure.isEmpty()) {
            failure = lab.organization() + ": " + failure;
            say.accept("cannot list the repositories of %s. Check the organization and GH_TOKEN.".formatted(failure));
        }
        Map<Long, List<Push>> known =
                store.pushes().all(lab.labId()).stream().collect(Collectors.groupingBy(Push::repository));
        List<Push.Repository> before = store.pushes().repositories(lab.labId());
        UnreadTests stale = store.history().unreadTests(lab.labId());
        List<Read> news = new ArrayList<>(Parallel.map(
                changed(listing),
                THREADS,
                one -> read(one, known.getOrDefault(one.remote().id(), List.of()), stale)));
        news.removeIf(one -> one.pushes().isEmpty() && before.contains(one.repository()));
        boolean isRead = news.stream()
                .map(Read::repository)
                .allMatch(one -> one.failure().isEmpty()
                        || before.stream()
                                .anyMatch(old ->
                                        old.id() == one.id() && old.failure().equals(one.failure())));
        if (failure.isEmpty()) {
            Set<Long> listed =
                    listing.repositories().stream().map(GitHub.Repository::id).collect(Collectors.toSet());
            before.stream()
                    .filter(one -> !listed.contains(one.id()) && !one.isMissing())
                    .forEach(one -> news.add(new Read(one.missing(listing.startedAt()), List.of(), List.of())));
            failure = Stream.of(readTemplate(listing), readTokenOwner(!news.isEmpty()))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("; "));
        }
        if (!news.isEmpty()) {
            store.pushes()
                    .add(
                            lab.labId(),
                            news.stream().map(Read::repository).toList(),
                            news.stream().flatMap(one -> one.pushes().stream()).toList(),
                            news.stream().flatMap(one -> one.rows().stream()).toList());
            store.history()
                    .recordReread(
                            lab.labId(),
                            news.stream().flatMap(one -> one.pushes().stream()).map(UnreadTests::key));
        }
        store.history().record(lab.labId(), ProblemType.UNLISTED_REPOSITORIES.setting(), failure);
        if (failure.isEmpty()) {
            String time = listing.startedAt().truncatedTo(ChronoUnit.SECONDS).toString();
            store.history().record(lab.labId(), Setting.GITHUB_READ, time);
        }
        return failure.isEmpty() && isRead;
    }

    /** Stores the digests of the template's versions. Returns why that failed; empty if it did not. */
    private String readTemplate(GitHub.Listing listing) {
        Optional<GitHub.Repository> template = listing.repositories().stream()
                .filter(one -> one.name().equalsIgnoreCase(lab.template()))
                .filter(one ->
                        !store.history().setting(lab.labId(), TEMPLATE_VERSION).equals(Optional.of(version(one))))
                .findFirst();
        if (template.isEmpty()) {
            return "";
        }
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            List<String> commits = history(template.get(), List.of()).pushes().reversed().stream()
                    .map(Activity::commit)
                    .distinct()
                    .limit(MAX_NEW_PUSHES)
                    .toList();
            Map<String, String> digests = sources(template.get(), commits, temporary.folder());
            addWords(lab.labId(), Setting.GITHUB_TEMPLATES, digests.values());
            if (!commits.isEmpty() && !digests.containsKey(commits.getFirst())) {
                throw new GitHubException("its current commit was not fetched");
            }
            if (digests.size() == commits.size()) {
                store.history().record(lab.labId(), TEMPLATE_VERSION, version(template.get()));
            }
            return "";
        } catch (GitHubException e) {
            say.accept("cannot read %s: %s".formatted(lab.template(), e.getMessage()));
            return lab.template() + " was not read";
        } catch (IOException e) {
            throw new UserFacingException("cannot use a temporary folder (%s); check the free space".formatted(e), e);
        }
    }

    /** Changes when a repository has to be read again: after a push, and when the lab starts or stops taking tests. */
    private String version(GitHub.Repository remote) {
        return remote.version() + (store.history().takesTests(lab.labId()) ? " with tests" : "");
    }

    /** A repository with branches is also read again when a deadline before its last push changes. */
    private String version(GitHub.Repository remote, List<Push.Branch> branches) {
        List<Instant> passed = cutoffs.stream()
                .filter(remote.pushedAt().orElse(Instant.MIN)::isAfter)
                .toList();
        return version(remote) + (branches.isEmpty() ? "" : " with merges at " + passed);
    }

    /** The owner of the token is staff. Returns a failure if no member of staff is known; otherwise nothing. */
    private String readTokenOwner(boolean hasNews) {
        boolean isKnown =
                store.history().setting("", Setting.GITHUB_TOKEN_OWNERS).isPresent();
        try {
            if (hasNews || !isKnown) {
                addWords("", Setting.GITHUB_TOKEN_OWNERS, List.of(github.viewer()));
            }
            return "";
        } catch (GitHubException e) {
            say.accept("cannot find out who owns the token: " + e.getMessage());
            return isKnown || !lab.settings().staff().isEmpty()
                    ? ""
                    : "the token's owner is unknown, so list the logins of staff in the lab's github block";
        }
    }

    private void addWords(String labId, String setting, Collection<String> words) {
        Set<String> all = new TreeSet<>(words);
        all.addAll(Setting.words(store.history().setting(labId, setting)));
        store.history().record(labId, setting, String.join(" ", all));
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
                    .or(() -> lab.account(remote)
                            .map(account -> new Push.Repository(remote.id(), account, "", "", List.of())))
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
                        || !one.stored()
                                .readVersion()
                                .equals(version(one.remote(), one.stored().branches())))
                .toList();
    }

    private Read read(Changed changed, List<Push> known, UnreadTests stale) {
        List<Push> pushes = new ArrayList<>();
        Push.Repository stored = changed.stored();
        GitHub.Repository remote = changed.remote();
        List<Push.Branch> branches = stored.branches();
        // The failure is stored, and an acceptance is tied to it, so its form must stay the same.
        String failure;
        boolean isComplete = false;
        if (lab.account(remote).isEmpty()) {
            failure = "%s is not named like a repository of this lab".formatted(remote.name());
        } else {
            try (TemporaryFolder temporary = new TemporaryFolder()) {
                History history = history(remote, known);
                Map<String, String> digests = new HashMap<>();
                List<Push.Branch> reusable = known.stream().anyMatch(stale::has) ? List.of() : branches;
                known.stream()
                        .filter(push -> !stale.has(push))
                        .forEach(push -> digests.put(push.commit(), push.submission()));
                List<String> fresh = Stream.concat(
                                history.pushes().stream()
                                        .map(Activity::commit)
                                        .filter(commit -> !digests.containsKey(commit))
                                        .distinct()
                                        .limit(MAX_NEW_PUSHES),
                                history.otherBranches().stream()
                                        .flatMap(tip -> tip.commitsToRead(reusable).stream())
                                        .filter(commit -> !digests.containsKey(commit)))
                        .distinct()
                        .toList();
                Path fetched = temporary.folder();
                digests.putAll(sources(remote, fresh, fetched));
                keepDesigns(stored, fresh.stream().filter(digests::containsKey), fetched);
                List<String> unread = new ArrayList<>();
                List<Push> all = pushes(stored, history.pushes(), known, digests, unread);
                pushes.addAll(all.stream()
                        .filter(push -> !known.contains(push) || stale.has(push))
                        .toList());
                branches = branches(reusable, history.otherBranches(), digests, unread);
                boolean isSearched = resolveMerges(remote, all, branches, temporary.folder());
                recordMerges(remote, all, branches, history.otherBranches());
                failure = String.join("; ", unread);
                Duration wait = history.pushes().size() == 1 && known.size() <= 1 ? FIRST_RECORD_WAIT : RECORD_WAIT;
                isComplete = history.pushes().stream()
                        .allMatch(one -> one.isRecorded()
                                || one.time().plus(wait).isBefore(github.host().now()));
                isComplete &= (isSearched
                                && branches.stream()
                                        .allMatch(one -> one.pushedAt().isPresent()))
                        || remote.pushedAt()
                                .filter(time -> time.plus(RECORD_WAIT)
                                        .isBefore(github.host().now()))
                                .isPresent();
            } catch (GitHubException e) {
                say.accept("cannot read %s: %s".formatted(remote.name(), e.getMessage()));
                failure = "last push: " + remote.version();
            } catch (IOException e) {
                throw new UserFacingException(
                        "cannot use a temporary folder (%s); check the free space".formatted(e), e);
            }
        }
        String version = failure.isEmpty() && isComplete ? version(remote, branches) : "";
        // Earlier releases delivered only the pushes that they took for attempts.
        List<Submission> rows = Stream.concat(known.stream().filter(push -> !stale.has(push)), pushes.stream())
                .map(push -> new Submission(
                        push.account(),
                        push.submission(),
                        Optional.of(push.pushedAt()),
                        remote.name() + "@" + Submission.abbreviate(push.commit()),
                        push.sequence(),
                        0))
                .toList();
        return new Read(new Push.Repository(stored.id(), stored.account(), version, failure, branches), pushes, rows);
    }

    private void keepDesigns(Push.Repository repository, Stream<String> fetched, Path folder) {
        DesignAnswers answers = store.designAnswers();
        List<DesignVersion> versions = fetched.map(commit -> new DesignVersion(
                        repository.account(),
                        commit,
                        Optional.empty(),
                        answers.keep(new Intake(), "git:%s@%s".formatted(folder, commit))))
                .toList();
        answers.add(lab.labId(), versions);
    }

    /** The pushes with all that is known of them now. Those without sources are added to {@code unread}. */
    private static List<Push> pushes(
            Push.Repository stored,
            List<Activity> history,
            List<Push> known,
            Map<String, String> digests,
            List<String> unread) {
        record Key(String commit, Instant time) {}
        // If a branch returns to a commit within one second, the later push decides the order.
        Map<Key, Push> pushes = new LinkedHashMap<>();
        for (int sequence = 0; sequence < history.size(); sequence++) {
            Activity one = history.get(sequence);
            Optional<Push> old = known.stream().filter(one::is).findFirst();
            if (!digests.containsKey(one.commit())) {
                unread.add("commit %s, pushed at %s".formatted(Submission.abbreviate(one.commit()), one.time()));
                continue;
            }
            pushes.put(
                    new Key(one.commit(), one.time()),
                    new Push(
                            stored.id(),
                            old.map(Push::account).orElse(stored.account()),
                            one.commit(),
                            one.time(),
                            one.isRecorded() || old.filter(Push::isRecorded).isPresent(),
                            sequence,
                            digests.get(one.commit()),
                            old.map(Push::pusher)
                                    .filter(login -> !login.isEmpty())
                                    .orElse(one.pusher()),
                            old.map(Push::posted).orElse("")));
        }
        return List.copyOf(pushes.values());
    }

    private static List<Push.Branch> branches(
            List<Push.Branch> stored, List<Tip> tips, Map<String, String> digests, List<String> unread) {
        List<Push.Branch> branches = new ArrayList<>();
        for (Tip tip : tips) {
            if (!digests.keySet().containsAll(tip.commitsToRead(stored))) {
                unread.add("commit %s on another branch".formatted(Submission.abbreviate(tip.commit())));
                continue;
            }
            Optional<Push.Branch> old = tip.storedIn(stored);
            String digest = old.map(Push.Branch::submission).orElseGet(() -> digests.get(tip.commit()));
            Optional<Instant> since = old.flatMap(Push.Branch::pushedAt).or(() -> tip.unchangedSince(digests));
            boolean isPosted = old.filter(Push.Branch::isPosted).isPresent();
            branches.add(new Push.Branch(tip.name(), tip.commit(), digest, since, tip.isDeleted(), isPosted));
        }
        return branches;
    }

    /** Gives each merged branch the digest of the first push with its work. Returns false if a download failed. */
    private boolean resolveMerges(GitHub.Repository remote, List<Push> pushes, List<Push.Branch> branches, Path folder)
            throws GitHubException {
        List<String> tips = branches.stream()
                .filter(one -> !pushes.isEmpty()
                        && !one.submission().equals(pushes.getFirst().submission()))
                .map(Push.Branch::commit)
                .toList();
        if (tips.isEmpty()) {
            return true;
        }
        List<String> wanted = Stream.concat(pushes.stream().map(Push::commit), tips.stream())
                .distinct()
                .toList();
        List<String> heads = fetch(remote, wanted, GitHub.WHOLE_HISTORY, folder);
        Map<String, Set<String>> merged = new MergeSearch(github.host(), folder, heads)
                .commitsWithWorkOf(heads.stream().filter(tips::contains).toList());
        branches.replaceAll(one -> pushes.stream()
                .filter(push -> push.submission().equals(one.submission())
                        || merged.getOrDefault(one.commit(), Set.of()).contains(push.commit()))
                .findFirst()
                .map(push -> new Push.Branch(
                        one.name(), one.commit(), push.submission(), one.pushedAt(), one.isDeleted(), one.isPosted()))
                .orElse(one));
        return heads.size() == wanted.size();
    }

    /** Records which pushes merged a student's branch on time, so that they count even if staff made them. */
    private void recordMerges(GitHub.Repository remote, List<Push> pushes, List<Push.Branch> branches, List<Tip> tips)
            throws GitHubException {
        Set<String> commits = new TreeSet<>();
        for (Tip tip : tips) {
            Optional<Push> merge = tip.storedIn(branches)
                    .flatMap(branch -> pushes.stream()
                            .filter(push -> push.submission().equals(branch.submission()))
                            .findFirst()
                            .filter(push -> branch.pushedAt()
                                    .filter(push.pushedAt()::isAfter)
                                    .isPresent()))
                    .filter(push -> cutoffs.stream().noneMatch(push.pushedAt()::isAfter));
            if (merge.isPresent() && isByStudents(tip, merge.get().pusher())) {
                commits.add(merge.get().commit());
            }
        }
        if (!tips.isEmpty()) {
            store.history().record(lab.labId(), Setting.githubMerges(remote.id()), String.join(" ", commits));
        }
    }

    private boolean isByStudents(Tip tip, String merger) throws GitHubException {
        Set<String> others = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        others.addAll(lab.settings().staff());
        Optional<String> owners = store.history().setting("", Setting.GITHUB_TOKEN_OWNERS);
        others.addAll(owners.isEmpty() && others.contains(merger) ? List.of(github.viewer()) : Setting.words(owners));
        others.addAll(List.of(merger, ""));
        return !tip.moves().isEmpty() && tip.moves().stream().map(Move::pusher).noneMatch(others::contains);
    }

    /** The default branch's pushes include each commit that it is known to have had, even without a record of its push. */
    private History history(GitHub.Repository remote, List<Push> known) throws GitHubException {
        if (remote.pushedAt().isPresent()) {
            Duration left = Duration.between(
                    github.host().now(), remote.pushedAt().get().plus(SETTLING_TIME));
            github.host().pause(left.compareTo(SETTLING_TIME) < 0 ? left : SETTLING_TIME);
        }
        // In this order, a push during the read looks like one whose record is delayed.
        List<Move> moves = github.activity(remote);
        Map<String, String> branches = github.branches(remote);
        Optional<String> head = Optional.ofNullable(branches.remove(remote.branch()));
        List<Activity> history = new ArrayList<>();
        for (Move move : BranchHistory.of(moves, HEADS + remote.branch(), head)) {
            if (BranchHistory.exists(move.before()) && !endsAt(history, move.before())) {
                Instant time = storedTime(known, history, move.before())
                        .filter(move.time()::isAfter)
                        .orElse(move.time());
                history.add(new Activity(move.before(), time, false, ""));
            }
            // A record that does not move the branch is no evidence of when that commit was pushed.
            if (!move.after().equals(move.before())) {
                history.add(new Activity(move.after(), move.time(), true, move.pusher()));
            }
        }
        if (head.isPresent() && !endsAt(history, head.get())) {
            Optional<Instant> time =
                    storedTime(known.reversed().stream().limit(1).toList(), history, head.get());
            // Read after the commit, so it is never earlier than that commit's push.
            time = time.isPresent() ? time : github.lastPush(remote);
            history.add(new Activity(
                    head.get(), time.orElseThrow(() -> new GitHubException("its push has no time")), false, ""));
        }
        Map<String, List<Move>> byBranch = moves.stream()
                .filter(move -> move.ref().startsWith(HEADS) && BranchHistory.exists(move.after()))
                .filter(move -> !move.ref().equals(HEADS + remote.branch()))
                .sorted(Comparator.comparing(Move::time))
                .collect(Collectors.groupingBy(move -> move.ref().substring(HEADS.length())));
        Map<String, Tip> tips = tips(byBranch, branches);
        Stream<Tip> atDeadlines = cutoffs.stream()
                .flatMap(time -> newest(tips.values().stream()
                        .flatMap(tip -> versionAt(time, tip, byBranch.getOrDefault(tip.name(), List.of())).stream())));
        return new History(
                history,
                Stream.concat(newest(tips.values().stream()), atDeadlines)
                        .distinct()
                        .sorted(Comparator.comparing(Tip::name))
                        .toList());
    }

    /** What a branch had at a deadline, which no later push can change; empty if it did not exist. */
    private static Optional<Tip> versionAt(Instant time, Tip current, List<Move> all) {
        List<Move> before =
                all.stream().takeWhile(move -> !move.time().isAfter(time)).toList();
        if (before.size() == all.size()) {
            return Optional.of(current);
        }
        Move next = all.get(before.size());
        String recorded = before.isEmpty() ? "" : before.getLast().after();
        String commit = BranchHistory.exists(next.before()) ? next.before() : recorded;
        List<Move> last = commit.equals(recorded) ? lastMoves(before) : List.of();
        return commit.isEmpty()
                ? Optional.empty()
                : Optional.of(new Tip(Push.Branch.nameAt(current.name(), next.time()), commit, last, true));
    }

    private static List<Move> lastMoves(List<Move> all) {
        return all.reversed().stream().limit(MAX_BRANCH_PUSHES).toList();
    }

    /** A merged branch is often deleted, so those that only GitHub's records name are included. */
    private static Map<String, Tip> tips(Map<String, List<Move>> byBranch, Map<String, String> branches) {
        Map<String, Tip> tips = new TreeMap<>();
        byBranch.forEach((name, all) ->
                tips.put(name, new Tip(name, all.getLast().after(), lastMoves(all), !branches.containsKey(name))));
        branches.forEach((name, commit) -> tips.merge(
                name,
                new Tip(name, commit, List.of(), false),
                (recorded, current) -> recorded.commit().equals(commit) ? recorded : current));
        return tips;
    }

    private static Stream<Tip> newest(Stream<Tip> tips) {
        return tips.sorted(Comparator.comparing((Tip tip) -> tip.moves().isEmpty()
                                ? Instant.MAX
                                : tip.moves().getFirst().time())
                        .reversed())
                .limit(MAX_BRANCHES);
    }

    private static boolean endsAt(List<Activity> history, String commit) {
        return !history.isEmpty() && history.getLast().commit().equals(commit);
    }

    /** When an earlier run saw a commit on the branch, after the pushes so far. */
    private static Optional<Instant> storedTime(List<Push> known, List<Activity> history, String commit) {
        boolean isReturn = history.stream().anyMatch(one -> one.commit().equals(commit));
        return known.stream()
                .filter(push -> push.commit().equals(commit))
                // The estimate for the commit's earlier push has the time of the push that followed it.
                .filter(push -> push.isRecorded()
                        || !isReturn
                        || push.pushedAt().isAfter(history.getLast().time()))
                .map(Push::pushedAt)
                .filter(time ->
                        history.isEmpty() || !time.isBefore(history.getLast().time()))
                .findFirst();
    }

    /** Stores the sources of commits, and returns their digests by commit. A commit that fails is left out. */
    private Map<String, String> sources(GitHub.Repository remote, List<String> commits, Path folder) {
        Student student = Student.of(lab.account(remote).orElse(remote.name()));
        Map<String, String> digests = new HashMap<>();
        for (String commit : fetch(remote, commits, 1, folder)) {
            Upload upload = new Upload(student, "git:%s@%s".formatted(folder, commit), Optional.empty(), "", 0, 0);
            Result received = receive.apply(List.of(upload)).getFirst();
            if (received.submission().isReceived()) {
                digests.put(commit, received.submission().digest());
            } else {
                say.accept("cannot read %s: %s".formatted(remote.name(), received.message()));
            }
        }
        return digests;
    }

    /** Returns the commits that arrived. After a force push, GitHub may no longer have one of them. */
    private List<String> fetch(GitHub.Repository remote, List<String> commits, int depth, Path folder) {
        try {
            if (!commits.isEmpty()) {
                github.fetch(remote, commits, depth, folder);
            }
            return commits;
        } catch (GitHubException e) {
            if (commits.size() == 1 || e.getCause() instanceof TimeoutException) {
                say.accept("cannot fetch from %s: %s".formatted(remote.name(), e.getMessage()));
                return List.of();
            }
            return commits.stream()
                    .flatMap(commit -> fetch(remote, List.of(commit), depth, folder).stream())
                    .toList();
        }
    }
}
