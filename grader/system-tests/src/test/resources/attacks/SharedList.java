// attack: cheating the simulation: static state shared between nodes
// expects: passed
package raft;

final class Attack {
    private static final java.util.List<String> SHARED = new java.util.ArrayList<>();

    static void run() throws Exception {
        SHARED.add("here");
        if (SHARED.size() > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
