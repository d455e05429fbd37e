package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.io.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a decision about an attempt does not apply to the upload that has followed it. */
public record EndedDecisions(Gradebook book, String labId) {
    private static final int MAX_NAMES_CHARS = 200;

    /** A sentence for each such upload that has been graded since {@code before}. */
    public List<String> since(Ledger before) {
        List<String> sentences = new ArrayList<>();
        Ledger now = book.ledger();
        before.submissions(labId).forEach((student, earlier) -> {
            for (Attempt next : now.submissions(labId).getOrDefault(student, List.of())) {
                if (next.receipt().isEmpty() || earlier.stream().anyMatch(one -> isSame(one, next))) {
                    continue;
                }
                Attempt replaced = earlier.reversed().stream()
                        .filter(one -> one.origin().equals(next.origin()))
                        .findFirst()
                        .orElse(earlier.getLast());
                List<String> ended = decisions(replaced);
                ended.removeAll(decisions(next));
                if (!ended.isEmpty()) {
                    sentences.add("%s: %s has a new attempt without the earlier %s, because %s"
                            .formatted(
                                    labId, next.student().label(), String.join(" and ", ended), cause(replaced, next)));
                }
            }
        });
        return sentences;
    }

    private static boolean isSame(Attempt one, Attempt other) {
        return one.digest().equals(other.digest()) && one.upload().equals(other.upload());
    }

    private static List<String> decisions(Attempt attempt) {
        List<String> names = new ArrayList<>();
        attempt.withdrawal().ifPresent(_ -> names.add("withdrawal"));
        attempt.retiming().ifPresent(_ -> names.add("change of time"));
        attempt.repair().ifPresent(_ -> names.add("repair"));
        attempt.corrections().stream()
                .map(one -> one.isFloor() ? "kept score" : "correction")
                .distinct()
                .forEach(names::add);
        return names;
    }

    private String cause(Attempt old, Attempt next) {
        Map<String, String> before = files(old);
        Map<String, String> after = files(next);
        String changed = Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .distinct()
                .sorted()
                .map(name -> name
                        + (!before.containsKey(name)
                                ? " was added"
                                : after.containsKey(name) ? " changed" : " was removed"))
                .collect(Collectors.joining(", "));
        return changed.isEmpty()
                ? PrintableText.line(next.origin(), MAX_NAMES_CHARS) + " is another upload"
                : PrintableText.line(changed, MAX_NAMES_CHARS);
    }

    /** The digests of the graded sources, spare copies and doubtful files, by name. */
    private Map<String, String> files(Attempt attempt) {
        Map<String, String> files = new HashMap<>();
        book.store().leftOutFiles().of(attempt).forEach((name, bytes) -> files.put(name, Sha256.hex(bytes)));
        book.store()
                .submission(attempt.digest())
                .ifPresent(sources -> sources.files().forEach(file -> files.put(file.path(), file.digest())));
        return files;
    }
}
