package dev.assay.grader.cli;

import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * {@code raft-election} with only a few of its tests, for system tests that are not about that lab. Overrides turn the
 * others off, so nothing has to be built, and the lab's start-up cache and warm test processes still apply.
 * {@link StudentProject} makes the submissions.
 *
 * @param tests the ids of the tests that remain
 */
record SmallLab(List<String> tests) {
    static final String ID = "raft-election";

    /** The cheapest choice: a public test, and two hidden ones of 50 points each. */
    static final SmallLab CHEAPEST = of("P1", "A1", "A7");

    /** Public and hidden tests of a single server, of clusters, of crash points and of a stress workload. */
    static final SmallLab VARIED = of("P4", "P8", "A6", "B1", "C1", "D2", "E5");

    static SmallLab of(String... tests) {
        return new SmallLab(List.of(tests));
    }

    /** A submission that fails A7, and so gets 50 points in {@link #CHEAPEST}. */
    static StudentProject halfCorrect(Path folder) throws IOException {
        return StudentProject.in(folder)
                .edited("ctx.random().nextLong(ELECTION_MIN_MS, ELECTION_MAX_MS)", "ELECTION_MIN_MS");
    }

    /** Writes {@code overrides.json} into a folder, and returns its path for {@code --overrides}. */
    String writeOverrides(Path folder) throws IOException {
        return Files.writeString(folder.resolve("overrides.json"), overrides().json())
                .toString();
    }

    /** Replaces the whole lab in a {@linkplain Program#copyTo copy of the program}, which then also trains on less. */
    void installIn(Path home) throws IOException {
        Files.writeString(
                home.resolve("labs/" + ID + "/lab.json"), overrides().manifest().json());
    }

    private Overrides overrides() {
        LabManifest whole =
                Installation.fromSystemProperties().labFolders().lab(ID).manifest();
        TreeSet<String> off =
                whole.tests().stream().map(LabManifest.Test::id).collect(Collectors.toCollection(TreeSet::new));
        if (!off.containsAll(tests)) {
            throw new IllegalArgumentException("%s lacks one of the tests %s".formatted(ID, tests));
        }
        tests.forEach(off::remove);
        return new Overrides(whole, new TreeMap<>(), off);
    }
}
