package dev.assay.grader.cli.startup;

import java.util.Locale;
import java.util.TimeZone;

/**
 * The language and the time zone of this process: the same on every machine, whatever its user has chosen, and the same
 * as those of the processes that it starts. In some languages {@code "%d".formatted(7)} is not "7".
 */
public final class FixedDefaults {
    private FixedDefaults() {}

    /** To be called before anything is read or printed. */
    public static void set() {
        Locale.setDefault(Locale.US);
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    }
}
