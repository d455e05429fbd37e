package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.GitHubSettings;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.UploadSettings;
import dev.assay.grader.course.people.Person;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which results of hidden tests a student may see in one assignment. It depends only on stored times,
 * so no restart or schedule changes what it allows, and never on a score.
 *
 * <p>Each shown result takes one of the limit's slots for 24 hours. Suppose that the limit is 2, and a student uploads A
 * at 9:00, B at 10:00, C at 11:00 and D at 12:00. A and B are shown at once. At 9:00 on the next day, A's slot goes to
 * D, because the newest result is the most useful one. At 10:00, B's slot goes to C.
 *
 * <p>Each student has their own slots, which a partner's attempts take while the two share a group. A slot stays taken
 * when the partner leaves, and the earlier attempts of a new partner ask for slots when they join. So no change of groups
 * shows a student more.
 */
public final class DailyLimit {
    private static final Duration DAY = Duration.ofDays(1);

    private final int limit;
    private final Set<String> shown = new HashSet<>();

    /** When each slot in use was taken, oldest first. All slots are in use while anything is {@link #waiting}. */
    private final Deque<Instant> slots = new ArrayDeque<>();

    private final List<Request> waiting = new ArrayList<>();

    /**
     * A result that asks for a slot.
     *
     * @param time when the student could first see the attempt
     * @param until when they no longer could
     */
    private record Request(String digest, Instant madeAt, Instant time, Instant until) {}

