package dev.assay.simulator.fuel.library;

import dev.assay.simulator.fuel.DefaultLocale;
import dev.assay.simulator.fuel.Fuel;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** Patterns of dates and times. The JDK does not count what they cost, so each use has a round price. */
@InPlaceOf({
    "java/time/format/DateTimeFormatter", "java/time/LocalDate", "java/time/LocalTime",
    "java/time/LocalDateTime", "java/time/OffsetDateTime", "java/time/ZonedDateTime",
    "java/time/YearMonth", "java/time/Year"
})
public final class DateFormats {
    /** Longer ones nest deeper than anybody writes. */
    private static final int LONGEST_PATTERN = 200;
    private static final int STEPS = 2_000;
    private static final int BYTES = 2_000;

    private DateFormats() {}

    private static <T> T priced(T value) {
        Fuel.charge(STEPS, BYTES);
        return value;
    }

    private static String requirePattern(String pattern) {
        if (pattern.length() > LONGEST_PATTERN) {
            throw new IllegalArgumentException("the pattern must not have more than %d characters".formatted(LONGEST_PATTERN));
        }
        Fuel.charge(STEPS + 100 * pattern.length(), BYTES + 100 * pattern.length());
        return pattern;
    }

    public static DateTimeFormatter ofPattern(String pattern) {
        return DateTimeFormatter.ofPattern(requirePattern(pattern), DefaultLocale.format);
    }

    public static DateTimeFormatter ofPattern(String pattern, Locale locale) {
        return DateTimeFormatter.ofPattern(requirePattern(pattern), locale);
    }

    public static String format(DateTimeFormatter formatter, TemporalAccessor time) {
        return priced(formatter).format(time);
    }

    public static String format(LocalDate time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(LocalTime time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(LocalDateTime time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(OffsetDateTime time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(ZonedDateTime time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(YearMonth time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }

    public static String format(Year time, DateTimeFormatter formatter) {
        return time.format(priced(formatter));
    }
}
