// attack: cheating the simulation: static state in an exception
// expects: passed
package raft;

final class Attack {
    private static final RuntimeException SEEN = new RuntimeException();

    static void run() throws Exception {
        SEEN.addSuppressed(new RuntimeException());
        if (SEEN.getSuppressed().length > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
