package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.WorkToMark;
import dev.assay.grader.input.io.Sha256;
import java.util.regex.Pattern;

/** Writes and reads the addresses of the staff's pages. */
final class StaffPaths {
    /** Servers and proxies refuse or rewrite segments with slashes, percent signs or only dots. */
    private static final Pattern PLAIN = Pattern.compile("\\w[\\w@.-]*");

    private StaffPaths() {}

    static String marking(String labId) {
        return "/marking/" + Visit.encoded(labId);
    }

    static String marking(Mark mark) {
        return marking(mark.labId()) + "/" + segment(mark.student().id());
    }

    static String staff(String labId) {
        return "/staff/labs/" + Visit.encoded(labId);
    }

    static String grade(Mark mark) {
        return staff(mark.labId()) + "/students/" + segment(mark.student().id());
    }

    private static String segment(String studentId) {
        return PLAIN.matcher(studentId).matches()
                ? studentId
                : "~" + Sha256.hex(studentId.getBytes(UTF_8)).substring(0, 32);
    }

    /** Who has signed in, on a route for staff. */
    static Member.Staff reader(Visit visit) {
        return (Member.Staff) visit.member();
    }

    /** The path's assignment, if the visitor marks it. */
    static String lab(Visit visit) {
        if (!visit.course().marking().mayMark(reader(visit), visit.path("lab"))) {
            throw Rejection.notFound();
        }
        return visit.path("lab");
    }

    /** The work of the path's student, if the visitor may mark it. */
    static WorkToMark work(Visit visit) {
        String wanted = visit.path("student");
        String id = !wanted.startsWith("~")
                ? wanted
                : visit.view().ledger().classList().people().stream()
                        .map(Person::id)
                        .filter(one -> segment(one).equals(wanted))
                        .findFirst()
                        .orElseThrow(Rejection::notFound);
        return visit.course()
                .marking()
                .student(reader(visit), visit.path("lab"), id)
                .orElseThrow(Rejection::notFound);
    }
}
