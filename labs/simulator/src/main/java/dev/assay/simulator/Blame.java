package dev.assay.simulator;

import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says where in the student's code an exception came from, without calling anything that the student could have
 * written.
 */
public final class Blame {
    private static final StackTraceElement[] NO_FRAMES = {};
    private static final String METERED_LIBRARY = "dev.assay.simulator.fuel.";
    private static final int MOST_CHARS = 300;
    private static final int MAX_CAUSES = 16;
    private static final Pattern NULL_COMPONENT = Pattern.compile("Cannot invoke \"([\\w.]+\\.(\\w+))\\.\\w+\\(");

    private static final List<Class<?>> COMMON = List.of(
            NullPointerException.class,
            ArrayIndexOutOfBoundsException.class,
            StringIndexOutOfBoundsException.class,
            IndexOutOfBoundsException.class,
            NoSuchElementException.class,
            ConcurrentModificationException.class,
            ClassCastException.class,
            ArithmeticException.class,
            NegativeArraySizeException.class,
            NumberFormatException.class,
            IllegalArgumentException.class,
            IllegalStateException.class,
            UnsupportedOperationException.class,
            AssertionError.class);

    /** What the lab's code may throw because of either a bad argument or a bug of its own. */
    private static final List<Class<?>> ACCIDENTS = List.of(NullPointerException.class, IndexOutOfBoundsException.class,
            ClassCastException.class, NoSuchElementException.class, ArithmeticException.class);

    /** The kit, the built-in labs, and the labs of packs. */
    private static final List<String> CONTRACT_PACKAGES = List.of("dev.assay.kit.", "dev.assay.labs.", "labs.");

    private Blame() {}

    /**
     * The exception's class as {@linkplain FixedText fixed text}, if it is a common one of the JDK or belongs to the
     * kit or a lab's contract; otherwise {@code "an exception"}. A student's own class is never named, because its name
     * could be chosen to reveal hidden input.
     */
    public static String kind(Throwable thrown) {
        Class<?> type = thrown instanceof Lease.Ended ? IllegalStateException.class : thrown.getClass();
        boolean isOfContract = type.getClassLoader() == Blame.class.getClassLoader()
                && CONTRACT_PACKAGES.stream().anyMatch(type.getName()::startsWith);
        return isOfContract || COMMON.contains(type) ? FixedText.nameOf(type) : "an exception";
    }

    /**
     * The exception's class, where it can be known the line of student code that it came from, and what a port or the
     * contract said.
     *
     * @param thrown what student code threw
     * @param studentPackage the package that student code lives in
     * @return for example {@code java.lang.IllegalStateException at raft/RaftServer.java:42}
     */
    public static String describe(Throwable thrown, String studentPackage) {
        String place = place(thrown, studentPackage);
        String name = thrown instanceof Lease.Ended
                ? IllegalStateException.class.getName() + " (" + thrown.getMessage() + ")"
                : thrown.getClass().getName();
        Predicate<StackTraceElement> isStudents = frame -> isStudents(frame.getClassName(), studentPackage);
        return (place.isEmpty() ? name : name + " at " + place)
                + said(frames(thrown), thrown, isStudents)
                + causedBy(thrown, isStudents);
    }

    /**
     * Names the root cause of an exception.
     *
     * @return for example {@code , caused by java.lang.NumberFormatException at raft/Log.java:7}; empty without a cause
     */
    public static String causedBy(Throwable thrown, Predicate<StackTraceElement> isStudents) {
        return Stream.iterate(cause(thrown), Optional::isPresent, outer -> outer.flatMap(Blame::cause))
                .limit(MAX_CAUSES)
                .flatMap(Optional::stream)
                .reduce((_, inner) -> inner)
                .map(root -> ", caused by " + root.getClass().getName()
                        + studentFrame(root, isStudents).map(frame -> " at " + text(frame)).orElse(""))
                .orElse("");
    }

