package dev.assay.grader.reports;

/** What a report shows most prominently: in its title, as its large number, and in the first line of its summary. */
public sealed interface Headline permits FinalGrade, Headline.TestScore, Headline.NoGrade {
    /** For a report that says nothing about a final grade, such as one for a group. */
    record TestScore() implements Headline {}

    /**
     * The student has no final grade. The test score must not take its place.
     *
     * @param state a few words that say why, such as "excused"
     */
    record NoGrade(String state) implements Headline {}
}
