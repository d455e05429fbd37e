package dev.assay.grader.cli;

/** Chooses the share of a costly list of cases that a commit runs. `.ci/run` sets ROTATION to the commit's number. */
final class Rotation {
    private Rotation() {}

    /** Whether it is the turn of the case with this index, if each case runs once in {@code period} commits. */
    static boolean includes(int index, int period) {
        return (index + turn()) % period == 0;
    }

    static int turn() {
        return Integer.parseInt(System.getenv().getOrDefault("ROTATION", "0"));
    }
}
