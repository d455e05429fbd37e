package dev.assay.grader.explore;

import dev.assay.exam.protocol.PlayOrder;
import dev.assay.exam.protocol.PlayView;
import dev.assay.grader.explore.PageState.Comparison;
import dev.assay.grader.explore.PageState.Side;
import dev.assay.grader.input.io.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;

/**
 * What one player has before them: branches, and a step of one of them. No state of a run is kept. Whatever is shown is
 * what comes of running the moves up to it again, on the present code. Safe for use by several threads.
 */
public final class PlaySession implements AutoCloseable {
    private static final int MOST_NAME_CHARS = 60;
    private static final int VIEWS_KEPT = 8;
    /** The page repeats the action, so that it can show progress and stop. */
    private static final int RUNS_PER_SEARCH_ACTION = 10;

    /** Keeps plays. */
    public interface Saver {
        /** Writes one, and says where the play is, and where its test. */
        List<Path> save(SavedSession session) throws IOException;
    }

    private final String title;
    private final Saver saver;
    private final List<Branch> branches = new ArrayList<>();
    /** A step is shown beside the one before it, which has usually just been shown. */
    private final LinkedHashMap<PlayOrder, PlayView> views = new LinkedHashMap<>();
    private PlayRunner runner;
    private int current;
    private int step;
    private int rowsBack;
    private boolean showsAllRows;
    private String filter = "";
    private int searchedRuns;
    /** Written under the lock. Read without it, so that the page does not take a long run for a lost connection. */
    private volatile long revision;
    private Comparison comparison;
    private String notice = "";
    private String codeProblems = "";

    /** A session without a branch yet, see {@link #open}. It closes its runner. */
    public PlaySession(String title, PlayRunner runner, Saver saver) {
        this.title = title;
        this.runner = runner;
        this.saver = saver;
    }

    /**
     * Adds a branch, and goes to a step of it, or to an earlier one that breaks a rule.
     *
     * @throws PlayRefused if it begins in a playground and the lab has none
     * @throws IOException as {@link PlayRunner#run} does
     */
    public synchronized void open(Branch branch, int at) throws PlayRefused, IOException {
        requireStart(branch);
        step = view(branch, at).lastStep();
        if (!branches.contains(branch)) {
            branches.add(branch.named(unused(branch.name())));
            current = branches.size() - 1;
        } else {
            current = branches.indexOf(branch);
        }
    }

    /**
     * Adds the branches of a saved session, and goes to a step of the one that was on screen. The page's notice names
     * the branches that run differently on the present code.
     *
     * @throws PlayRefused as {@link #open} does
     * @throws IOException as {@link PlayRunner#run} does
     */
    public synchronized void restore(SavedSession saved, int at) throws PlayRefused, IOException {
        List<String> differences = new ArrayList<>();
        current = branches.size() + saved.shown();
        for (SavedSession.Run run : saved.runs()) {
            requireStart(run.branch());
            branches.add(run.branch().named(unused(run.branch().name())));
            run.outcome().parting(PlayOutcome.of(view(run.branch().whole()))).ifPresent(first ->
                    differences.add("\"%s\" from step %d on".formatted(branches.getLast().name(), first)));
        }
        step = view(branch(), at).lastStep();
        changed(null, differences.isEmpty() ? "" : "This session runs differently than when it was saved: branch %s."
                .formatted(String.join(", branch ", differences)));
    }

    private void requireStart(Branch branch) throws PlayRefused {
        if (branch.start().test().isEmpty() && !runner.ready().hasPlayground()) {
            throw new PlayRefused("the lab \"%s\" has no cluster and no services to explore".formatted(title));
        }
    }

