package dev.assay.grader.course.store;

/** Whom the history names as the author of decisions, revisions and runs. By default, it is the operating system's user. */
public final class Author {
    private static final ScopedValue<String> NAME = ScopedValue.newInstance();

    private Author() {}

    /** Runs work, and names this author for everything that it appends from the calling thread. */
    public static <T, X extends Throwable> T runAs(String name, ScopedValue.CallableOp<T, X> work) throws X {
        return ScopedValue.where(NAME, name).call(work);
    }

    static String current() {
        return NAME.orElse(System.getProperty("user.name"));
    }
}
