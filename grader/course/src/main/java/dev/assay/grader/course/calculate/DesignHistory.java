package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.calculate.ledger.PushHistory.Item;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.DesignVersion;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Source;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Chooses the stored versions of a student's design answer that markers read. Safe for use by several threads. */
public final class DesignHistory {
    /** Stands for the digest of an answer that an earlier release has read, and that has not been stored since. */
    public static final String NOT_STORED = "not-stored";

    private final Ledger ledger;
    private final Policy policy;
    private final String labId;
    private final LabPushes pushes;
    private final Map<String, String> byOrigin = new HashMap<>();
    private final Map<String, List<DesignVersion>> commitsByAccount = new HashMap<>();

    /**
     * The digests of an answer's versions, newest first.
     *
     * @param newest several if an upload without code has added to an answer, for example a picture
     * @param earlier the versions that those have replaced
     */
    public record Versions(List<String> newest, List<String> earlier) {}

    private record Version(String digest, boolean isAddition) {}

    DesignHistory(Ledger ledger, Policy policy, String labId) {
        this.ledger = ledger;
        this.policy = policy;
        this.labId = labId;
        pushes = new LabPushes(ledger, labId);
        for (DesignVersion one : ledger.designVersions(labId)) {
            if (one.committedAt().isEmpty()) {
                byOrigin.put(one.origin(), one.digest());
            } else {
                commitsByAccount
                        .computeIfAbsent(one.account(), _ -> new ArrayList<>())
                        .add(one);
            }
        }
    }

    /** The answer in a student's late work, or in the rest. Work is not late if the attempt that counts is as late. */
    public Versions of(Mark mark, boolean late) {
        Stream<Version> pushed = pushes.items(mark).toList().reversed().stream()
                .map(Item::push)
                .filter(push -> isLate(mark, push.pushedAt()) == late)
                .limit(1)
                .map(push -> new Version(byOrigin.getOrDefault(push.commit(), NOT_STORED), false));
        Stream<Version> others = attempts(mark).reversed().stream()
                .filter(one -> !one.provenance().run().is(Source.Role.PUSHES))
                .flatMap(one -> versions(mark, one, late));
        List<String> newest = new ArrayList<>();
        List<String> earlier = new ArrayList<>();
        boolean isAddition = true;
        for (Version one : Stream.concat(pushed, others).toList()) {
            if (!one.digest().isEmpty() && !newest.contains(one.digest()) && !earlier.contains(one.digest())) {
                (isAddition ? newest : earlier).add(one.digest());
                isAddition &= one.isAddition();
            }
        }
        return new Versions(newest, earlier);
    }

    /**
     * The digests of the stored documents that are no design answer, such as a report, newest first. They are those of the
     * upload that counts, and of later uploads without code that are not late.
     */
    public List<String> documents(Mark mark) {
        return mark.basis().standing().attempts().stream()
                .dropWhile(one -> mark.attempt().filter(one::isSameAs).isEmpty())
                .filter(one -> mark.attempt().filter(one::isSameAs).isPresent()
                        || (!one.stored().wasRead() && !isLate(mark, one)))
                .flatMap(one -> Stream.ofNullable(byOrigin.get(DesignVersion.originOfDocuments(one.identity()))))
                .distinct()
                .toList()
                .reversed();
    }

    /** A clone has its whole history, because a commit that changes only the answer is no attempt. */
    private Stream<Version> versions(Mark mark, Attempt attempt, boolean late) {
        List<DesignVersion> commits =
                commitsByAccount.getOrDefault(attempt.stored().account(), List.of());
        if (LabChecks.isCommit(attempt) && !commits.isEmpty()) {
            return commits.reversed().stream()
                    .filter(one -> isLate(mark, one.committedAt().orElseThrow()) == late)
                    .map(one -> new Version(one.digest(), false));
        }
        return isLate(mark, attempt) == late
                ? Stream.of(new Version(digestOf(attempt), attempt.isDesignAlone()))
                : Stream.empty();
    }

    private boolean isLate(Mark mark, Attempt attempt) {
        boolean countsLate =
                mark.attempt().stream().anyMatch(one -> one.stored().isMarkedLate());
        return attempt.submittedAt()
                .map(time -> isLate(mark, time))
                .orElse(attempt.stored().isMarkedLate() && !countsLate);
    }

    private String digestOf(Attempt attempt) {
        return byOrigin.getOrDefault(
                DesignVersion.originOf(attempt.digest(), attempt.identity()),
                attempt.identity().design().isEmpty() ? "" : NOT_STORED);
    }

    /** The student's attempts, and the uploads that have only a design answer; the latest last. */
    public List<Attempt> attempts(Mark mark) {
        List<Attempt> standing = mark.basis().standing().attempts();
        return ledger.counted(labId, mark.student().id()).stream()
                .filter(one -> one.isDesignAlone() || standing.stream().anyMatch(one::isSameAs))
                .toList();
    }

    /** Whether work at this time is more days late than the attempt that counts. */
    public boolean isLate(Mark mark, Instant time) {
        Instant counted = mark.submittedAt().orElse(Instant.EPOCH);
        return Calculation.daysLate(policy, mark, time) > Calculation.daysLate(policy, mark, counted);
    }
}
