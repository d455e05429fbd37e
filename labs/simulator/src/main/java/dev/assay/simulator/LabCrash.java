package dev.assay.simulator;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lab's own code crashed while student code was calling it. This is never the student's failure. */
public final class LabCrash extends Error {
    private static final long serialVersionUID = 1;

    /** How the JVM names a null field of the running object, or a null element of such a field. */
    private static final Pattern OWN_FIELD =
            Pattern.compile("because \"this\\.(?:this\\$\\d\\.)*\\w+(?:\\[[^\"]*])?\" is null$");

    LabCrash(Throwable cause) {
        super("the lab's code crashed", cause);
    }

    /**
     * Recognizes an exception that the lab's state caused, rather than an argument: the testbed has used one of its own
     * fields while that was null. Records and exceptions do not count, because student code chooses their fields.
     */
    public static Optional<LabCrash> of(Throwable thrown, String studentPackage) {
        if (thrown instanceof LabCrash crash) {
            return Optional.of(crash);
        }
        if (thrown.getClass() != NullPointerException.class
                || !OWN_FIELD.matcher(String.valueOf(thrown.getMessage())).find()) {
            return Optional.empty();
        }
        return Stream.of(thrown.getStackTrace())
                .limit(1)
                .filter(frame -> Blame.isOfLab(frame) && !frame.getClassName().startsWith(studentPackage + "."))
                .map(frame -> Class.forName(LabCrash.class.getModule(), frame.getClassName()))
                .filter(type -> type != null && !type.isRecord() && !Throwable.class.isAssignableFrom(type))
                .findFirst()
                .map(_ -> new LabCrash(thrown));
    }
}
