package dev.assay.grader.course.github;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.github.SimulatedGitHub.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** No grade depends on when the runs happen, or on which of them fail. */
@Tag("slow")
class RunOrderPropertyTest {
    /** Fixed, so that CI gives the same result twice. Change it to search elsewhere. */
    private static final String SEED = "-2158768862098920270";

    enum Change {
        WEAK,
        GOOD,
        README,
        TEMPLATE,
        STAFF,
        FORCE_BACK,
        OTHER_BRANCH,
        MERGE,
        SQUASH,
        EDIT
    }

    enum Run {
        NONE,
        CLEAN,
        FAILED_DOWNLOAD,
        FAILED_ACTIVITY,
        FAILED_LISTING,
        UNLISTED,
        DELAYED_RECORD,
        DELAYED_EARLIER_RECORD
    }

    record Step(int hours, Change change, Run run) {}

    @Provide
    Arbitrary<List<Step>> terms() {
        return Combinators.combine(Arbitraries.of(1, 20, 50), Arbitraries.of(Change.class), Arbitraries.of(Run.class))
                .as(Step::new)
                .list()
                .ofMinSize(2)
                .ofMaxSize(7);
    }

    @Property(tries = 60, seed = SEED)
    void anyOrderOfRunsAndFailuresEndsLikeOneCleanRun(@ForAll("terms") List<Step> steps, @ForAll boolean isLast)
            throws Exception {
        try (TemporaryFolder one = new TemporaryFolder();
                TemporaryFolder other = new TemporaryFolder();
                GitHubCourse term = new GitHubCourse(one.folder(), "file", new SimulatedGitHub());
                GitHubCourse clean = new GitHubCourse(other.folder(), "file", term.github)) {
            term.configure(isLast ? "last" : "best", "");
            clean.configure(isLast ? "last" : "best", "");
            play(term, steps);

            assertTrue(term.run());
            assertTrue(clean.run());

            assertEquals(attempts(clean), attempts(term));
            assertEquals(clean.grades(), term.grades());
            assertEquals(clean.problems(), term.problems());
        }
    }

    @Property(tries = 40, seed = SEED)
    void aLostRecordNeverLowersAGradeWithoutAProblem(@ForAll("terms") List<Step> steps, @ForAll byte lost)
            throws Exception {
        try (TemporaryFolder one = new TemporaryFolder();
                TemporaryFolder other = new TemporaryFolder();
                GitHubCourse term = new GitHubCourse(one.folder(), "file", new SimulatedGitHub());
                GitHubCourse late = new GitHubCourse(other.folder(), "file", term.github)) {
            term.configure("best", "");
            late.configure("best", "");
            Repository ada = play(
                    term,
                    steps.stream()
                            .filter(step -> step.change() != Change.STAFF)
                            .map(step -> new Step(step.hours(), step.change(), Run.NONE))
                            .toList());
            term.run();
            ada.activity.remove(Math.floorMod(lost, ada.activity.size()));

            late.run();

            assertTrue(
                    late.grades().equals(term.grades()) || late.grades().contains("ada=withheld"),
                    late.grades() + " for " + term.grades());
        }
    }

    @Property(tries = 40, seed = SEED)
    void aLateEditNeverRemovesADoubt(@ForAll("terms") List<Step> steps, @ForAll boolean isLast) throws Exception {
        try (TemporaryFolder one = new TemporaryFolder();
                GitHubCourse term = new GitHubCourse(one.folder(), "file", new SimulatedGitHub())) {
            term.configure(isLast ? "last" : "best", "");
            Repository ada = play(
                    term,
                    steps.stream()
                            .map(step -> new Step(step.hours(), step.change(), Run.NONE))
                            .toList());
            term.run();
            List<ProblemReason> doubts = new ArrayList<>(term.problems());
            doubts.retainAll(List.of(DoubtReason.STAFF_SUBMISSION, DoubtReason.LATE_MERGE));

            term.at(Math.max(1, steps.stream().mapToInt(Step::hours).sum() - 58));
            List.copyOf(ada.branches.keySet()).forEach(branch -> edit(term.github, ada, branch));
            term.run();

            // Another reason may take over, such as the edited branch.
            assertTrue(
                    doubts.isEmpty() || term.grades().startsWith("ada=withheld"), term.problems() + " after " + doubts);
        }
    }

