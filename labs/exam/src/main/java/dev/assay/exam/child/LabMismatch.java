package dev.assay.exam.child;

/** The lab and its manifest do not fit together, so nothing can be examined. The message says what to do. */
final class LabMismatch extends RuntimeException {
    private static final long serialVersionUID = 1;

    LabMismatch(String message) {
        super(message);
    }
}
