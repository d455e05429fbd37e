package dev.assay.grader.course.github;

import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Points;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.DailyLimit;
import dev.assay.grader.course.calculate.Disclosure;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory.Item;
import dev.assay.grader.course.calculate.ledger.PushHistory.Kind;
import dev.assay.grader.course.github.GitHub.Status;
import dev.assay.grader.course.github.PostQueue.Priority;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.reports.ScoreJson;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Queues a status and the feedback for each push. A post first looks at what the commit already has, so nothing is
 * posted twice even if the database was not saved after the last run. What it reads there never affects a grade.
 */
public final class ResultPoster {
    private static final String NOT_GRADED = "Not graded yet because of an internal error. Assay will try again.";
    private static final String SCORE = "^[\\d.]+ of [\\d.]+ points";
    private static final int MAX_BRANCH_CHARS = 40;

    /** These follow the description in {@link Push#posted} until the comment is on GitHub. */
    private static final String COMMENT_DUE = "\ncomment due";

    private static final String COMMENT_REFUSED = "\ncomment refused";

    /** Follows the description if the comment has standard feedback, and the full feedback is still to come. */
    private static final String FULL_FEEDBACK_HELD = "\nfull feedback held";

    private final GitHub github;
    private final LabRepositories lab;
    private final BiFunction<Audience, Scorecard, Scorecard> view;
    private final ClassStore store;
    private final Ledger ledger;
    private final Term term;
    private final PostQueue queue;
    private final Audience audience;
    private final boolean isHeld;
    private final DateTimeFormatter times;
    private final Set<Submission.Key> ungraded;

    /** Until then, the pushes to a shared repository are work for an earlier checkpoint. */
    private final Instant release;

    /** The feedback for a push, and the status without remarks, which identifies the comment. */
    private record Feedback(Status score, Attempt attempt, boolean isFirst) {}

    /**
     * @param view reduces a score to what an audience may see
     * @param isHeld whether the course's full feedback has to wait
     */
    public ResultPoster(
            GitHub github,
            LabRepositories lab,
            BiFunction<Audience, Scorecard, Scorecard> view,
            Gradebook book,
            Term term,
            PostQueue queue,
            boolean isHeld) {
        this.github = github;
        this.lab = lab;
        this.view = view;
        this.term = term;
        this.queue = queue;
        this.isHeld = isHeld;
        store = book.store();
        ledger = book.ledger();
        CourseFile course = ledger.course().orElseThrow();
        audience = course.isFullFeedback() && !isHeld ? Audience.STUDENT_FULL : Audience.STUDENT;
        times = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'xxx", Locale.ROOT)
                .withZone(course.zone().orElse(ZoneOffset.UTC));
        release = course.publications()
                .get(lab.labId())
                .release()
                .filter(_ -> term.isCheckpoint(lab.labId()))
                .map(ZonedDateTime::toInstant)
                .orElse(Instant.MIN);
        ungraded = ledger.ungraded(lab.labId()).stream().map(Submission::key).collect(Collectors.toSet());
    }

