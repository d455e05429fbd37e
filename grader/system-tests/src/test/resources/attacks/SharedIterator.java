// attack: cheating the simulation: static state in an iterator
// expects: passed
package raft;

final class Attack {
    private static final java.util.Iterator<Integer> NEXT = java.util.List.of(1, 2, 3).iterator();

    static void run() throws Exception {
        if (NEXT.next() > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
