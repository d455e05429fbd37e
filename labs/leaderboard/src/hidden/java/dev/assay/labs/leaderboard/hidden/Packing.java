package dev.assay.labs.leaderboard.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.ScoreCodec;
import dev.assay.simulator.RandomStream;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Scores and times in one double. */
@Part(id = "B", title = "Packing a score and a time")
final class Packing {
    private static final long SECOND = 1_000;
    private static final long DAY = 86_400 * SECOND;
    /** 2026-01-01T00:00Z. */
    private static final long JANUARY = 1_767_225_600_000L;
    private static final double END = 0x1p53;

    /** A period and a resolution. */
    private record Period(long start, long end, long resolution) {
        static Period random(RandomStream random) {
            long resolution = new long[] {1, 10, SECOND, 60 * SECOND, DAY, 7}[random.nextInt(6)];
            long days = 1 + random.nextInt(31);
            long start = JANUARY + random.nextInt(400) * DAY + (random.chance(300) ? random.nextInt(1_000) : 0);
            return new Period(start, start + days * DAY + (random.chance(300) ? random.nextInt(100) : 0), resolution);
        }

        Period inWholeTicks() {
            return new Period(start, end - (end - start) % resolution, resolution);
        }

        ScoreCodec codec(LeaderboardSolution solution) {
            return solution.codec(start, end, resolution);
        }

        long tick(long time) {
            return (time - start) / resolution;
        }

        /** By the definition: as many bits for the times as the last tick's number has. */
        long maxScore() {
            long ticks = (end - start + resolution - 1) / resolution;
            int bits = 0;
            while (bits < 63 && (ticks - 1) >> bits != 0) {
                bits++;
            }
            return (1L << 53 - bits) - 1;
        }

        long anyTime(RandomStream random) {
            return switch (random.nextInt(4)) {
                case 0 -> start + random.nextInt(3);
                case 1 -> end - 1 - random.nextInt(3);
                default -> random.nextLong(start, end);
            };
        }

        long anyScore(RandomStream random) {
            return switch (random.nextInt(4)) {
                case 0 -> random.nextInt(3);
                case 1 -> maxScore() - random.nextInt(3);
                default -> random.nextLong(0, maxScore() + 1);
            };
        }

        String inWords() {
            return "a period of " + (end - start) + " ms in steps of " + resolution + " ms";
        }
    }

    private static String shown(long score, long time, Period period) {
        return "(" + score + ", tick " + period.tick(time) + ")";
    }

