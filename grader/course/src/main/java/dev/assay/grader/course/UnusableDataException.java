package dev.assay.grader.course;

/** A file or a folder with data of a class cannot be used. The message names the place, the line and the way out. */
public final class UnusableDataException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean lacksSubject;

    /** The message names the file and the remedy. */
    public UnusableDataException(String message) {
        this(message, false);
    }

    private UnusableDataException(String message, boolean lacksSubject) {
        super(message);
        this.lacksSubject = lacksSubject;
    }

    /** For a message that continues the name of the file, which only the caller knows: "has no column ...". */
    public static UnusableDataException withoutSubject(String message) {
        return new UnusableDataException(message, true);
    }

    /** The message, after this name if it names no file itself. */
    public String about(String file) {
        return lacksSubject ? file + " " + getMessage() : getMessage();
    }
}
