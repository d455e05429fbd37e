package dev.assay.grader.cli;

import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Student;
import dev.assay.grader.course.gradebook.Gradebook;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.course.gradebook.Policy;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.report.WorkflowCommands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The course's rules about lateness and attempts, and the marks that follow from them. */
final class MarksOption {
    private static final int SHOWN = 10;
    private static final int MOST_CHARS = 1_000;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "The course's rules: which attempt counts, due dates, late days, exceptions; docs/marks.md "
                    + "has an example. Without it the best attempt counts and nothing is late.")
    private Path policy;

    /**
     * The marks of all labs in a store. Free late days are spent over the whole course, so one lab's marks can depend
     * on those due before it.
     *
     * @throws ParameterException if the policy cannot be used
     */
    List<Mark> of(ClassStore store) {
        Map<String, List<Attempt>> attempts = new TreeMap<>();
        store.labs().forEach(lab -> attempts.put(lab, store.attempts(lab)));
        Policy rules = rules();
        if (policy != null) {
            tellWithoutEffect(rules, store, attempts);
        }
        Map<String, Set<String>> waiting = new TreeMap<>();
        attempts.keySet().forEach(lab -> waiting.put(lab, store.waiting(lab)));
        waiting.forEach((lab, students) -> tell(
                students, "%s: %d students have a submission that is not graded yet; `assay class grade` goes on"
                        .formatted(lab, students.size())));
        return new Gradebook(rules).marks(store.students(), attempts).stream()
                .map(mark -> waiting.get(mark.labId()).contains(mark.student().id()) ? mark.waiting() : mark)
                .toList();
    }

    private Policy rules() {
        try {
            return policy == null ? Policy.LENIENT : Policy.read(policy);
        } catch (Policy.Unfit unfit) {
            throw new ParameterException(spec.commandLine(), "--policy " + unfit.getMessage());
        }
    }

    /** Rules for labs and students that nobody knows, and due dates for submissions of which nobody knows the time. */
    private void tellWithoutEffect(Policy rules, ClassStore store, Map<String, List<Attempt>> attempts) {
        Set<String> labs = new TreeSet<>(attempts.keySet());
        labs.addAll(Installation.fromSystemProperties().labFolders().ids());
        List<String> students = store.students().stream().map(Student::id).toList();
        rules.unknown(labs, students).forEach(one -> say("--policy %s: %s".formatted(policy, one)));
        attempts.forEach((lab, all) -> {
            if (rules.due().containsKey(lab)) {
                Set<String> untimed = new TreeSet<>();
                all.stream().filter(one -> one.submittedAt().isEmpty()).forEach(one -> untimed.add(one.student().id()));
                tell(untimed, ("%s: %d students have a submission without a time, which is never late; a roster with the"
                        + " columns student, path, submitted_at brings times").formatted(lab, untimed.size()));
            }
        });
    }

    private void tell(Set<String> students, String sentence) {
        if (!students.isEmpty()) {
            String more = students.size() > SHOWN ? ", ..." : "";
            say(sentence + ": " + String.join(", ", students.stream().sorted().limit(SHOWN).toList()) + more);
        }
    }

    private void say(String text) {
        spec.commandLine().getErr().println("assay: " + WorkflowCommands.inert(PrintableText.line(text, MOST_CHARS)));
    }

    /** The marks of one lab; somebody who has handed in nothing has one without points. */
    List<Mark> of(ClassStore store, String labId) {
        List<Mark> marks = of(store).stream().filter(mark -> mark.labId().equals(labId)).toList();
        if (marks.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "nothing was graded for \"%s\"; the store has: %s"
                            .formatted(labId, String.join(", ", store.labs())));
        }
        return marks;
    }
}
