package dev.assay.grader.authoring.importer.trial;

import dev.assay.grader.authoring.importer.description.Field;
import dev.assay.grader.authoring.importer.description.ProjectDescription;
import dev.assay.grader.authoring.importer.files.Notes;
import dev.assay.grader.bytecode.admit.Admission;
import dev.assay.grader.bytecode.admit.AdmissionCheck;
import dev.assay.grader.bytecode.admit.Refusal;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.ClassReferences;
import dev.assay.grader.input.junit.JdkNames;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The JDK classes that an instructor allows beyond the allow-list, and those that a solution would need. */
public record JdkAccess(RuntimeChoice.Tried tried, Installation program, Compiler compiler) {
    private static final String RISK_OF_ALL =
            "a student could then forge a result or read hidden tests, as under `mvn test`";
    private static final String RISK = "a student might forge a result or read hidden tests through them";

    /** Throws {@link InvalidLab} if the description allows classes in a runtime that does not permit that. */
    public static void check(ProjectDescription description, LabManifest start) {
        Optional<JUnitRuntime> fixed = description
                .one(Field.RUNTIME)
                .or(() -> Optional.of(start.setup().runtime())
                        .filter(_ -> !start.tests().isEmpty()));
        if (!description.all(Field.ALLOW).isEmpty()
                && fixed.isPresent()
                && !Capability.UNMODIFIED_LIBRARIES.isOf(fixed)) {
            throw new InvalidLab(
                    List.of(
                            "--allow needs --runtime standard, because Assay cannot count the instructions of further classes"));
        }
    }

    /** What a lab risks by allowing JDK classes; empty if it allows none. */
    public static Optional<String> warning(JUnitSetup setup) {
        if (setup.allowsAll()) {
            return Optional.of("`libraryClasses` in lab.json allows all classes, and " + RISK_OF_ALL);
        }
        if (setup.allowsRoutines()) {
            return Optional.of("`libraryClasses` in lab.json allows the database's routines, and " + RISK_OF_ALL);
        }
        return setup.libraryClasses().stream()
                .filter(JdkNames::has)
                .reduce((first, second) -> first + ", " + second)
                .map(names -> !setup.has(Capability.UNMODIFIED_LIBRARIES)
                        ? "`libraryClasses` in lab.json names JDK classes, which only the standard runtime can allow: "
                                + names
                        : "`libraryClasses` in lab.json allows these JDK classes, so %s: %s".formatted(RISK, names));
    }

    /**
     * Runs the tests that the allow-list has stopped without that list, and observes which forbidden lines they reach.
     *
     * @param notes gets the failures that the allow-list has concealed
     * @return the complete options for the next import; empty if allowing classes would not help
     */
    public Optional<String> advice(Function<ExaminationRequest, ExaminationResult> examine, Notes notes) {
        Candidate candidate = tried.candidate();
        Compiled.Classes solution = candidate.compile(program, compiler);
        var refusals = AdmissionCheck.of(candidate.lab, program, compiler).refusalsAllowing(solution);
        LineProbes probes = new LineProbes(refusals.apply(Set.of()));
        Lab open = candidate.allowingAll();
        Admission admission =
                AdmissionCheck.of(open, program, compiler).admit(probes.addTo(solution, candidate.build.libraries()));
        if (!(admission instanceof Admission.Admitted admitted)) {
            return Optional.empty();
        }
        List<Test> helped = tried.stoppedByAllowList();
        Predicate<Refusal> isReached = _ -> true;
        // Without a comparison run there may be no sandbox, so nothing runs that the instructor has not allowed.
        if (tried.plain().isPresent()) {
            ReferenceRun run = ReferenceRun.of(
                    open,
                    helped,
                    _ -> false,
                    Candidate.asReference(admitted),
                    new Repeats(examine, tried.plain().get(), _ -> true).afterRefusal());
            List<String> concealed = run.failures().entrySet().stream()
                    .map(failure -> failure.getKey().method() + ": " + tried.explanation(failure.getValue()))
                    .toList();
            if (!concealed.isEmpty()) {
                notes.addCause("These tests also fail if all classes are allowed:\n" + Notes.lines(concealed));
            }
            Map<Test, Outcome> passes = run.passes();
            helped = List.copyOf(passes.keySet());
            isReached = place -> probes.isReached(place, passes.values());
        }
        return helped.isEmpty() ? Optional.empty() : Optional.of(offer(helped, needed(solution, refusals, isReached)));
    }

    /** The fewest JDK classes that make all reached lines legal, and their related ones; empty if no classes do that. */
    private Set<String> needed(
            Compiled.Classes solution, Function<Set<String>, List<Refusal>> refusals, Predicate<Refusal> isReached) {
        List<String> named = solution.bytes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .distinct()
                .flatMap(name -> JdkNames.classNamed(name.replace('/', '.')).stream())
                .flatMap(JdkAccess::withSupertypes)
                .map(type -> type.getNestHost().getName())
                .distinct()
                .sorted()
                .toList();
        Predicate<Set<String>> suffices =
                classes -> refusals.apply(classes).stream().noneMatch(isReached);
        Set<String> needed = new TreeSet<>(named);
        if (tried.run().isEmpty() || !suffices.test(needed)) {
            return Set.of();
        }
        dropNeedless(named, needed, suffices);
        needed.addAll(RelatedClasses.of(needed));
        tried.candidate().access.allowed().stream().filter(JdkNames::has).forEach(needed::add);
        return Collections.unmodifiableSet(needed);
    }

    private String offer(List<Test> helped, Set<String> classes) {
        long left = tried.failing().stream()
                .filter(test -> !helped.contains(test) && !tried.isOptional(test))
                .count();
        String options = "--runtime standard %s--allow ".formatted(left > 0 ? "--skip-failing " : "");
        String narrow = classes.isEmpty()
                ? ""
                : "To allow the JDK classes that the solution needs, and those that usually go with them, add these options. Warning: %s.\n%s\n"
                        .formatted(RISK, options + String.join(",", classes));
        return "Allowing more classes would help %s.%s\n%sTo allow every class and rely on the sandbox alone, add %s. Warning: %s."
                .formatted(
                        Wording.count(helped.size(), "test"),
                        left > 0
                                ? " The options below skip %s.".formatted(Wording.count(left, "other failing test"))
                                : "",
                        narrow,
                        options + JUnitSetup.ALL,
                        RISK_OF_ALL);
    }

    /** Bisects, because one refusal hides the others of its line. */
    private static void dropNeedless(List<String> part, Set<String> kept, Predicate<Set<String>> suffices) {
        part.forEach(kept::remove);
        if (!suffices.test(kept)) {
            kept.addAll(part);
            if (part.size() > 1) {
                dropNeedless(part.subList(0, part.size() / 2), kept, suffices);
                dropNeedless(part.subList(part.size() / 2, part.size()), kept, suffices);
            }
        }
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JdkAccess::withSupertypes));
    }
}
