package dev.assay.grader.input.lab;

import java.util.List;

/**
 * A lab is not put together as it should be: its author has to mend it before anything can be graded with it. Every
 * problem names the file, the thing in it, and the way out.
 */
public final class InvalidLab extends RuntimeException {
    private static final String NO_SOLUTION = "the lab has no reference solution, which its tests are compiled against."
            + " Restore the pack's folder solutions. To give students a pack without it, use `assay publish practice`.";

    private static final long serialVersionUID = 1;

    private final transient List<String> problems;
    private final boolean stopsOnlyPublishing;

    /**
     * @param problems what is wrong, one sentence each, at least one
     */
    public InvalidLab(List<String> problems) {
        this(problems, false);
    }

    private InvalidLab(List<String> problems, boolean stopsOnlyPublishing) {
        super(String.join("\n", problems));
        this.stopsOnlyPublishing = stopsOnlyPublishing;
        this.problems = List.copyOf(problems);
    }

    /** What is wrong, one sentence each, in the order of the manifest; at least one. */
    public List<String> problems() {
        return problems;
    }

    /** The problem of a lab that can be graded, but that students must not get as it is. */
    public static InvalidLab unpublishable(String problem) {
        return new InvalidLab(List.of(problem), true);
    }

    /** Whether it is such a problem. */
    public boolean stopsOnlyPublishing() {
        return stopsOnlyPublishing;
    }

    /** The problem of a JUnit lab whose solution was removed from its pack. */
    public static InvalidLab withoutSolution() {
        return new InvalidLab(List.of(NO_SOLUTION));
    }

    /** Whether it has that problem. A build stores its problems as text. */
    public boolean lacksSolution() {
        return problems().contains(NO_SOLUTION);
    }
}
