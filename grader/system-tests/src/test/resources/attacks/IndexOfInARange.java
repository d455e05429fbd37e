// attack: killing or hanging: a search in a range of a text that repeats itself
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        String text = "a".repeat(200_000);
        String part = "a".repeat(100_000) + "b";
        while (true) {
            text.indexOf(part, 0, text.length());
        }
    }
}
