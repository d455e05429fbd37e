package dev.assay.grader.compile;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

/**
 * Ends a compilation before any method is analyzed if a {@linkplain SpareSources spare source} imports JUnit,
 * which submissions lack. The other sources have to be compiled again without it anyway.
 */
final class BrokenSpareCheck implements TaskListener {
    private final List<CompilationUnitTree> units;
    private final CompilerProtocol.Order order;
    private final DiagnosticCollector<JavaFileObject> messages;
    private boolean hasChecked;

    /** The compiler's caller gets this as the cause of a RuntimeException. */
    static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    BrokenSpareCheck(
            List<CompilationUnitTree> units,
            CompilerProtocol.Order order,
            DiagnosticCollector<JavaFileObject> messages) {
        this.units = units;
        this.order = order;
        this.messages = messages;
    }

    @Override
    public void started(TaskEvent event) {
        if (hasChecked || event.getKind() != TaskEvent.Kind.ANALYZE) {
            return;
        }
        hasChecked = true;
        List<String> broken = JavacMessages.missingJUnit(messages.getDiagnostics()).stream()
                .map(message -> message.getSource().getName())
                .toList();
        Set<String> spare = broken.isEmpty() ? Set.of() : SpareSources.in(units, order);
        if (spare.size() < units.size() && !Collections.disjoint(broken, spare)) {
            throw new Found();
        }
    }
}
