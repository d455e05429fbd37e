package dev.assay.grader.cli.student;

import dev.assay.grader.explore.Branch;
import dev.assay.grader.explore.PlayFile;
import dev.assay.grader.explore.PlayRefused;
import dev.assay.grader.explore.PlayRunner;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.trace.MalformedTrace;
import dev.assay.grader.trace.TraceFile;
import dev.assay.grader.trace.TraceJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** A file that a play begins from: a saved play, or the trace of a public test. */
sealed interface PlaySource {
    /** Its lab, with the public tests only. */
    Lab lab();

    /** What is played. */
    Branch branch(PlayRunner runner) throws IOException;

    /**
     * Checks that a project does not belong to another lab, which would otherwise look like a compile error.
     *
     * @throws ParameterException if it does
     */
    default void requireSameLab(String project, LabFolders labFolders, CommandSpec command) throws IOException {
        String id = lab().manifest().id();
        if (new LabGuess(labFolders).of(project) instanceof LabGuess.Answer.Found(String other) && !other.equals(id)) {
            throw new ParameterException(
                    command.commandLine(),
                    ("the file was recorded in the lab %s, but %s is a project of the lab %s; give the folder of your"
                            + " %s project")
                            .formatted(id, project.equals(".") ? "this folder" : project, other, id));
        }
    }

    /** What {@code assay explore} has saved. */
    record Saved(Lab lab, PlayFile play) implements PlaySource {
        @Override
        public Branch branch(PlayRunner runner) {
            return play.branch();
        }
    }

    /** What a check or a grading has recorded. */
    record Recorded(Lab lab, TraceFile trace) implements PlaySource {
        @Override
        public Branch branch(PlayRunner runner) throws IOException {
            return Branch.ofFailure(trace.test().id(), trace.run().replay().orElseThrow(), runner);
        }
    }

    /**
     * Reads one.
     *
     * @throws ParameterException if nothing can be played from it here
     */
    static PlaySource read(Path file, LabFolders labFolders, CommandSpec command) {
        Function<String, ParameterException> usage =
                why -> new ParameterException(command.commandLine(), file + " " + why);
        try {
            byte[] bytes = Files.readAllBytes(file);
            if (PlayFile.isOne(bytes)) {
                PlayFile play = PlayFile.read(bytes);
                return new Saved(
                        lab(labFolders, play.labId(), play.labVersion(), play.branch().start().test(), usage), play);
            }
            TraceFile trace = TraceJson.read(bytes);
            Lab lab = lab(labFolders, trace.lab().id(), trace.lab().version(), trace.test().id(), usage);
            if (trace.run().replay().isEmpty()) {
                throw usage.apply("does not contain the data needed to rerun it; `assay replay --steps` prints its"
                        + " steps");
            }
            return new Recorded(lab, trace);
        } catch (IOException e) {
            throw usage.apply("cannot be read; give a file written by `assay check` or `assay explore`");
        } catch (MalformedTrace | PlayRefused e) {
            throw usage.apply("is neither a trace nor a saved explore session: " + e.getMessage());
        }
    }

    private static Lab lab(
            LabFolders labFolders, String id, String version, String test, Function<String, ParameterException> usage) {
        Lab whole = labFolders.lab(id);
        boolean isStress = whole.manifest().guidance().stress().stream().anyMatch(one -> one.id().equals(test));
        Lab lab = isStress ? whole.withStressTests() : whole.withPublicTests();
        if (!test.isEmpty() && lab.manifest().test(test).isEmpty()) {
            throw usage.apply("was recorded in %s, which is not a public test of %s; only public tests can be explored"
                    .formatted(test, id));
        }
        // Moves in a playground name what they mean; the numbers of a test's acts hold for one version only.
        if (!test.isEmpty() && !lab.manifest().version().equals(version)) {
            throw usage.apply(
                    "was recorded with version %s of %s, but version %s is installed; record it again"
                            .formatted(version, id, lab.manifest().version()));
        }
        return lab;
    }
}
