package dev.assay.grader.input.intake;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What was handed in cannot be taken in. Says what is wrong, where, and what to do about it. What is said of a
 * submission never contains the path under which it lay, for it goes into the score, which is a function of the
 * submission alone.
 */
public final class Rejected extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MOST_DIAGNOSTICS = 20;

    /** Whose mistake it is. */
    public enum Kind {
        /** Whoever called the grader named something that is not there: exit code 2. */
        USAGE,
        /** It is there, and cannot be graded: exit code 3. */
        UNGRADABLE
    }

    private final Kind kind;
    private final transient List<Diagnostic> diagnostics;
    private boolean isMissingObject;

    private Rejected(Kind kind, List<Diagnostic> diagnostics) {
        super(diagnostics.stream()
                .map(one -> one.file().isEmpty() ? one.message() : SubmissionPaths.shown(one.file()) + ": " + one.message())
                .collect(Collectors.joining("\n")));
        this.kind = kind;
        this.diagnostics = List.copyOf(diagnostics);
    }

    static Rejected usage(String message) {
        return new Rejected(Kind.USAGE, List.of(Diagnostic.error("", message)));
    }

    /** A program could not be started. A command about one submission reports that like a wrong path. */
    static Rejected cannotStart(String message, IOException cause) {
        Rejected rejected = usage(message);
        rejected.initCause(new DiskFailure(message, cause));
        return rejected;
    }

    static Rejected ungradable(String message) {
        return new Rejected(Kind.UNGRADABLE, List.of(Diagnostic.error("", message)));
    }

    /** A git repository lacks an object, or has a damaged one. */
    static Rejected missingObject(String message) {
        Rejected rejected = ungradable(message);
        rejected.isMissingObject = true;
        return rejected;
    }

    boolean isMissingObject() {
        return isMissingObject;
    }

    static Rejected ungradable(List<Diagnostic> diagnostics) {
        return new Rejected(Kind.UNGRADABLE, diagnostics);
    }

    /** Throws one if there are any diagnostics, with the first of them. */
    static void ifAny(List<Diagnostic> diagnostics) throws Rejected {
        if (!diagnostics.isEmpty()) {
            throw ungradable(diagnostics.subList(0, Math.min(diagnostics.size(), MOST_DIAGNOSTICS)));
        }
    }

    /** The rejection for a failure to read. Throws a {@link DiskFailure} if the machine has caused it. */
    static Rejected of(Exception failure) {
        DiskFailure.throwIfCauseOf(failure);
        return failure instanceof Rejected rejected ? rejected : ungradable(
                "the submission cannot be read (%s); check that this user has permission to read all of its files"
                        .formatted(failure.getClass().getSimpleName()));
    }

    /** Returns this rejection, or throws it if the caller is at fault. */
    Rejected unlessUsage() throws Rejected {
        if (kind == Kind.USAGE) {
            throw this;
        }
        return this;
    }

    /** Whose mistake it is. */
    public Kind kind() {
        return kind;
    }

    /** What is wrong, at least one. */
    public List<Diagnostic> diagnostics() {
        return diagnostics;
    }
}
