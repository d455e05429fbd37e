package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayReady;
import dev.assay.exam.protocol.PlayView;
import java.util.List;

/**
 * All that the page shows; it gets this as JSON after every action.
 *
 * @param revision grows whenever something changes
 * @param title the lab's
 * @param lab what it offers
 * @param branches all that are kept
 * @param branch which of them is shown
 * @param turns its moves, those after the present step too
 * @param view the present step
 * @param isOfTest whether the branch begins in a test and not in the lab's playground
 * @param before the state one step earlier, to mark what has changed
 * @param rows which rows of the diagram the view has
 * @param searchedRuns how many runs of a search from the present step have passed
 * @param comparison null unless two runs are compared
 * @param notice what is to be said about the last action; may be empty
 * @param codeProblems why the code that was saved last cannot run; empty if it can
 */
record PageState(
        long revision,
        String title,
        PlayReady lab,
        List<Listed> branches,
        int branch,
        List<Branch.Turn> turns,
        PlayView view,
        boolean isOfTest,
        Before before,
        PlayOrder.Rows rows,
        int searchedRuns,
        Comparison comparison,
        String notice,
        String codeProblems) {
    /** A branch, and how many moves it has. */
    record Listed(String name, int steps) {}

    /** The parts of the previous step's view that the page compares with. */
    record Before(List<PlayView.Party> parties, List<PlayView.Log> logs) {}

    /** Two runs, side by side. */
    record Comparison(String sentence, Side left, Side right) {}

    /**
     * One of two runs.
     *
     * @param moves those that the other does not have
     * @param view the step that is compared
     * @param verdict what the whole run ends with
     */
    record Side(String name, List<String> moves, PlayView view, String verdict) {
        Side(String name, List<String> moves, PlayView view, PlayView end) {
            this(name, moves, view, end.run().rule().isEmpty()
                    ? "No rule was violated."
                    : "Fails at step %d: %s".formatted(end.lastStep(), end.run().message()));
        }
    }
}
