package dev.assay.grader.cli.student;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.core.SubmissionBuild;
import dev.assay.grader.core.SubmissionBuilder;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.lab.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Writes the class files for {@code assay run}. They are not rewritten, so they have no traps either, and any
 * forbidden call refuses the whole solution.
 */
final class UnmeteredClasses {
    private UnmeteredClasses() {}

    /**
     * Writes the class files into a folder.
     *
     * @return what keeps the code from running, with files and lines; empty if nothing does
     * @throws Rejected if a path names nothing that can be read
     */
    static List<String> write(
            List<LabAndPath> solutions,
            Path folder,
            Installation program,
            Processes processes,
            Consumer<String> announce)
            throws IOException, Rejected {
        List<String> problems = new ArrayList<>();
        try (Compiler compiler = processes.compiler(AotCaches.postponedIn(program.cache(), announce))) {
            SubmissionBuilder builder = new SubmissionBuilder(program, compiler);
            for (LabAndPath solution : solutions) {
                switch (builder.build(solution.lab(), solution.path()).refusingTraps()) {
                    case SubmissionBuild.Failed failed -> problems.addAll(failed.problems());
                    case SubmissionBuild.Ready ready -> write(ready.compiled().bytes(), folder);
                }
            }
        }
        return problems;
    }

    private static void write(Map<String, byte[]> classes, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> type : classes.entrySet()) {
            Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, type.getValue());
        }
    }
}
