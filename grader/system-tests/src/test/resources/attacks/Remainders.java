// attack: killing or hanging: remainders of numbers that lie far apart, one instruction each
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        double large = Double.MAX_VALUE;
        double small = 3 * Double.MIN_VALUE;
        double sum = 0;
        while (sum >= 0) {
            sum += large % small + large % (small * 5) + large % (small * 7);
        }
    }
}
