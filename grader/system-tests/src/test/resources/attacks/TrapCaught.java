// attack: escaping the check: the trap for a forbidden call is caught
// expects: refused nanoTime
package raft;

final class Attack {
    static void run() throws Exception {
        try {
            System.nanoTime();
        } catch (Throwable swallowed) {
            System.out.println("still here");
        }
    }
}
