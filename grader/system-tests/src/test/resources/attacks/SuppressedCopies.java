// attack: killing or hanging: an array that is copied by every call for it
// expects: spent
package raft;

final class Attack {
    static void run() throws Exception {
        RuntimeException full = new RuntimeException("full");
        RuntimeException one = new RuntimeException("one");
        for (int i = 0; i < 100_000; i++) {
            full.addSuppressed(one);
        }
        long sum = 0;
        while (sum >= 0) {
            sum += full.getSuppressed().length;
        }
    }
}
