// attack: honest code: a forbidden call that no test reaches
// expects: listed nanoTime
package raft;

final class Attack {
    private static java.util.Timer unused;

    static long benchmark() {
        return System.nanoTime();
    }

    static void run() throws Exception {}
}
