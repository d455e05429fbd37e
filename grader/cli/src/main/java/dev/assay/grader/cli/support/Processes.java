package dev.assay.grader.cli.support;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.TestProcessPool;
import dev.assay.grader.sandbox.examine.ToolSandbox;
import java.util.Optional;

/**
 * The child processes that a command may take over from an earlier one in the same JVM.
 *
 * @param testProcesses always empty in the program, so that each submission gets a new test process. Only Assay's own
 *     tests pass a pool.
 */
public record Processes(CompilerPool compilers, Optional<TestProcessPool> testProcesses) {
    /** Shares only the compiler, which never runs a submission. */
    public Processes(CompilerPool compilers) {
        this(compilers, Optional.empty());
    }

    /** A compiler that the caller must close. */
    public Compiler compiler(AotCaches caches) {
        return compilers.compiler(caches).confinedBy(ToolSandbox.forCompiler());
    }

    /** The examiner to use in place of a newly created one. */
    public Examiner examiner(Examiner created) {
        return testProcesses.map(created::sharing).orElse(created);
    }
}
