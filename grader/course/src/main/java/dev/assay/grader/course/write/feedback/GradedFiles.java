package dev.assay.grader.course.write.feedback;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.intake.IntakeReport;
import dev.assay.grader.input.intake.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a student which of their files were graded, and what staff have changed in them. */
public final class GradedFiles {
    private static final int CONTEXT_LINES = 2;

    private GradedFiles() {}

    /** The graded files, and what became of the others. */
    public static List<String> sentences(Attempt attempt, ClassStore store) {
        return sentences(attempt.graded().digest(), remarks(attempt).toList(), store);
    }

    /** The same for the sources with this digest, with only these remarks. */
    static List<String> sentences(String graded, List<String> remarks, ClassStore store) {
        List<String> sentences = new ArrayList<>();
        store.submission(graded)
                .ifPresent(sources -> sentences.add("Graded files: "
                        + sources.files().stream().map(SourceFile::path).collect(Collectors.joining(", ")) + "."));
        remarks.forEach(remark -> sentences.add("Upload: " + remark + "."));
        return sentences;
    }

    /** What became of an upload's code; empty if all of it was graded as it was uploaded. */
    public static List<String> remarksAboutCode(Attempt attempt) {
        return remarks(attempt)
                .filter(remark -> !remark.startsWith(IntakeReport.WITHOUT_CODE))
                .toList();
    }

    /** The same, and which classes the attempt lacks although another of the student's attempts has them. */
    static List<String> remarksForStudent(Attempt attempt, List<Attempt> all) {
        List<String> remarks = new ArrayList<>(remarksAboutCode(attempt));
        List<Receipt> others = all.stream()
                .filter(other -> other.stored().wasRead())
                .flatMap(other -> other.receipt().stream())
                .toList();
        List<String> lacking = attempt.receipt().filter(_ -> attempt.repair().isEmpty()).stream()
                .flatMap(receipt -> receipt.unwritten().stream())
                .filter(name ->
                        others.stream().anyMatch(other -> !other.unwritten().contains(name)))
                .toList();
        if (!lacking.isEmpty()) {
            remarks.add("it lacks %s, which another of your uploads has; upload all of your files together"
                    .formatted(String.join(", ", lacking)));
        }
        return remarks;
    }

    private static Stream<String> remarks(Attempt attempt) {
        return attempt.receipt().filter(_ -> attempt.stored().wasRead()).stream()
                .flatMap(receipt -> Stream.concat(receipt.doubts().stream(), receipt.notes().stream()));
    }

    /** The unified diff from the submitted sources to the repaired ones, which are given by their digests. */
    static String diff(String submitted, String repaired, ClassStore store) {
        return diff("submitted/", lines(submitted, store), "repaired/", lines(repaired, store));
    }

    /** A unified diff of two sets of files, whose paths get these prefixes. */
    public static String diff(
            String oldPrefix, Map<String, List<String>> before, String newPrefix, Map<String, List<String>> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .flatMap(path -> {
                    List<String> old = before.getOrDefault(path, List.of());
                    return UnifiedDiffUtils.generateUnifiedDiff(
                            oldPrefix + path,
                            newPrefix + path,
                            old,
                            DiffUtils.diff(old, after.getOrDefault(path, List.of())),
                            CONTEXT_LINES)
                            .stream();
                })
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** The lines of stored sources, by path; empty if none have this digest. */
    public static Map<String, List<String>> lines(String digest, ClassStore store) {
        return store.submission(digest).stream()
                .flatMap(sources -> sources.files().stream())
                .collect(Collectors.toMap(
                        SourceFile::path, file -> file.text().lines().toList()));
    }
}
