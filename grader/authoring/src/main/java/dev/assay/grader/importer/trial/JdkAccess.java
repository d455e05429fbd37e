package dev.assay.grader.importer.trial;

import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.importer.description.Field;
import dev.assay.grader.importer.description.ProjectDescription;
import dev.assay.grader.junit.ClassReferences;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.InvalidLab;
import dev.assay.grader.lab.JUnitRuntime;
import dev.assay.grader.lab.JUnitSetup;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The JDK classes that an instructor allows beyond the allow-list, and those that a solution would need.
 *
 * @param isNeeded tells whether the tests may load a class of the solution
 */
public record JdkAccess(Candidate candidate, Predicate<String> isNeeded, Installation program, Compiler compiler) {
    private static final String RISK = "a student might forge a result or read hidden tests through them";

    /** Throws {@link InvalidLab} if the description allows what is no JDK class, or the runtime does not permit that. */
    public static void check(ProjectDescription description, LabManifest start) {
        Optional<JUnitRuntime> fixed = description
                .one(Field.RUNTIME)
                .or(() -> Optional.of(start.setup().runtime())
                        .filter(_ -> !start.tests().isEmpty()));
        for (String name : description.all(Field.ALLOW)) {
            if (!isOfJdk(name)) {
                throw new InvalidLab(List.of(
                        "--allow %s: give the full name of a top-level class of the JDK, such as java.lang.reflect.Proxy"
                                .formatted(name)));
            }
            if (fixed.isPresent() && !Capability.UNMODIFIED_LIBRARIES.isOf(fixed)) {
                throw new InvalidLab(
                        List.of(
                                "--allow needs --runtime standard, because Assay cannot count the instructions of further JDK classes"));
            }
        }
    }

    /** What a lab risks by allowing JDK classes; empty if it allows none. */
    public static Optional<String> warning(JUnitSetup setup) {
        return setup.libraryClasses().stream()
                .filter(JdkAccess::isOfJdk)
                .reduce((first, second) -> first + ", " + second)
                .map(names -> !setup.has(Capability.UNMODIFIED_LIBRARIES)
                        ? "`libraryClasses` in lab.json names JDK classes, which only the standard runtime can allow: "
                                + names
                        : "`libraryClasses` in lab.json allows these JDK classes, so %s: %s".formatted(RISK, names));
    }

    /** The options that allow what the tests reach in the solution; empty if no JDK class would help. */
    Optional<String> advice(RuntimeChoice.Tried tried, Function<ExaminationRequest, ExaminationResult> examine) {
        Compiled.Classes all = candidate.compile(program, compiler);
        // The standard runtime does not check the course's files, so those that no test loads count as such.
        Set<String> unchecked = new HashSet<>(all.sources().values());
        all.bytes().keySet().stream()
                .filter(name -> isNeeded.test(name) && !all.isGiven(name))
                .map(all.sources()::get)
                .forEach(unchecked::remove);
        var solution = new Compiled.Classes(all.bytes(), all.sources(), all.warnings(), unchecked, all.files());
        List<String> named = all.bytes().values().stream()
                .flatMap(bytes -> ClassReferences.of(bytes).stream())
                .flatMap(name -> jdkClass(name.replace('/', '.')).stream())
                .flatMap(JdkAccess::withSupertypes)
                .map(type -> type.getNestHost().getName())
                .distinct()
                .sorted()
                .toList();
        List<Refusal> remaining = refusals(solution, named);
        Set<String> needed = new TreeSet<>(named);
        dropNeedless(named, needed, fewer -> refusals(solution, fewer).equals(remaining));
        // Without a comparison run there may be no sandbox, so nothing runs that the instructor has not allowed.
        if (!needed.isEmpty() && tried.plain().isPresent()) {
            dropUnreached(needed, all, tried, examine);
        }
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        candidate.access.allowed().stream().filter(JdkAccess::isOfJdk).forEach(needed::add);
        return Optional.of(
                "If students need the JDK classes that the solution uses, add these options. Warning: %s.\n--runtime standard --allow %s"
                        .formatted(RISK, String.join(",", needed)));
    }

    /** Finds the failed tests that pass with all these classes, and drops each class that they can do without. */
    private void dropUnreached(
            Set<String> classes,
            Compiled.Classes solution,
            RuntimeChoice.Tried tried,
            Function<ExaminationRequest, ExaminationResult> examine) {
        List<LabManifest.Test> tests =
                new ArrayList<>(tried.run().orElseThrow().failures().keySet());
        Lab widest = candidate.allowing(candidate.lab.manifest(), classes);
        if (!(admit(widest, solution) instanceof Admission.Admitted whole)) {
            return;
        }
        ReferenceRun run = ReferenceRun.of(
                widest, tests, Candidate.asReference(whole), new Repeats(examine, tried::failsPlainly, _ -> true));
        tests.removeAll(run.failures().keySet());
        for (String name : List.copyOf(classes)) {
            classes.remove(name);
            Lab lab = candidate.allowing(run.manifest(), classes);
            boolean passes = admit(lab, solution) instanceof Admission.Admitted admitted
                    && ReferenceRun.run(lab, tests, Candidate.asReference(admitted), examine).values().stream()
                            .allMatch(Outcome::hasPassed);
            if (!passes) {
                classes.add(name);
            }
        }
    }

    private Admission admit(Lab lab, Compiled.Classes solution) {
        return AdmissionCheck.of(lab, program, compiler).admit(solution);
    }

    /** Bisects, because one refusal hides the others of its line, and each admission takes time. */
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

    private List<Refusal> refusals(Compiled.Classes solution, Collection<String> further) {
        return switch (admit(candidate.allowing(candidate.lab.manifest(), further), solution)) {
            case Admission.Admitted admitted -> admitted.trapped();
            case Admission.Refused refused -> refused.refusals();
        };
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JdkAccess::withSupertypes));
    }

    /** Whether an entry of {@code libraryClasses} is a package or a top-level class of the JDK. */
    private static boolean isOfJdk(String entry) {
        return entry.endsWith(".*")
                ? moduleOf(entry).isPresent()
                : !entry.contains("$") && jdkClass(entry).isPresent();
    }

    private static Optional<Class<?>> jdkClass(String name) {
        return moduleOf(name).map(module -> Class.forName(module, name));
    }

    private static Optional<Module> moduleOf(String name) {
        return ModuleLayer.boot().modules().stream()
                .filter(module -> module.isExported(name.replaceFirst("\\.[^.]*$", "")))
                .findFirst();
    }
}
