package dev.assay.grader.server;

import dev.assay.grader.course.serving.Member;
import java.util.Set;

/** Who may call a route. A role only opens the route; the course decides which objects a member may see there. */
enum Role {
    /** A visitor who has not signed in, and every member too. */
    ANYONE,
    STUDENT,
    MARKER,
    INSTRUCTOR;

    static final Set<Role> PUBLIC = Set.of(ANYONE);
    static final Set<Role> MEMBERS = Set.of(STUDENT, MARKER, INSTRUCTOR);
    static final Set<Role> STUDENTS = Set.of(STUDENT);
    static final Set<Role> STAFF = Set.of(MARKER, INSTRUCTOR);
    static final Set<Role> INSTRUCTORS = Set.of(INSTRUCTOR);

    /** Students, and instructors, whose own uploads are trials. */
    static final Set<Role> UPLOADERS = Set.of(STUDENT, INSTRUCTOR);

    static Role of(Member member) {
        return switch (member) {
            case Member.Student _ -> STUDENT;
            case Member.Staff staff -> staff.isInstructor() ? INSTRUCTOR : MARKER;
        };
    }
}
