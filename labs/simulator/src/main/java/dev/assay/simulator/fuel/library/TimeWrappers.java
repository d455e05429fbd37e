package dev.assay.simulator.fuel.library;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjuster;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The objects of {@code java.time} that hold other objects. The JDK's own could be nested without being metered. */
@InPlaceOf({"java/time/Clock", "java/time/temporal/TemporalAdjusters", "java/time/LocalDate"})
public final class TimeWrappers {
    private TimeWrappers() {}

    public static Clock offset(Clock base, Duration offset) {
        Objects.requireNonNull(base, "baseClock");
        Objects.requireNonNull(offset, "offsetDuration");
        return offset.isZero() ? base : new OffsetClock(base, offset);
    }

    public static TemporalAdjuster ofDateAdjuster(UnaryOperator<LocalDate> adjuster) {
        Objects.requireNonNull(adjuster, "dateBasedAdjuster");
        return temporal -> temporal.with(adjuster.apply(LocalDate.from(temporal)));
    }

    public static Stream<LocalDate> datesUntil(LocalDate start, LocalDate end) {
        return datesUntil(start, end, Period.ofDays(1));
    }

    @SuppressWarnings("JavaPeriodGetDays") // the months are added separately
    public static Stream<LocalDate> datesUntil(LocalDate start, LocalDate end, Period step) {
        long months = step.toTotalMonths();
        int sign = Integer.signum(Long.signum(months) + Integer.signum(step.getDays()));
        if (sign == 0 || sign * end.compareTo(start) < 0) {
            throw new IllegalArgumentException("the step does not lead from the first date to the second");
        }
        return Stream.iterate(0L, count -> count + 1)
                .map(count -> start.plusMonths(months * count).plusDays(step.getDays() * count))
                .takeWhile(date -> sign * end.compareTo(date) > 0);
    }

    private static final class OffsetClock extends Clock {
        private final Clock base;
        private final Duration offset;

        OffsetClock(Clock base, Duration offset) {
            this.base = base;
            this.offset = offset;
        }

        @Override
        public ZoneId getZone() {
            return base.getZone();
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return new OffsetClock(base.withZone(zone), offset);
        }

        @Override
        public Instant instant() {
            return base.instant().plus(offset);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OffsetClock clock && base.equals(clock.base) && offset.equals(clock.offset);
        }

        @Override
        public int hashCode() {
            return base.hashCode() ^ offset.hashCode();
        }

        @Override
        @SuppressWarnings("UnnecessaryStringBuilder") // the metered library cannot use string concatenation
        public String toString() {
            return new StringBuilder("OffsetClock[")
                    .append(base)
                    .append(',')
                    .append(offset)
                    .append(']')
                    .toString();
        }
    }
}
