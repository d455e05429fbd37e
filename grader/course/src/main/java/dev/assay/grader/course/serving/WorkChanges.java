package dev.assay.grader.course.serving;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.write.DesignAnswer;
import dev.assay.grader.course.write.feedback.GradedFiles;
import dev.assay.grader.input.io.Sha256;
import dev.assay.grader.input.lab.TextFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The difference between the work that was marked and the work that counts. */
record WorkChanges(MarkedWork marked, MarkedWork counting, ClassStore store) {
    private static final Pattern TEXT = Pattern.compile("(?is).*\\.(md|txt|tex)");

    /** A unified diff of the sources and the design answer. A picture or another document is one line. */
    String diff() {
        return GradedFiles.diff("marked/", files(marked), "counting/", files(counting));
    }

    private Map<String, List<String>> files(MarkedWork work) {
        Map<String, List<String>> files = new HashMap<>(GradedFiles.lines(work.sources(), store));
        DesignAnswer.joined(work.design(), store)
                .files()
                .forEach((path, bytes) -> files.put(
                        path,
                        TEXT.matcher(path).matches()
                                ? TextFile.decode(bytes).text().lines().toList()
                                : List.of("%d bytes, SHA-256 %s".formatted(bytes.length, Sha256.hex(bytes)))));
        return files;
    }

    /**
     * Moves a comment to where its line is now, or to the start of what has replaced that line. If the file is gone, the
     * comment is on the whole work, and names its former place.
     */
    LineComment moved(LineComment comment) {
        if (comment.path().isEmpty() || marked.sources().equals(counting.sources())) {
            return comment;
        }
        List<String> before = GradedFiles.lines(marked.sources(), store).getOrDefault(comment.path(), List.of());
        List<String> after = GradedFiles.lines(counting.sources(), store).get(comment.path());
        if (after == null) {
            return new LineComment("", 0, "On %s of an earlier attempt: %s".formatted(comment.place(), comment.text()));
        }
        int old = comment.line() - 1;
        int index = old;
        for (AbstractDelta<String> change : DiffUtils.diff(before, after).getDeltas()) {
            int start = change.getSource().getPosition();
            int end = start + change.getSource().size();
            if (old >= start) {
                Chunk<String> target = change.getTarget();
                index = target.getPosition() + (old < end ? 0 : target.size() + old - end);
            }
        }
        return new LineComment(comment.path(), Math.clamp(index + 1L, 1, Math.max(1, after.size())), comment.text());
    }
}
