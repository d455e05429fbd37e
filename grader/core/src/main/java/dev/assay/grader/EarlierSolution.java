package dev.assay.grader;

import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabFolders;
import dev.assay.grader.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipFile;

/**
 * A student's own solution of an earlier lab, on which a later lab's tests run in place of the given one. It is
 * compiled and admitted as in its own lab, and its classes join the submission's: one sandbox, one budget of fuel.
 *
 * @param lab the earlier lab
 * @param path a folder, an archive, or {@code git:DIR@REF}
 */
public record EarlierSolution(Lab lab, String path) {
    /**
     * The lab that another one runs on: the one whose solution interface is in the other's contract too.
     *
     * @return empty if there is none among these labs
     * @throws IOException if the contract cannot be read
     */
    public static Optional<Lab> labBeneath(Lab later, LabFolders labs) throws IOException {
        try (ZipFile contract = new ZipFile(later.contractJar().toFile())) {
            return labs.validLabs().stream()
                    .filter(lab -> !lab.manifest().studentPackage().equals(later.manifest().studentPackage()))
                    .filter(lab -> contract.getEntry(lab.manifest().solution().replace('.', '/') + ".class") != null)
                    .findFirst();
        }
    }

    /** Its admitted class files, without and with metering; or why there are none. Beside classes, refusals are traps. */
    record Built(
            Map<String, byte[]> plain, Map<String, byte[]> metered, List<Diagnostic> errors, List<Refusal> refusals) {
        /** Where no earlier solution is brought along. */
        static final Built NOTHING = failed(List.of(), List.of());

        private static Built failed(List<Diagnostic> errors, List<Refusal> refusals) {
            return new Built(Map.of(), Map.of(), errors, refusals);
        }

        boolean canRun() {
            return errors.isEmpty() && (refusals.isEmpty() || !metered.isEmpty());
        }

        SortedMap<String, byte[]> withUnmetered(Admission.Admitted submission) {
            return both(plain, submission.unmetered());
        }

        SortedMap<String, byte[]> with(Admission.Admitted submission) {
            return both(metered, submission.classes());
        }

        private static SortedMap<String, byte[]> both(Map<String, byte[]> some, Map<String, byte[]> more) {
            SortedMap<String, byte[]> classes = new TreeMap<>(some);
            classes.putAll(more);
            return classes;
        }
    }

    /** Reads, compiles and admits it; throws as {@link Intake#read} does. */
    Built build(Compiler compiler, Installation program) throws Rejected {
        LabManifest manifest = lab.manifest();
        List<Path> jars = List.of(lab.contractJar(), program.kitJar());
        Compiled compiled = compiler.compile(
                new Intake().forPackage(manifest.studentPackage()).read(path),
                new Compiler.Contract(jars, manifest.studentPackage(), manifest.entry(), manifest.solution()));
        return switch (compiled) {
            case Compiled.Diagnostics errors -> Built.failed(errors.diagnostics(), List.of());
            case Compiled.Classes classes ->
                switch (new AdmissionCheck(jars, program.simulatorJar(), manifest.entry()).admit(classes)) {
                    case Admission.Refused refused -> Built.failed(List.of(), refused.refusals());
                    case Admission.Admitted admitted ->
                        new Built(admitted.unmetered(), admitted.classes(), List.of(), admitted.trapped());
                };
        };
    }
}
