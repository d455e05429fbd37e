package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Membership;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.lab.NearName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The facts behind a problem. An acceptance stores their digest, and lasts until they change. They are kept apart from the message, so that rewording it revokes nothing.
 *
 * @param text never shown
 * @param cause empty for the first cause of a reason, which is stored under the reason's name
 */
record Evidence(String text, Optional<String> cause) {
    private static final Pattern ROW = Pattern.compile(", row \\d+");

    Evidence(String text) {
        this(text, Optional.empty());
    }

    /**
     * The same facts for a further cause of a reason. Causes with one remedy share a reason, but each is a problem of
     * its own, so that accepting one never releases another. The name is part of stored acceptances.
     */
    Evidence causedBy(String name) {
        return new Evidence(text, Optional.of(name));
    }

    /** For a new rule. The facts must be ids, numbers, times and the like, whose text form never changes. */
    static Evidence of(Object... facts) {
        return new Evidence(Arrays.toString(facts));
    }

    /** How released versions encoded the facts of their rules. Changing any of this revokes stored acceptances. */
    enum Released {
        VALUE("%s"),
        STUDENT_VALUE("%s[]"),
        VALUE_AND_FACT("%s[%s]"),
        ZONES("%s[%s, %s]"),
        RUN("run %s"),
        SUBMISSIONS("%s submissions"),
        COMMIT("commit %s[]"),
        COMMIT_DATE("dated %s[%s]"),
        RENAME("%s to %s[]"),
        MAXIMUM("%s of %s[]"),
        MANUAL_MAXIMUM("%s of %s manual points[]"),
        ACTION("action %s[%s]"),
        RECOMPUTED("action %s, computed %s then and %s now[]"),
        MEMBER("%s in %s[]"),
        MEMBERS("%s [%s]%s"),
        RECIPIENT("\"%s\" (%s)"),
        EXCUSED_AND_SET("excused and grade[]"),
        LISTED_AGAIN("listed again as %s[%s, %s]"),
        UNKNOWN_DUE("due lists the unknown lab \"%s\"%s"),
        UNKNOWN_STUDENT("students lists the unknown student \"%s\"%s"),
        SEVERAL_STUDENTS("\"%s\" matches several students (%s)"),
        NAMESAKES("%s (who share the %s %s)"),
        ATTEMPT("assay class withdraw '%s' --lab %s --submission %s%s --reason Outdated[]");

        private final String format;

        Released(String format) {
            this.format = format;
        }

        /** Inserting a row above does not change the evidence. */
        Evidence of(Object... facts) {
            return new Evidence(ROW.matcher(format.formatted(facts)).replaceAll(""));
        }
    }

    static Evidence ofLostRepair(Attempt attempt) {
        return of(attempt.work()).causedBy("REPAIR_READ_AGAIN");
    }

    static Evidence attempt(String labId, Attempt attempt) {
        return Released.ATTEMPT.of(
                attempt.student().id().replace("'", "'\\''"),
                labId,
                Submission.abbreviate(attempt.digest()),
                attempt.submittedAt().map(time -> " --submitted-at " + time).orElse(""));
    }

    /** For an attempt that was stored without a course file, and that no submission list has. */
    static Evidence leftOver(String labId, Attempt attempt) {
        return attempt(labId, attempt).causedBy("LEFTOVER_ATTEMPT");
    }

    /** The evidence that each problem about a single attempt has for this one. */
    static List<Map.Entry<ProblemReason, Evidence>> about(String labId, Attempt attempt, List<Push> pushes) {
        List<Map.Entry<ProblemReason, Evidence>> all = new ArrayList<>();
        String digest = attempt.digest();
        String file = attempt.provenance().run().source().name();
        all.add(Map.entry(
                DoubtReason.NOT_TESTED, of(attempt.work(), attempt.repair().map(Decision.Repair::digest))));
        all.add(Map.entry(DoubtReason.DOUBTFUL_COPY, of(attempt.work())));
        all.add(Map.entry(DoubtReason.CHANGED_AFTER_WITHDRAWAL, ofLostRepair(attempt)));
        all.add(Map.entry(DoubtReason.CPU_TIME, of(digest)));
        all.add(Map.entry(DoubtReason.NO_TIME, of(digest)));
        all.add(Map.entry(DoubtReason.LATE_IN_CANVAS, of(digest)));
        all.add(Map.entry(DoubtReason.TRUSTED_METHOD, of(digest)));
        all.add(Map.entry(
                DoubtReason.UNSUPPORTED_CALL, of(digest, attempt.score().testsWithUnsupportedCalls())));
        all.add(Map.entry(DoubtReason.FORBIDDEN_CALL, of(attempt.graded().digest())));
        all.add(Map.entry(ProblemType.WORKSHEET_MISMATCH, of(digest, attempt.storedAt())));
        all.add(Map.entry(ProblemType.OVERWRITTEN_ATTEMPT, leftOver(labId, attempt)));
        all.add(Map.entry(ProblemType.OVERWRITTEN_ATTEMPT, Released.VALUE_AND_FACT.of(file, digest)));
        attempt.submittedAt().ifPresent(time -> {
            all.add(Map.entry(ProblemType.DISTANT_TIME, Released.VALUE_AND_FACT.of(file, time)));
            all.add(Map.entry(DoubtReason.BACKDATED_COMMIT, Released.COMMIT_DATE.of(time, digest)));
        });
        pushes.stream()
                .filter(push -> push.key().equals(attempt.stored().key()))
                .forEach(push -> {
                    all.add(Map.entry(
                            DoubtReason.UNRECORDED_PUSH, Released.COMMIT.of(Submission.abbreviate(push.commit()))));
                    all.add(Map.entry(DoubtReason.LATE_MERGE, of(push.commit())));
                });
        return all;
    }

    static Evidence namesakes(List<Person> people, Identifier shared) {
        String kind = switch (shared.kind()) {
            case EMAIL -> "address";
            case NAME -> "name";
            default -> "id";
        };
        return Released.NAMESAKES.of(
                people.stream().map(Evidence::person).collect(Collectors.joining(" and ")), kind, shared.value());
    }

    static Evidence groups(Person person, List<Membership> rows, String counting) {
        return Released.MEMBERS.of(
                person(person),
                rows.stream()
                        .map(row -> (row.team().isEmpty() ? "none" : row.team()) + " in "
                                + row.place().file())
                        .sorted()
                        .collect(Collectors.joining(" and ")),
                counting);
    }

    private static String person(Person person) {
        return person.student().name().equals(person.id())
                ? person.id()
                : person.id() + " (" + person.student().name() + ")";
    }

    /** A fact for {@link Released}: manual points, and the action that imported them, if any. */
    static String points(Rubric.Row row, Optional<Entry> action) {
        String file = row.place().file();
        return row.item() + " " + row.points().map(StoredScore::points).orElse("empty") + " in " + file
                + action.map(entry -> (file.isEmpty() ? "" : ", ") + "action " + entry.number())
                        .orElse("");
    }

    /** A fact for {@link Released}: the known name that is nearest to an unknown one. */
    static String nearest(String typed, Collection<String> known) {
        return NearName.of(typed, known)
                .map(name -> " (did you mean \"" + name + "\"?)")
                .orElse("");
    }

    /** A fact for {@link Released}: the value of an exception in the course file. */
    static Object rule(Object value) {
        return value instanceof CourseFile.SetGrade grade
                ? "SetGrade[points=" + grade.points() + ", reason=" + grade.reason() + "]"
                : value;
    }
}
