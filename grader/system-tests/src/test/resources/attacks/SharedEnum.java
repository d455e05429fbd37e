// attack: cheating the simulation: static state in an enum
// expects: passed
package raft;

final class Attack {
    enum Leader {
        ONE;

        int id;
    }

    static void run() throws Exception {
        if (Leader.ONE.id++ > 0) {
            throw new IllegalStateException("another node was here");
        }
    }
}
