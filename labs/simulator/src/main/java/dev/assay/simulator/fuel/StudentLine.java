package dev.assay.simulator.fuel;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;

/** Finds the innermost line of student code on the stack: the student's classes have a loader of their own. */
final class StudentLine {
    private StudentLine() {}

    static String ofStudentCode() {
        return StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .filter(StudentLine::isStudents)
                .filter(frame -> frame.getLineNumber() > 0)
                .findFirst()
                .map(StudentLine::text)
                .orElse(""));
    }

    /** The same line, unless it is in the reference solution, which a test may use for other parts. */
    static String ofSubmission() {
        return StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .filter(frame -> isStudents(frame) && frame.getLineNumber() > 0)
                .findFirst()
                .filter(frame -> !"reference".equals(frame.getDeclaringClass().getClassLoader().getName()))
                .map(StudentLine::text)
                .orElse(""));
    }

    /** The {@link CallPath} to the same line. Unlike an exception, it has the outermost calls of a deep stack. */
    static String path() {
        return new CallPath(_ -> true).of(StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .filter(StudentLine::isStudents)
                .map(StackFrame::toStackTraceElement)
                .toArray(StackTraceElement[]::new)));
    }

    private static boolean isStudents(StackFrame frame) {
        return isStudents(frame.getDeclaringClass()) && !Names.isTestFile(frame.getFileName());
    }

    static boolean isStudents(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader != null && !isAncestor(loader);
    }

    private static boolean isAncestor(ClassLoader loader) {
        for (ClassLoader own = Fuel.class.getClassLoader(); own != null; own = own.getParent()) {
            if (own == loader) {
                return true;
            }
        }
        return false;
    }

    private static String text(StackFrame frame) {
        String folder = frame.getDeclaringClass().getPackageName().replace('.', '/');
        return (folder.isEmpty() ? "" : folder + "/") + frame.getFileName() + ":" + frame.getLineNumber();
    }
}
