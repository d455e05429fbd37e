package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.update.Gradebook;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class separate}: two ids belong to different students. */
@Command(
        name = "separate",
        description = {
            "Record that two accounts belong to different students.",
            "Use it when Assay has matched, or might match, two accounts because their names, email addresses or"
                    + " spellings are alike."
        },
        footer = "  assay class separate moodle:chat:12 student-1 --reason \"Two students have this name.\"",
        exitCodeList = {
            "0:The accounts are now separate.",
            "1:The accounts are still joined through other links.",
            ExitCode.USAGE_HELP,
            ExitCode.ERROR_HELP
        })
final class ClassSeparateCommand extends LabCommand {
    @Parameters(index = "0", paramLabel = "ONE", description = "One account, as shown in the warning about the match.")
    private String one;

    @Parameters(index = "1", paramLabel = "OTHER", description = "The other account.")
    private String other;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (Gradebook grades = store.openExisting()) {
            Person person = store.person(grades, one, "");
            String first = person.accountNamed(one);
            String second = store.person(grades, other, "").accountNamed(other);
            if (first.equals(second)) {
                throw usage("name two different accounts; %s has: %s"
                        .formatted(
                                person.id(),
                                person.accounts().stream()
                                        .map(account ->
                                                Identifier.parse(account.key()).toString())
                                        .collect(Collectors.joining(", "))));
            }
            GradeEffect effect = new GradeEffect(store, grades);
            long number = grades.history().add(new Decision.Separate(first, second), reason.text());
            effect.print();
            ClassList people = grades.ledger().classList();
            if (people.owner(first).equals(people.owner(second))) {
                store.say(("%s and %s are still joined through other links; find those with `assay class history`"
                                + " and revert them with `assay class undo`")
                        .formatted(one, other));
                return ExitCode.DOES_NOT_HOLD;
            }
            ReasonOption.confirm(terminal, number, "%s and %s are different students".formatted(one, other));
        }
        return ExitCode.HOLDS;
    }
}
