package dev.assay.grader.course.decide;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.Refusal.Topic;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names a student's submission, for the student alone or for their whole group.
 *
 * @param student an id, an alias, an address or a name
 * @param digest the start of the submission's digest; empty for the operation's default
 * @param submittedAt tells apart two submissions of the same sources
 */
public record Selection(
        String student, String labId, Optional<String> digest, Optional<Instant> submittedAt, boolean isForGroup) {
    /** A submission, and a person for whom it counts. */
    record Selected(Person person, String labId, Attempt submission) {
        /** Refers to it under the account that has the submission, if that is the person's. */
        Decision.SubmissionRef reference() {
            String account = submission.stored().account();
            boolean isOwn = person.accounts().stream().anyMatch(one -> one.key().equals(account));
            return submission.reference(labId, isOwn ? account : person.key());
        }

        String describe() {
            return "%s, %s: submission %s".formatted(person.id(), labId, Submission.abbreviate(submission.digest()));
        }
    }

    /** What the members of a group have in common when they share a submission. */
    private record Version(String digest, Optional<Instant> time, String upload) {
        static Version of(Attempt attempt) {
            return new Version(attempt.digest(), attempt.storedAt(), attempt.upload());
        }
    }

    Person person(Ledger ledger) {
        return Lookup.person(ledger.classList(), student, labId);
    }

    /** The student, or all members of their group. */
    List<Person> people(Ledger ledger) {
        Person person = person(ledger);
        if (!isForGroup) {
            return List.of(person);
        }
        return ledger.group(labId, person)
                .map(ledger.groups(labId)::get)
                .orElseThrow(() -> new Refusal(Topic.GROUP, "%s has no group in %s".formatted(person.id(), labId)));
    }

    /** The student's attempts that fit, at least one. A digest must fit only one version of the sources. */
    List<Attempt> among(List<Attempt> own) {
        if (own.isEmpty()) {
            throw new Refusal(Topic.STUDENT, "%s has no submission for %s".formatted(student, labId));
        }
        List<Attempt> fitting = own.stream()
                .filter(one -> digest.stream()
                        .allMatch(start -> !start.isBlank() && one.digest().startsWith(start)))
                .filter(one -> submittedAt.isEmpty() || one.submittedAt().equals(submittedAt))
                .toList();
        long versions = fitting.stream().map(Attempt::digest).distinct().count();
        if (versions == 0 || (digest.isPresent() && versions > 1)) {
            String found = versions == 0 ? "no matching submission" : "several matching submissions";
            throw new Refusal(
                    Topic.SUBMISSION, "%s has %s for %s among: %s".formatted(student, found, labId, listed(own)));
        }
        return fitting;
    }

    /** The latest submission that fits, or every one, once for each person for whom it counts. */
    List<Selected> select(Ledger ledger, boolean isEvery) {
        List<Attempt> fitting = among(ledger.counted(labId, person(ledger).id()));
        Set<Version> meant = (isEvery ? fitting : List.of(fitting.getLast()))
                .stream().map(Version::of).collect(Collectors.toSet());
        return people(ledger).stream()
                .flatMap(member -> ledger.counted(labId, member.id()).stream()
                        .filter(one -> meant.contains(Version.of(one)))
                        .map(one -> new Selected(member, labId, one)))
                .toList();
    }

    static String listed(List<Attempt> attempts) {
        return attempts.stream()
                .map(one -> "%s (%s%s points)"
                        .formatted(
                                Submission.abbreviate(one.digest()),
                                one.submittedAt().map(time -> time + ", ").orElse(""),
                                StoredScore.points(one.points())))
                .collect(Collectors.joining(", "));
    }
}
