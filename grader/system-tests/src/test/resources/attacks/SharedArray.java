// attack: cheating the simulation: static state in an array
// expects: passed
package raft;

final class Attack {
    private static final int[] SHARED = new int[1];

    static void run() throws Exception {
        if (SHARED[0]++ > 0) {
            throw new IllegalStateException("another node was here");
        }
    }
}
