package dev.assay.grader.bytecode.compile;

import com.sun.source.util.JavacTask;
import dev.assay.grader.input.intake.Diagnostic;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;

/** Compiles a lab's contract or tests in the compiler process. None of the rules for submissions apply. */
final class LabCompilation {
    /** A long list of errors usually has a single cause, such as a renamed type. */
    private static final int MAX_ERRORS = 10;

    private static final List<String> OPTIONS =
            List.of("-implicit:none", "-g", "-parameters", "-nowarn", "-Xmaxerrs", "" + MAX_ERRORS);

    private LabCompilation() {}

    static CompilerProtocol.Answer run(JavaCompiler javac, CompilerProtocol.Order order) throws IOException {
        CompilerProtocol.Answer current = run(javac, order, List.of());
        if (current.errors() == 0 || order.release() == 0) {
            return current;
        }
        CompilerProtocol.Answer older = run(javac, order, List.of("--release=" + order.release()));
        return older.errors() < current.errors() ? older : current;
    }

    private static CompilerProtocol.Answer run(JavaCompiler javac, CompilerProtocol.Order order, List<String> more)
            throws IOException {
        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        try (StandardJavaFileManager standard = javac.getStandardFileManager(messages, Locale.ENGLISH, null);
                MemoryFiles files = new MemoryFiles(standard, order.classPath(), order.compiled())) {
            List<MemoryFiles.Source> sources =
                    order.files().stream().map(MemoryFiles.Source::new).toList();
            List<String> options = new ArrayList<>(OPTIONS);
            options.add(LombokProcessor.option(order));
            options.addAll(more);
            if (!order.compiled().isEmpty()) {
                // The tests of a JUnit lab are metered, and only this form of concatenation can be counted.
                options.add("-XDstringConcat=inline");
            }
            JavacTask task = (JavacTask) javac.getTask(Writer.nullWriter(), files, messages, options, null, sources);
            LombokProcessor.addTo(task, order);
            if (task.call()) {
                return new CompilerProtocol.Answer(CompilerProtocol.End.CLASSES, List.of(), files.classes());
            }
            List<Diagnostic> errors = messages.getDiagnostics().stream()
                    .filter(JavacMessages::isError)
                    .map(error -> new Diagnostic(
                            error.getSource() == null ? "" : error.getSource().getName(),
                            (int) Math.max(0, error.getLineNumber()),
                            (int) Math.max(0, error.getColumnNumber()),
                            Diagnostic.Severity.ERROR,
                            error.getMessage(Locale.ENGLISH)))
                    .toList();
            return new CompilerProtocol.Answer(CompilerProtocol.End.ERRORS, errors, List.of());
        }
    }
}
