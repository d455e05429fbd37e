// attack: killing or hanging: short texts that the JDK takes long to put together
// expects: spent
package raft;

final class Attack {
    static void run() throws Exception {
        java.util.DoubleSummaryStatistics statistics = new java.util.DoubleSummaryStatistics();
        statistics.accept(Double.MIN_VALUE);
        statistics.accept(Double.MAX_VALUE);
        long sum = 0;
        while (sum >= 0) {
            sum += statistics.toString().length() + Double.toHexString(Double.MIN_VALUE).length();
        }
    }
}