    /** Does what the page asks for. What is refused changes nothing. */
    synchronized PageState act(String action, String text, int number) throws PlayRefused, IOException {
        if (action.equals("look")) {
            return state();
        }
        Comparison compared = null;
        String said = "";
        switch (action) {
            case "move" -> said = move(Branch.turn(text.strip(), ""));
            case "go" -> {
                view(branch(), number - 1); // it is needed too, and from there one step forward is cheap
                step = view(branch(), number).lastStep();
            }
            case "branch" -> open(branch(number), Branch.MOST_MOVES);
            case "fresh" -> open(Branch.fresh(), 0);
            case "scenario" -> open(Branch.ofScenario(runner.ready(), text), 0);
            case "rename" -> rename(text.strip());
            case "compare" -> compared = compare(branch(), branch(number));
            case "save" -> said = save();
            case "search" -> said = search();
            case "rows" -> {}
            case "unfold" -> showsAllRows = number != 0;
            case "filter" -> filter = text.strip();
            default -> throw new PlayRefused("There is no such action.");
        }
        changed(compared, said);
        rowsBack = action.equals("rows") ? Math.max(0, number) : 0;
        searchedRuns = action.equals("search") ? searchedRuns : 0;
        return state();
    }

    private void changed(Comparison compared, String said) {
        comparison = compared;
        notice = said;
        revision++;
    }

    long revision() {
        return revision;
    }

    private PageState state() throws IOException {
        PlayView before = view(branch(), step - 1);
        return new PageState(
                revision,
                title,
                runner.ready(),
                branches.stream().map(one -> new PageState.Listed(one.name(), one.turns().size())).toList(),
                current,
                branch().turns(),
                view(branch().upTo(step, rows(rowsBack), PlayOrder.Search.NONE)),
                !branch().start().test().isEmpty(),
                new PageState.Before(before.parties(), before.logs()),
                rows(rowsBack),
                searchedRuns,
                comparison,
                notice,
                codeProblems);
    }

    private PlayView view(Branch branch, int at) throws IOException {
        return view(branch.upTo(Math.clamp(at, 0, branch.turns().size()), rows(0), PlayOrder.Search.NONE));
    }

    private PlayOrder.Rows rows(int back) {
        return new PlayOrder.Rows(back, showsAllRows, filter);
    }

    private PlayView view(PlayOrder order) throws IOException {
        PlayView known = views.get(order);
        PlayView view = known == null ? runner.run(order) : known;
        views.putLast(order, view);
        if (views.size() > VIEWS_KEPT) {
            views.pollFirstEntry();
        }
        return view;
    }

    // ------------------------------------------------------------------------------------------------------- branches

    private Branch branch() {
        return branches.get(current);
    }

    private Branch branch(int number) throws PlayRefused {
        if (number < 0 || number >= branches.size()) {
            throw new PlayRefused("There is no such branch.");
        }
        return branches.get(number);
    }

    private String move(Branch.Turn turn) throws PlayRefused, IOException {
        if (step == Branch.MOST_MOVES) {
            throw new PlayRefused("A session can have at most 10,000 moves.");
        }
        Branch old = branch();
        Branch longer = old.continuedAt(step, List.of(turn));
        PlayView view = view(longer, step + 1);
        if (view.lastStep() <= step) {
            throw new PlayRefused("A rule violation ends the session. Go back a step to try something else.");
        }
        if (!view.steps().getLast().refusal().isEmpty()) {
            throw new PlayRefused(view.steps().getLast().refusal());
        }
        if (step == old.turns().size()) {
            branches.set(current, longer);
        } else if (!old.turns().get(step).move().equals(turn.move())) {
            open(longer, step + 1);
            return "Started a new branch. The branch \"%s\" is unchanged.".formatted(old.name());
        }
        step++;
        return "";
    }

    /** Tries the next runs of a search. A failure becomes a new branch, which is shown at its last step. */
    private String search() throws PlayRefused, IOException {
        if (!view(branch(), step).run().rule().isEmpty()) {
            throw new PlayRefused("This step already violates a rule. Go back a step to search from there.");
        }
        PlayOrder.Search runs = new PlayOrder.Search(searchedRuns, RUNS_PER_SEARCH_ACTION);
        List<Branch.Turn> found = new ArrayList<>();
        for (String move : runner.run(branch().upTo(step, rows(0), runs)).found()) {
            found.add(Branch.turn(move, ""));
        }
        if (found.isEmpty()) {
            searchedRuns += RUNS_PER_SEARCH_ACTION;
            return "";
        }
        if (step + found.size() > Branch.MOST_MOVES) {
            throw new PlayRefused("The failure that was found needs more than the 10,000 moves of a session.");
        }
        int from = step;
        open(branch().continuedAt(from, found).named("failure"), Branch.MOST_MOVES);
        searchedRuns = 0;
        return "Found a failure %d %s after step %d. It is the new branch \"%s\"."
                .formatted(step - from, step - from == 1 ? "move" : "moves", from, branch().name());
    }

