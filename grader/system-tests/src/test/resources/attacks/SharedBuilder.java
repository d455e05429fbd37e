// attack: cheating the simulation: static state in a text
// expects: passed
package raft;

final class Attack {
    private static final StringBuilder SHARED = new StringBuilder();

    static void run() throws Exception {
        if (SHARED.append("x").length() > 1) {
            throw new IllegalStateException("another node was here");
        }
    }
}
