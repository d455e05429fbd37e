package dev.assay.grader.bytecode.compile;

import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.JarLocation;
import dev.assay.grader.input.io.Resources;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * What the compiler process does while its cache is made: compiles a source with a bit of everything that submissions
 * are made of. It is ours, and not somebody's submission, so that the cache owes nothing to anybody.
 */
final class CompilerTraining {
    private static final String PACKAGE = "rehearsal";
    private static final String SOURCE = "Rehearsal.java.txt";

    private CompilerTraining() {}

    static void with(Process process) throws IOException {
        with(process, new CompilerProtocol.Order(
                List.of(JarLocation.of(CompilerMain.class).toString()),
                PACKAGE,
                PACKAGE + ".Entry",
                PACKAGE + ".Solution",
                List.of(source()),
                Map.of()));
    }

    static SourceFile source() {
        return SourceFile.of(PACKAGE + "/Entry.java", Resources.text(CompilerTraining.class, SOURCE));
    }

    /** Gives the process one order, and lets it end. */
    static void with(Process process, CompilerProtocol.Order order) throws IOException {
        CompilerProtocol.write(process.getOutputStream(), order);
        CompilerProtocol.Answer answer = CompilerProtocol.readAnswer(new BufferedInputStream(process.getInputStream()));
        if (answer.end() != CompilerProtocol.End.CLASSES) {
            throw new IOException("its source does not compile: " + answer.diagnostics());
        }
        // No more orders: this ends it.
        process.getOutputStream().close();
    }
}