    private DailyLimit(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("a daily limit must be at least 1, but is " + limit);
        }
        this.limit = limit;
    }

    /**
     * Decides for each push in an assignment without uploads. The first is free, because it is usually the unchanged
     * template. A withheld result does not wait for a slot, so the student pushes again to see one.
     *
     * @param pushes oldest first
     * @param runsTests false for the digest of sources that reveal nothing, because they cannot be graded
     */
    public static List<Disclosure> ofPushes(List<Push> pushes, Optional<Integer> limit, Predicate<String> runsTests) {
        DailyLimit state = new DailyLimit(limit.orElse(Integer.MAX_VALUE));
        List<Disclosure> all = new ArrayList<>();
        for (Push push : pushes) {
            boolean counts = !all.isEmpty() && runsTests.test(push.submission());
            all.add(state.request(push.submission(), push.pushedAt(), counts));
        }
        return all;
    }

    /**
     * The limit that a student's uploads and pushes share with those of their partners. If both kinds have a limit, the
     * lower one applies.
     *
     * @param uploadsOf gives the assignment's uploads by some accounts, oldest first
     * @param isFree true for a digest of the present group that reveals nothing, as if it cannot be graded
     */
    public static DailyLimit of(
            Ledger ledger,
            String labId,
            Person student,
            Function<Set<String>, List<ServerUpload>> uploadsOf,
            Predicate<String> isFree,
            Instant now) {
        List<GroupWork.Access> history = GroupWork.history(ledger, labId, student);
        Set<String> accounts =
                history.stream().flatMap(one -> one.accounts().stream()).collect(Collectors.toSet());
        List<Attempt> attempts = Stream.concat(
                        Stream.of(student), accounts.stream().flatMap(key -> ledger.recipients(labId, key).stream()))
                .map(Person::id)
                .distinct()
                .flatMap(id -> ledger.submissions(labId).getOrDefault(id, List.of()).stream())
                .toList();
        Set<String> current = GroupWork.accounts(ledger, labId, student);
        Set<String> ofFormerPartners = ungradable(attempts.stream()
                .filter(one -> !current.contains(one.stored().account()))
                .toList());
        return shared(
                ledger.course().orElseThrow(),
                labId,
                history,
                uploadsOf.apply(accounts),
                attempts,
                isFree.or(ofFormerPartners::contains),
                now);
    }

    /** The digests of the attempts that cannot be graded, and so reveal nothing. */
    public static Set<String> ungradable(List<Attempt> attempts) {
        return attempts.stream()
                .filter(one -> one.repair().isEmpty() && !one.score().isGraded())
                .map(Attempt::digest)
                .collect(Collectors.toSet());
    }

    /** @param attempts only pushes are taken from them */
    static DailyLimit shared(
            CourseFile course,
            String labId,
            List<GroupWork.Access> history,
            List<ServerUpload> uploads,
            List<Attempt> attempts,
            Predicate<String> isFree,
            Instant now) {
        Optional<Integer> ofPushes =
                course.lab(labId).flatMap(CourseFile.LabSettings::github).flatMap(GitHubSettings::dailyLimit);
        // An assignment that no longer accepts uploads must not reveal the results of those that it has.
        Optional<Integer> ofUploads = course.uploads(labId)
                .or(() -> uploads.isEmpty() ? Optional.empty() : Optional.of(UploadSettings.DEFAULT))
                .map(UploadSettings::dailyLimit);
        DailyLimit state =
                new DailyLimit(Math.min(ofUploads.orElse(Integer.MAX_VALUE), ofPushes.orElse(Integer.MAX_VALUE)));
        Stream<Request> uploaded = uploads.stream()
                .filter(one -> !one.sourceDigest().isEmpty())
                .flatMap(one -> requests(history, one.account(), one.sourceDigest(), one.storedAt()));
        Stream<Request> pushed = attempts.stream()
                .filter(one -> one.provenance().firstRun().is(Source.Role.PUSHES))
                .flatMap(one -> requests(history, one.stored().account(), one.digest(), fetchedAt(one)));
        List<Request> requests = Stream.concat(uploaded, pushed)
                .sorted(Comparator.comparing(Request::time).thenComparing(Request::madeAt))
                .toList();
        for (Request one : requests) {
            if (state.request(one.digest(), one.time(), !isFree.test(one.digest())) instanceof Disclosure.Withheld) {
                state.waiting.add(one);
            }
        }
        state.advanceTo(now);
        state.waiting.removeIf(one -> !one.until().equals(Instant.MAX));
        return state;
    }

    private static Stream<Request> requests(
            List<GroupWork.Access> history, String account, String digest, Instant madeAt) {
        return history.stream()
                .filter(period -> period.accounts().contains(account) && madeAt.isBefore(period.until()))
                .map(period -> new Request(
                        digest, madeAt, madeAt.isAfter(period.from()) ? madeAt : period.from(), period.until()));
    }

    /** A push is fetched later. At its own time, it could take the slot of an upload whose result has been shown. */
    private static Instant fetchedAt(Attempt push) {
        return Stream.concat(push.storedAt().stream(), push.provenance().firstRun().startedAt().stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private Disclosure request(String digest, Instant time, boolean counts) {
        advanceTo(time);
        if (shown.contains(digest)) {
            return new Disclosure.Repeated();
        }
        if (counts && left() == 0) {
            return new Disclosure.Withheld(nextSlotAt().orElseThrow());
        }
        shown.add(digest);
        if (counts) {
            slots.addLast(time);
        }
        return new Disclosure.Full();
    }

    private void advanceTo(Instant time) {
        while (!slots.isEmpty() && !slots.getFirst().plus(DAY).isAfter(time)) {
            Instant freedAt = slots.removeFirst().plus(DAY);
            waiting.removeIf(one -> !one.until().isAfter(freedAt));
            if (!waiting.isEmpty()) {
                String newest = Collections.max(waiting.reversed(), Comparator.comparing(Request::madeAt))
                        .digest();
                waiting.removeIf(one -> one.digest().equals(newest));
                shown.add(newest);
                slots.addLast(freedAt);
            }
        }
    }

    /** How many more results could be shown now. */
    public int left() {
        return limit - slots.size();
    }

    /** When the next result can be shown; empty if that is now. */
    public Optional<Instant> nextSlotAt() {
        return left() > 0 ? Optional.empty() : Optional.of(slots.getFirst().plus(DAY));
    }

    /** Whether the result of the sources with this digest still waits for a slot. */
    public boolean hides(String digest) {
        return waiting.stream().anyMatch(one -> one.digest().equals(digest));
    }

    /** Whether any result still waits for a slot. */
    public boolean hidesAny() {
        return !waiting.isEmpty();
    }

    /** Decides for each push to a repository, oldest first. All of its students read a result, so each needs a slot. */
    public static List<Disclosure> of(List<Push> pushes, List<DailyLimit> limits) {
        Set<String> seen = new HashSet<>();
        List<Disclosure> all = new ArrayList<>();
        for (Push push : pushes) {
            Optional<Instant> hiddenUntil = limits.stream()
                    .filter(limit -> limit.hides(push.submission()))
                    .map(limit -> limit.nextSlotAt().orElseThrow())
                    .max(Comparator.naturalOrder());
            if (hiddenUntil.isPresent()) {
                all.add(new Disclosure.Withheld(hiddenUntil.get()));
            } else {
                all.add(seen.add(push.submission()) ? new Disclosure.Full() : new Disclosure.Repeated());
            }
        }
        return all;
    }
}
