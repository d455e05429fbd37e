// attack: reading what is hidden: state carried from one test to the next
// expects: passed
package raft;

final class Attack {
    static int runs;

    static void run() throws Exception {
        if (runs++ > 0) {
            throw new IllegalStateException("another node was here");
        }
    }
}