    /**
     * What an exception says, if a port or the contract refused student code's call with it: these words are the lab's.
     *
     * @param stack its {@link #frames}
     * @param isStudents whether a frame is student code
     * @return for example {@code : the key k1 was used with another amount}; empty if student code threw it, or the JDK
     */
    public static String said(StackTraceElement[] stack, Throwable thrown, Predicate<StackTraceElement> isStudents) {
        for (StackTraceElement frame : stack) {
            boolean isOfLibrary = frame.getModuleName() != null || frame.getClassName().startsWith(METERED_LIBRARY);
            if (isOfLibrary) {
                continue;
            }
            if (isOfLab(frame) && thrown.getClass() == NullPointerException.class && thrown.getMessage() == null) {
                return ": a value that your code gave to the lab is null";
            }
            if (isStudents.test(frame) || thrown instanceof Lease.Ended || isSubmitted(thrown.getClass())
                    || thrown.getMessage() == null) {
                return "";
            }
            String text = thrown.getMessage().strip();
            String cut = text.length() <= MOST_CHARS ? text : text.substring(0, MOST_CHARS) + "...";
            Matcher component = NULL_COMPONENT.matcher(text);
            if (component.lookingAt() && isComponent(component.group(1))) {
                return ": the lab got null instead of your %s. Check what the methods of your Solution return"
                        .formatted(component.group(2));
            }
            if (isOfLab(frame) && ACCIDENTS.stream().anyMatch(type -> type.isInstance(thrown))) {
                cut = cut.replaceFirst("\\.$", "") + ". The lab's code threw this during your call, so check the arguments."
                        + " If they follow the contract, tell your instructor";
            }
            return cut.isEmpty() ? "" : ": " + (cut.endsWith(".") ? cut.substring(0, cut.length() - 1) : cut);
        }
        return "";
    }

    /**
     * The innermost line of student code on the exception's stack.
     *
     * @return for example {@code raft/RaftServer.java:42}, or an empty string when it cannot be known
     */
    public static String place(Throwable thrown, String studentPackage) {
        return studentFrame(thrown, frame -> isStudents(frame.getClassName(), studentPackage)).map(Blame::text).orElse("");
    }

    /** The innermost frame of student code that has a line number. Methods that the grader generates have none. */
    public static Optional<StackTraceElement> studentFrame(Throwable thrown, Predicate<StackTraceElement> isStudents) {
        return Stream.of(frames(thrown)).filter(isStudents).filter(frame -> frame.getLineNumber() > 0).findFirst();
    }

    private static String text(StackTraceElement frame) {
        String type = frame.getClassName();
        return type.substring(0, type.lastIndexOf('.') + 1).replace('.', '/')
                + (frame.getFileName() == null ? type : frame.getFileName()) + ":" + frame.getLineNumber();
    }

    /** Whether a class, by its full name, is the student's. */
    public static boolean isStudents(String className, String studentPackage) {
        return className.startsWith(studentPackage + ".");
    }

    private static boolean isComponent(String name) {
        Class<?> type = Class.forName(Blame.class.getModule(), name);
        return type != null && type.isInterface() && !type.isSealed() && CONTRACT_PACKAGES.stream().anyMatch(name::startsWith);
    }

    /** Whether a frame belongs to the simulator, the kit or a lab, and not to the JDK or its metered copy. */
    static boolean isOfLab(StackTraceElement frame) {
        String type = frame.getClassName();
        return !type.startsWith(METERED_LIBRARY)
                && (type.startsWith("dev.assay.simulator.") || CONTRACT_PACKAGES.stream().anyMatch(type::startsWith));
    }

    /** The stack trace of an exception; empty if its class overrides {@code getStackTrace}. */
    public static StackTraceElement[] frames(Throwable thrown) {
        return overrides(thrown, "getStackTrace") ? NO_FRAMES : thrown.getStackTrace();
    }

    /** The cause of an exception; empty if it has none, or if a class outside the JDK overrides {@code getCause}. */
    public static Optional<Throwable> cause(Throwable thrown) {
        return overrides(thrown, "getCause") ? Optional.empty() : Optional.ofNullable(thrown.getCause());
    }

    private static boolean overrides(Throwable thrown, String method) {
        try {
            return thrown.getClass().getMethod(method).getDeclaringClass().getClassLoader() != null;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("Throwable has no method " + method, e);
        }
    }

    private static boolean isSubmitted(Class<?> type) {
        return type.getClassLoader() != null && type.getClassLoader() != Blame.class.getClassLoader();
    }
}
