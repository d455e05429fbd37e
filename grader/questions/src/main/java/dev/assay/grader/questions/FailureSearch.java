package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.lab.LabManifest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Looks for the first test that a program fails. */
final class FailureSearch {
    private FailureSearch() {}

    /**
     * The first failure: a public test's before a hidden one's, then in the lab's order. Hidden tests without points do
     * not count.
     *
     * @param passed ids of tests that need not be run
     * @param failure runs a test, and gives its outcome if it fails; is called by several threads
     * @param atOnce by how many, at least 1; the result does not depend on it
     */
    static Optional<Outcome> first(
            LabManifest lab, Set<String> passed, Function<LabManifest.Test, Optional<Outcome>> failure, int atOnce) {
        List<LabManifest.Test> open = lab.tests().stream()
                .filter(test -> !passed.contains(test.id()) && (!test.isHidden() || test.points() > 0))
                .sorted(Comparator.comparing(LabManifest.Test::isHidden))
                .toList();
        AtomicInteger firstFailed = new AtomicInteger(open.size());
        List<Optional<Outcome>> all = Parallel.map(IntStream.range(0, open.size()).boxed().toList(), atOnce, at -> {
            Optional<Outcome> found = at > firstFailed.get() ? Optional.empty() : failure.apply(open.get(at));
            found.ifPresent(_ -> firstFailed.accumulateAndGet(at, Math::min));
            return found;
        });
        return all.stream().flatMap(Optional::stream).findFirst();
    }
}
