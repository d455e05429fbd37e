package dev.assay.grader.course.read.table;

import dev.assay.grader.course.model.DateOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads moments as git, learning platforms and spreadsheets write them: {@code 2026-10-09T23:59:00+02:00},
 * {@code 2026-10-09 20:00:00.000000000 Z}, {@code Fri Oct 9 23:59:00 2026 +0200}, {@code 9.10.2026 23:59}. What can be
 * read in two ways is refused, never guessed.
 */
public final class TimeText {
    private static final String EXAMPLE = "write it like 2026-10-09T23:59:00+02:00";
    /** Stands where the time of day was, so that what follows it is not taken for a part of the date. */
    private static final String GAP = "|";

    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?"
            + "(?i: o['\\u2019]clock| Uhr)?(?:\\s*([AaPp])\\.? ?[Mm]\\b\\.?)?");
    private static final Pattern WHOLE_HOUR = Pattern.compile("(?i)^([^:]* |)(\\d{1,2})(?= ?[ap]\\.? ?m\\b| Uhr)");
    private static final Pattern HALF_OF_DAY = Pattern.compile("(?<!\\p{L})(AM|PM|pm|[AaPp]\\. ?[Mm])(?!\\p{L})");
    private static final Pattern REGION = Pattern.compile("\\[?\\b([A-Z]\\w+/[A-Z][\\w/+-]*)]?$");
    private static final Pattern OFFSET =
            Pattern.compile("(?<=[|\\s])(?:UTC|GMT)?([+\\-\\u2212])(\\d{1,2}):?(\\d{2})?$", Pattern.CASE_INSENSITIVE);
    private static final Pattern LETTERS = Pattern.compile("(?<=[|\\s])([A-Z]{1,5})$");
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})([-/.])(\\d{1,2})\\2(\\d{1,2})");
    private static final Pattern DAY_FIRST = Pattern.compile("(\\d{1,2})\\.\\s?(\\d{1,2})\\.\\s?(\\d{4})");
    private static final Pattern EITHER_FIRST = Pattern.compile("(\\d{1,2})([/-])(\\d{1,2})\\2(\\d{4})");
    private static final Pattern SECONDS = Pattern.compile("(\\d{10})(?:\\s+[+-]\\d{4})?");
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{13}");

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> GERMAN_MONTHS =
            List.of("jän", "feb", "mär", "apr", "mai", "jun", "jul", "aug", "sep", "okt", "nov", "dez");
    /** Hours from UTC. Others, CST and IST and BST among them, mean different things in different countries. */
    private static final Map<String, Integer> ZONES = Map.ofEntries(
            Map.entry("Z", 0), Map.entry("UTC", 0), Map.entry("GMT", 0), Map.entry("WET", 0), Map.entry("WEST", 1),
            Map.entry("MEZ", 1), Map.entry("MESZ", 2),
            Map.entry("CET", 1), Map.entry("CEST", 2), Map.entry("EET", 2), Map.entry("EEST", 3),
            Map.entry("EST", -5), Map.entry("EDT", -4), Map.entry("CDT", -5), Map.entry("MST", -7),
            Map.entry("MDT", -6), Map.entry("PST", -8), Map.entry("PDT", -7), Map.entry("AKST", -9),
            Map.entry("AKDT", -8), Map.entry("HST", -10), Map.entry("JST", 9), Map.entry("KST", 9),
            Map.entry("AEST", 10), Map.entry("AEDT", 11), Map.entry("NZST", 12), Map.entry("NZDT", 13));

    private TimeText() {}

    /** A text says no moment, or could mean several. The message says what is missing and how to write it. */
    public static final class Unclear extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean lacksZone;
        private final boolean lacksOrder;

        Unclear(String message, boolean lacksZone) {
            this(message, lacksZone, false);
        }

        private Unclear(String message, boolean lacksZone, boolean lacksOrder) {
            super(message);
            this.lacksZone = lacksZone;
            this.lacksOrder = lacksOrder;
        }

        /** The message for a file to which the course's {@link DateOrder} applies. */
        public String offeringOrder() {
            return getMessage() + (lacksOrder ? DateOrder.ADVICE : "");
        }

        /** Whether it would be clear if somebody said by which clock it was written. */
        public boolean lacksZone() {
            return lacksZone;
        }
    }

    /** Whether the day or the month comes first in a date such as 10/9/2026. */
    public enum Order {
        UNKNOWN, DAY_FIRST, MONTH_FIRST;

        /** The order that a file's dates show; unknown if none of them shows it, or if they disagree. */
        public static Order of(Stream<String> texts) {
            List<Order> shown = texts.flatMap(text -> EITHER_FIRST.matcher(text).results())
                    .map(Order::shownBy).filter(order -> order != UNKNOWN).distinct().toList();
            return shown.size() == 1 ? shown.getFirst() : UNKNOWN;
        }

        /** This order if it is known, or else the declared one. */
        public Order or(Optional<DateOrder> declared) {
            if (this != UNKNOWN || declared.isEmpty()) {
                return this;
            }
            return declared.get() == DateOrder.DAY_FIRST ? DAY_FIRST : MONTH_FIRST;
        }

        private static Order shownBy(MatchResult date) {
            boolean isDayFirst = Integer.parseInt(date.group(1)) > 12;
            return isDayFirst == (Integer.parseInt(date.group(3)) > 12) ? UNKNOWN : isDayFirst ? DAY_FIRST : MONTH_FIRST;
        }
    }

    /** Reads a moment that has no other dates beside it. */
    public static ZonedDateTime read(String text, Optional<ZoneId> zone) throws Unclear {
        return read(text, zone, Order.UNKNOWN);
    }

    /**
     * Reads a moment.
     *
     * @param text as somebody or some program has written it
     * @param zone of the clock that times without an offset were read from; empty if nobody knows
     * @param order that of the other dates in the same file
     * @return the moment in the zone that the text names, else in the given one
     * @throws Unclear if the text says no moment, or could mean several
     */
    public static ZonedDateTime read(String text, Optional<ZoneId> zone, Order order) throws Unclear {
        String clean = text.replaceAll("[\\s\\u00A0\\u202F]+", " ").strip();
        Matcher seconds = SECONDS.matcher(clean);
        if (seconds.matches()) {
            return Instant.ofEpochSecond(Long.parseLong(seconds.group(1))).atZone(ZoneOffset.UTC);
        }
        if (MILLISECONDS.matcher(clean).matches()) {
            return Instant.ofEpochMilli(Long.parseLong(clean)).atZone(ZoneOffset.UTC);
        }
        clean = WHOLE_HOUR.matcher(clean).replaceFirst("$1$2:00");
        Matcher timeOfDay = TIME_OF_DAY.matcher(clean);
        if (!timeOfDay.find()) {
            throw new Unclear("it has no time of day; " + EXAMPLE, false);
        }
        try {
            LocalTime time = time(timeOfDay);
            String rest = (clean.substring(0, timeOfDay.start()) + GAP + clean.substring(timeOfDay.end())).strip();
            if (HALF_OF_DAY.matcher(rest).find()) {
                throw new Unclear("AM or PM must come directly after the time of day; " + EXAMPLE, false);
            }
            Zoned dated = zoned(rest);
            LocalDate date = date(dated.date(), order);
            Optional<ZoneId> where = dated.zone().or(() -> zone);
            if (where.isEmpty()) {
                throw new Unclear("it has no UTC offset; " + EXAMPLE, true);
            }
            return date.atTime(time).atZone(where.get());
        } catch (DateTimeException e) {
            throw new Unclear("this date or time does not exist; " + EXAMPLE, false);
        }
    }

    private record Zoned(String date, Optional<ZoneId> zone) {}

    private static Zoned zoned(String rest) throws Unclear {
        Matcher region = REGION.matcher(rest);
        if (region.find()) {
            ZoneId zone = ZoneId.of(region.group(1));
            // A place with an offset in front of it: the place knows when its clocks change.
            return new Zoned(zoned(rest.substring(0, region.start()).strip()).date(), Optional.of(zone));
        }
        Matcher offset = OFFSET.matcher(rest);
        if (offset.find()) {
            int minutes = Integer.parseInt(offset.group(2)) * 60
                    + (offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3)));
            int sign = offset.group(1).equals("+") ? 1 : -1;
            return new Zoned(
                    rest.substring(0, offset.start()), Optional.of(ZoneOffset.ofTotalSeconds(sign * minutes * 60)));
        }
        Matcher letters = LETTERS.matcher(rest);
        if (letters.find()) {
            Integer hours = ZONES.get(letters.group(1));
            if (hours == null) {
                throw new Unclear("the time zone \"%s\" is unknown or ambiguous; %s".formatted(
                        letters.group(1), EXAMPLE), false);
            }
            return new Zoned(rest.substring(0, letters.start()), Optional.of(ZoneOffset.ofHours(hours)));
        }
        return new Zoned(rest, Optional.empty());
    }

    private static LocalTime time(Matcher timeOfDay) {
        int hour = Integer.parseInt(timeOfDay.group(1));
        if (timeOfDay.group(5) != null) {
            if (hour < 1 || hour > 12) {
                throw new DateTimeException("no such hour");
            }
            hour = hour % 12 + (timeOfDay.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        int second = timeOfDay.group(3) == null ? 0 : Integer.parseInt(timeOfDay.group(3));
        int nano = timeOfDay.group(4) == null ? 0 : Integer.parseInt((timeOfDay.group(4) + "00000000").substring(0, 9));
        return LocalTime.of(hour, Integer.parseInt(timeOfDay.group(2)), second, nano).truncatedTo(ChronoUnit.MILLIS);
    }

    private static LocalDate date(String rest, Order order) throws Unclear {
        String text = rest.replaceAll("[Tt]?\\s*\\|", " ").replaceAll("(?i)\\bat\\b|,", " ")
                .replaceAll("\\s+", " ").strip();
        Matcher year = YEAR_FIRST.matcher(text);
        if (year.matches()) {
            return date(year.group(1), year.group(3), year.group(4));
        }
        Matcher day = DAY_FIRST.matcher(text);
        if (day.matches()) {
            return date(day.group(3), day.group(2), day.group(1));
        }
        Matcher either = EITHER_FIRST.matcher(text);
        if (either.matches()) {
            Order own = Order.shownBy(either) == Order.UNKNOWN ? order : Order.shownBy(either);
            if (own == Order.UNKNOWN && Integer.parseInt(either.group(1)) != Integer.parseInt(either.group(3))) {
                throw new Unclear(
                        "day and month are ambiguous; write the year first, like 2026-10-09T23:59:00+02:00", false, true);
            }
            return own == Order.DAY_FIRST ? date(either.group(4), either.group(3), either.group(1))
                    : date(either.group(4), either.group(1), either.group(3));
        }
        return dateInWords(text);
    }

    private static LocalDate date(String year, String month, String day) {
        return LocalDate.of(Integer.parseInt(year), Integer.parseInt(month), Integer.parseInt(day));
    }

    /** {@code Fri Oct 9 2026}, {@code Friday 9 October 2026}, {@code 09-Oct-2026}, {@code 9. Oktober 2026}. */
    private static LocalDate dateInWords(String text) throws Unclear {
        int year = 0;
        int month = 0;
        int day = 0;
        for (String word : text.split("[ -]+")) {
            if (word.matches("\\d{4}")) {
                year = Integer.parseInt(word);
            } else if (word.matches("\\d{1,2}(st|nd|rd|th|\\.)?")) {
                day = Integer.parseInt(word.replaceAll("\\D", ""));
            } else if (word.matches("\\p{L}{3,9}\\.?") && month == 0) {
                String start = word.substring(0, 3).toLowerCase(Locale.ROOT);
                boolean isTuesday = word.matches("(?i)mardi|marte.*"); // French, Spanish and Italian, not March
                month = isTuesday ? 0 : Math.max(MONTHS.indexOf(start), GERMAN_MONTHS.indexOf(start)) + 1;
            }
        }
        if (year == 0 || month == 0 || day == 0) {
            throw new Unclear((month > 0 && day > 0 ? "it has no four-digit year; " : "its date cannot be read; ") + EXAMPLE, false);
        }
        return LocalDate.of(year, month, day);
    }
}
