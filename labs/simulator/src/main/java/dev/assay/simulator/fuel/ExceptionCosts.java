package dev.assay.simulator.fuel;

/** What the methods of exceptions cost. They keep their texts without reading them, except to quote a cause. */
public final class ExceptionCosts {
    private ExceptionCosts() {}

    /** The constructor of {@code AssertionError} that takes any object. */
    public static final class Assertion {
        private Assertion() {}

        /** Turns the detail into text where that is counted. A cause stays what it is. */
        public static Object create(Object detail) {
            if (detail instanceof Throwable cause) {
                ExceptionCosts.create(cause);
                return cause;
            }
            return detail == null ? null : ObjectMethods.text(detail);
        }
    }

    public static void create() {}

    public static void create(Throwable cause) {
        Fuel.allocate(Bulk.GROWTH * (long) Bulk.length(cause == null ? null : cause.getMessage()));
    }

    /** It quotes the cause if the exception has one already. */
    public static void initCause(Object thrown, Throwable cause) {
        create(cause);
    }

    public static void initCause(Throwable thrown, Throwable cause) {
        create(cause);
    }

    public static void getPatternReturned(CharSequence pattern) {}

    public static void getDescriptionReturned(CharSequence description) {}

    public static void getParsedStringReturned(CharSequence text) {}

    public static void getMessageReturned(CharSequence message) {}

    public static void getLocalizedMessageReturned(CharSequence message) {}
}
