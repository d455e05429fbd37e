package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.people.Identifier;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.intake.PrintableText;
import java.io.IOException;
import java.util.Comparator;
import java.util.regex.Pattern;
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
                    + " so do not name the student in it."
        },
        footer = "  assay class erase student-1 --reason \"Deletion request of 3 November.\"")
final class ClassEraseCommand extends AssayCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, email address or name.")
    private String student;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            Person person = store.person(grades, student, "");
            grades.erase(person, anonymous(reason.text(), person));
            terminal.out()
                    .println(PrintableText.line(person.student().label(), Integer.MAX_VALUE)
                            + " was erased from the grade database");
            store.say("class lists, downloads, exports, feedback and backups were not changed; remove the student"
                    + " from those too");
        }
        return ExitCode.HOLDS;
    }

    private static String anonymous(String reason, Person person) {
        String names = Stream.concat(
                        person.identifiers().stream().map(Identifier::value),
                        Stream.of(person.student().name()))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return reason.replaceAll("(?iU)(?<!\\w)(?:" + names + ")(?!\\w)", "[student]");
    }
}
