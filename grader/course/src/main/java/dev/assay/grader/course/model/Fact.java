package dev.assay.grader.course.model;

import java.util.List;

/**
 * Something that a download, roster or class list says about an account. Facts belong to the run that read them. The
 * latest run that has not been withdrawn decides, except for aliases, which accumulate.
 *
 * @param account the account's key
 * @param value empty if the source says that there is none
 */
public record Fact(String account, Kind kind, String value) {

    /** {@linkplain Identifier#bounded Bounds} the account. */
    public Fact {
        account = Identifier.bounded(account);
    }

    /** What a fact is about. The names are stored. */
    public enum Kind {
        /** The student's name. Every account in a run has this fact. */
        NAME,
        EMAIL,
        /** Another identifier of the same student. */
        ALIAS,
        /** The account is a row of a class list. */
        LISTED,
        /** A cell of a class list's section column, which may name several sections. */
        SECTION,
        /** The student's group in this lab. The platform has already given its submission to each member. */
        GROUP,
        /** The key of a group's account whose submissions count for this student. */
        GROUP_ACCOUNT,
        /** The name of a group in which every member's submissions count for all members. */
        TEAM,
        /** The number of the row that states the team. */
        TEAM_PLACE,
        /** Why a row that may be about this student was not used, or may mean something else. */
        DOUBTFUL_ROW,
        /** An entry of a download that was not read, and may be anyone's work. Its account only numbers it. */
        SKIPPED_ENTRY,
        /** The platform's deadline for this student, as an ISO instant. */
        DEADLINE,
        /** The same, if the platform shows it to be the student's own extension. */
        EXTENSION,
        /** The {@link Receipt} for one of the account's uploads. */
        RECEIPT,
        /** A line for each {@link CloneFinding} in the student's clones. */
        UNMERGED_BRANCHES,
        /** A {@link PlatformStatus}. */
        STATUS,
        /** "true" if this student's times have no known time zone and are stored as if they were UTC. */
        LOCAL_CLOCK
    }

    /** The facts that introduce a student whose id is the key of an account. */
    public static List<Fact> of(Student student) {
        Fact name = new Fact(student.id(), Kind.NAME, student.name().equals(student.id()) ? "" : student.name());
        return student.email().isEmpty()
                ? List.of(name)
                : List.of(name, new Fact(student.id(), Kind.EMAIL, student.email()));
    }
}
