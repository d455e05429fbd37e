package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.serving.Invitations;
import dev.assay.grader.course.serving.Members;
import dev.assay.grader.course.serving.ServerAddress;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.GitIgnore;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import java.io.IOException;
import java.net.URI;
import java.time.InstantSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class invite}: writes the personal links with which people sign in to the course's server. */
@Command(
        name = "invite",
        description = {
            "Write personal sign-in links for `assay serve` to a file for mail merge.",
            "The file has the columns student, name, email and link, and only you can read it. Everyone on the class"
                    + " list and in `server.staff` gets one link. Running the command again adds only newcomers, and"
                    + " keeps the file's rows. A student's link works until it is replaced, and a staff link"
                    + " works once."
        },
        footer = {"  assay class invite --out links.csv", "  assay class invite --student student-1 --out new-link.csv"
        })
final class ClassInviteCommand extends LabCommand {
    @Mixin
    private StoreOption store;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "The CSV file to create or extend.")
    private OutputFile out;

    @Option(
            names = "--student",
            paramLabel = "ID",
            description = "Give one student or member of staff a new link. Their earlier links, sessions and tokens"
                    + " stop working.")
    private String student;

    @Override
    public Integer call() throws IOException {
        CourseFile course = store.requireCourse();
        try (Gradebook book = store.openForSignIn()) {
            Members members = new Members(book.ledger());
            URI server = new ServerAddress(book.store()).of(course.server());
            Invitations invitations = new Invitations(book.store(), members, server, InstantSource.system());
            Invitations.Result result = student == null
                    ? invitations.inviteNewcomers(out.path())
                    : invitations.replace(members.named(student), out.path());
            terminal.out().println(PrintableText.line(summary(result), Integer.MAX_VALUE));
            if (result.deadRows() > 0) {
                store.say("%s still has %s whose link was replaced, or whose owner has left the course"
                        .formatted(out, Wording.count(result.deadRows(), "row")));
            }
            if (course.classLists().isEmpty()) {
                store.say("the course file names no class list, and only the students on one can sign in");
            }
            if (course.server().url().isEmpty() && !result.invited().isEmpty()) {
                store.say("the course file has no server.url, so the links lead to %s and work only on this machine"
                        .formatted(server));
            }
            GitIgnore.addFile(course, out.path(), store::say);
            return ExitCode.HOLDS;
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage() + "; choose another file with --out");
        }
    }

    private String summary(Invitations.Result result) {
        if (student != null) {
            return "wrote a new link for %s to %s; their earlier links, sessions and tokens no longer work"
                    .formatted(result.invited().getFirst().id(), out);
        }
        return result.invited().isEmpty()
                ? "there is nobody new to invite; replace a lost link with --student"
                : "wrote %s to %s".formatted(Wording.count(result.invited().size(), "new link"), out);
    }
}
