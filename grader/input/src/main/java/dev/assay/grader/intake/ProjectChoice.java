package dev.assay.grader.intake;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the project to grade: of those that have the lab's package, the one nearest to the top, unless another one
 * continues it. Every other project of the lab is reported.
 */
final class ProjectChoice {
    private static final Comparator<Project> NEAREST_FIRST = Comparator.comparing(
                    (Project project) -> !project.archive().isEmpty())
            .thenComparing(project -> Project.isNamedLikeCopy(project.archive()))
            .thenComparing(project -> project.root().isEmpty())
            .thenComparingLong(
                    project -> project.root().chars().filter(c -> c == '/').count())
            .thenComparing(project -> Project.isNamedLikeCopy(project.root()));

    private ProjectChoice() {}

    /**
     * Chooses.
     *
     * @param projects at least one
     * @param notes receives a warning for each project of the lab that is not chosen
     * @throws Rejected if two different projects have an equal claim
     */
    static Project of(List<Project> projects, String studentPackage, IntakeLimits limits, List<Diagnostic> notes)
            throws Rejected {
        boolean hasLab = projects.stream().anyMatch(Project::isOfLab);
        List<Project> candidates = projects.stream()
                .filter(project -> project.isOfLab() || !hasLab)
                .sorted(NEAREST_FIRST)
                .toList();
        Project chosen = candidates.getFirst();
        for (Project other : candidates) {
            chosen = other.continues(chosen) ? other : chosen;
        }
        List<Project> others = new ArrayList<>(candidates);
        others.remove(chosen);
        for (Project other : others) {
            boolean isRival = haveEqualClaim(chosen, other) && !chosen.continues(other);
            if (isRival && !hasLab) {
                throw Rejected.ungradable(
                        "the submission has no sources %s, only other projects (%s, %s); add the project for this lab"
                                .formatted(
                                        studentPackage.isEmpty() ? "of this lab" : "in package " + studentPackage,
                                        chosen.shown(),
                                        other.shown()));
            }
            if (!hasLab || haveSameSources(chosen, other, limits)) {
                continue;
            }
            if (isRival) {
                throw Rejected.ungradable("the submission contains several projects (%s, %s); submit only one of them"
                        .formatted(chosen.shown(), other.shown()));
            }
            // Without a lab, any stray source would count as a project.
            if (!studentPackage.isEmpty() || !other.root().isEmpty()) {
                notes.add(Diagnostic.warning(
                        "",
                        ("the sources in %s were graded, and those in %s were ignored; delete the copy that should not"
                                        + " be graded")
                                .formatted(chosen.shown(), other.shown())));
            }
        }
        return chosen;
    }

    /** How deep a project is inside its archive says nothing about which of two archives is meant. */
    private static boolean haveEqualClaim(Project chosen, Project other) {
        boolean areTwoArchives = !chosen.archive().isEmpty()
                && !other.archive().isEmpty()
                && !chosen.archive().equals(other.archive());
        return areTwoArchives
                ? Project.isNamedLikeCopy(chosen.archive()) || !Project.isNamedLikeCopy(other.archive())
                : NEAREST_FIRST.compare(chosen, other) == 0;
    }

    private static boolean haveSameSources(Project one, Project other, IntakeLimits limits) {
        List<Project.Source> ours = one.labSources();
        List<Project.Source> theirs = other.labSources();
        if (ours.size() != theirs.size() || ours.size() > limits.sources()) {
            return false;
        }
        for (int i = 0; i < ours.size(); i++) {
            Optional<byte[]> our = SourceSearch.peek(one.tree(), ours.get(i).entry(), limits);
            Optional<byte[]> their =
                    SourceSearch.peek(other.tree(), theirs.get(i).entry(), limits);
            if (!ours.get(i).path().equals(theirs.get(i).path())
                    || our.isEmpty()
                    || !Arrays.equals(our.get(), their.orElse(null))) {
                return false;
            }
        }
        return true;
    }
}
