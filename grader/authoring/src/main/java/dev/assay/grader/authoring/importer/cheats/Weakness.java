package dev.assay.grader.authoring.importer.cheats;

import java.util.Optional;
import java.util.Set;

/**
 * Why a program that computes nothing earns too many points in a lab.
 *
 * @param percent its share of the points for the students' work, rounded
 * @param message says why, and what the instructor can do
 * @param methods the students' methods that those tests call or trust, as {@code Type.name}
 */
public record Weakness(long percent, String message, Set<String> methods) {
    /** Copies the set. */
    public Weakness {
        methods = Set.copyOf(methods);
    }

    /** Whether a lab had no weakness before, or one that spared students fewer methods. */
    public boolean isNewSince(Optional<Weakness> earlier) {
        return earlier.filter(old -> old.methods.containsAll(methods)).isEmpty();
    }
}