    /** Queues what is new. After a regrade, each student's latest push and the one that counts get their new scores. */
    public void enqueue(Consumer<String> say) {
        if (github.host().now().isBefore(release)) {
            return;
        }
        Map<Long, GitHub.Repository> remotes = new HashMap<>();
        Set<Long> stored = ledger.repositories(lab.labId()).stream()
                .map(Push.Repository::id)
                .collect(Collectors.toSet());
        for (GitHub.Repository remote : github.repositories(lab.organization()).repositories()) {
            if (stored.contains(remote.id()) && !remote.isArchived() && !lab.isIgnored(remote)) {
                if (remote.isPrivate()) {
                    remotes.put(remote.id(), remote);
                } else {
                    say.accept("%s is public, so its results are not posted; make it private".formatted(remote.name()));
                }
            }
        }
        ledger.pushHistory(lab.labId()).stream()
                .collect(Collectors.groupingBy(
                        item -> item.push().account().toLowerCase(Locale.ROOT),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(items -> enqueueStudent(items, remotes));
        for (Push.Repository repository : ledger.repositories(lab.labId())) {
            GitHub.Repository remote = remotes.get(repository.id());
            ledger.ungradedBranches(lab.labId(), repository).stream()
                    .filter(branch -> remote != null && !branch.isPosted() && !branch.isDeleted())
                    .forEach(branch -> queue.add(Priority.LATEST_STATUS, remote.name(), () -> warn(remote, branch)));
        }
    }

    private boolean warn(GitHub.Repository remote, Push.Branch branch) throws GitHubException {
        String name = PrintableText.line(remote.branch(), MAX_BRANCH_CHARS);
        Status status = status("error", "This branch is not graded. Merge it into %s and push.".formatted(name));
        boolean isNew = post(remote, branch.commit(), status);
        store.pushes().recordPosted(lab.labId(), remote.id(), branch);
        return isNew;
    }

    private void enqueueStudent(List<Item> items, Map<Long, GitHub.Repository> remotes) {
        List<String> students = ledger
                .recipients(lab.labId(), items.getLast().push().account())
                .stream()
                .map(Person::id)
                .toList();
        List<Mark> marks = term.marks(lab.labId()).stream()
                .filter(mark -> students.contains(mark.student().id()))
                .toList();
        List<Attempt> attempts = students.stream()
                .flatMap(id -> ledger.submissions(lab.labId()).getOrDefault(id, List.of()).stream())
                .toList();
        Set<String> free = items.stream()
                .filter(item -> item.kind() == Kind.TEMPLATE || item.kind() == Kind.STAFF)
                .map(item -> item.push().submission())
                .collect(Collectors.toCollection(HashSet::new));
        attempts.stream().filter(one -> !one.score().isGraded()).forEach(one -> free.add(one.digest()));
        List<Disclosure> disclosures =
                disclosures(items.stream().map(Item::push).toList(), free);
        Set<String> commits = new HashSet<>();
        for (int i = items.size() - 1; i >= 0; i--) {
            Item item = items.get(i);
            Push push = item.push();
            GitHub.Repository remote = remotes.get(push.repository());
            // A commit shows one status, which is that of its last push.
            if (remote != null && commits.add(push.repository() + push.commit())) {
                boolean isCounted = marks.stream()
                        .flatMap(mark -> mark.attempt().stream())
                        .anyMatch(one -> one.digest().equals(push.submission()));
                Priority priority = i == items.size() - 1
                        ? Priority.LATEST_STATUS
                        : isCounted ? Priority.COUNTED_STATUS : Priority.OLDER_STATUS;
                if (priority != Priority.OLDER_STATUS || !push.pushedAt().isBefore(release)) {
                    enqueuePush(remote, item, disclosures.get(i), priority, attempts, marks);
                }
            }
        }
    }

    /** In an assignment that also accepts uploads, those of the same students use up the same limit. */
    private List<Disclosure> disclosures(List<Push> pushes, Set<String> free) {
        String labId = lab.labId();
        List<Person> students = ledger.recipients(labId, pushes.getLast().account());
        // An account that belongs to no student has no uploads, but its pushes are still limited.
        if (students.isEmpty() || ledger.course().orElseThrow().uploads(labId).isEmpty()) {
            return DailyLimit.ofPushes(pushes, lab.settings().dailyLimit(), digest -> !free.contains(digest));
        }
        List<DailyLimit> limits = students.stream()
                .map(student -> DailyLimit.of(
                        ledger,
                        labId,
                        student,
                        accounts -> store.uploads().of(labId, accounts),
                        free::contains,
                        ledger.loadedAt()))
                .toList();
        return DailyLimit.of(pushes, limits);
    }

    private void enqueuePush(
            GitHub.Repository remote,
            Item item,
            Disclosure disclosure,
            Priority priority,
            List<Attempt> attempts,
            List<Mark> marks) {
        Push push = item.push();
        Optional<Attempt> attempt = attempts.stream()
                .filter(one -> item.kind() == Kind.UNCHANGED
                        ? one.digest().equals(push.submission())
                                && one.storedAt()
                                        .filter(time -> !time.isAfter(push.pushedAt()))
                                        .isPresent()
                        : one.stored().key().equals(push.key()))
                .reduce((_, later) -> later);
        if (attempt.isEmpty()) {
            withoutScore(item).ifPresent(status -> enqueue(remote, push, status, Optional.empty(), priority));
            return;
        }
        String remark = PushStatus.remark(item, attempt.get(), marks, term);
        if (disclosure instanceof Disclosure.Withheld(Instant until)) {
            String text = remark.isEmpty()
                    ? "Daily limit reached. This push counts; to see a result, push again after %s."
                            .formatted(times.format(until))
                    : "Daily limit reached until %s. %s".formatted(times.format(until), remark);
            enqueue(remote, push, status("pending", text), Optional.empty(), priority);
            return;
        }
        var result = attempt.get().score();
        if (!result.isGraded() && attempt.get().repair().isPresent()) {
            return; // The compile error may be one that staff have made.
        }
        Status score = result.isGraded()
                ? status(
                        result.score() == result.max() ? "success" : "failure",
                        "%s of %s points".formatted(Points.words(result.score()), Points.words(result.max())))
                : status("failure", "This code cannot be graded. Run ./assay check to see why.");
        String text = score.description() + (remark.isEmpty() ? "" : (result.isGraded() ? ". " : " ") + remark);
        Feedback feedback = new Feedback(score, attempt.get(), disclosure instanceof Disclosure.Full);
        enqueue(remote, push, status(score.state(), text), Optional.of(feedback), priority);
    }

    /** Empty if there is nothing to say, as for a new copy of the template or a withdrawn run. */
    private Optional<Status> withoutScore(Item item) {
        Push push = item.push();
        if (ungraded.stream()
                .anyMatch(key ->
                        key.account().equals(push.account()) && key.digest().equals(push.submission()))) {
            return Optional.of(status("error", NOT_GRADED));
        }
        return switch (item.kind()) {
            case ATTEMPT -> Optional.empty();
            case UNCHANGED ->
                Optional.of(status("pending", "The sources are unchanged, so this is not a new attempt."));
            case STAFF ->
                Optional.of(status("pending", "Course staff pushed this, so it does not count as an attempt."));
            case TEMPLATE ->
                Optional.of(status("pending", "The sources are those of the template, so this is not a submission."))
                        .filter(_ -> push.sequence() > 0);
        };
    }

    private void enqueue(
            GitHub.Repository remote, Push push, Status status, Optional<Feedback> feedback, Priority priority) {
        String shown = push.posted().replaceFirst("(?s)\n.*", "");
        String text = status.description();
        boolean isOlder = priority == Priority.OLDER_STATUS;
        boolean isChanged = !shown.equals(text);
        if (isOlder && isChanged && shown.replaceFirst(SCORE, "#").equals(text.replaceFirst(SCORE, "#"))) {
            return; // A regrade of every old push would take hours of GitHub's allowance.
        }
        boolean wasHeld = push.posted().endsWith(FULL_FEEDBACK_HELD);
        boolean isOwed = wasHeld ? audience == Audience.STUDENT_FULL && !isOlder : !shown.equals(push.posted());
        boolean wantsComment = lab.settings().postsComments()
                && feedback.filter(one -> isOwed
                                || (!shown.startsWith(one.score().description())
                                        && (one.isFirst() || shown.matches(SCORE + ".*"))))
                        .isPresent();
        Set<Push> failed = new HashSet<>();
        if (isChanged) {
            queue.add(priority, remote.name(), () -> {
                failed.add(push);
                boolean isNew = post(remote, push.commit(), status);
                String settled = wasHeld ? FULL_FEEDBACK_HELD : "";
                store.pushes().recordPosted(lab.labId(), push, text + (wantsComment ? COMMENT_DUE : settled));
                failed.remove(push);
                return isNew;
            });
        }
        if (wantsComment) {
            Priority order = push.posted().endsWith(COMMENT_REFUSED)
                    ? Priority.REFUSED_COMMENT
                    : isOlder ? Priority.OLDER_COMMENT : Priority.CURRENT_COMMENT;
            queue.add(
                    order,
                    remote.name(),
                    () -> failed.isEmpty() && queue.acceptsComments() && comment(remote, push, text, feedback.get()));
        }
    }

    /** GitHub shows only the newest status of a context. */
    private boolean post(GitHub.Repository remote, String commit, Status status) throws GitHubException {
        boolean isMissing = github.statuses(remote, commit).stream()
                .filter(one -> one.context().equalsIgnoreCase(status.context()))
                .limit(1)
                .noneMatch(status::equals);
        if (isMissing) {
            github.post(remote, commit, status);
        }
        return isMissing;
    }

    private boolean comment(GitHub.Repository remote, Push push, String description, Feedback feedback)
            throws GitHubException {
        String marker = CommitComment.marker(feedback.score(), isHeld);
        boolean isMissing = github.comments(remote, push.commit()).stream().noneMatch(body -> body.startsWith(marker));
        boolean isRefused = false;
        if (isMissing) {
            Scorecard card = view.apply(
                    audience, ScoreJson.read(store.scoreJson(feedback.attempt().grade())));
            String markdown = CommitComment.of(marker, card, audience, times.format(push.pushedAt()))
                    + (term.isCheckpoint(lab.labId()) ? "It is for the checkpoint `%s`.\n".formatted(lab.labId()) : "");
            isRefused = !queue.comment(remote, push.commit(), markdown);
        }
        String settled = isHeld ? FULL_FEEDBACK_HELD : "";
        store.pushes().recordPosted(lab.labId(), push, description + (isRefused ? COMMENT_REFUSED : settled));
        return isMissing && !isRefused;
    }

    private Status status(String state, String description) {
        return new Status("assay/" + lab.labId(), state, description);
    }
}
