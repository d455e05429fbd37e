package dev.assay.exam.child.junit;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.simulator.fuel.junit.RunningTest;
import java.lang.StackWalker.StackFrame;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Carries out the {@link AnswerProbe} of the running test. {@link ProbeCalls} makes the loaded classes call the static
 * methods. Only calls that come from the test count, so the submission's own code behaves as always.
 *
 * <p>Suppose that a test asserts that two hash codes agree, that 1/2 does not equal null, and that 1/2 does not equal 1/3.
 * On the solution, the probe records the answers {@code false} and {@code false!}. It then replays them on a submission:
 *
 * <ol>
 *   <li>The test gets 0 for every hash code, so it goes on whether or not the student has written {@code hashCode}.
 *   <li>The student's {@code equals} is not asked about null, so a missing check does not matter either.
 *   <li>It is asked about 1/3. If it returns true, it has accepted what the solution rejects.
 * </ol>
 */
public final class RunningProbe {
    private static final MethodHandle ANSWER = answerHandle();

    /** It is static because rewritten code has to reach it. */
    private static volatile Optional<RunningProbe> running = Optional.empty();

    private final ProbeCalls classes;
    private final AnswerProbe probe;
    private final List<String> events = new ArrayList<>();
    private int replayed;

    /** Set once the method has thrown or returned something else than an answer, which no replay could repeat. */
    private boolean hasGap;

    private RunningProbe(ProbeCalls classes) {
        this.classes = classes;
        this.probe = classes.probe();
    }

    static void begin(ProbeCalls classes) {
        running = Optional.of(new RunningProbe(classes));
    }

    /** Returns what the test has recorded. */
    static List<String> end() {
        List<String> recorded = running.map(RunningProbe::events).orElse(List.of());
        running = Optional.empty();
        return recorded;
    }

    /** A test is about to call a method of the submission with this name. */
    public static void calls(String method) {
        running.ifPresent(current -> current.recordCall(method));
    }

    /** What to call in place of a {@code hashCode} method. */
    public static MethodHandle hashing(MethodHandle original) {
        return running.filter(RunningProbe::isCalledByTest).isPresent()
                ? MethodHandles.empty(original.type())
                : original;
    }

    /** What to call in place of a watched method of the class with this binary name. */
    public static MethodHandle answering(MethodHandle original, String owner) {
        return running.filter(RunningProbe::isCalledByTest)
                .map(current -> MethodHandles.insertArguments(ANSWER, 0, current, original, owner)
                        .asCollector(Object[].class, original.type().parameterCount())
                        .asType(original.type()))
                .orElse(original);
    }

    /** The nearest frame of the student's is the watched method itself. A method reference has only a hidden frame. */
    private boolean isCalledByTest() {
        return StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES)
                .walk(frames -> frames.map(StackFrame::getClassName)
                        .map(name -> name.contains("$$Lambda") ? name.substring(0, name.lastIndexOf("$$Lambda")) : name)
                        .filter(classes::isOfStudent)
                        .skip(1)
                        .findAny()
                        .isEmpty());
    }

    /** The operands are the receiver, if there is one, and the arguments. */
    @SuppressWarnings("UnusedMethod") // Called through ANSWER.
    private Object answer(MethodHandle original, String owner, Object[] operands) throws Throwable {
        if (probe.records()) {
            return record(original, owner, operands);
        }
        Optional<String> next = nextAnswer();
        if (next.isEmpty()) {
            return original.invokeWithArguments(operands);
        }
        boolean isMarked = next.get().endsWith(AnswerProbe.MARK);
        Object expected = parse(next.get().replace(AnswerProbe.MARK, ""));
        // Another method than equals may change its object, so it must not miss a call.
        boolean isAsked = isMarked || (!probe.watchesEquals() && !hasNull(operands));
        boolean accepts = isAsked && accepts(original, operands, expected);
        if (isMarked && (accepts || (probe.watchesEquals() && overloadAccepts(operands)))) {
            throw RunningTest.accepted();
        }
        return expected;
    }

    private Object record(MethodHandle original, String owner, Object[] operands) throws Throwable {
        Object answer = null;
        try {
            answer = original.invokeWithArguments(operands);
            return answer;
        } finally {
            recordAnswer(answer, judges(owner, operands));
        }
    }

    private boolean judges(String owner, Object[] operands) throws ClassNotFoundException {
        if (!probe.watchesEquals()) {
            return owner.equals(probe.type()) && !hasNull(operands);
        }
        return Arrays.stream(operands).allMatch(Class.forName(probe.type(), false, RunningTest.loader())::isInstance);
    }

    private static boolean hasNull(Object[] operands) {
        return Arrays.stream(operands).anyMatch(Objects::isNull);
    }

    /** A comparison accepts with 0, and a boolean method by contradicting the solution. */
    private static boolean accepts(MethodHandle method, Object[] operands, Object rejection) {
        try {
            return switch (method.invokeWithArguments(operands)) {
                case Boolean answer -> !answer.equals(rejection);
                case Number answer -> answer.doubleValue() == 0;
                case null, default -> false;
            };
        } catch (Throwable thrown) {
            // To throw is not to accept. The student has seen the exception in the test's own run.
            return false;
        }
    }

    /** Other tests may call a method such as {@code equals(Fraction)} directly, although this one does not. */
    private static boolean overloadAccepts(Object[] operands) throws IllegalAccessException {
        for (Class<?> type = operands[0].getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                boolean isOverload = method.getName().equals("equals" + ProbeCalls.RENAMED)
                        && method.getParameterCount() == 1
                        && method.getParameterTypes()[0] != Object.class;
                if (isOverload
                        && method.trySetAccessible()
                        && accepts(MethodHandles.lookup().unreflect(method), operands, false)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Object parse(String answer) {
        return switch (answer) {
            case "true" -> true;
            case "false" -> false;
            default -> Integer.valueOf(answer);
        };
    }

    private synchronized Optional<String> nextAnswer() {
        return replayed < probe.answers().size() ? Optional.of(probe.answers().get(replayed++)) : Optional.empty();
    }

    private synchronized void recordCall(String method) {
        if (events.size() < AnswerProbe.MAX_EVENTS && !events.contains(method)) {
            events.add(method);
        }
    }

    private synchronized void recordAnswer(Object answer, boolean judges) {
        hasGap |= !(answer instanceof Boolean || answer instanceof Integer);
        if (events.size() < AnswerProbe.MAX_EVENTS && !hasGap) {
            events.add(answer + (judges ? AnswerProbe.MARK : ""));
        }
    }

    private synchronized List<String> events() {
        return List.copyOf(events);
    }

    private static MethodHandle answerHandle() {
        try {
            return MethodHandles.lookup()
                    .findVirtual(
                            RunningProbe.class,
                            "answer",
                            MethodType.methodType(Object.class, MethodHandle.class, String.class, Object[].class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the probe lacks its own method", e);
        }
    }
}
