package dev.assay.grader.cli.student;

import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.LabManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compiles solutions for {@code assay run}. The class files are not rewritten, so they have no traps either, and any
 * forbidden call refuses the whole solution.
 */
final class UnmeteredClasses {
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_PROBLEM_CHARS = 1_000;

    private UnmeteredClasses() {}

    /**
     * Writes the class files into a folder.
     *
     * @return what keeps the code from running, with files and lines; empty if nothing does
     * @throws Rejected if a path names nothing that can be read
     */
    static List<String> write(List<LabAndPath> solutions, Path folder, Installation program, Consumer<String> announce)
            throws IOException, Rejected {
        List<String> problems = new ArrayList<>();
        try (Compiler compiler = new Compiler(AotCaches.postponedIn(program.cache(), announce))) {
            for (LabAndPath solution : solutions) {
                problems.addAll(write(solution, folder, program, compiler));
            }
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            problems.addAll(describe(rejected.diagnostics()));
        }
        return problems.stream().limit(MAX_PROBLEMS).toList();
    }

    private static List<String> write(LabAndPath solution, Path folder, Installation program, Compiler compiler)
            throws IOException, Rejected {
        LabManifest lab = solution.lab().manifest();
        List<Path> jars = List.of(solution.lab().contractJar(), program.kitJar());
        Compiled compiled = compiler.compile(
                new Intake().forPackage(lab.studentPackage()).read(solution.path()),
                new Compiler.Contract(jars, lab.studentPackage(), lab.entry(), lab.solution()));
        if (!(compiled instanceof Compiled.Classes classes)) {
            return describe(((Compiled.Diagnostics) compiled).diagnostics());
        }
        List<Refusal> refusals = switch (new AdmissionCheck(jars, program.simulatorJar(), lab.entry()).admit(classes)) {
            case Admission.Refused refused -> refused.refusals();
            case Admission.Admitted admitted -> admitted.trapped();
        };
        if (!refusals.isEmpty()) {
            return refusals.stream()
                    .map(one -> describe(one.file(), one.line(), one.message() + "; " + one.instead()))
                    .toList();
        }
        for (Map.Entry<String, byte[]> type : classes.bytes().entrySet()) {
            Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, type.getValue());
        }
        return List.of();
    }

    private static List<String> describe(List<Diagnostic> errors) {
        return errors.stream()
                .map(one -> describe(one.file(), one.line(), one.message()))
                .toList();
    }

    private static String describe(String file, long line, String message) {
        return PrintableText.lines(file.isEmpty() ? message : file + ":" + line + ": " + message, MAX_PROBLEM_CHARS);
    }
}
