package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.serving.Member;
import dev.assay.grader.course.serving.Members;
import dev.assay.grader.course.serving.SignIns;
import dev.assay.grader.course.update.Gradebook;
import java.io.IOException;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class token}: prints a token with which a script submits as one student. */
@Command(
        name = "token",
        description = {
            "Print a new token with which `./assay submit` or a CI pipeline uploads as a student.",
            "Only the token goes to standard output, and it cannot be shown again. The student can revoke it on the"
                    + " server's page of tokens, and `assay class invite --student` revokes all of theirs."
        },
        footer = "  assay class token student-1")
final class ClassTokenCommand extends LabCommand {
    @Mixin
    private StoreOption store;

    @Parameters(
            paramLabel = "STUDENT",
            description = "The student's id, email address or name. An instructor's token uploads trials.")
    private String student;

    @Override
    public Integer call() throws IOException {
        try (Gradebook book = store.openForSignIn()) {
            Member owner = new Members(book.ledger()).named(student);
            if (owner instanceof Member.Staff staff && !staff.isInstructor()) {
                throw usage("%s is a marker, and only students and instructors can upload".formatted(owner.id()));
            }
            SignIns signIns = new SignIns(book.store(), InstantSource.system());
            terminal.out().println(signIns.createToken(owner.key(), "Created by the course's staff"));
            return ExitCode.HOLDS;
        }
    }
}
