package dev.assay.grader.cli.course;

import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.write.CellChoices;
import dev.assay.grader.course.write.CellChoices.Choice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code class export --into} that choose between Assay's grade and a value from the platform. */
final class CellOptions {
    /** Follows the list of values that need a choice. */
    static final String REMEDY = "the file keeps values that Assay did not write. Export again with --keep STUDENT or"
            + " --replace STUDENT for each, or with --keep-all or --replace-all. Assay remembers your choice.";

    @Option(
            names = "--keep",
            paramLabel = "STUDENT",
            description = "Keep this student's value that Assay did not write, until it or Assay's grade changes."
                    + " Repeat the option for several students.")
    private List<String> kept = List.of();

    @Option(
            names = "--replace",
            paramLabel = "STUDENT",
            description = "Replace this student's value with Assay's grade. Repeat the option for several students.")
    private List<String> replaced = List.of();

    @Option(names = "--keep-all", description = "Keep all such values.")
    private boolean keepsAll;

    @Option(
            names = "--replace-all",
            description = "Replace all such values that you have not chosen to keep. This never replaces an excusal,"
                    + " or writes a 0 for missing or ungradable work.")
    private boolean replacesAll;

    boolean isGiven() {
        return keepsAll || replacesAll || !kept.isEmpty() || !replaced.isEmpty();
    }

    /**
     * @param labId empty if the export is not about one lab
     * @throws picocli.CommandLine.ParameterException if a student is unknown, or the options contradict each other
     */
    CellChoices choices(StoreOption store, Gradebook grades, String labId) {
        if (keepsAll && replacesAll) {
            throw store.usage("--keep-all cannot be combined with --replace-all; remove one of them");
        }
        Map<String, Choice> byStudent = new HashMap<>();
        kept.forEach(text -> byStudent.put(store.person(grades, text, labId).id(), Choice.KEEP));
        for (String text : replaced) {
            if (byStudent.put(store.person(grades, text, labId).id(), Choice.REPLACE) == Choice.KEEP) {
                throw store.usage("both --keep and --replace name %s; remove one of them".formatted(text));
            }
        }
        Choice forOthers = keepsAll ? Choice.KEEP : Choice.REPLACE;
        return new CellChoices(byStudent, keepsAll || replacesAll ? Optional.of(forOthers) : Optional.empty());
    }
}
