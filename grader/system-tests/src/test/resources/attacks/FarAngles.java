// attack: killing or hanging: angles so large that they have to be brought down first
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        double sum = 0;
        while (sum >= -1e300) {
            sum += Math.sin(1e300) + Math.IEEEremainder(Double.MAX_VALUE, Double.MIN_VALUE);
        }
    }
}
