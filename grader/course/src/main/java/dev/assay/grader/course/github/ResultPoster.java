package dev.assay.grader.course.github;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.github.GitHub.Status;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.score.Audience;
import dev.assay.grader.score.Points;
import dev.assay.grader.score.Scorecard;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Posts a status and the feedback for each push. It first looks at what the commit already has, so nothing is posted
 * twice even if the database was not saved after the last run. What it reads there never affects a grade.
 */
public final class ResultPoster {
    private static final String NOT_GRADED = "Not graded yet because of an internal error. Assay will try again.";

    private final GitHub github;
    private final LabRepositories lab;
    private final LabManifest manifest;
    private final ClassStore store;

    private final Audience audience;
    private final DateTimeFormatter times;
    private final Map<String, Attempt> graded = new HashMap<>();
    private final Set<String> ungraded;

    /** How many results were posted, and how many are left for the next run. */
    public record Outcome(int posted, int failed) {}

    /** Posts the scores that the store has now. */
    public ResultPoster(GitHub github, LabRepositories lab, LabManifest manifest, CourseFile course, Gradebook book) {
        this.github = github;
        this.lab = lab;
        this.manifest = manifest;
        store = book.store();
        Ledger ledger = book.ledger();
        audience = course.isFullFeedback() ? Audience.STUDENT_FULL : Audience.STUDENT;
        times = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'xxx", Locale.ROOT)
                .withZone(course.zone().orElse(ZoneOffset.UTC));
        ledger.submissions(lab.labId()).values().forEach(own -> own.forEach(one -> graded.put(one.digest(), one)));
        ungraded = ledger.ungraded(lab.labId()).stream().map(Submission::digest).collect(Collectors.toSet());
    }

    /** Posts what is new. After a regrade, only each student's latest push gets its new score. */
    public Outcome post(Consumer<String> say) {
        Map<Long, GitHub.Repository> remotes = new HashMap<>();
        github.repositories(lab.organization()).repositories().stream()
                .filter(remote -> !remote.isArchived() && !lab.isIgnored(remote))
                .forEach(remote -> remotes.put(remote.id(), remote));
        Map<String, List<Push>> byAccount = store.pushes().all(lab.labId()).stream()
                .collect(Collectors.groupingBy(
                        push -> push.account().toLowerCase(Locale.ROOT), LinkedHashMap::new, Collectors.toList()));
        int posted = 0;
        int failed = 0;
        for (List<Push> pushes : byAccount.values()) {
            List<Disclosure> disclosures = Disclosure.of(pushes, lab.settings().dailyLimit(), this::runsTests);
            for (int i = 0; i < pushes.size(); i++) {
                Push push = pushes.get(i);
                GitHub.Repository remote = remotes.get(push.repository());
                boolean isLatest = i == pushes.size() - 1;
                if (remote == null
                        || !(isLatest
                                || push.posted().isEmpty()
                                || push.posted().equals(NOT_GRADED))) {
                    continue;
                }
                if (!remote.isPrivate()) {
                    say.accept("%s is public, so its results are not posted; make it private".formatted(remote.name()));
                    break;
                }
                try {
                    posted += post(remote, push, disclosures.get(i), isLatest) ? 1 : 0;
                } catch (GitHubException e) {
                    say.accept("cannot post to %s: %s".formatted(remote.name(), e.getMessage()));
                    failed++;
                }
            }
        }
        return new Outcome(posted, failed);
    }

    private Optional<Scorecard> card(String digest) {
        return Optional.ofNullable(graded.get(digest))
                .map(one -> store.scoreJson(one.grade()))
                .map(ScoreJson::read);
    }

    private boolean runsTests(String digest) {
        return card(digest)
                .map(card -> card.status() == Scorecard.Status.GRADED)
                .orElse(true);
    }

    /** Returns whether anything was missing on GitHub. */
    private boolean post(GitHub.Repository remote, Push push, Disclosure disclosure, boolean isLatest)
            throws GitHubException {
        Optional<Scorecard> card = card(push.submission()).map(whole -> audience.of(whole, manifest));
        if (card.isEmpty() && !ungraded.contains(push.submission())) {
            return false; // The instructor has withdrawn its run.
        }
        Status status = card.map(one -> status(one, disclosure)).orElseGet(() -> status("error", NOT_GRADED));
        if (status.description().equals(push.posted())) {
            return false;
        }
        boolean isRegraded = disclosure instanceof Disclosure.Repeated
                && !push.posted().isEmpty()
                && !push.posted().equals(NOT_GRADED);
        boolean lacksComment = card.isPresent()
                && (disclosure instanceof Disclosure.Full || isRegraded)
                && github.comments(remote, push.commit()).stream()
                        .noneMatch(body -> body.startsWith(CommitComment.marker(status)));
        if (lacksComment) {
            github.comment(
                    remote, push.commit(), CommitComment.of(status, card.get(), audience, time(push.pushedAt())));
        }
        // GitHub shows only the newest status of a context.
        boolean lacksStatus = github.statuses(remote, push.commit()).stream()
                .filter(one -> one.context().equalsIgnoreCase(status.context()))
                .limit(isLatest ? 1 : Long.MAX_VALUE)
                .noneMatch(status::equals);
        if (lacksStatus) {
            github.post(remote, push.commit(), status);
        }
        store.pushes().recordPosted(lab.labId(), push, status.description());
        return lacksComment || lacksStatus;
    }

    private Status status(Scorecard card, Disclosure disclosure) {
        if (disclosure instanceof Disclosure.Withheld(Instant until)) {
            return status(
                    "pending",
                    "Daily limit reached. This push counts; to see a result, push again after %s."
                            .formatted(time(until)));
        }
        if (card.status() != Scorecard.Status.GRADED) {
            return status("failure", "This code cannot be graded. Run ./assay check to see why.");
        }
        return status(
                card.score() == card.max() ? "success" : "failure",
                "%s of %s points".formatted(Points.words(card.score()), Points.words(card.max())));
    }

    private Status status(String state, String description) {
        return new Status("assay/" + lab.labId(), state, description);
    }

    private String time(Instant time) {
        return times.format(time);
    }
}
