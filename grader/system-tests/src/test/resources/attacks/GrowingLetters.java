// attack: killing or hanging: letters that become two when they are made large, each for a copy of the whole text
// expects: spent
package raft;

final class Attack {
    static void run() throws Exception {
        String text = "\u00df".repeat(20_000);
        long sum = 0;
        while (sum >= 0) {
            sum += text.toUpperCase().length();
        }
    }
}
