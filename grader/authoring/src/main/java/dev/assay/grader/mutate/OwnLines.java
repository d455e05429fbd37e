package dev.assay.grader.mutate;

import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which lines of a submission its author has written: those that are left when as many lines as possible are found in
 * the skeleton, in its order. Blanks around a line do not count.
 */
final class OwnLines {
    private final Map<String, BitSet> own = new HashMap<>();

    OwnLines(SubmittedSources submission, SubmittedSources skeleton) {
        Map<String, List<String>> given = new HashMap<>();
        skeleton.files().forEach(file -> given.put(file.path(), lines(file)));
        for (SourceFile file : submission.files()) {
            own.put(file.path(), own(lines(file), given.getOrDefault(file.path(), List.of())));
        }
    }

    /** Whether a mutant changes a line of the author's. */
    boolean areTouchedBy(Mutant mutant) {
        int next = own.get(mutant.file()).nextSetBit(mutant.line());
        return next >= 0 && next <= mutant.line() + mutant.before().chars().filter(c -> c == '\n').count();
    }

    private static List<String> lines(SourceFile file) {
        return file.text().lines().map(String::strip).toList();
    }

    /** The lines, counted from 1, that are no part of the longest common subsequence. */
    private static BitSet own(List<String> written, List<String> given) {
        int[][] common = new int[written.size() + 1][given.size() + 1];
        for (int i = written.size() - 1; i >= 0; i--) {
            for (int k = given.size() - 1; k >= 0; k--) {
                common[i][k] = written.get(i).equals(given.get(k))
                        ? common[i + 1][k + 1] + 1
                        : Math.max(common[i + 1][k], common[i][k + 1]);
            }
        }
        BitSet own = new BitSet();
        int k = 0;
        for (int i = 0; i < written.size(); i++) {
            while (k < given.size() && !written.get(i).equals(given.get(k)) && common[i][k + 1] == common[i][k]) {
                k++;
            }
            if (k < given.size() && written.get(i).equals(given.get(k))) {
                k++;
            } else {
                own.set(i + 1);
            }
        }
        return own;
    }
}
