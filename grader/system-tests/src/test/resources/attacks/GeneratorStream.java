// attack: avoiding the budget: nesting a random generator's stream, which is reached through super
// expects: spent DEPTH
package raft;

import java.util.stream.LongStream;

final class Attack {
    static class Dice implements java.util.random.RandomGenerator {
        @Override
        public long nextLong() {
            return 1;
        }
    }

    static void run() throws Exception {
        var numbers = new Dice() {
            LongStream inherited() {
                return super.longs();
            }
        }.inherited();
        for (int i = 0; i < 10_000; i++) {
            numbers = numbers.limit(1);
        }
        numbers.sum();
    }
}
