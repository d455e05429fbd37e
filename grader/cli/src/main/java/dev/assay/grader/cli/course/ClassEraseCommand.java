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
            "Deletes a student's ids, submissions, grades, corrections and history from the"
                    + " store. This cannot be undone.",
            "Sources stay only if another student submitted the same ones. The reason stays in"
                    + " the history, so it should not name the student."
        },
        footer = {"  assay class erase ada --reason \"Deletion request of 3 November.\""})
final class ClassEraseCommand extends AssayCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, address or name.")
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
                            + " is erased from the store");
            store.say("class lists, downloads, exports, feedback and backups are not changed; remove the"
                    + " student there too");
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
