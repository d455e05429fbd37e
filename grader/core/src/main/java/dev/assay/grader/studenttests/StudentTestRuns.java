package dev.assay.grader.studenttests;

import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import java.util.List;
import java.util.Set;

/** Compiles, checks and runs a student's tests. Safe for use by several threads. */
public final class StudentTestRuns {
    /** How many of a student's tests run. */
    public static final int MAX_TESTS = 200;

    /** Uses the caller's processes. The caller closes the compiler. */
    public StudentTestRuns(Installation installation, Compiler compiler, Examiner examiner) {}

    /** The tests could not be run, through no fault of the student. This must never become a zero. */
    public static final class Trouble extends Exception {
        private static final long serialVersionUID = 1;

        Trouble(String message) {
            super(message);
        }
    }

    /**
     * Runs a student's tests.
     *
     * @param tests the sources of the tests, with paths as they were submitted; may be empty
     * @param program the student's compiled program, with the supplied files; it has passed the allow-list check
     * @param bugs the names of the buggy solutions to try; if it is empty, no solution is read
     * @param measuresCoverage whether to run the tests on the student's program
     * @throws Trouble if the machine or the lab is at fault
     */
    public TestFindings run(
            Lab lab, List<SourceFile> tests, Compiled.Classes program, Set<String> bugs, boolean measuresCoverage)
            throws Trouble {
        throw new Trouble("this build of Assay cannot run students' tests");
    }
}