    @Property(tries = 20, seed = SEED)
    void workThatWasMergedOnTimeRaisesNoDoubt(
            @ForAll("terms") List<Step> steps, @ForAll boolean isSquash, @ForAll boolean isDeleted) throws Exception {
        try (TemporaryFolder one = new TemporaryFolder();
                GitHubCourse term = new GitHubCourse(one.folder(), "file", new SimulatedGitHub())) {
            Repository ada = play(
                    term,
                    steps.stream()
                            .map(step -> new Step(1, step.change(), step.run()))
                            .toList());
            merge(ada, isSquash);
            if (isDeleted) {
                ada.branches.remove("draft");
            }
            term.at(12);
            ada.push("ada", "main", "finished-100");
            term.run();

            assertEquals(List.of(), term.problems());
            assertEquals("ada=90 bo=-", term.grades());
        }
    }

    private static void merge(Repository ada, boolean isSquash) {
        if (!ada.branches.containsKey("draft")) {
            ada.push("ada", "draft", "draft-70");
        }
        ada.merge("ada", "draft", "merged" + ada.activity.size() + "-80", isSquash);
    }

    /** Changes the sources, but not their score. */
    private static void edit(SimulatedGitHub github, Repository ada, String branch) {
        ada.push("ada", branch, "edited-" + github.sources.get(ada.branches.get(branch)));
    }

    private static List<String> attempts(GitHubCourse term) {
        return term.course.book.ledger().attempts("kv").stream()
                .map(one -> one.digest() + one.submittedAt())
                .toList();
    }

    private static Repository play(GitHubCourse term, List<Step> steps) throws Exception {
        SimulatedGitHub github = term.github;
        Repository ada = github.create("kv-ada", "template-0");
        List<String> commits = new ArrayList<>(List.of(ada.branches.get("main")));
        int hours = -60;
        for (Step step : steps) {
            hours += step.hours();
            term.at(hours);
            switch (step.change()) {
                case WEAK -> ada.push("ada", "main", "work-50");
                case GOOD -> ada.push("ada", "main", "work-100");
                case README -> ada.push("ada", "main", github.sources.get(commits.getLast()));
                case TEMPLATE -> ada.push("ada", "main", "template-0");
                case STAFF -> ada.push("teacher", "main", "review-100");
                case FORCE_BACK -> ada.move("ada", "main", commits.get(Math.max(0, commits.size() - 2)));
                case OTHER_BRANCH -> ada.push("ada", "draft", "draft" + commits.size() + "-70");
                case MERGE, SQUASH -> merge(ada, step.change() == Change.SQUASH);
                case EDIT -> edit(github, ada, "main");
            }
            commits.add(ada.branches.get("main"));
            run(term, ada, step.run(), commits.getLast());
        }
        term.at(hours + 1);
        return ada;
    }

    private static void run(GitHubCourse term, Repository ada, Run run, String head) throws Exception {
        SimulatedGitHub github = term.github;
        List<Map<String, Object>> records = List.copyOf(ada.activity);
        switch (run) {
            case NONE, CLEAN -> {}
            case FAILED_DOWNLOAD ->
                github.fault = request -> request.contains("fetch") && request.contains(head) ? "500" : "";
            case FAILED_ACTIVITY -> github.fault = request -> request.contains("/activity") ? "500" : "";
            case FAILED_LISTING -> github.fault = request -> request.contains("orgs/") ? "502" : "";
            case UNLISTED -> github.repositories.remove(ada.name);
            case DELAYED_RECORD -> ada.activity.removeLast();
            case DELAYED_EARLIER_RECORD -> ada.activity.remove(records.size() - 2);
        }
        if (run != Run.NONE) {
            term.run();
        }
        github.fault = _ -> "";
        github.repositories.put(ada.name, ada);
        ada.activity.clear();
        ada.activity.addAll(records);
    }
}
