package dev.assay.grader.cli.course;

import dev.assay.grader.course.ClassImport;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.StoreException;
import dev.assay.grader.course.gradebook.CourseFile;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.course.gradebook.Policy;
import dev.assay.grader.course.gradebook.Term;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabManifest;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The course's rules about lateness and attempts, and the final grades that follow from them. */
final class MarksOption {
    private static final String SETTING = "policy";

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            description = "A policy file (see docs/how-to/final-grades.md) with rules for attempts, deadlines, late"
                    + " days and exceptions. It replaces the rules in the course file. If there is no policy file and"
                    + " no course file, the best attempt counts and there is no late penalty.")
    private Path policy;

    /**
     * The final grades in all labs. Free late days are spent over the whole course, so one lab's grades can depend on
     * the labs due before it.
     *
     * @throws ParameterException if the policy cannot be used
     */
    Term term(StoreOption options, ClassStore store) {
        Policy rules = rules(options, store);
        if (!rules.due().isEmpty() || !rules.students().isEmpty()) {
            reportUnknown(options, rules, store.ledger());
        }
        return new Term(
                store.ledger(),
                rules,
                lab -> options.lab(lab).map(CourseFile.LabSettings::testPoints).orElse(LabManifest.MAX_POINTS));
    }

    /**
     * The final grades in one lab, after printing its warnings. A student without a submission has one without points.
     *
     * @throws ParameterException if the lab has none
     */
    List<Mark> of(StoreOption options, ClassStore store, String labId) {
        Term term = term(options, store);
        requireLab(options, term, labId);
        term.warnings(List.of(labId)).forEach(options::say);
        return term.marks(labId);
    }

    /** Ends the command unless a lab has final grades. */
    static void requireLab(StoreOption options, Term term, String labId) {
        if (!term.labs().contains(labId)) {
            throw options.usage("nothing was graded for \"%s\"; the grade database has these labs: %s"
                    .formatted(labId, String.join(", ", term.labs())));
        }
    }

    private Policy rules(StoreOption options, ClassStore store) {
        if (policy == null) {
            if (options.course().isEmpty()) {
                store.history().setting("", SETTING).ifPresent(earlier -> options.say(
                        ("no policy is in effect, but an earlier command used --policy %s; run `assay class init"
                                + " --policy` to apply it to every command")
                                .formatted(earlier)));
            }
            return options.course().map(CourseFile::policy).orElse(Policy.LENIENT);
        }
        try {
            Policy rules = Policy.read(policy, options.course().flatMap(CourseFile::zone));
            remember(options, store);
            return rules;
        } catch (Policy.Unfit unfit) {
            throw options.usage("--policy " + unfit.getMessage());
        }
    }

    private void remember(StoreOption options, ClassStore store) {
        try {
            store.history().record("", SETTING, ClassImport.source(policy));
        } catch (StoreException readOnly) {
            options.say("could not record the policy, so later commands will not warn you if you forget --policy: "
                    + readOnly.getMessage());
        }
    }

    /** A rule for a lab or a student that does not exist has no effect, and may be misspelled. */
    private void reportUnknown(StoreOption options, Policy rules, Ledger ledger) {
        Set<String> labs = new TreeSet<>(ledger.labs());
        labs.addAll(Installation.fromSystemProperties().labFolders().ids());
        Set<String> students = ledger.classList().people().stream().map(Person::id).collect(Collectors.toCollection(TreeSet::new));
        rules.students().keySet().stream().filter(text -> !ledger.classList().find(text, "").isEmpty()).forEach(students::add);
        String source = policy != null ? "--policy " + policy : options.course().orElseThrow().file().toString();
        rules.unknown(labs, students).forEach(one -> options.say(source + ": " + one));
    }
}
