package dev.assay.labs.adclick.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Estimate;
import dev.assay.exam.Part;
import dev.assay.labs.adclick.AdClickSolution;
import dev.assay.labs.adclick.Estimates;
import org.junit.jupiter.api.Test;

/** The capacity questions. Their worked solutions explain the wrong values that each one lists. */
@Part(id = "Q", title = "Capacity estimates")
final class Capacity {
    @Test
    @Check(
            id = "Q1",
            title = "Clicks per second",
            points = 1,
            hint = "A day has 86,400 seconds.",
            hintFor = "estimate")
    void rates(AdClickSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(2_893.52).withinPercent(1).unlike(2_500, 2.5e8 / 1_440)
                .check("averageQps", "2.5e8", estimates.averageQps(2.5e8));
        Estimate.of(1).withinPercent(1).check("averageQps", "86400", estimates.averageQps(86_400));
        Estimate.of(46_296.3).withinPercent(1).check("averageQps", "4e9", estimates.averageQps(4e9));
        Estimate.of(8_680.56).withinPercent(1).unlike(2_893.52, 7_500)
                .check("peakQps", "2.5e8, 3", estimates.peakQps(2.5e8, 3));
        Estimate.of(1.5).withinPercent(1).check("peakQps", "86400, 1.5", estimates.peakQps(86_400, 1.5));
        Estimate.of(462_963).withinPercent(1).check("peakQps", "4e9, 10", estimates.peakQps(4e9, 10));
    }

    @Test
    @Check(
            id = "Q2",
            title = "Storage and growth",
            points = 1,
            hint = "Storage is the product of the three arguments, and growth compounds.",
            hintFor = "estimate")
    void storage(AdClickSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(3.5e11).withinPercent(1).unlike(5e10, 8 * 3.5e11)
                .check("rawBytes", "2.5e8, 200, 7", estimates.rawBytes(2.5e8, 200, 7));
        Estimate.of(3.65e13).withinPercent(1).check("rawBytes", "1e9, 100, 365", estimates.rawBytes(1e9, 100, 365));
        Estimate.of(1).withinPercent(1).check("rawBytes", "1, 1, 1", estimates.rawBytes(1, 1, 1));
        Estimate.of(1).withinPercent(1).check("doublingYears", "1", estimates.doublingYears(1));
        Estimate.of(14.2067).withinPercent(1).unlike(20, 40)
                .check("doublingYears", "0.05", estimates.doublingYears(0.05));
        Estimate.of(0.630930).withinPercent(1).check("doublingYears", "2", estimates.doublingYears(2));
    }

    @Test
    @Check(
            id = "Q3",
            title = "Bloom filters",
            points = 1,
            hint = "At best, each bit per element multiplies the rate by the same factor, which the handout gives."
                    + " A real filter has a whole number of hash functions.",
            hintFor = "estimate")
    void bloom(AdClickSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(9.58506).withinPercent(1).unlike(6.64386, 4.60517)
                .check("bloomBitsPerElement", "0.01", estimates.bloomBitsPerElement(0.01));
        Estimate.of(4.79253).withinPercent(1).check("bloomBitsPerElement", "0.1", estimates.bloomBitsPerElement(0.1));
        Estimate.of(28.7552).withinPercent(1).check("bloomBitsPerElement", "1e-6", estimates.bloomBitsPerElement(1e-6));
        Estimate.of(0.0215772).withinPercent(1).check("bloomFpRate", "8", estimates.bloomFpRate(8));
        Estimate.of(0.632121).withinPercent(1).unlike(0.618503).check("bloomFpRate", "1", estimates.bloomFpRate(1));
        Estimate.of(0.000458709).withinPercent(1).check("bloomFpRate", "16", estimates.bloomFpRate(16));
    }

    @Test
    @Check(
            id = "Q4",
            title = "Minutes with clicks, and catching up",
            points = 1,
            hint = "A minute has no click with probability e^-mean. New records keep arriving while the worker catches"
                    + " up.",
            hintFor = "estimate")
    void minutes(AdClickSolution solution) {
        Estimates estimates = solution.estimates();
        Estimate.of(1_440 * (1 - Math.exp(-1))).withinPercent(1).unlike(1_440, 1_440 * Math.exp(-1))
                .check("nonEmptyMinutesPerAdPerDay", "1.44e9, 1e6", estimates.nonEmptyMinutesPerAdPerDay(1.44e9, 1e6));
        Estimate.of(1_438.61).withinPercent(1)
                .check("nonEmptyMinutesPerAdPerDay", "1e9, 1e5", estimates.nonEmptyMinutesPerAdPerDay(1e9, 1e5));
        Estimate.of(0.999653).withinPercent(1)
                .check("nonEmptyMinutesPerAdPerDay", "1e6, 1e6", estimates.nonEmptyMinutesPerAdPerDay(1e6, 1e6));
        Estimate.of(330).withinPercent(1).check("catchUpSeconds", "300, 30, 2", estimates.catchUpSeconds(300, 30, 2));
        Estimate.of(60).withinPercent(1)
                .check("catchUpSeconds", "0.0001, 60, 2", estimates.catchUpSeconds(0.0001, 60, 2));
        Estimate.of(800).withinPercent(1).unlike(400 / 1.5, 200, 600)
                .check("catchUpSeconds", "100, 300, 1.5", estimates.catchUpSeconds(100, 300, 1.5));
    }
}
