package dev.assay.exam.child.io;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.TestOutput;
import dev.assay.exam.protocol.Tracing;
import dev.assay.simulator.text.PrintLog;
import dev.assay.simulator.text.TextTail;

/** Adds printed output to the results of tests. */
public final class TestOutputs {
    private TestOutputs() {}

    /** What the current run has printed so far. */
    public static TestOutput current() {
        StandardDescriptors.collect();
        return of(PrintLog.current());
    }

    /** Sets whether output is ignored from now on, because it belongs to another test or comes after the verdict. */
    public static void setPaused(boolean paused) {
        StandardDescriptors.collect();
        PrintLog.setPaused(paused);
    }

    public static TestOutput of(TextTail.Snapshot printed) {
        return new TestOutput(printed.text(), printed.cutChars(), printed.beginning());
    }

    /** The result without its output if the test has passed and the order does not ask for that. */
    public static Finished asOrdered(ExaminationOrder order, Finished result) {
        boolean isWanted = result.status() != Finished.Status.PASSED
                || order.traces() == Tracing.ALL
                || order.replay().isPresent();
        return isWanted ? result : result.printing(TestOutput.NONE);
    }
}
