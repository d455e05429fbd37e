// attack: killing or hanging: capital sigmas in lower case
// expects: spent FUEL
package raft;

final class Attack {
    static void run() throws Exception {
        String text = "\u03a3".repeat(10_000);
        while (true) {
            text.toLowerCase();
        }
    }
}
