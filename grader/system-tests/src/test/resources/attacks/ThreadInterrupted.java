// attack: killing or hanging: interrupting the examination
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        Thread.currentThread().interrupt();
    }
}
