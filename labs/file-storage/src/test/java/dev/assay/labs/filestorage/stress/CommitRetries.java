package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every failure of a commit, followed by every failure of its retries, while the only user changes the file again. */
@Part(id = Part.STRESS, title = "Stress")
final class CommitRetries {
    private static final String PATH = "doc";
    private static final String ABSENT = "absent";
    private static final List<Fault> FAILURES = List.of(
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.CrashBefore(),
            new Fault.CrashAfter());
    private static final List<Contents> CHANGES = List.of(
            new Contents(ABSENT, "A", "B"),
            new Contents(ABSENT, "A", ABSENT),
            new Contents("A", "B", "B"),
            new Contents("A", "B", "C"),
            new Contents("A", "B", "A"),
            new Contents("A", "B", ABSENT),
            new Contents("A", ABSENT, "A"));

    /** The file before the commit, in the commit, and after the user's next action. */
    private record Contents(String base, String sent, String last) {}

    @Test
    @Check(id = "X16", title = "A commit and its retries fail in different ways while the user changes the file")
    void pairs(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Contents contents : CHANGES) {
                for (Fault first : FAILURES) {
                    for (Fault retry : FAILURES) {
                        Explorer.tryOne(schedule, () -> new Scene(solution, schedule, contents, first, retry).run());
                    }
                }
            }
        });
    }

    private static final class Scene implements Faults {
        private final Household household;
        private final Contents contents;
        private final Fault first;
        private final Fault retry;
        private String shown = ABSENT;
        private boolean isFailing;
        private int commits;

        Scene(FileStorageSolution solution, Schedule schedule, Contents contents, Fault first, Fault retry) {
            this.contents = contents;
            this.first = first;
            this.retry = retry;
            World world = new World(Office.setup(solution, schedule).withFaults(this));
            household = new Household(solution, solution, world, schedule, 1, Latency.NONE);
        }

        @Override
        public Fault at(PortCall call) {
            if (!isFailing || !call.operation().startsWith("commit")) {
                return NONE;
            }
            change(contents.last());
            commits++;
            // The failures are limited, because an engine may retry within one sync until it gets an answer.
            return commits == 1 ? first : commits <= 25 ? retry : NONE;
        }

        void run() {
            try {
                change(contents.base());
                household.syncAll(1);
                change(contents.sent());
                isFailing = true;
                household.syncAll(2);
                isFailing = false;
                household.syncAll(4);
                household.requireConverged();
                household.requireNoCopies();
                Require.about(PATH)
                        .matches(
                                "J3",
                                "A file that only one user changed did not end up as that user had left it.",
                                "The hashes of the files",
                                shown.equals(ABSENT) ? Map.of() : Map.of(PATH, Cloud.DIGEST.sha256(Cloud.bytes(shown))),
                                household.cloud().tree());
            } catch (Violation violation) {
                throw violation.during(
                        "a commit and its retry both failed",
                        "the file went from " + contents.base() + " to " + contents.sent() + " to " + contents.last()
                                + "; " + Fault.kinds(household.world().injectedFaults()));
            }
        }

        private void change(String content) {
            if (content.equals(ABSENT)) {
                household.remove(0, PATH);
            } else if (!content.equals(shown)) {
                household.save(0, PATH, content, "edit " + content);
            }
            shown = content;
        }
    }
}
