package dev.assay.grader.questions.repair;

import dev.assay.grader.input.io.JsonValue;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The result of testing one student's returned code. */
public sealed interface RepairResult {
    /** What became of a task, from best to worst. Only a repaired one earns points. */
    enum Status {
        REPAIRED,
        PUBLIC_TESTS_ONLY,
        /** The task's own test passes, but not all other public tests that are required. */
        OWN_TEST_ONLY,
        NOT_REPAIRED;

        /** As the table of points shows it. */
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The student's marks.
     *
     * @param tasks in the order of the paper
     * @param changedLines how many lines differ from the planted code, apart from comments and indentation
     */
    record Marked(List<Status> tasks, int changedLines) implements RepairResult {
        /** Copies the list. */
        public Marked {
            tasks = List.copyOf(tasks);
        }

        /** How many tasks have this status. */
        public int count(Status status) {
            return Collections.frequency(tasks, status);
        }
    }

    /**
     * The tests cannot decide the marks, so staff must.
     *
     * @param question what keeps them from it, on one line
     */
    record Undecided(String question) implements RepairResult {}

    /** Reads either kind from an exam's folder. */
    static RepairResult of(JsonValue json) {
        if (json.get("question").ifPresent().isPresent()) {
            return new Undecided(json.get("question").string());
        }
        return new Marked(
                json.get("tasks").list(task -> task.oneOf(Status.values(), Status::name)),
                json.get("changedLines").intValue(0, Integer.MAX_VALUE));
    }
}
