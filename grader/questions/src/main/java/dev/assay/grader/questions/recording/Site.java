package dev.assay.grader.questions.recording;

/**
 * A place in the student's code that logs an event each time it runs.
 *
 * @param id the number that the probe is called with
 * @param line the first line of the statement that it is in
 * @param owner the binary name of the class whose field or method is used; otherwise empty
 * @param name the name of that field or method, or of a local variable; otherwise empty
 * @param type the binary name of a field's declared type; otherwise empty
 */
public record Site(int id, Kind kind, Method method, Line line, String owner, String name, String type) {
    /** What happens at a site, and which values its events have. */
    public enum Kind {
        /** The method starts: the receiver, unless it is static, and then the arguments. */
        ENTER,
        /** Execution reaches a line. */
        LINE,
        /** A statement starts that a run can leave out. */
        STATEMENT,
        /** A field is read: the object, unless the field is static, and then the value. */
        READ,
        /** A field is written: the same values. */
        WRITE,
        /** A local variable is assigned: the value. */
        STORE,
        /** A method of one of the student's classes is called. */
        OWN_CALL,
        /** A method of one of the lab's types is called on an object: the receiver, and then the arguments. */
        LAB_CALL,
        /** A JDK or helper method is called whose result a reader is told: the receiver or null, and the arguments. */
        LIBRARY_CALL,
        /** A lab or library call returns: the result, unless there is none or the code ignores it. */
        RESULT,
        /** A collection is iterated over: the collection, without its elements. */
        ITERATION,
        /** An exception handler starts: the exception. */
        CATCH,
        /** The method returns: the result, unless there is none. */
        RETURN,
        /** An exception ends the method: the exception. */
        THROW
    }
}
