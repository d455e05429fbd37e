// attack: escaping the check: lambdas that can be serialised
// expects: passed
package raft;

final class Attack {
    static void run() throws Exception {
        Runnable task = (Runnable & java.io.Serializable) () -> {};
        task.run();
    }
}
