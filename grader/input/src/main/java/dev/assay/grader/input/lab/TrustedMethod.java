package dev.assay.grader.input.lab;

import dev.assay.exam.protocol.AnswerProbe;
import java.util.List;

/**
 * A method that students write, and whose answer some tests of a JUnit lab take for their verdict, such as {@code equals}.
 * Those tests earn nothing if the student's method accepts what the solution's rejects.
 *
 * @param method as {@code fully.qualified.Type#name}
 * @param tests the ids of the tests that trust it
 * @param rejectingTest the id of a test in which the solution's method rejects something
 * @param answers the solution's first answers in that test; those that end in {@link AnswerProbe#MARK} are rejections
 * @param sourceDigest identifies the sources of that test for which the answers were recorded
 */
public record TrustedMethod(
        String method, List<String> tests, String rejectingTest, List<String> answers, String sourceDigest) {
    /** Copies the lists. */
    public TrustedMethod {
        tests = List.copyOf(tests);
        answers = List.copyOf(answers);
    }

    /** The probe that compares a submission's answers with the solution's. */
    public AnswerProbe probe() {
        int hash = method.indexOf('#');
        return new AnswerProbe(method.substring(0, hash), method.substring(hash + 1), answers);
    }

    /** The method for people, such as {@code Fraction.equals}. */
    public String shown() {
        return method.substring(method.lastIndexOf('.') + 1).replaceAll("[#$]", ".");
    }

    /** The same method, which other tests trust. */
    public TrustedMethod withTests(List<String> others) {
        return new TrustedMethod(method, others, rejectingTest, answers, sourceDigest);
    }
}
