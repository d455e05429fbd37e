package dev.assay.grader.cli.course;

import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.input.io.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells staff how to write the course file for a grade database that was filled without one. The command names no
 * submissions, so the stored attempts keep counting as they are.
 *
 * @param place the value of {@code --store}; empty if the option was not given
 * @param packs the folders of the command's lab packs
 * @param installedLabs the ids of the built-in labs and of those in the packs
 */
record InitAdvice(Ledger ledger, Optional<String> place, List<Path> packs, List<String> installedLabs) {
    /** The command, followed by what it cannot know. */
    String text() {
        List<String> labs = Term.of(ledger, List.of()).labs();
        StringBuilder text = new StringBuilder("run `%s`".formatted(command(labs)));
        if (place.filter(ClassInitCommand::hasPassword).isPresent()) {
            text.append(", with the database's URL in " + StoreOption.VARIABLE);
        }
        for (String lab : labs) {
            GradingSettings settings = GradingSettings.recorded(ledger, lab);
            if (!installedLabs.contains(lab)) {
                text.append(". Add --labs with the pack that has " + lab);
            }
            if (!settings.overrides().isEmpty()) {
                text.append(
                        ". In the course file, set labs.%s.overrides to the file that you graded with".formatted(lab));
            }
        }
        if (labs.stream()
                .anyMatch(lab ->
                        !GradingSettings.recorded(ledger, lab).courseKey().isEmpty())) {
            text.append(". Add --course-key with the file of the key that you graded with");
        }
        return text.toString();
    }

    private String command(List<String> labs) {
        Shell shell = Shell.ofUser();
        List<String> words = new ArrayList<>(List.of("assay class init"));
        place.filter(where -> !ClassInitCommand.hasPassword(where))
                .ifPresent(where -> words.add("--store " + shell.quote(where)));
        ledger.setting("", "policy").ifPresent(file -> words.add("--policy " + shell.quote(file)));
        ledger.setting("", "time zone").ifPresent(zone -> words.add("--time-zone " + shell.quote(zone)));
        packs.forEach(pack -> words.add("--labs " + shell.quote(pack)));
        labs.forEach(lab -> words.add("--lab " + shell.quote(lab)));
        return String.join(" ", words);
    }
}
