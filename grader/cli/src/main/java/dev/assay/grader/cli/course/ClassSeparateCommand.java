package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.Action;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.people.Identifier;
import dev.assay.grader.course.people.Person;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class separate}: two ids belong to different students. */
@Command(
        name = "separate",
        description = {"Keeps two accounts apart that were matched, or could be, by name, address or spelling."},
        footer = {"  assay class separate moodle:chat:12 ada --reason \"Two students have this name.\""})
final class ClassSeparateCommand extends AssayCommand {
    @Parameters(index = "0", paramLabel = "ONE", description = "An account, as the warning about the match names it.")
    private String one;

    @Parameters(index = "1", paramLabel = "OTHER", description = "The other account.")
    private String other;

    @Mixin
    private ReasonOption reason;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            Person person = store.person(grades, one, "");
            String first = StoreOption.account(person, one);
            String second = StoreOption.account(store.person(grades, other, ""), other);
            if (first.equals(second)) {
                throw usage("name two different accounts; %s has: %s"
                        .formatted(
                                person.id(),
                                person.accounts().stream()
                                        .map(account ->
                                                Identifier.parse(account.key()).toString())
                                        .collect(Collectors.joining(", "))));
            }
            long number = grades.history().add(Action.of(Action.Kind.SEPARATE, first, second, reason.text()));
            ClassList people = grades.ledger().classList();
            if (people.owner(first).equals(people.owner(second))) {
                store.say(("%s and %s are still joined through other links; undo those in `assay class" + " history`")
                        .formatted(one, other));
                return ExitCode.DOES_NOT_HOLD;
            }
            ReasonOption.confirm(terminal, number, "%s and %s are different students".formatted(one, other));
        }
        return ExitCode.HOLDS;
    }
}