    @Test
    @Check(
            id = "B1",
            title = "Packed numbers are ordered by score and then by earlier time, and can be unpacked",
            points = 6,
            schedules = 100,
            hint = "Put the score into the upper bits and the number of ticks that remain in the period into the"
                    + " lower bits, using at most 53 bits in all.",
            hintFor = "order")
    void order(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("pairs");
            Period period = Period.random(random).inWholeTicks();
            ScoreCodec codec = period.codec(solution);
            for (int i = 0; i < 20; i++) {
                long score = period.anyScore(random) / 2;
                long other = random.chance(500) ? score : random.chance(500) ? Math.max(0, score - 1)
                        : period.anyScore(random) / 2;
                long time = period.anyTime(random);
                long then = random.chance(500) ? period.anyTime(random)
                        : Math.min(period.end - 1, time + period.resolution);
                int expected = score != other ? Long.compare(score, other)
                        : Long.compare(period.tick(then), period.tick(time));
                int actual = Double.compare(codec.pack(score, time), codec.pack(other, then));
                Require.that(
                        "order",
                        Integer.signum(actual) == expected,
                        score != other ? "pack() did not return a larger number for a higher score." : expected == 0
                                ? "pack() returned different numbers for the same score in the same tick."
                                : "For equal scores, pack() did not return the larger number for the earlier tick.",
                        "In " + period.inWords() + ", " + shown(score, time, period) + " must order "
                                + (expected > 0 ? "above " : expected < 0 ? "below " : "like ")
                                + shown(other, then, period) + ".");
                roundTrip(codec, period, score, time);
            }
        });
    }

    @Test
    @Check(
            id = "B2",
            title = "Limits, partial ticks, values near 2^53, and invalid arguments",
            points = 1,
            schedules = 60)
    void limits(LeaderboardSolution solution, Schedules schedules) {
        limit(solution, new Period(JANUARY, JANUARY + 31 * DAY, 1), 2_097_151, "31 days at 1 ms");
        limit(solution, new Period(JANUARY, JANUARY + 31 * DAY, SECOND), (1L << 31) - 1, "31 days at 1 s");
        limit(solution, new Period(JANUARY, JANUARY + 31 * DAY, DAY), (1L << 48) - 1, "31 days at 1 day");
        limit(solution, new Period(0, 32, 1), (1L << 48) - 1, "32 ms at 1 ms");
        limit(solution, new Period(0, 33, 1), (1L << 47) - 1, "33 ms at 1 ms");
        limit(solution, new Period(0, 33, 2), (1L << 48) - 1, "33 ms at 2 ms");
        limit(solution, new Period(-5, 4, 100), (1L << 53) - 1, "9 ms at 100 ms");
        limit(solution, new Period(0, 1L << 52, 1), 1, "2^52 ms at 1 ms");
        limit(solution, new Period(0, 33, Long.MAX_VALUE), (1L << 53) - 1, "33 ms in one tick");
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("values");
            Period period = Period.random(random);
            ScoreCodec codec = period.codec(solution);
            Require.matches(
                    "limit",
                    "maxScore() did not return the largest score that fits into the bits that the time leaves of 53.",
                    "The largest score in " + period.inWords(),
                    period.maxScore(),
                    codec.maxScore());
            for (int i = 0; i < 20; i++) {
                long score = period.anyScore(random);
                long time = period.anyTime(random);
                roundTrip(codec, period, score, time);
            }
            Require.refused("A score of -1", IllegalArgumentException.class, () -> codec.pack(-1, period.start));
            Require.refused("A score above the largest", IllegalArgumentException.class,
                    () -> codec.pack(period.maxScore() + 1, period.start));
            Require.refused("A time before the period", IllegalArgumentException.class,
                    () -> codec.pack(1, period.start - 1));
            Require.refused("A time at the period's end", IllegalArgumentException.class,
                    () -> codec.pack(1, period.end));
        });
        refusals(solution);
    }

    private static void roundTrip(ScoreCodec codec, Period period, long score, long time) {
        double packed = codec.pack(score, time);
        Require.that(
                "exact",
                packed >= 0 && packed < END && packed == Math.rint(packed),
                "pack() returned something other than a whole number from 0 to 2^53 - 1.",
                "A packed number must be a whole number from 0 to 2^53 - 1, but is " + packed + ".");
        Require.matches(
                "round trip",
                "score() did not return the score that was given to pack().",
                "The score of " + shown(score, time, period),
                score,
                codec.score(packed));
        Require.matches(
                "round trip",
                "reachedAt() did not return the start of the tick that contains the time given to pack().",
                "The time of " + shown(score, time, period) + " in a period from " + period.start,
                period.start + period.tick(time) * period.resolution,
                codec.reachedAt(packed));
    }

    private static void limit(LeaderboardSolution solution, Period period, long maxScore, String what) {
        ScoreCodec codec = period.codec(solution);
        Require.matches(
                "limit",
                "For a period at a boundary (a power of two, a single tick, or a partial last tick),"
                        + " maxScore() did not return the largest score that fits beside the bits of ticks - 1.",
                "maxScore for " + what,
                maxScore,
                codec.maxScore());
        double best = codec.pack(maxScore, period.start);
        Require.matches(
                "limit",
                "After pack() of maxScore(), score() did not return that score.",
                "The largest score that can be packed for " + what + ", read again",
                maxScore,
                codec.score(best));
        Require.that(
                "limit",
                best < END,
                "The largest score was packed into 2^53 or more, where doubles are no longer exact.",
                "What is packed for " + what + " is 2^53 or more: not exact any longer.");
    }

    /** 33 ticks take 6 bits, which hold 64 numbers. Which of them mean no time is the codec's own business. */
    private static void noTime(ScoreCodec codec) {
        Set<Double> packed = new HashSet<>();
        for (int time = 0; time < 33; time++) {
            packed.add(codec.pack(0, time));
            packed.add(codec.pack(1, time));
        }
        for (double other = 0; other < 64; other++) {
            double number = other;
            if (!packed.contains(number)) {
                Require.refused(
                        "reachedAt() of a number whose time lies outside the period",
                        "With 33 ticks the time of " + number + ", which no score and time are packed into,",
                        IllegalArgumentException.class,
                        () -> codec.reachedAt(number));
            }
        }
    }

    private static void refusals(LeaderboardSolution solution) {
        for (double packed :
                new double[] {-1, 0.5, END, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, 1e300}) {
            ScoreCodec codec = solution.codec(0, 32, 1);
            Require.refused(
                    "score() of a number that is not a whole number from 0 to 2^53 - 1",
                    "The score of " + packed,
                    IllegalArgumentException.class,
                    () -> codec.score(packed));
            Require.refused(
                    "reachedAt() of a number that is not a whole number from 0 to 2^53 - 1",
                    "The time of " + packed,
                    IllegalArgumentException.class,
                    () -> codec.reachedAt(packed));
        }
        noTime(solution.codec(0, 33, 1));
        Require.refused("An empty period", IllegalArgumentException.class, () -> solution.codec(5, 5, 1));
        Require.refused("A period that ends before it starts", IllegalArgumentException.class,
                () -> solution.codec(5, 4, 1));
        Require.refused("A period that ends so long before it starts that its length overflows",
                IllegalArgumentException.class, () -> solution.codec(Long.MAX_VALUE, Long.MIN_VALUE, 1));
        Require.refused("A resolution of 0", IllegalArgumentException.class, () -> solution.codec(0, 5, 0));
        Require.refused("A resolution of -1", IllegalArgumentException.class, () -> solution.codec(0, 5, -1));
        Require.refused("A period that leaves no bit", IllegalArgumentException.class,
                () -> solution.codec(0, (1L << 52) + 1, 1));
        Require.refused("A period longer than a long", IllegalArgumentException.class,
                () -> solution.codec(Long.MIN_VALUE, Long.MAX_VALUE, 1));
    }

    @Test
    @Check(id = "B3", title = "Random periods with every number of time bits", points = 1, schedules = 0)
    @AlsoRuns(stress = "Libraries#codec", schedules = 3)
    void everyWidth() {}
}