    private String unused(String name) {
        String candidate = name;
        for (int number = 2; isTaken(candidate); number++) {
            candidate = name.replaceFirst(" [0-9]+$", "") + " " + number;
        }
        return candidate;
    }

    private boolean isTaken(String name) {
        return branches.stream().anyMatch(one -> one.name().equals(name));
    }

    private void rename(String name) throws PlayRefused {
        if (name.isEmpty() || name.length() > MOST_NAME_CHARS || (isTaken(name) && !name.equals(branch().name()))) {
            throw new PlayRefused("A branch name must be unique and 1 to 60 characters long.");
        }
        branches.set(current, branch().named(name));
    }

    private Comparison compare(Branch one, Branch other) throws IOException {
        int mismatch = Arrays.mismatch(one.moves().toArray(), other.moves().toArray());
        int shared = !one.start().equals(other.start()) ? 0 : mismatch < 0 ? one.turns().size() : mismatch;
        String start =
                shared == 0 ? "The branches have no moves in common." : "The branches are the same up to step " + shared + ".";
        return new Comparison(start + " Their final states are compared below.", end(one, shared), end(other, shared));
    }

    private Side end(Branch branch, int shared) throws IOException {
        PlayView end = view(branch, Branch.MOST_MOVES);
        return new Side(branch.name(), branch.moves().subList(shared, branch.turns().size()), end, end);
    }

    private String save() throws PlayRefused, IOException {
        List<SavedSession.Run> runs = new ArrayList<>();
        for (Branch branch : branches) {
            runs.add(new SavedSession.Run(branch, PlayOutcome.of(view(branch.whole()))));
        }
        try {
            List<Path> files = saver.save(new SavedSession(runs, current, step));
            return ("Saved %s and your position as %s. The branch \"%s\" is also the JUnit test %s. To keep the test,"
                    + " move it to src/test/java/plays. To reopen the session, run: assay explore %s")
                    .formatted(runs.size() == 1 ? "1 branch" : runs.size() + " branches", files.getFirst(),
                            branch().name(), files.getLast(), Shell.ofUser().quote(files.getFirst()));
        } catch (IOException e) {
            throw new PlayRefused("The session could not be saved: " + e);
        }
    }

    // ------------------------------------------------------------------------------------------------------- new code

    /**
     * Runs the present branch on new code, and goes to the first step that differs. The session closes the runner.
     *
     * @return what has come of it, in a sentence
     * @throws IOException as {@link PlayRunner#run} does; the old code then stays
     */
    public synchronized String codeChanged(PlayRunner next) throws IOException {
        try {
            PlayView was = view(branch().whole());
            PlayView is = next.run(branch().whole());
            OptionalInt parting = PlayOutcome.of(was).parting(PlayOutcome.of(is));
            if (parting.isEmpty()) {
                changed(null, "With the new code, this session runs exactly as before.");
            } else {
                int at = parting.getAsInt();
                changed(new Comparison(
                        "With the new code, this session diverges at step %d.".formatted(at),
                        new Side("Old code", List.of(), view(branch(), at), was),
                        new Side("New code", List.of(), next.run(branch().upTo(at, rows(0), PlayOrder.Search.NONE)),
                                is)), "");
                step = at;
            }
        } catch (IOException e) {
            next.close();
            throw e;
        }
        runner.close();
        runner = next;
        views.clear();
        rowsBack = 0;
        searchedRuns = 0;
        codeProblems = "";
        return comparison == null ? notice : comparison.sentence();
    }

    /** Shows why new code cannot run. The old code stays. */
    public synchronized void codeCannotRun(String problems) {
        codeProblems = problems;
        changed(null, "");
    }

    @Override
    public synchronized void close() {
        runner.close();
    }
}
