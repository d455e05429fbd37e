package dev.assay.simulator.fuel;

import java.util.List;

/**
 * A frame of the student's code on the stack of a port call or of a node's action. Internal: not part of the supported API.
 *
 * @param method such as {@code Charges.claim}
 * @param line such as {@code Charges.java:48}
 */
public record Caller(String method, String line) {
    private static final int MAX_FRAMES = 16;

    /** The submission's running methods, innermost first. A lambda counts only if it makes the call. Empty in an IDE. */
    public static List<Caller> ofThisCall() {
        List<StackTraceElement> stack = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> StudentLine.isStudents(frame.getDeclaringClass()))
                        .map(StackWalker.StackFrame::toStackTraceElement)
                        .takeWhile(frame -> !CallPath.isOfReference(frame))
                        .filter(frame -> CallPath.isSubmitted(frame) && frame.getLineNumber() > 0)
                        .limit(MAX_FRAMES)
                        .toList());
        return stack.stream()
                .filter(frame -> !CallPath.isLambda(frame) || frame.equals(stack.getFirst()))
                .map(frame -> new Caller(
                        CallPath.isLambda(frame) ? "a lambda" : CallPath.method(frame),
                        frame.getFileName() + ":" + frame.getLineNumber()))
                .distinct()
                .toList();
    }

    /** Such as {@code claim:48}, with the class if this frame is in another file than the given one. */
    public String seenFrom(Caller other) {
        int colon = line.lastIndexOf(':');
        boolean isSameFile = other.line.startsWith(line.substring(0, colon + 1));
        return (isSameFile ? method.substring(method.lastIndexOf('.') + 1) : method) + line.substring(colon);
    }
}
