package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.convert.Backups;
import dev.assay.grader.course.decide.GradeEffect;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Mentions;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.TableFile;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class erase}: deletes a student's data. */
@Command(
        name = "erase",
        description = {
            "Permanently delete a student's data.",
            "It deletes the student's ids, submissions, scores, corrections and history from the grade database. This"
                    + " cannot be undone.",
            "Source files are kept only if another student submitted the same ones. Your reason stays in the history,"
                    + " so do not name the student in it. The command refuses while a match of two accounts is"
                    + " unconfirmed, and lists what it could not remove."
        },
        footer = "  assay class erase student-1 --reason \"Deletion request of 3 November.\"")
final class ClassEraseCommand extends LabCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, email address or name.")
    private String student;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.openExisting()) {
            Person person = store.person(grades, student, "");
            requireSettled(grades.ledger(), person);
            String why = reason.text();
            store.say("erasing these accounts: "
                    + person.accounts().stream()
                            .map(one -> Identifier.parse(one.key()).toString())
                            .collect(Collectors.joining(", ")));
            Mentions mentions = new Mentions(person, grades.ledger().classList());
            var watch = new GradeEffect.Watch(grades, store.installedLabs(), Set.of());
            List<String> remains = grades.erase(person, why);
            remains.forEach(kept -> store.say("not removed: " + kept));
            for (Path backup : Backups.of(store.place())) {
                store.say("not removed: %s, the backup from before a conversion; delete it".formatted(backup));
            }
            new EffectLines(watch.effect(List.of()), false).all().forEach(store::say);
            if (store.course().isPresent()) {
                listFiles(store.course().get(), mentions);
            }
            store.say(
                    "in other students' records, only the ids and the full name were replaced, and only if no other student has them");
            terminal.out()
                    .println(PrintableText.line(person.student().label(), Integer.MAX_VALUE)
                            + " was erased from the grade database"
                            + (remains.isEmpty() ? "" : ", except for what is listed as not removed"));
            store.say(
                    "class lists, downloads, exports, feedback, repairs, quizzes, exams, dispute archives and backups were not changed;"
                            + " remove the student from those too");
        }
        return ExitCode.HOLDS;
    }

    private void requireSettled(Ledger ledger, Person person) {
        ledger.classList().notices().stream()
                .filter(notice -> notice.isJoined() && notice.people().contains(person))
                .findFirst()
                .ifPresent(notice -> {
                    throw usage(
                            ("nothing was erased, because this match is not confirmed: %s. Confirm it with `assay class link`, or"
                                            + " undo it with `assay class separate`")
                                    .formatted(Wording.oneLine(notice.subject())));
                });
        for (String lab : ledger.labs()) {
            if (ledger.group(lab, person).isPresent()
                    && ledger.ungraded(lab, person.id()).stream().anyMatch(Submission::isReceived)) {
                throw usage(
                        "nothing was erased, because the student's group has work in %s that is not graded yet; grade it first"
                                .formatted(lab));
            }
        }
    }

    private void listFiles(CourseFile course, Mentions mentions) throws IOException {
        Set<Path> files = new TreeSet<>(course.classLists());
        files.add(course.file());
        course.labs()
                .values()
                .forEach(lab -> Stream.of(
                                lab.groups(),
                                lab.rubric(),
                                lab.submissions(),
                                lab.worksheet().stream().toList())
                        .forEach(files::addAll));
        for (Path file : files.stream()
                .map(path -> TableFile.of(path).file())
                .distinct()
                .filter(Files::exists)
                .toList()) {
            boolean isText = file.equals(course.file())
                    || (DelimitedTable.isNamedLikeOne(file)
                            && !TableFile.of(file).isWorkbook());
            Optional<TextFile> text = isText
                    ? Optional.of(TextFile.decode(TextFile.bytes(file))).filter(TextFile::isIntact)
                    : Optional.empty();
            if (text.isEmpty() || mentions.areIn(text.get().text())) {
                store.say("not removed: %s %s the student, who is imported again when it changes"
                        .formatted(file, text.isPresent() ? "still names" : "may still contain"));
            }
        }
    }
}
